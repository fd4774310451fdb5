// Opens and writes links. links.ts describes each call.

#include "../running_sim.hpp"
#include "stage/migrations/migrate.hpp"
#include "stage/session/link.hpp"
#include "stage/session/session_builder.hpp"
#include "stage/text/figures.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::bindings {
namespace {

// Opens the page's URL, between begin_opening() and finish_opening().
std::optional<SessionBuilder> opening;

/// As a link writes them, such as "w=2".
std::vector<std::string> unmade_moves() {
  const Timeline& timeline = session().timeline();
  std::vector<std::string> moves;
  for (const UnmadeMove& move : timeline.unmade_until(timeline.end()))
    moves.push_back(word_for(move.command));
  return moves;
}

Json open_link(const std::string& query) {
  start_session(SessionBuilder::seed_of(query));
  const OpenedUrl opened = SessionBuilder{session()}.open(query);
  Json json;
  json.array([&] {
    for (const UrlWarning& warning : opened.warnings) json.value(warning.words());
  });
  return json;
}

void begin_opening(const std::string& query, const std::string& book, bool is_trusted,
                   bool may_wait) {
  start_session(SessionBuilder::seed_of(query));
  session().work().set_may_wait(may_wait);
  opening.emplace(session()).begin(query,
                                   {.is_page = true, .is_trusted = is_trusted, .book = book});
  session().work().set_may_wait(false);
}

Json finish_opening() {
  // Indexed by UrlWarning::Kind.
  constexpr const char* kinds[] = {"general", "ignored", "bad_comma", "bad_progress"};
  const OpenedUrl opened = opening->finish();
  Json json;
  json.object([&] {
    json.member("query", opened.query);
    json.member("settings", opened.settings);
    json.member("example", session().run().settings().example());
    json.member("unmadeMoves", unmade_moves());
    json.key("warnings").array([&] {
      for (const UrlWarning& warning : opened.warnings) {
        json.object([&] {
          json.member("kind", kinds[static_cast<int>(warning.kind)]);
          json.member("parameter", warning.parameter);
          json.member("reason", warning.reason);
        });
      }
    });
  });
  return json;
}

Json migrate(const std::string& query) {
  const MigratedLink migrated = microsims::migrate(module_sim().id, query);
  Json json;
  json.object([&] {
    json.member("query", migrated.query);
    json.member("warnings", migrated.warnings);
    json.member("retiredMoves", migrated.retired_moves);
  });
  return json;
}

void play_moves(const std::string& moves, const std::string& at) {
  SessionBuilder{session()}.play(moves,
                                 at.empty() ? std::nullopt : std::optional<std::string_view>{at});
}

Outcome link_query(const std::string& what) {
  if (what == "settings") return {.value = settings_query(session())};
  if (what != "moment")
    return {Error{Error::Kind::range, "link takes 'settings' or 'moment', not " + in_quotes(what)}};
  std::string query;
  auto error = moment_query(session(), query);
  return {std::move(error), std::move(query)};
}

}  // namespace

EMSCRIPTEN_BINDINGS(links) {
  BIND(open_link);
  BIND(begin_opening);
  BIND(finish_opening);
  BIND(migrate);
  BIND(play_moves);
  BIND(link_query);
}

}  // namespace microsims::bindings
