#include "history/contradiction.hpp"
#include "history/sequential.hpp"
#include "internal/lists.hpp"

namespace distributed::history {
namespace {

// Works out why a set of operations is a violation. Indexes refer to that set.
class Inquiry {
 public:
  explicit Inquiry(const History& some) : some_(some), timed_(is_sequentially_consistent(some)) {}

  Reason result() const {
    // If two writes can explain a read, any other reason could blame the wrong one.
    for (std::size_t i = 0; i < some_.size(); ++i) {
      if (some_[i].kind != Operation::write) continue;
      if (some_[i].value == 0 || source_of(some_, some_[i]) != i) return {};
    }
    for (std::size_t read = 0; read < some_.size(); ++read) {
      if (some_[read].kind == Operation::write) continue;
      const std::size_t source = source_of(some_, some_[read]);
      if (source == some_.size() && some_[read].value != 0) return {Reason::nobody_wrote, read};
      if (source < some_.size() && comes_before(read, source)) {
        return {Reason::too_early, read, source, source};
      }
      for (std::size_t newer = 0; newer < some_.size(); ++newer) {
        const bool differs = some_[newer].key == some_[read].key &&
                             some_[newer].value != some_[read].value && comes_before(newer, read);
        if (!differs) continue;
        const Reason reason = too_old(read, newer);
        if (reason.kind != Reason::no_order) return reason;
      }
    }
    return {};
  }

 private:
  // Real time orders different clients' operations only if the set is sequentially consistent,
  // because then only the times can explain the violation.
  bool comes_before(std::size_t a, std::size_t b) const {
    if (some_[a].client != some_[b].client && !timed_) return false;
    return history::comes_before(some_, a, b);
  }

  bool are_all(std::initializer_list<std::size_t> places) const {
    for (std::size_t i = 0; i < some_.size(); ++i) {
      if (!contains(places, i)) return false;
    }
    return true;
  }

  // Explains why `read` should have seen the value that the earlier operation `newer` wrote or
  // read. Returns no_order if that doesn't explain the violation.
  Reason too_old(std::size_t read, std::size_t newer) const {
    const std::size_t old = source_of(some_, some_[read]), source = source_of(some_, some_[newer]);
    if (source == some_.size()) return {};  // `newer` read the initial value, 0
    const auto because = [&](Reason::Kind kind) { return Reason{kind, read, newer, source}; };
    if (old == some_.size()) {
      return are_all({read, newer, source}) ? because(Reason::missed) : Reason{};
    }
    if (comes_before(old, source) && are_all({read, newer, source, old})) {
      return because(Reason::older);
    }
    for (std::size_t known = 0; known < some_.size(); ++known) {
      const bool same =
          some_[known].key == some_[read].key && some_[known].value == some_[read].value;
      if (!same || known == read || !are_all({read, newer, source, old, known})) continue;
      if (some_[known].client == some_[read].client && comes_before(known, newer)) {
        return because(Reason::went_back);
      }
      if (some_[known].client == some_[source].client && comes_before(known, source)) {
        return because(Reason::unasked);
      }
    }
    return {};
  }

  const History& some_;
  bool timed_;
};

}  // namespace

Reason reason(const History& history, const std::vector<std::size_t>& places) {
  const History some = part_of(history, places);
  Reason reason = Inquiry{some}.result();
  for (std::size_t* place : {&reason.read, &reason.known, &reason.source}) {
    if (*place < places.size()) *place = places[*place];
  }
  return reason;
}

}  // namespace distributed::history
