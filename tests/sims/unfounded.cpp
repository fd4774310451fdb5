#include "unfounded.hpp"

#include <algorithm>
#include <cmath>
#include <regex>
#include <vector>

#include "keys.hpp"
#include "snapshot.hpp"

using namespace microsims;

namespace play {
namespace {

// These sentences work out a number that nothing else shows, such as the amount of a payment.
constexpr std::pair<std::string_view, std::string_view> bring_numbers[] = {
    {"consistent-hash-ring", "peak_load"},
    {"sharding-strategies", "join_travels"},
    {"cap-theorem", "written,forgot,lost"},
    {"two-phase-commit", "wants_to_pay,wants_to_pay_each"},
};

struct WrittenNumber {
  std::string digits;
  double value, precision;
};

// Without signs. `grouped`: a comma between digits parts thousands, as it does not in JSON.
std::vector<WrittenNumber> numbers_in(std::string_view text, bool grouped = true) {
  const auto is_digit = [&](std::size_t at) {
    return at < text.size() && text[at] >= '0' && text[at] <= '9';
  };
  std::vector<WrittenNumber> numbers;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (!is_digit(at)) continue;
    WrittenNumber number{"", 0, 1};
    bool in_fraction = false;
    for (; at < text.size(); ++at) {
      if (is_digit(at)) {
        if (in_fraction) number.precision /= 10;
      } else if (text[at] == '.' && !in_fraction && is_digit(at + 1)) {
        in_fraction = true;
      } else if (text[at] == ',' && grouped && is_digit(at + 3) && is_digit(at + 1)) {
        continue;
      } else {
        break;
      }
      number.digits += text[at];
    }
    number.value = std::strtod(number.digits.c_str(), nullptr);
    numbers.push_back(number);
  }
  return numbers;
}

std::vector<std::smatch> matches(const std::string& text, const std::regex& pattern) {
  return {std::sregex_iterator{text.begin(), text.end(), pattern}, {}};
}

std::string absent_node(const Model& model, const std::string& sentence) {
  static const std::regex named{R"(\b(Node|Shard|Replica|[Ss]erver)s? (\d+((, | and )\d+\b)*))"};
  const std::vector<Lane> lanes = model.lanes();
  for (const std::smatch& found : matches(sentence, named)) {
    const std::string kind = found[1] == "server" ? "Server" : found[1].str();
    const bool are_lanes = std::any_of(lanes.begin(), lanes.end(), [&](const Lane& lane) {
      return lane.name.starts_with(kind + " ");
    });
    for (const WrittenNumber& number : numbers_in(found[2].str())) {
      const std::string name = kind + " " + number.digits;
      const auto is_it = [&](const Lane& lane) { return lane.name == name; };
      if (are_lanes && std::none_of(lanes.begin(), lanes.end(), is_it))
        return name + " is not there";
      // "Node 1 and 3 others"
      if (!found.str().starts_with(kind + "s")) break;
    }
  }
  return {};
}

// Of the sims whose state has nodes with an id and a role.
std::string wrong_role(const std::string& state, const std::string& sentence) {
  static const std::regex said{R"(\bNode (\d+) (still leads|leads|is down|is off)\b)"};
  for (const std::smatch& found : matches(sentence, said)) {
    const std::string node = phrase({R"("id":"node-)", found[1].str(), R"(","role":")"});
    const char* role = found[2].str().ends_with("leads") ? "leader" : "down";
    if (state.find(node) != state.npos && state.find(node + role) == state.npos) {
      return phrase({"the role of Node ", found[1].str(), " is not '", role, "'"});
    }
  }
  return {};
}

std::string wrong_click(const StatusLine& status) {
  static const std::regex click{R"(Click (?:Node|Shard|Replica|[Ss]erver) (\d+))"};
  const auto of_control = numbers_in(status.control);
  for (const std::smatch& found : matches(status.words, click)) {
    if (!of_control.empty() && of_control.back().digits != found[1]) {
      return "the control is " + status.control;
    }
  }
  return {};
}

std::string part_above_whole(const std::string& sentence) {
  static const std::regex share{R"((\d[\d,]*) of (?:the |all )?(\d[\d,]*))"};
  for (const std::smatch& found : matches(sentence, share)) {
    if (numbers_in(found[1].str())[0].value > numbers_in(found[2].str())[0].value) {
      return "a part is larger than the whole";
    }
  }
  return {};
}

std::string stray_number(const Session& session, const std::string& state, std::string_view scene) {
  const Model& model = session.model();
  std::string shown = phrase(
      {scene, " ", narrated(session).describe(), " ", metrics_as_sentences(model.metrics())});
  for (const Control& control : model.controls().all()) {
    if (control.kind != ControlKind::button) append(shown, {" ", text_of(control.value())});
  }
  for (const Mark& mark : model.record().marks()) append(shown, {" ", mark.words});
  // Numbers that stand in the table are no values.
  const std::string news = narrated(session).status_line().news;
  std::string keyed;
  {
    const ShowKeys keys{session.sim()};
    keyed = narrated(session).status_line().news;
  }
  for (const auto& [key, english] : session.sim().texts()) {
    if (keyed.find(phrase({"«", key, "»"})) == keyed.npos) continue;
    for (const auto& [sim, keys] : bring_numbers) {
      if (sim == session.sim().id && is_listed(key, keys)) return {};
    }
    append(shown, {" ", english});
  }
  std::vector<WrittenNumber> known = numbers_in(shown);
  for (const WrittenNumber& number : numbers_in(state, false)) known.push_back(number);
  for (const WrittenNumber& number : numbers_in(news)) {
    // The state has shares where a sentence has percent.
    const auto is_it = [&](const WrittenNumber& other) {
      const double near = 0.501 * number.precision;
      return std::abs(other.value - number.value) < near ||
             (other.value < 1 && std::abs(100 * other.value - number.value) < near);
    };
    if (std::none_of(known.begin(), known.end(), is_it)) return number.digits + " is nowhere else";
  }
  return {};
}

}  // namespace

std::string unfounded(const Session& session, std::string_view scene) {
  const Model& model = session.model();
  const StatusLine status = narrated(session).status_line();
  const std::string sentence = status.text(), json = state(model);
  for (const std::string& fault :
       {absent_node(model, sentence), wrong_role(json, status.news), wrong_click(status),
        part_above_whole(sentence), stray_number(session, json, scene)}) {
    if (!fault.empty()) return phrase({fault, ": '", sentence, "'"});
  }
  return {};
}

}  // namespace play
