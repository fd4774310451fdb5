#pragma once
// What prices, replicas and customers are called, in the history, the status line and the scene alike.

#include <string>
#include <vector>

#include "quorum_calculator/model/outcome.hpp"
#include "quorum_calculator/texts.hpp"
#include "stage/model/words.hpp"

namespace microsims::quorum_sim {

namespace texts = quorum_calculator_texts;

/// The price that a version stores: $4, $5, $9, $8, $11, $10 and so on. Prices rise and fall in turn, so
/// that the newest isn't always the highest. None comes twice, or equals its version's number.
std::string price_of(int version);
/// Lists zero-based replicas by their numbers on screen: "1, 3 and 4".
std::string node_numbers(std::vector<int> nodes);
/// Fills in a sentence about a request and some of its nodes.
std::string describe_with(Text sentence, const Request& request, const std::vector<int>& nodes);
/// Ann, Ben and Cleo take turns as the customer.
Text customer_name(std::size_t customer);
/// "Consistency guaranteed: YES"
std::string guarantee_text(const distributed::Quorum& quorum);
/// "Write fault tolerance: can lose 2 nodes"
std::string tolerance_text(Text label, int nodes);

}  // namespace microsims::quorum_sim
