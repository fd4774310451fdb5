#include <algorithm>

#include "history/contradiction.hpp"
#include "text/phrase.hpp"

namespace distributed::history {
namespace {

// When the letters run out, they repeat with a number: A to Z, then A2 to Z2, and so on.
std::string letter(std::string_view letters, std::uint32_t number) {
  const std::string_view first = letters.substr(number % letters.size(), 1);
  const std::size_t round = number / letters.size();
  return round == 0 ? std::string{first} : phrase({first, round + 1});
}

// The operations of a contradiction in words.
struct Witness {
  const History& history;
  const std::vector<std::size_t>& places;

  std::string sentence() const {
    const Reason why = reason(history, places);
    if (why.kind == Reason::no_order) return all();
    const std::string reader = client(why.read, why.read);
    const std::string seen = value(why.read);
    const std::string writer = client(why.source, why.read);
    if (why.kind == Reason::nobody_wrote)
      return phrase({reader, " read ", seen, ", which nobody wrote"});
    if (why.kind == Reason::too_early)
      return phrase({reader, " read ", seen, " before ", writer, " wrote it"});

    const bool is_older = why.kind == Reason::older;
    std::string text = phrase({reader, why.kind == Reason::went_back ? " went back to " : " read ",
                               seen, " after ", client(why.known, why.read), " had "});
    if (why.was_written()) {
      append(text, {is_older ? "written the newer " : "written ", value(why.known)});
    } else {
      append(text, {"read ", value(why.known), is_older ? ", which was written later" : ""});
    }
    if (why.kind == Reason::unasked)
      append(text, {", which ", writer, " wrote when it had read ", seen});
    return text;
  }

  // What each client did, one client after the other.
  std::string all() const {
    std::string text;
    for (auto i = places.begin(); i != places.end(); ++i) {
      const auto same = [&](std::size_t other) {
        return history[other].client == history[*i].client;
      };
      if (std::any_of(places.begin(), i, same)) continue;
      append(text, {text.empty() ? "" : "; ", client(*i, *i), " ", action(*i)});
      for (auto j = i + 1; j != places.end(); ++j) {
        if (same(*j)) append(text, {", then ", action(*j)});
      }
    }
    return text + ": no order has all of this";
  }

  std::string action(std::size_t i) const {
    return phrase({history[i].kind == Operation::write ? "wrote " : "read ", value(i)});
  }
  std::string client(std::size_t i, std::size_t subject) const {
    if (i != subject && history[i].client == history[subject].client) return "it";
    return "Client " + letter("ABCDEFGHIJKLMNOPQRSTUVWXYZ", history[i].client);
  }
  // "2", or "y=2" if there are several registers.
  std::string value(std::size_t i) const {
    for (const std::size_t other : places) {
      if (history[other].key == history[i].key) continue;
      return phrase({letter("xyzuvw", history[i].key), "=", history[i].value});
    }
    return phrase({history[i].value});
  }
};

}  // namespace

std::string witness(const History& history, const std::vector<std::size_t>& places) {
  return Witness{history, places}.sentence();
}

}  // namespace distributed::history
