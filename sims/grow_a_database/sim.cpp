// Grow a Database: as an online store's traffic keeps doubling, which remedy does its database need next?

#include "grow_a_database/experiments.hpp"
#include "grow_a_database/narrator/narrator.hpp"
#include "grow_a_database/staging.hpp"
#include "grow_a_database/story.hpp"
#include "grow_a_database/texts.hpp"
#include "grow_a_database/view/view.hpp"

namespace microsims {
namespace {

namespace texts = grow_a_database_texts;
using namespace growth_sim;
using growth_scene::Layout, growth_scene::Part;

constexpr Question questions[] = {
    {.id = "solutions",
     .words = texts::ask_solutions,
     .answer = draw_with_model<explain_solutions>},
    {.id = "events", .words = texts::ask_events, .answer = draw_with_model<explain_failures>},
    {.id = "without",
     .words = texts::ask_without,
     .answer = draw_with_model<draw_load_history>,
     .chart_height = 220,
     .is_listed = false},
    {.id = "cheapest",
     .words = texts::ask_cheapest,
     .answer = draw_with_model<draw_map>,
     .chart_height = 220},
    {.id = "claims",
     .words = texts::ask_claims,
     .answer = draw_with_model<explain_claims>,
     .is_listed = false},
    {.id = "assumptions",
     .words = texts::ask_assumptions,
     .answer = draw_with_model<explain_assumptions>,
     .is_listed = false}};

constexpr Named moments[] = {{"grown", texts::moment_doubled},
                             {"happened", texts::moment_incident},
                             {"challenge", texts::moment_challenge}};

std::array<Text, 3> things_to_try() {
  return {grow_a_database_texts::try_1, grow_a_database_texts::try_2, grow_a_database_texts::try_3};
}

}  // namespace

extern const Sim grow_a_database;
const Sim grow_a_database = sim_of<GrowADatabase, growth_scene::GrowADatabaseView>(
    {.id = "grow-a-database",
     .title = grow_a_database_texts::title,
     .texts = grow_a_database_texts::all_texts,
     .step = 1,
     .narrator = narrator,
     .only_first = "grow,remedy,apply,take-back,reset",
     .questions = questions,
     .tasks = grow_a_database_story,
     .moments = moments,
     .has_board = true,
     .shows = show(Layout::dashboard, Part::cores, Part::replicas, Part::shards, Part::staleness),
     .things_to_try = things_to_try,
     .things_to_try_need = "challenge=none"});

}  // namespace microsims
