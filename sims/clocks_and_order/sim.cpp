// Clocks and Ordering: which of two writes is the later one, if the nodes' clocks disagree?

#include "clocks_and_order/experiments.hpp"
#include "clocks_and_order/narrator.hpp"
#include "clocks_and_order/staging.hpp"
#include "clocks_and_order/story.hpp"
#include "clocks_and_order/texts.hpp"
#include "clocks_and_order/view.hpp"

namespace microsims {

namespace texts = clocks_and_order_texts;

namespace {

constexpr Question questions[] = {{.id = "stamps",
                                   .words = texts::ask_stamps,
                                   .answer = draw_with_model<clocks_sim::compare_clocks>},
                                  {.id = "gap",
                                   .words = texts::ask_gap,
                                   .answer = draw_with_model<clocks_sim::draw_gap_chart>,
                                   .chart_height = 220},
                                  {.id = "messages",
                                   .words = texts::ask_messages,
                                   .answer = draw_with_model<clocks_sim::list_known_writes>,
                                   .is_listed = false},
                                  {.id = "wait",
                                   .words = texts::ask_wait,
                                   .answer = draw_with_model<clocks_sim::draw_wait_chart>,
                                   .chart_height = 220,
                                   .is_listed = false}};

constexpr Named moments[] = {{"written", texts::moment_write}, {"later-lost", texts::moment_lost}};

std::array<Text, 3> things_to_try() {
  return {clocks_and_order_texts::try_1, clocks_and_order_texts::try_2,
          clocks_and_order_texts::try_3};
}

}  // namespace

extern const Sim clocks_and_order;
const Sim clocks_and_order = sim_of<ClocksAndOrder, ClocksView>(
    {.id = "clocks-and-order",
     .title = clocks_and_order_texts::title,
     .texts = clocks_and_order_texts::all_texts,
     .step = 0.4,
     .narrator = clocks_sim::narrator,
     .only_first = "node,write,stamp,reset",
     .has_messages_tab = false,
     .questions = questions,
     .tasks = clocks_and_order_story,
     .moments = moments,
     .has_board = true,
     .shows = show(clocks_sim::Layout::tracks, clocks_sim::Part::cleo),
     .things_to_try = things_to_try});

}  // namespace microsims
