// The status line answers each move, and claims only what is true of the run.

#include "../by_hand.hpp"
#include "leader_election/texts.hpp"

namespace microsims::leader_election_status {

namespace key = leader_election_texts;
using play::HasSentence;
constexpr play::StatusAfter after{"leader-election"};

TEST_CASE(
    "Leader Election: Bully is described without majorities or announcements that weren't made",
    "[leader-election]") {
  const std::string bully = "algorithm=bully nodes=3 ";
  CHECK_THAT(after(bully + "node-1=false node-2=false node-3=false"),
             HasSentence(key::nobody_left));
  CHECK_THAT(after(bully + "node-1=false"), HasSentence(key::heartbeats_empty));
  CHECK_THAT(after(bully + "node-3=false ..."), HasSentence(key::bully_won, {{"node", "Node 2"}}));
}

TEST_CASE("Leader Election: a node that can't hear the leader is in the status line",
          "[leader-election]") {
  const std::string bully = "algorithm=bully cut-1-5=true";
  CHECK_THAT(after(bully), HasSentence(key::cannot_hear, {{"node", "Node 1"}}));
  CHECK_THAT(after(bully + " ..."),
             HasSentence(key::bully_keeps_trying, {{"node", "Node 1"}, {"leader", "Node 5"}}));
  CHECK_THAT(after("cut-1-2=true cut-1-3=true cut-1-4=true cut-1-5=true ..."),
             HasSentence(key::campaigns_in_vain, {{"node", "Node 1"}, {"leader", "Node 2"}}));
}

TEST_CASE("Leader Election: every move gets an answer", "[leader-election]") {
  CHECK_THAT(after("write ..."), HasSentence(key::write_committed, {{"write", 3}}));
  CHECK_THAT(after("cut-1-2=true cut-2-3=true cut-2-4=true cut-2-5=true write ..."),
             HasSentence(key::write_uncommitted, {{"write", 3}}));
  CHECK_THAT(after("node-4=false ..."),
             HasSentence(key::node_crashed) && HasSentence(key::keeps_majority));
  CHECK_THAT(after("node-4=false ... node-4=true ..."),
             HasSentence(key::node_is_back) && HasSentence(key::saves_orders));
  CHECK_THAT(after("cut-3-4=true ..."),
             HasSentence(key::link_is_cut) && HasSentence(key::keeps_majority));
  CHECK_THAT(after("cut-3-4=true ... cut-3-4=false ..."), HasSentence(key::link_is_healed));
  CHECK_THAT(after("cut-3-4=true ... heal ..."), HasSentence(key::all_healed));
  CHECK_THAT(after("by-hand=true term-rule=false"),
             HasSentence(key::hand_rule_off) && !HasSentence(key::hand_start));
  CHECK_THAT(after("by-hand=true term-rule=false term-rule=true"), HasSentence(key::hand_rule_on));
  CHECK_THAT(after("by-hand=true append copy-2"),
             HasSentence(key::write_committed, {{"write", 1}}));
}

TEST_CASE("Leader Election: a cut-off leader invites one write", "[leader-election]") {
  const std::string cut = "cut-1-2=true cut-2-3=true cut-2-4=true cut-2-5=true";
  CHECK_THAT(after(cut), HasSentence(key::advise_write));
  CHECK_THAT(after(cut + " write"), !HasSentence(key::advise_write));
}

TEST_CASE("Leader Election: several cut links are counted", "[leader-election]") {
  CHECK_THAT(after("algorithm=bully cut-1-5=true cut-2-5=true cut-3-5=true cut-4-5=true ..."),
             HasSentence(key::links_are_cut, {{"count", 4}}) && !HasSentence(key::link_is_cut));
}

}  // namespace microsims::leader_election_status
