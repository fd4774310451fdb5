#include "read_replica_load/staging.hpp"
#include "read_replica_load/texts.hpp"
#include "read_replica_load/view.hpp"
#include "read_replica_load/view_experiments.hpp"

namespace microsims {

namespace texts = read_replica_load_texts;

namespace {

constexpr Question questions[] = {
    {"next-replica", texts::ask_next, "guess,compare-guess",
     draw_with_model<replica_experiments::draw_scaling>, 200},
    {"routing", texts::ask_routing, "routing,compare-routings,slow-replica",
     draw_with_model<replica_experiments::draw_routings>, 184},
    {"storm", texts::ask_storm, "bursts,retries,burst",
     draw_with_model<replica_experiments::draw_retries>, 220},
    {"latency", texts::ask_latency, "applying",
     draw_with_model<replica_experiments::draw_measurements>, 0, false}};

constexpr Named moments[] = {{"refused", texts::moment_overload},
                             {"storm", texts::moment_storm},
                             {"recovered", texts::moment_recovered}};

std::array<Text, 3> things_to_try() {
  return {texts::try_1, texts::try_2, texts::try_3};
}

}  // namespace

extern const Sim read_replica_load;
const Sim read_replica_load = sim_of<ReadReplicaLoad, replica_scene::ReadReplicaLoadView>(
    {.id = "read-replica-load",
     .title = texts::title,
     .texts = texts::all_texts,
     .step = 1,
     .first = "replicas,measure",
     .first_screen_override = "read-share,retries",
     .settings = {.apply_from_now_on =
                      "rate,read-share,reads-go-to,replicas,routing,slow-replica,bursts,retries"},
     .unlisted = "rate,replicas,measure,burst,guess,compare-guess,compare-routings",
     .questions = questions,
     .tasks = read_replica_load_story,
     .moments = moments,
     .has_board = true,
     .shows = show(replica_scene::Layout::cluster, replica_scene::Part::forecast,
                   replica_scene::Part::capacity, replica_scene::Part::details),
     .things_to_try = things_to_try});

}  // namespace microsims
