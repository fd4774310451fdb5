// The Quorum Calculator: with N replicas, when do a write to W and a read from R have to overlap?

#include "quorum_calculator/experiments/experiments.hpp"
#include "quorum_calculator/goals.hpp"
#include "quorum_calculator/narrator/narrator.hpp"
#include "quorum_calculator/staging.hpp"
#include "quorum_calculator/story.hpp"
#include "quorum_calculator/view/view.hpp"

namespace microsims {
namespace {

using namespace quorum_sim;

constexpr Question questions[] = {
    {.id = "stale",
     .words = texts::ask_stale,
     .answer = draw_with_model<draw_staleness>,
     .chart_height = 200},
    {.id = "fresh",
     .words = texts::ask_fresh,
     .answer = draw_with_model<draw_freshness>,
     .chart_height = 220},
    {.id = "availability",
     .words = texts::ask_availability,
     .answer = draw_with_model<draw_availability>,
     .chart_height = 220},
    {.id = "sloppy", .words = texts::ask_sloppy, .answer = draw_with_model<show_outage>}};

constexpr Named moments[] = {
    {"write-acknowledged", texts::moment_written}, {"fresh-read", texts::moment_fresh},
    {"stale-read", texts::moment_stale},           {"write-failed", texts::moment_write_failed},
    {"read-failed", texts::moment_read_failed},    {"read-refused", texts::moment_read_failed}};

}  // namespace

extern const Sim quorum_calculator;
const Sim quorum_calculator =
    sim_of<QuorumCalculator, QuorumCalculatorView>({.id = "quorum-calculator",
                                                    .title = texts::title,
                                                    .texts = texts::all_texts,
                                                    .step = 0.5,
                                                    .narrator = narrator,
                                                    .only_first = "simulate-write,simulate-read,r",
                                                    .questions = questions,
                                                    .tasks = story,
                                                    .moments = moments,
                                                    .has_board = true,
                                                    .shows = show(Layout::calculator, Part::prices),
                                                    .is_specified = true,
                                                    .goals = goals});

}  // namespace microsims
