#include <algorithm>

#include "history/contradiction.hpp"
#include "text/fill.hpp"

namespace distributed::history {
namespace {

constexpr KeyedSentence sentences[] = {
    {"client", "Client {letter}"},
    {"same_client", "it"},
    {"nobody_wrote", "{reader} read {value}, which nobody wrote"},
    {"too_early", "{reader} read {value} before {writer} wrote it"},
    {"missed_write", "{reader} read {value} after {client} had written {newer}"},
    {"missed_read", "{reader} read {value} after {client} had read {newer}"},
    {"older_write", "{reader} read {value} after {client} had written the newer {newer}"},
    {"older_read",
     "{reader} read {value} after {client} had read {newer}, which was written later"},
    {"back_write", "{reader} went back to {value} after {client} had written {newer}"},
    {"back_read", "{reader} went back to {value} after {client} had read {newer}"},
    {"unasked_write",
     "{reader} read {value} after {client} had written {newer}, "
     "which {writer} wrote when it had read {value}"},
    {"unasked_read",
     "{reader} read {value} after {client} had read {newer}, "
     "which {writer} wrote when it had read {value}"},
    {"wrote", "{client} wrote {value}"},
    {"read", "{client} read {value}"},
    {"then_wrote", "{before}, then wrote {value}"},
    {"then_read", "{before}, then read {value}"},
    {"no_order", "{all}: no order has all of this"}};

// An unknown key reads past the end of the table, which is a compile error in consteval code.
struct SentenceKey {
  consteval SentenceKey(const char* key) {
    while (std::string_view{sentences[index].key} != key) ++index;
  }
  std::size_t index = 0;
};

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
    const auto because = [&](SentenceKey if_written, SentenceKey if_read) {
      return say(why.was_written() ? if_written : if_read,
                 {{"reader", client(why.read, why.read)},
                  {"value", value(why.read)},
                  {"client", client(why.known, why.read)},
                  {"newer", value(why.known)},
                  {"writer", client(why.source, why.read)}});
    };
    if (why.kind == Reason::nobody_wrote) return because("nobody_wrote", "nobody_wrote");
    if (why.kind == Reason::too_early) return because("too_early", "too_early");
    if (why.kind == Reason::missed) return because("missed_write", "missed_read");
    if (why.kind == Reason::older) return because("older_write", "older_read");
    if (why.kind == Reason::went_back) return because("back_write", "back_read");
    if (why.kind == Reason::unasked) return because("unasked_write", "unasked_read");
    return all();
  }

  // What each client did, one client after the other.
  std::string all() const {
    std::string text;
    for (auto i = places.begin(); i != places.end(); ++i) {
      const auto same = [&](std::size_t other) {
        return history[other].client == history[*i].client;
      };
      if (std::any_of(places.begin(), i, same)) continue;
      std::string line;
      const auto add = [&](std::size_t j, SentenceKey wrote, SentenceKey read) {
        line = say(history[j].kind == Operation::write ? wrote : read,
                   {{"client", client(j, j)}, {"before", line}, {"value", value(j)}});
      };
      add(*i, "wrote", "read");
      for (auto j = i + 1; j != places.end(); ++j) {
        if (same(*j)) add(*j, "then_wrote", "then_read");
      }
      append(text, {text.empty() ? "" : "; ", line});
    }
    return say("no_order", {{"all", text}});
  }

  std::string say(SentenceKey key, NamedValues values) const {
    return fill(sentences[key.index].english, values);
  }
  std::string client(std::size_t i, std::size_t subject) const {
    if (i != subject && history[i].client == history[subject].client) return say("same_client", {});
    return say("client", {{"letter", letter("ABCDEFGHIJKLMNOPQRSTUVWXYZ", history[i].client)}});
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
