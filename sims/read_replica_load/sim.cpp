// Read Replicas: how much capacity does each replica add, if every one of them applies every write?

#include "read_replica_load/experiments.hpp"
#include "read_replica_load/narrator.hpp"
#include "read_replica_load/staging.hpp"
#include "read_replica_load/story.hpp"
#include "read_replica_load/texts.hpp"
#include "read_replica_load/view/view.hpp"

namespace microsims {

namespace texts = read_replica_load_texts;

namespace {

constexpr Question questions[] = {
    {.id = "next-replica",
     .words = texts::ask_next,
     .answer = draw_with_model<replica_experiments::draw_scaling>,
     .chart_height = 200},
    {.id = "routing",
     .words = texts::ask_routing,
     .answer = draw_with_model<replica_experiments::draw_routings>,
     .chart_height = 184},
    {.id = "storm",
     .words = texts::ask_storm,
     .answer = draw_with_model<replica_experiments::draw_retries>,
     .chart_height = 220},
    {.id = "latency",
     .words = texts::ask_latency,
     .answer = draw_with_model<replica_experiments::draw_measurements>,
     .is_listed = false}};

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
     .narrator = replica_sim::narrator,
     .only_first = "replicas,measure",
     .questions = questions,
     .tasks = read_replica_load_story,
     .moments = moments,
     .has_board = true,
     .shows = show(replica_scene::Layout::cluster, replica_scene::Part::forecast,
                   replica_scene::Part::capacity, replica_scene::Part::details),
     .things_to_try = things_to_try});

}  // namespace microsims
