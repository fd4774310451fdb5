// libFuzzer's side of tools/fuzz. --target=NAME on the command line chooses what it tests:
//   the id of a sim   random play, see tests/sims/player.hpp
//   link              random text as the address of a sim, partly made of pieces of real addresses
//   json              random texts and numbers as JSON

#include <cmath>
#include <cstdio>
#include <cstdlib>
#include <cstring>

#include "player.hpp"
#include "snapshot.hpp"
#include "stage/session/link.hpp"
#include "stage/text/text.hpp"
#include "strict_json.hpp"

using namespace microsims;

namespace {

std::string target;

// The input as numbers; 0 after its end.
class Bytes {
 public:
  Bytes(const std::uint8_t* data, std::size_t size) : next_(data), end_(data + size) {}

  bool any() const { return next_ < end_; }
  std::uint8_t take() { return any() ? *next_++ : std::uint8_t{0}; }
  std::uint32_t below(std::uint32_t bound) {
    std::uint32_t number = 0;
    for (std::uint32_t rest = bound - 1; rest > 0; rest >>= 8) number = 256 * number + take();
    return number % bound;
  }

 private:
  const std::uint8_t *next_, *end_;
};

void expect(bool holds, const std::string& otherwise) {
  if (!holds) throw play::Complaint(otherwise);
}

void play_sim(const Sim& sim, Bytes bytes) {
  play::Player player{sim, bytes.take(),
                      [&bytes](std::uint32_t bound) { return bytes.below(bound); }};
  while (bytes.any()) player.act();
  player.check();
}

// The link to the moment contains what was understood of an address, and opens the same.
void open_url(Bytes bytes) {
  const Sim& sim = *all_sims()[bytes.below(static_cast<std::uint32_t>(all_sims().size()))];
  std::vector<std::string> pieces{"&do=", "&at=", "&seed=", "@0", "@1.5", "@3,", "=true", "%2C"};
  const auto fresh_owner = new_session(sim, 1);
  const Session& fresh = *fresh_owner;
  for (const Control* control : fresh.controls()) pieces.push_back(control->id);
  std::string query;
  while (bytes.any()) {
    const std::uint8_t byte = bytes.take();
    byte < 128 ? void(query += static_cast<char>(byte))
               : void(query += pieces[byte % pieces.size()]);
  }
  std::vector<std::string> warnings;
  const auto session = open_link(sim, query, warnings);
  std::string link, again;
  if (moment_query(*session, link)) return;
  warnings.clear();
  const auto linked = open_link(sim, link, warnings);
  const Timeline& timeline = session->timeline();
  expect(warnings.size() == timeline.unmade_until(timeline.position()).size(),
         link + ": " + (warnings.empty() ? "" : warnings.front()));
  expect(!moment_query(*linked, again) && again == link, link + " leads to " + again);
  expect(play::all_of(play::narrated(*linked)) == play::all_of(play::narrated(*session)),
         link + " leads elsewhere");
}

void write_json(Json& json, Bytes& bytes, int depth) {
  const std::uint8_t what = bytes.take();
  if (what % 4 == 0 && depth < 20) {
    json.object([&] {
      for (int i = what / 64; i > 0; --i) {
        const auto name = static_cast<char>(bytes.take());
        write_json(json.key({&name, 1}), bytes, depth + 1);
      }
    });
  } else if (what % 4 == 1 && depth < 20) {
    json.array([&] {
      for (int i = what / 32; i > 0; --i) write_json(json, bytes, depth + 1);
    });
  } else if (what % 4 == 2) {
    std::string text;
    for (int i = what / 4; i > 0; --i) text += static_cast<char>(bytes.take());
    json.value(text);
  } else {
    std::uint64_t bits = 0;
    for (int i = 0; i < 8; ++i) bits = bits << 8 | bytes.take();
    double number;
    std::memcpy(&number, &bits, sizeof number);
    Json alone;
    alone.value(std::isfinite(number) ? number : 0);
    const double read = std::strtod(alone.text().c_str(), nullptr);
    const bool close = !std::isnormal(number) || std::fabs(read / number - 1) < 1e-11;
    expect(close, phrase({"a number becomes ", alone.text()}));
    json.value(std::isfinite(number) ? number : 0);
  }
}

}  // namespace

extern "C" {

void __real__ZN9microsims4Json5valueEd(Json* json, double number);
void __wrap__ZN9microsims4Json5valueEd(Json* json, double number) {
  expect(std::isfinite(number),
         "the state has a number that is not finite, after " +
             json->text().substr(json->text().size() < 80 ? 0 : json->text().size() - 80));
  __real__ZN9microsims4Json5valueEd(json, number);
}

int LLVMFuzzerInitialize(int* count, char*** arguments) {
  constexpr std::string_view option = "--target=";
  for (int i = 1; i < *count; ++i) {
    const std::string_view argument{(*arguments)[i]};
    if (argument.substr(0, option.size()) == option) target = argument.substr(option.size());
  }
  if (find_sim(target) || target == "link" || target == "json") return 0;
  std::fprintf(stderr, "--target= is the id of a sim, link or json\n");
  std::exit(2);
}

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  Bytes bytes{data, size};
  if (const Sim* sim = find_sim(target)) {
    play_sim(*sim, bytes);
  } else if (target == "link") {
    open_url(bytes);
  } else {
    Json json;
    write_json(json, bytes, 0);
    expect(is_json(json.text()), "this is not JSON: " + json.text());
  }
  return 0;
}
}
