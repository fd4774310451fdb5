#include "quorum_calculator/staging.hpp"
#include "quorum_calculator/story.hpp"
#include "quorum_calculator/texts.hpp"
#include "quorum_calculator/view.hpp"
#include "quorum_calculator/view_experiments.hpp"

namespace microsims {
namespace {

namespace texts = quorum_calculator_texts;

constexpr Question questions[] = {
    {"stale", texts::ask_stale, "preset-one,preset-quorum,preset-all,preset-dynamo",
     draw_with_model<quorum_experiments::draw_staleness>, 200},
    {"fresh", texts::ask_fresh, "latency", draw_with_model<quorum_experiments::draw_freshness>, 220,
     false},
    {"availability", texts::ask_availability, "node-availability",
     draw_with_model<quorum_experiments::draw_availability>, 220},
    {"sloppy", texts::ask_sloppy, "quorum-kind", draw_with_model<quorum_experiments::draw_outage>,
     230}};

constexpr Named moments[] = {
    {"write-acknowledged", texts::moment_written}, {"fresh-read", texts::moment_fresh},
    {"stale-read", texts::moment_stale},           {"write-failed", texts::moment_write_failed},
    {"write-refused", texts::moment_write_failed}, {"read-failed", texts::moment_read_failed},
    {"read-refused", texts::moment_read_failed}};

}  // namespace

extern const Sim quorum_calculator;
const Sim quorum_calculator = sim_of<QuorumCalculator, QuorumCalculatorView>(
    {.id = "quorum-calculator",
     .title = quorum_calculator_texts::title,
     .texts = quorum_calculator_texts::all_texts,
     .step = 0.5,
     .first = "simulate-write,simulate-read,r",
     .first_screen_override = "n,w,r,simulate-write,simulate-read,simulate-stale-read",
     .settings = {.apply_from_now_on = "w,r,write-anyway", .reset_scene = "n"},
     .unlisted = "preset-one,preset-quorum,preset-all,preset-dynamo",
     .questions = questions,
     .tasks = quorum_calculator_story,
     .moments = moments,
     .defaults = "write-anyway=true",
     .has_board = true,
     .shows = show(quorum_scene::Layout::calculator, quorum_scene::Part::prices),
     .is_specified = true});

}  // namespace microsims
