#pragma once
// The body of a message in Maelstrom's protocol: its JSON text, plus the members as its sender
// parsed them, so that the core needs no JSON parser.
//
//   Body body = Body::of("read_ok").with("in_reply_to", 7).with("messages", json_list({"1", "2"}));
//   show(body.json);                              // the whole body, as a program would print it
//   if (body.number("in_reply_to") == 7) use(*json_items(body.member("messages")));
//
// The value of a member is canonical JSON: no spaces, and the members of objects sorted by name. So
// two values are equal if and only if their texts are equal.
//
// Source: jepsen-io/maelstrom, doc/protocol.md and resources/errors.edn.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace distributed::workload {

struct Body {
  struct Member {
    std::string name;
    std::string json;
    bool operator==(const Member&) const = default;
  };

  std::string json = "{}";
  /// The parsed members. A message to or from a client or a service must list all of its members. A
  /// message between nodes needs only `type`.
  std::vector<Member> members{};

  static Body of(std::string_view type);
  /// A copy with one more member. Throws std::invalid_argument if the name would need JSON escaping
  /// or `json` isn't an object. So does of(), for such a type.
  Body with(std::string_view name, std::string_view json_value) const;
  Body with(std::string_view name, std::int64_t value) const;

  /// The `type` member without its quotes; empty if it is missing or not a string.
  std::string_view type() const;
  /// The JSON text of a member; empty if there is none.
  std::string_view member(std::string_view name) const;
  /// The member as an integer; nullopt if it is missing or not an integer.
  std::optional<std::int64_t> number(std::string_view name) const;

  bool operator==(const Body&) const = default;
};

/// Parses an integer of at most 18 digits; nullopt for anything else.
std::optional<std::int64_t> whole_number(std::string_view text);

/// Joins the items, each of them JSON text, into a JSON array.
std::string json_list(const std::vector<std::string>& items);
/// The items of a canonical JSON array, as views into it; nullopt if it is not an array.
std::optional<std::vector<std::string_view>> json_items(std::string_view list);

/// The codes in a body of type `error` that the core sends or reads.
namespace error_code {
constexpr int timeout = 0;
constexpr int not_supported = 10;
constexpr int temporarily_unavailable = 11;
constexpr int malformed_request = 12;
constexpr int key_does_not_exist = 20;
constexpr int precondition_failed = 22;
}  // namespace error_code

/// Whether the error guarantees that the request had no effect and never will. Timeout (0), crash
/// (13) and codes that Maelstrom does not know are indefinite.
bool is_definite(std::int64_t code);

}  // namespace distributed::workload
