#include "quorum_calculator/model/names.hpp"

#include <algorithm>

#include "stage/texts.hpp"

namespace microsims::quorum_sim {

std::string price_of(int version) {
  int dollars = version + 3;
  if (version > 2) dollars = version % 2 == 0 ? version + 4 : version + 6;
  return fill(texts::price, {{"dollars", dollars}});
}

std::string node_numbers(std::vector<int> nodes) {
  std::sort(nodes.begin(), nodes.end());
  for (int& node : nodes) ++node;
  return list_of_numbers(nodes);
}

std::string describe_with(Text sentence, const Request& request, const std::vector<int>& nodes) {
  return fill(sentence, {{"count", nodes.size()},
                         {"numbers", node_numbers(nodes)},
                         {"price", price_of(request.version)},
                         {"answers", request.answered.size()},
                         {"needed", request.needed}});
}

Text customer_name(std::size_t customer) {
  constexpr Text names[] = {texts::ann, texts::ben, texts::cleo};
  return names[customer % std::size(names)];
}

std::string guarantee_text(const distributed::Quorum& quorum) {
  const Text answer = quorum.consistent() ? stage_texts::yes : stage_texts::no;
  return fill(texts::tells, {{"fact", texts::consistent}, {"value", answer}});
}

std::string tolerance_text(Text label, int nodes) {
  return fill(texts::can_lose, {{"fact", label}, {"count", nodes}});
}

}  // namespace microsims::quorum_sim
