#include "write_a_node/programs.hpp"

#include "workload/examples.hpp"

namespace microsims::write_a_node_sim {

[[gnu::weak]] std::string example_text(Challenge, Source::Kind) {
  return {};
}

[[gnu::weak]] std::unique_ptr<workload::Program> load_program(Challenge challenge,
                                                              const Source& source) {
  if (source.kind == Source::Kind::own) return missing_interpreter();
  return source.kind == Source::Kind::start ? workload::naive_program(challenge)
                                            : workload::right_program(challenge);
}

std::unique_ptr<workload::Program> missing_interpreter() {
  struct Missing : workload::Program {
    workload::Effects handle(const workload::Call&) override {
      return {.failure = workload::Failure{.text = texts::no_interpreter}};
    }
  };
  return std::make_unique<Missing>();
}

}  // namespace microsims::write_a_node_sim
