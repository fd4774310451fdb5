#include "partition/point_schemes.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <limits>
#include <numeric>
#include <string>

#include "internal/partition/scaled_weights.hpp"
#include "partition/relative_weights.hpp"
#include "text/error.hpp"

namespace distributed {
namespace {

// A node's name followed by a number, which is replaced for each point.
class NumberedName {
 public:
  NumberedName(const std::string& name, char separator)
      : text_(name + separator), stem_(text_.size()) {
    text_.resize(stem_ + longest_number);
  }

  std::string_view operator()(std::uint32_t number) {
    const auto end = std::to_chars(text_.data() + stem_, text_.data() + text_.size(), number).ptr;
    return {text_.data(), static_cast<std::size_t>(end - text_.data())};
  }

 private:
  static constexpr std::size_t longest_number = 10;
  std::string text_;
  std::size_t stem_;
};

std::vector<std::uint32_t> proportional_counts(const Nodes& nodes, std::uint32_t per_weight) {
  constexpr double most = 2147483648.0;
  std::vector<std::uint32_t> counts;
  for (const Node& node : nodes) {
    const double count = std::floor(node.weight * per_weight + 0.5);
    counts.push_back(static_cast<std::uint32_t>(std::clamp(count, 1.0, most)));
  }
  return counts;
}

template <typename Scheme>
void hash_numbered(const Scheme& scheme, NumberedName name, std::uint32_t first, std::uint32_t last,
                   std::vector<typename Scheme::Point>& points) {
  for (std::uint32_t i = first; i < last; ++i) points.push_back(scheme.of_key(name(i)));
}

// libketama rounds its integer weights to floats, so a reduced ratio could round differently.
std::vector<double> ketama_weights(const Nodes& nodes) {
  std::vector<double> weights;
  for (const Node& node : nodes) weights.push_back(node.weight);
  const auto is_integer = [](double each) { return each < 0x1p32 && each == std::floor(each); };
  if (std::all_of(weights.begin(), weights.end(), is_integer)) return weights;
  return scaled_weights(relative_weights(nodes));
}

template <typename Scheme>
void hash_each(const Scheme& scheme, std::span<const std::string_view> keys,
               std::span<typename Scheme::Point> points) {
  if (keys.size() != points.size()) {
    throw_invalid_argument("of_keys: there must be room for one point for each key");
  }
  for (std::size_t i = 0; i < keys.size(); ++i) points[i] = scheme.of_key(keys[i]);
}

}  // namespace

void PlainPoints::of_keys(std::span<const std::string_view> keys, std::span<Point> points) const {
  hash_each(*this, keys, points);
}

std::vector<std::uint32_t> PlainPoints::counts(const Nodes& nodes) const {
  return proportional_counts(nodes, vnodes);
}

void PlainPoints::append(const Node& node, std::uint32_t first, std::uint32_t last,
                         std::vector<Point>& points) const {
  hash_numbered(*this, {node.name, '#'}, first, last, points);
}

std::vector<std::uint32_t> KetamaPoints::counts(const Nodes& nodes) const {
  const std::vector<double> weights = ketama_weights(nodes);
  const auto total = static_cast<float>(std::accumulate(weights.begin(), weights.end(), 0.0));
  const auto servers = static_cast<float>(nodes.size());
  std::vector<std::uint32_t> counts;
  for (const double weight : weights) {
    const float share = static_cast<float>(weight) / total;
    // 40.0 is a double in the C source, and floorf takes a float.
    const auto groups = static_cast<float>(double{share} * 40.0 * double{servers});
    counts.push_back(4 * static_cast<std::uint32_t>(std::floor(groups)));
  }
  return counts;
}

void KetamaPoints::append(const Node& node, std::uint32_t first, std::uint32_t last,
                          std::vector<Point>& points) const {
  NumberedName name(node.name, '-');
  Md5 digest{};
  for (std::uint32_t i = first; i < last; ++i) {
    if (i == first || i % 4 == 0) digest = md5(name(i / 4));
    points.push_back(digest[i % 4]);
  }
}

void EnvoyPoints::of_keys(std::span<const std::string_view> keys, std::span<Point> points) const {
  hash_each(*this, keys, points);
}

std::vector<std::uint32_t> EnvoyPoints::counts(const Nodes& nodes) const {
  if (minimum_ring_size > maximum_ring_size) {
    throw_invalid_argument("the minimum size of a ring cannot be above its maximum");
  }
  std::vector<std::uint32_t> counts;
  if (nodes.empty()) return counts;
  const std::vector<double> shares = fractions_of(relative_weights(nodes));
  // A share that underflows to 0 would make the scale NaN, and leave every node without points.
  const double lightest =
      std::max(*std::min_element(shares.begin(), shares.end()), std::numeric_limits<double>::min());
  const double scale =
      std::min(std::ceil(lightest * static_cast<double>(minimum_ring_size)) / lightest,
               static_cast<double>(maximum_ring_size));
  if (scale >= 0x1p31) throw_invalid_argument("a ring must have fewer than 2^31 points");
  // If rounding gives one node an extra point, the next one gets one less.
  double target = 0;
  for (const double share : shares) {
    const double given = std::ceil(target);
    target += scale * share;
    counts.push_back(static_cast<std::uint32_t>(std::ceil(target) - given));
  }
  return counts;
}

void EnvoyPoints::append(const Node& node, std::uint32_t first, std::uint32_t last,
                         std::vector<Point>& points) const {
  hash_numbered(*this, {node.name, '_'}, first, last, points);
}

void CassandraTokens::of_keys(std::span<const std::string_view> keys,
                              std::span<Point> points) const {
  hash_each(*this, keys, points);
}

std::vector<std::uint32_t> CassandraTokens::counts(const Nodes& nodes) const {
  return proportional_counts(nodes, num_tokens);
}

void CassandraTokens::append(const Node& node, std::uint32_t first, std::uint32_t last,
                             std::vector<Point>& points) const {
  hash_numbered(*this, {node.name, '-'}, first, last, points);
}

}  // namespace distributed
