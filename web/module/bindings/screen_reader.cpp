// Puts the sim into words. screen_reader.ts describes each call.

#include "../running_sim.hpp"
#include "stage/narration/presenter.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::bindings {
namespace {

Announcer& announcer() {
  if (!running_sim.announcer) running_sim.announcer.emplace(session());
  return *running_sim.announcer;
}

Json history_status() {
  const std::size_t past = session().model().record().marks().size();
  Json json;
  json.object([&] {
    json.member("past", past);
    json.member("version", phrase({past, " ", session().timeline().record().marks().size(), " ",
                                   session().run().counters().changes}));
    json.member("announcements", announcer().trigger_count());
  });
  return json;
}

std::string speak(bool shows_goals) {
  const std::string response = announcer().speak();
  return joined(response, announcer().speak_offer(shows_goals));
}

Json scene_summary() {
  SceneSummary summary = session().narrator().summary(session().model());
  if (summary.items.empty())
    summary.items = sentences_in(session().narrator().describe(session().model()));
  Json json;
  json.object([&] {
    json.member("items", summary.items);
    json.member("caption", summary.table.caption);
    json.member("headings", summary.table.headings);
    json.member("rows", summary.table.rows);
  });
  return json;
}

std::string describe() {
  return session().narrator().describe(session().model());
}

std::string experiment_results() {
  return Presenter{session()}.experiment_results();
}

Json metrics() {
  Json json;
  json.object([&] {
    write_metric_table(json.key("now"), session().model().metrics());
    if (const Model* other = session().timeline().other_run())
      write_metric_table(json.key("other"), other->metrics());
  });
  return json;
}

}  // namespace

EMSCRIPTEN_BINDINGS(screen_reader) {
  BIND(history_status);
  BIND(speak);
  BIND(scene_summary);
  BIND(describe);
  BIND(experiment_results);
  BIND(metrics);
}

}  // namespace microsims::bindings
