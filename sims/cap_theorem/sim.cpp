#include "cap_theorem/staging.hpp"
#include "cap_theorem/texts.hpp"
#include "cap_theorem/view_bank.hpp"
#include "cap_theorem/view_experiments.hpp"

namespace microsims {
namespace {

namespace t = cap_theorem_texts;
using cap_scene::Layout, cap_scene::Part;

constexpr Question questions[] = {
    {"else", t::ask_else, "regions,steady", draw_with_model<cap_experiments::draw_trade_off>, 180},
    {"cuts", t::ask_cuts, "cut-kind,otherwise",
     draw_with_model<cap_experiments::explain_partitions>},
    {"systems", t::ask_systems, "", draw_with_model<cap_experiments::explain_systems>},
    {"corners", t::ask_corners, "cp-reads", draw_with_model<cap_experiments::draw_triangle>, 220,
     false},
    {"heal", t::ask_heal, "at-heal", draw_with_model<cap_experiments::explain_conflicts>, 0, false},
    {"news", t::ask_news, "", draw_with_model<cap_experiments::draw_write_then_read>, 220, false},
    {"commit-wait", t::ask_commit_wait, "uncertainty",
     draw_with_model<cap_experiments::draw_commit_wait>, 220, false}};

constexpr Named moments[] = {{"refused", t::moment_error},
                             {"waits", t::moment_waiting},
                             {"old-value", t::moment_stale},
                             {"overwritten", t::moment_lost},
                             {"kept-both", t::moment_merged}};

std::array<Text, 3> things_to_try() {
  return {cap_theorem_texts::try_1, cap_theorem_texts::try_2, cap_theorem_texts::try_3};
}

}  // namespace

extern const Sim cap_theorem;
const Sim cap_theorem = sim_of<CapTheorem, cap_scene::BankView>(
    {.id = "cap-theorem",
     .title = cap_theorem_texts::title,
     .texts = cap_theorem_texts::all_texts,
     .step = 0.5,
     .first = "write-a,read-b,cut,heal",
     .first_screen_override = "choice",
     .settings = {.replay_moves = "choice,regions,cut-kind,otherwise",
                  .start_over = "withdrawal,opening"},
     .unlisted = "cut,heal,opening,steady",
     .questions = questions,
     .tasks = cap_theorem_story,
     .moments = moments,
     .has_board = true,
     .shows = show(Layout::bank, Part::latency),
     .things_to_try = things_to_try});

}  // namespace microsims
