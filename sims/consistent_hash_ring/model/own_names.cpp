#include "consistent_hash_ring/model/own_names.hpp"

#include <algorithm>
#include <cstdlib>

#include "consistent_hash_ring/model/names.hpp"
#include "stage/text/figures.hpp"

namespace microsims::ring_sim {

namespace {

constexpr std::size_t max_name_length = 12;
constexpr std::size_t short_key_length = 3;
constexpr std::string_view name_signs = "-_.:/@";

bool is_ascii_digit(char c) {
  return c >= '0' && c <= '9';
}

bool is_ascii_letter(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

bool is_ascii_word_character(char c) {
  return is_ascii_digit(c) || is_ascii_letter(c);
}

// A page strips a URL's spaces and a last comma, so a script's list may have them too.
std::vector<std::string> names_in(std::string_view list) {
  std::vector<std::string> names;
  if (list == no_names) return names;
  while (!list.empty()) {
    std::string_view name = take_until(list, ',');
    while (name.starts_with(' ')) name.remove_prefix(1);
    while (name.ends_with(' ')) name.remove_suffix(1);
    names.emplace_back(name);
  }
  return names;
}

// Every scene can draw these characters, no sentence takes them for markup, and no URL loses them.
bool is_plain_name(std::string_view name) {
  const auto is_allowed = [](char c) {
    return is_ascii_word_character(c) || name_signs.find(c) != std::string_view::npos;
  };
  return std::all_of(name.begin(), name.end(), is_allowed) &&
         is_ascii_word_character(name.front()) && is_ascii_word_character(name.back());
}

// A number would be written in the reader's way, as "1,001". An IP address stays as it is.
bool passes_for_number(std::string_view name) {
  if (std::any_of(name.begin(), name.end(), is_ascii_letter)) return false;
  return std::count(name.begin(), name.end(), '.') != 3 || has_long_number(name);
}

Text problem_with_name(const std::string& name, const std::vector<std::string>& all) {
  if (name.empty()) return texts::name_is_empty;
  if (!is_plain_name(name)) return texts::name_is_not_plain;
  if (name.size() > max_name_length) return texts::name_is_long;
  if (passes_for_number(name)) return texts::name_is_number;
  return std::count(all.begin(), all.end(), name) > 1 ? texts::name_is_repeated : Text{};
}

std::string_view trailing_digits(std::string_view name) {
  std::size_t start = name.size();
  while (start > 0 && is_ascii_digit(name[start - 1])) --start;
  return name.substr(start);
}

// Goes on with the last name's numbering, or else with `stem`. Each new number is above all earlier ones.
// Sentences put "Node" or "Key" before a name, so our stems don't repeat those words.
std::vector<std::string> continued(std::vector<std::string> names, std::string stem,
                                   std::size_t count) {
  const std::size_t width = trailing_digits(names.back()).size();
  if (width > 0) stem = names.back().substr(0, names.back().size() - width);
  std::uint64_t number = width > 0 ? 0 : names.size();
  for (const std::string& name : names) {
    const std::string digits{trailing_digits(name)};
    if (name == stem + digits)
      number = std::max<std::uint64_t>(number, std::strtoull(digits.c_str(), nullptr, 10));
  }
  while (names.size() < count) {
    std::string digits = std::to_string(++number);
    if (digits.size() < width) digits.insert(0, width - digits.size(), '0');
    names.push_back(stem + digits);
  }
  return names;
}

// What `shorten` makes of each name, or nothing if two would be the same.
template <typename Shorten>
std::vector<std::string> if_distinct(std::span<const std::string> names, Shorten shorten) {
  std::vector<std::string> parts;
  for (const std::string& name : names) {
    std::string part = shorten(name);
    if (std::find(parts.begin(), parts.end(), part) != parts.end()) return {};
    parts.push_back(std::move(part));
  }
  return parts;
}

// "3" for cache-3, "b" for db-b, and "p" for paris.
std::string mark_of(const std::string& name) {
  const std::size_t digits = std::min<std::size_t>(trailing_digits(name).size(), 2);
  if (digits > 0) return name.substr(name.size() - digits);
  const bool ends_in_lone_letter = name.size() > 1 && !is_ascii_letter(name[name.size() - 2]);
  return {ends_in_lone_letter ? name.back() : name.front()};
}

}  // namespace

std::string problem_with_names(std::string_view list, std::size_t fewest, std::size_t most) {
  const std::vector<std::string> names = names_in(list);
  if (names.size() < fewest || names.size() > most)
    return fill(texts::names_count, {{"fewest", fewest}, {"most", most}});
  for (const std::string& name : names) {
    const Text problem = problem_with_name(name, names);
    if (!problem.empty())
      return fill_verbatim(problem, {{"name", in_quotes(name)}, {"most", max_name_length}});
  }
  return {};
}

std::size_t Names::set_nodes(std::string_view list) {
  node_list_ = list;
  nodes_ = names_in(list);
  const std::size_t count = nodes_.size();
  if (count == 0) return 0;
  nodes_ = continued(std::move(nodes_), "n", max_nodes + 1);
  marks_ = if_distinct(std::span{nodes_}.first(default_max_nodes), mark_of);
  return count;
}

std::size_t Names::set_keys(std::string_view list) {
  key_list_ = list;
  keys_.reset();
  const std::vector<std::string> given = names_in(list);
  if (given.empty()) return 0;
  keys_ = std::make_shared<const std::vector<std::string>>(continued(given, "item-", max_keys));
  const auto start_of = [](const std::string& name) { return name.substr(0, short_key_length); };
  keys_differ_at_start_ = !if_distinct(own_keys().first(max_named_keys), start_of).empty();
  return given.size();
}

std::string Names::node(NodeId node) const {
  return has_own_nodes() ? nodes_[node - 1] : node_label(node);
}

std::string Names::mark(NodeId node) const {
  if (!has_own_nodes()) return node_label(node);
  return node <= marks_.size() ? marks_[node - 1] : std::to_string(node);
}

std::string Names::key(std::size_t index) const {
  return has_own_keys() ? own_keys()[index] : key_label(index);
}

std::string Names::short_key(std::size_t index) const {
  std::string name = key(index);
  if (name.size() <= short_key_length + 1) return name;
  if (keys_differ_at_start_) return phrase({name.substr(0, short_key_length), "…"});
  return phrase({"…", name.substr(name.size() - short_key_length)});
}

}  // namespace microsims::ring_sim
