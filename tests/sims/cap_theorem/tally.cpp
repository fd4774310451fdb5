// Checks what the status line says against a tally that a customer could keep with a pencil.

#include "../by_hand.hpp"
#include "cap_theorem/model/model.hpp"
#include "cap_theorem/texts.hpp"

namespace microsims::cap_tally {

namespace key = cap_theorem_texts;
using play::HasSentence;

// It knows only the moves, each of which has its result before the next, and never looks at the model.
struct Tally {
  bool is_cp;
  bool merges;
  int balances[2] = {300, 300};
  bool is_cut = false;
  int taken[2] = {};  // during this partition
  int last_payer = 0;
  int declined = 0;

  bool is_stale(int site) const { return taken[1 - site] > 0 && last_payer != site; }

  void toggle_link() {
    is_cut = !is_cut;
    if (is_cut || taken[0] + taken[1] == 0) return;
    const int healed = balances[last_payer] - (merges ? taken[1 - last_payer] : 0);
    balances[0] = balances[1] = healed;
    taken[0] = taken[1] = 0;
  }

  void check_read(int site, const std::string& said) const {
    if (is_cp && is_cut && site == 1) {
      CHECK_THAT(said, HasSentence(key::error_is_cp));
      return;
    }
    const std::string value = CapTheorem::dollars(balances[site]);
    if (is_stale(site)) {
      const std::string correct = CapTheorem::dollars(balances[site] - taken[1 - site]);
      CHECK_THAT(said, HasSentence(key::old_answer, {{"old", value}, {"new", correct}}));
    } else {
      CHECK_THAT(said, HasSentence(key::fresh_answer, {{"value", value}}) ||
                           HasSentence(key::did_read, {{"value", value}}));
    }
  }

  void check_withdrawal(int site, const std::string& said) {
    const int amount = site == 0 ? 100 : 50;
    if (is_cp && is_cut && site == 1) {
      CHECK_THAT(said, HasSentence(key::error_is_cp));
      return;
    }
    if (balances[site] < amount) {
      ++declined;
      if (is_stale(site)) {
        CHECK_THAT(said, HasSentence(key::stamp_declined) && HasSentence(key::old_answer));
        return;
      }
      CHECK_THAT(said,
                 HasSentence(key::declined, {{"value", CapTheorem::dollars(balances[site])}}));
      return;
    }
    balances[site] -= amount;
    last_payer = site;
    if (is_cut) {
      taken[site] += amount;
    } else {
      balances[1 - site] = balances[site];
    }
    CHECK_THAT(said, HasSentence(key::written, {{"value", CapTheorem::dollars(balances[site])}}));
  }
};

TEST_CASE("CAP's payments, refusals and balances match the customer's tally", "[cap][at-random]") {
  constexpr const char* modes[] = {"choice=cp", "choice=ap", "choice=ap&at-heal=keep-both"};
  int declined = 0;
  for (std::uint32_t seed = 1; seed <= (MICROSIMS_SANITIZED ? 6 : 90); ++seed) {
    play::Figure figure{"cap-theorem", phrase({"?opening=300&", modes[seed % 3]}),
                        play::undrawn_figure};
    Tally tally{.is_cp = seed % 3 == 0, .merges = seed % 3 == 2};
    distributed::Generator rng{seed};
    for (int turn = 0; turn < 16; ++turn) {
      constexpr const char* requests[] = {"write-a", "write-b", "read-a", "read-b"};
      const int move = static_cast<int>(distributed::uniform_below(rng, 5));
      const char* link = tally.is_cut ? "heal" : "cut";
      figure.use(move < 4 ? requests[move] : link);
      figure.settle();
      INFO(play::link_to(figure.session()));
      if (move < 2) {
        tally.check_withdrawal(move, figure.said());
      } else if (move < 4) {
        tally.check_read(move - 2, figure.said());
      } else {
        tally.toggle_link();
      }
    }
    declined += tally.declined;
  }
  CHECK(declined > 0);
}

}  // namespace microsims::cap_tally
