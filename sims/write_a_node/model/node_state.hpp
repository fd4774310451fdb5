#pragma once
// What a node has on disk and has passed to node.show(), taken apart for display.

#include <string>
#include <string_view>
#include <vector>

namespace microsims::write_a_node_sim {

struct StateField {
  std::string name;  // "role", or "disk.term" for a field of node.disk
  std::string_view json;
  bool is_durable = false;
};

/// The fields of a NodeState's JSON, as views into it. A field on disk is left out if the program also
/// shows it under the same name.
std::vector<StateField> fields_of(std::string_view state);

/// The items of a JSON array, or the members of an object as `"name":value`.
std::vector<std::string_view> json_parts(std::string_view json);
/// The value of an object's member, or an empty string.
std::string_view json_member(std::string_view object, std::string_view name);
/// JSON without its quotation marks, and with a space after each comma and colon.
std::string readable(std::string_view json);

/// An object with its members in order of name, so that equal objects look alike. Other JSON is unchanged.
std::string with_sorted_keys(std::string_view json);

}  // namespace microsims::write_a_node_sim
