// The status line must answer the last move, and be true after unusual ones.

#include "../by_hand.hpp"
#include "clocks_and_order/texts.hpp"

namespace microsims::clocks_and_order_status {

namespace texts = clocks_and_order_texts;
using play::HasSentence;
constexpr play::StatusAfter after{"clocks-and-order"};

TEST_CASE("Clocks: TrueTime is said to postpone the next editor's save", "[clocks-and-order]") {
  CHECK_THAT(after("stamp=truetime save-1 ... save-2 ..."), HasSentence(texts::postponed));
  CHECK_THAT(after("stamp=truetime save-1 ... save-2 ... send-1-2 ..."),
             HasSentence(texts::postponed));
  CHECK_THAT(after("stamp=truetime save-1 ... save-2 ... send-2-1 ... send-2-3 ..."),
             HasSentence(texts::postponed));
}

TEST_CASE("Clocks: each save and message is answered", "[clocks-and-order]") {
  CHECK_THAT(after("save-1 ... save-2 ..."), HasSentence(texts::has_saved));
  CHECK_THAT(after("save-1 ... send-1-3 ..."), HasSentence(texts::message_arrived));
  CHECK_THAT(after("save-1 ... send-1-3 ... send-3-1 ..."), HasSentence(texts::nothing_new));
}

TEST_CASE("Clocks: only the write that replaces siblings is said to", "[clocks-and-order]") {
  CHECK_THAT(after("stamp=vector save-1 ... save-2 ... send-1-2 ... save-2 ... save-2 ..."),
             !HasSentence(texts::merged));
}

TEST_CASE("Clocks: a lead that a hybrid clock inherited isn't reported as skew",
          "[clocks-and-order]") {
  CHECK_THAT(
      after("stamp=hybrid skew=100 save-1 ... send-1-2 ... save-1 ... save-2 ... send-1-2 ..."),
      HasSentence(texts::kept_earlier));
}

TEST_CASE("Clocks: with vectors, a write wins because it saw the other", "[clocks-and-order]") {
  CHECK_THAT(after("stamp=vector save-1 ... send-1-2 ... save-2 ..."),
             HasSentence(texts::kept_successor));
}

TEST_CASE("Clocks: the hybrid clock and the commit wait fit the status line",
          "[clocks-and-order]") {
  const std::string corrected = "stamp=hybrid save-1 ... send-1-2 ... save-2 ...";
  CHECK_THAT(after(corrected), HasSentence(texts::pair_order));
  for (const std::string& script :
       {corrected, std::string{"stamp=truetime save-1 ..."},
        std::string{"stamp=hybrid skew=100 save-1 ... save-2 ... send-1-2 ... send-1-2 ..."}}) {
    const std::string said = after(script);
    CAPTURE(said);
    CHECK(std::ranges::count_if(said, [](char byte) { return (byte & 0xC0) != 0x80; }) <= 140);
  }
}

}  // namespace microsims::clocks_and_order_status
