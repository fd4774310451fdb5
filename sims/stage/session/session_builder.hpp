#pragma once
// Brings a new session to the state that a URL asks for. open() takes a whole query. A page has
// parameters of its own to apply in between, so it takes the same steps one at a time:
//
//   Session session{*find_sim("quorum-calculator"), seed};
//   SessionBuilder builder{session};          // the query has been through migrate()
//   builder.choose_defaults("n,do,at,task");  // the names of the URL's parameters
//   builder.set_initial("n", "5");            // each setting, in the order of declaration
//   builder.play("simulate-write@0", "2");    // `do` and `at`
//   session.navigator().load_task("shrink");  // Session::reset() repeats this step

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "stage/session/link_format.hpp"
#include "stage/session/session.hpp"

namespace microsims {

class SessionBuilder {
 public:
  explicit SessionBuilder(Session& session) : session_(&session) {}

  /// The seed to create the session with: 1 if the query has none, and 0 if it isn't a number.
  static std::uint32_t seed_of(std::string_view query);
  /// Takes every step for a query such as "n=5&do=simulate-write@0&at=2". Adds a warning for each
  /// invalid part, and if the result may differ from the one that was stored.
  void open(std::string_view stored_query, std::vector<std::string>& warnings);

  /// Chooses the default seed and view for a URL with these parameter names ("n,seed,at").
  void choose_defaults(std::string_view parameter_names);
  /// Takes the timeline's controls off the page, and moves Pause to Settings.
  void hide_timeline();
  /// Sets a control's initial value, which Session::reset() returns to.
  std::optional<Error> set_initial(std::string_view id, std::string_view text);
  /// Applies a link's `do` parameter (the commands) and `at` parameter (the time to show). Without
  /// `at`, the run ends at the last command. The commands earn no credit in the story, and open in
  /// the Simulation view. Returns a warning for each entry that is malformed or can't be made. The run
  /// keeps the second kind.
  std::vector<std::string> play(std::string_view commands, std::optional<std::string_view> at);

 private:
  void use_default_seed();
  std::optional<Error> add_initial(std::string_view id, std::string_view text);
  std::optional<Error> play_entry(const LinkEntry& entry);
  std::optional<Error> play_fault(const LinkEntry& entry);
  void keep_unmade(const LinkEntry& entry);
  void stop_at(std::string_view at, std::vector<std::string>& warnings);

  Session* session_;
  bool is_generated_link_ = false;  // written by a sim, not by an author
};

}  // namespace microsims
