// The tree of who told whom.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <map>
#include <set>

#include "played.hpp"

using namespace microsims;

TEST_CASE("A node's teller sent it a message that arrived in the round in which it heard",
          "[gossip-protocol-spread]") {
  for (const std::string style : {"push", "pull", "push-pull"}) {
    for (const char* nodes : {"12", "100"}) {
      INFO(style << ", " << nodes);
      Gossip model{5};
      set(model, "exchange", style);
      set(model, "nodes", nodes);
      set(model, "loss", "30");
      start_by_hand(model);
      std::map<std::uint32_t, std::uint32_t> heard_in{{model.outcome().source, 0}};
      std::map<std::uint32_t, std::set<std::uint32_t>> tellers;
      std::size_t busiest = 0;
      for (std::uint32_t round = 1; model.outcome().is_running(); ++round) {
        press_and_wait(model, "next-round", 2);
        const auto knew = heard_in;
        const auto carry = [&](std::uint32_t from, std::uint32_t to) {
          if (!knew.contains(from) || knew.contains(to)) return;
          heard_in[to] = round;
          tellers[to].insert(from);
        };
        for (const auto& contact : model.outcome().spread.contacts()) {
          if (!contact.lost && style != "pull") carry(contact.from, contact.to);
          if (!contact.lost && style != "push") carry(contact.to, contact.from);
        }
        if (knew.size() < model.settings().live())
          busiest = std::max(busiest, model.outcome().spread.contacts().size());
      }
      CHECK(model.outcome().peak() == busiest);
      for (const auto& [node, round] : heard_in) {
        CHECK(model.outcome().nodes[node].heard_round == round);
        const auto teller = model.outcome().teller_of(node);
        CHECK((teller ? tellers[node].contains(*teller) : node == model.outcome().source));
      }
    }
  }
}
