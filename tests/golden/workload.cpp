#include "golden.hpp"
#include "workload/examples.hpp"

using namespace distributed::workload;

void golden::workload() {
  for (const Workload kind : {Workload::echo, Workload::unique_ids, Workload::broadcast,
                              Workload::g_counter, Workload::lin_kv}) {
    Digest story;
    std::uint64_t passed = 0;
    for (std::uint64_t seed = 0; seed < 16; ++seed) {
      const auto program = seed < 8 ? naive_program(kind) : right_program(kind);
      const Run run = run_workload(*program, {.workload = kind,
                                              .nodes = 5,
                                              .operations = 80,
                                              .jitter = 50'000,
                                              .lose = (seed & 1) != 0,
                                              .cut = (seed & 2) != 0,
                                              .restart = (seed & 4) != 0,
                                              .seed = seed});
      for (const Message& message : run.messages) {
        story.add(message.to);
        story.add(message.arrives_at);
        story.add(message.loss);
        for (const char letter : message.body.json) story.add(letter);
      }
      for (const std::size_t operation : run.verdict.operations) story.add(operation);
      story.add(run.verdict.kind);
      story.add(run.figures.slowest);
      passed += run.verdict.passed();
    }
    print("workload/passed", {passed});
    print_hex("workload/story", {story.value()});
  }
}
