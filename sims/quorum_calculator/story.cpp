#include "quorum_calculator/story.hpp"

#include "quorum_calculator/model.hpp"
#include "quorum_calculator/texts.hpp"

namespace microsims {

const Story& quorum_calculator_story() {
  namespace texts = quorum_calculator_texts;
  using namespace moves;
  constexpr int failures = 3;
  static const Story story{
      .steps =
          {{.id = "write",
            .title = texts::write_title,
            .setup = texts::write_setup,
            .action = texts::write_action,
            .moves = {press("simulate-write").say(texts::write_sending), wait_for_rest()},
            .result = texts::write_result,
            .moment = texts::moment_written},
           {.id = "read",
            .title = texts::read_title,
            .setup = texts::read_setup,
            .question = texts::read_question,
            .answers = {texts::guess_none, texts::guess_one, texts::guess_two},
            .correct = 1,
            .moves =
                {press("simulate-worst-read").or_press("simulate-read").say(texts::read_asking),
                 wait_for_rest()},
            .result = texts::read_result,
            .moment = texts::moment_fresh},
           {.id = "shrink",
            .title = texts::shrink_title,
            .setup = texts::shrink_setup,
            .question = texts::shrink_question,
            .answers = {texts::guess_yes, texts::guess_no},
            .correct = 0,
            .moves = {set("r", "2"), press("simulate-stale-read").say(texts::shrink_asking),
                      wait_for_rest()},
            .result = texts::shrink_result,
            .moment = texts::moment_stale},
           {.id = "crash",
            .title = texts::crash_title,
            .setup = texts::crash_setup,
            .prepare = {set("w", "4")},
            .question = texts::crash_question,
            .answers = {texts::guess_reads, texts::guess_writes, texts::guess_both},
            .correct = 0,
            .moves = {press("simulate-write").say(texts::crash_writing), wait_for_rest(),
                      press("let-them-arrive"), wait_for_rest(),
                      set("node-2-down", "true").say(texts::crash_reading),
                      set("node-4-down", "true"), press("simulate-read"), wait_for_rest(),
                      press("simulate-write")},
            .result = texts::crash_result,
            .moment = texts::moment_write_failed},
           {.id = "your-turn",
            .title = texts::turn_title,
            .setup = texts::turn_setup,
            .moves = {set("n", "3"), set("w", "1"), set("r", "1")},
            .checks = {{texts::turn_fresh,
                        [](const QuorumCalculator& model) { return model.quorum().consistent(); }},
                       {texts::turn_writes,
                        [](
                            const QuorumCalculator&
                                model) { return model.quorum().write_tolerance() >= failures; }},
                       {texts::turn_reads,
                        [](
                            const QuorumCalculator&
                                model) { return model.quorum().read_tolerance() >= failures; }}},
            .solution = {set("n", "7"), set("w", "4"), set("r", "4")},
            .result = texts::turn_result,
            .moment = texts::moment_solved}},
      .recap = {texts::recap_rule, texts::recap_trade_off, texts::recap_fine_print,
                texts::recap_real_systems, texts::recap_question, texts::recap_answer},
      .unrelated_controls = "latency,node-availability,quorum-kind"};
  return story;
}

}  // namespace microsims
