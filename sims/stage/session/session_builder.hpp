#pragma once
// Brings a new session to the state that a URL asks for. Pages, the hand-in checker, the site
// generator and the native programs all open their URLs here.
//
//   const std::string_view query = "n=5&do=simulate-write@0&at=2";
//   const auto session = new_session(*find_sim("quorum-calculator"), SessionBuilder::seed_of(query));
//   const OpenedUrl opened = SessionBuilder{*session}.open(query);

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "stage/session/session.hpp"
#include "stage/session/url_settings.hpp"

namespace microsims {

struct UrlOptions {
  /// Also applies the parameters that arrange a page: `only`, `timeline`, `guide`, `score`,
  /// `figure`, `play`, `paused` and `progress`. Whoever judges a link must leave this off, because
  /// `progress` can claim a solution that the link's moves don't reach.
  bool is_page = false;
  /// See Session::read_own_parameter().
  bool is_trusted = false;
  /// The defaults of the author's whole book, as a query. The URL's own settings win.
  std::string book{};
};

struct OpenedUrl {
  std::string query;  ///< as this release would write it
  /// One for each invalid part, and one if the result may differ from the one that was stored.
  std::vector<UrlWarning> warnings;
  /// The parameters that set this sim's controls, and its own parameter, in the order in which they apply.
  std::vector<std::string> settings;
};

class SessionBuilder {
 public:
  explicit SessionBuilder(Session& session) : session_(&session) {}

  /// The seed to create the session with. It is 1 unless the query has a valid one.
  static std::uint32_t seed_of(std::string_view query) { return seed_in(Query{query}); }
  /// Call this once, on a new session.
  OpenedUrl open(std::string_view stored_query, UrlOptions options = {});

  // The same in two parts. In between, the URL's run is the session's work, which may have been left waiting.

  void begin(std::string_view stored_query, UrlOptions options);
  /// If some of that work is left, the run ends where it has got to.
  OpenedUrl finish();

  /// Plays only a link's `do` and `at` parameters (link_player.hpp), and returns the warnings.
  std::vector<std::string> play(std::string_view commands, std::optional<std::string_view> at);

 private:
  void migrate_query(std::string_view stored_query);
  void choose_controls(const Query& query);
  void apply_settings(const Query& query);
  void apply_own_parameter(const Query& query);
  bool has_own_parameter(const Query& query) const;
  bool is_link_to_settings(const Query& query) const;
  bool opens_first_step(const Query& query) const;
  bool has_own_settings(const Query& query) const;
  void open_story(const Query& query);
  void open_story_of_page(const Query& query);
  bool names_puzzle(const Query& query) const;
  std::optional<std::string> read_time(const Query& query);
  void warn_if_rejected(std::string_view name, const std::optional<Error>& error);
  void warn(std::vector<std::string> sentences);

  void begin_run(std::string_view commands, std::optional<std::string_view> at,
                 std::string_view task);

  Session* session_;
  UrlOptions options_;
  OpenedUrl opened_;
};

}  // namespace microsims
