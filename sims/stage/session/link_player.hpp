#pragma once
// Plays the run that a link holds. Its moves earn no credit in the story, and open in the Simulation view.

#include <optional>
#include <string>
#include <vector>

#include "stage/link/link_format.hpp"
#include "stage/session/session.hpp"
#include "stage/session/url_settings.hpp"

namespace microsims {

struct LinkedRun {
  std::vector<LinkEntry> moves;
  /// The time to show, as the link has it. Without one, the run ends at the last move.
  std::optional<std::string> at{};
  /// The id of the task that the link names, if any.
  std::string task{};
  /// Whether a sim wrote the link, rather than an author.
  bool is_generated = false;
};

/// If it is stopped, the run ends where it has got to.
class LinkPlayer : public Job {
 public:
  /// Adds a warning for each move that can't be made. The run keeps such a move, so that sharing doesn't
  /// lose it. `when_played` is called unless the job is stopped.
  LinkPlayer(Session& session, LinkedRun run, std::vector<UrlWarning>& warnings,
             Callback<void()> when_played = {});

  bool step() override;
  double progress() const override;
  void stop() override;

 private:
  enum class Phase { unstarted, playing, rewinding };

  void begin();
  bool play_on();
  void end();
  void make_move(const LinkEntry& entry);
  std::optional<Error> play_entry(const LinkEntry& entry);
  std::optional<Error> play_fault(const LinkEntry& entry);

  Session& session_;
  LinkedRun run_;
  std::vector<UrlWarning>& warnings_;
  Callback<void()> when_played_;
  std::optional<Milliseconds> shown_at_;
  Milliseconds end_;
  Phase phase_ = Phase::unstarted;
  std::size_t next_move_ = 0;
};

}  // namespace microsims
