// What only the links and embeds of earlier releases need.

#include "clocks_and_order/model/model.hpp"
#include "clocks_and_order/texts.hpp"

namespace microsims {

void ClocksAndOrder::declare_clear() {
  controls_.button("clear", clocks_and_order_texts::clear, [this] { clear(); }).shown(Shown::never);
}

}  // namespace microsims
