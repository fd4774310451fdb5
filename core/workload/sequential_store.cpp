#include "sequential_store.hpp"

#include <iterator>
#include <utility>

#include "store.hpp"

namespace distributed::workload {

std::string SequentialStore::value_at(std::size_t version, const Body& request) const {
  const auto versions = values_.find(std::string(request.member("key")));
  if (versions == values_.end()) return {};
  const auto later = versions->second.upper_bound(version);
  return later == versions->second.begin() ? std::string{} : std::prev(later)->second;
}

Body SequentialStore::answer_at(std::size_t version, const Body& request,
                                std::string& value) const {
  Store store;
  value = value_at(version, request);
  if (!value.empty()) {
    store.answer(Body::of("write").with("key", request.member("key")).with("value", value));
  }
  Body answer = store.answer(request);
  if (answer.type() == "write_ok") value = request.member("value");
  if (answer.type() == "cas_ok") value = request.member("to");
  return answer;
}

Body SequentialStore::answer(NodeId node, const Body& request, std::uint64_t random) {
  std::size_t& seen = seen_[node];
  seen += static_cast<std::size_t>(random % (latest_ - seen + 1));
  std::string value;
  Body answer = answer_at(seen, request, value);
  if (value == value_at(seen, request)) return answer;
  answer = answer_at(latest_, request, value);
  seen = ++latest_;
  values_[std::string(request.member("key"))][latest_] = std::move(value);
  return answer;
}

}  // namespace distributed::workload
