// Distributed Locks: what stops a paused worker from writing after its lease has expired?

#include "coordination_service/experiments.hpp"
#include "coordination_service/narrator.hpp"
#include "coordination_service/staging.hpp"
#include "coordination_service/story.hpp"
#include "coordination_service/view.hpp"

namespace microsims {

namespace texts = coordination_service_texts;

namespace {

constexpr Question questions[] = {{.id = "timeout",
                                   .words = texts::ask_timeout,
                                   .answer = draw_with_model<draw_lease_experiment>,
                                   .chart_height = 220},
                                  {.id = "herd",
                                   .words = texts::ask_herd,
                                   .answer = draw_with_model<draw_herd_experiment>,
                                   .chart_height = 220},
                                  {.id = "servers",
                                   .words = texts::ask_servers,
                                   .answer = draw_with_model<draw_servers_experiment>,
                                   .is_listed = false},
                                  {.id = "store", .words = texts::ask_store, .is_listed = false}};

constexpr Named moments[] = {{"granted", texts::moment_granted},
                             {"session-ended", texts::moment_expired},
                             {"overwritten", texts::moment_overwritten},
                             {"refused", texts::moment_rejected}};

std::array<Text, 3> things_to_try() {
  return {texts::try_1, texts::try_2, texts::try_3};
}

}  // namespace

extern const Sim coordination_service;
const Sim coordination_service = sim_of<CoordinationService, CoordinationServiceView>(
    {.id = "coordination-service",
     .title = texts::title,
     .texts = texts::all_texts,
     .step = 0.5,
     .narrator = lock_sim::narrator,
     .only_first = "take-lock,pause-worker,worker,check-token,reset",
     .questions = questions,
     .tasks = coordination_service_story,
     .moments = moments,
     .has_board = true,
     .shows = show(lock_scene::Layout::three_workers, lock_scene::Part::lease,
                   lock_scene::Part::tokens, lock_scene::Part::leader),
     .things_to_try = things_to_try});

}  // namespace microsims
