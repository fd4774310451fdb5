#pragma once
// The next step, as data: what to do, which control does it, and what will be seen.
//
//   Hint{.news = "Only 2 keys moved, all to Node F.",
//        .words = "Press Add Node once more.",
//        .control = "add-node", .promise = "keys-moved"}
//
// A hint is a promise. Whoever follows it, at once or after a while, sees what it announced: the mark
// of that id appears in the record. A test does so with every hint of every sim.

#include <optional>
#include <string>
#include <string_view>

#include "stage/model/control.hpp"

namespace microsims {

struct Hint {
  std::string news{};            // what there is to see now; stays where the step is not offered
  std::string words{};           // what to do next
  std::string control{};         // the control that does it; none: there is only something to see
  std::optional<Value> value{};  // what to set it to; none: press it, or choose as one likes
  std::string_view promise{};  // the id of the mark that follows; none: what is set is seen at once
  /// The news say what was found out: the page offers the link to this moment and the next sim.
  bool ending = false;

  std::string text() const;
};

}  // namespace microsims
