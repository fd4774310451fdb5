#include "grow_a_database/staging.hpp"
#include "grow_a_database/texts.hpp"
#include "grow_a_database/view.hpp"
#include "grow_a_database/view_experiments.hpp"

namespace microsims {
namespace {

namespace texts = grow_a_database_texts;
using growth_scene::Layout, growth_scene::Part;

constexpr Question questions[] = {
    {"solutions", texts::ask_solutions, "challenge,keep", draw_with_model<explain_solutions>},
    {"events", texts::ask_events, "event,happen,repair,by-itself",
     draw_with_model<explain_failures>},
    {"without", texts::ask_without, "", draw_with_model<draw_load_history>, 220, false},
    {"cheapest", texts::ask_cheapest, "write-share,core-price", draw_with_model<draw_map>, 220},
    {"claims", texts::ask_claims, "", draw_with_model<explain_claims>, 0, false},
    {"assumptions", texts::ask_assumptions, "searches,joins,log-time,distance",
     draw_with_model<explain_assumptions>, 0, false}};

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
     .first = "grow,remedy,apply,take-back,reset",
     .first_screen_override = "challenge,show-hint",
     .settings = {.apply_from_now_on = "event,by-itself,write-share", .start_over = "challenge"},
     .unlisted = "grow,next-challenge,remedy,apply,take-back,happen,repair,core-price",
     .questions = questions,
     .tasks = grow_a_database_story,
     .moments = moments,
     .has_board = true,
     .shows = show(Layout::dashboard, Part::cores, Part::replicas, Part::shards, Part::staleness),
     .things_to_try = things_to_try,
     .things_to_try_need = "challenge=none"});

}  // namespace microsims
