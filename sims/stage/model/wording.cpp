#include "stage/model/wording.hpp"

#include <algorithm>
#include <utility>

#include "stage/model/plural.hpp"
#include "stage/texts.hpp"

namespace microsims {
namespace {

const Wording* current_wording = nullptr;

bool braces_match(std::string_view sentence) {
  bool open = false;
  for (const char c : sentence) {
    if ((c == '{' || c == '}') && std::exchange(open, !open) == (c == '{')) return false;
  }
  return !open;
}

// The next placeholder of a sentence without its forms, "{count}"; empty at the end.
std::string take_placeholder(std::string_view& sentence) {
  take_until(sentence, '{');
  if (sentence.empty()) return {};
  std::string_view inside = take_until(sentence, '}');
  return phrase({"{", take_until(inside, '|'), "}"});
}

}  // namespace

Wording::Wording(const Sim& sim) : english_(stage_texts::all_texts()) {
  for (const KeyedSentence& each : sim.texts()) english_.push_back(each);
  sentences_.resize(english_.size());
}

std::optional<Refusal> Wording::set(std::string_view key, std::string_view sentence) {
  const auto refuse = [key](std::string_view why) {
    return Refusal{Refusal::Kind::range, phrase({quoted(key), " ", why})};
  };
  if (key == "@plural") {
    if (!plural_form(sentence, "1")) {
      return refuse("takes CLDR conditions with | between them, as in: i = 1 and v = 0");
    }
    plural_rule_ = sentence;
    return std::nullopt;
  }
  const auto entry = std::find_if(english_.begin(), english_.end(),
                                  [key](const KeyedSentence& each) { return each.key == key; });
  if (entry == english_.end()) return refuse("is not a key of this sim's sentences");
  if (!braces_match(sentence)) return refuse("needs one } after each {");
  std::string allowed, name;
  for (std::string_view rest = entry->english; !(name = take_placeholder(rest)).empty();) {
    if (allowed.find(name) == allowed.npos) append(allowed, {" ", name});
  }
  for (std::string_view rest = sentence; !(name = take_placeholder(rest)).empty();) {
    if (allowed.find(name) != allowed.npos) continue;
    return refuse(phrase(
        {"has no value ", shortened(name), "; it has", allowed, allowed.empty() ? " none" : ""}));
  }
  sentences_[static_cast<std::size_t>(entry - english_.begin())] = sentence;
  return std::nullopt;
}

void Wording::replace(const char* english, std::string_view sentence) {
  english_.push_back({"", english});
  sentences_.emplace_back(sentence);
}

std::string_view Wording::find(const char* english) const {
  for (std::size_t i = 0; i < english_.size(); ++i) {
    if (english_[i].english == english) return sentences_[i];
  }
  return {};
}

const Wording* use_wording(const Wording* wording) {
  return std::exchange(current_wording, wording);
}

void TextTable::add(const char* english) {
  all.push_back({keys, english});
  keys += std::string_view{keys}.size() + 1;
}

std::string_view Text::look_up(const char* english) {
  const std::string_view other = current_wording ? current_wording->find(english) : "";
  return other.empty() ? english : other;
}

std::string fill(Text sentence, NamedValues values) {
  const std::string_view words = sentence.view();
  // A sentence that stayed English has English forms.
  if (words.data() == sentence.english()) return distributed::fill(words, values);
  return distributed::fill(words, values, [](std::string_view number) {
    return *plural_form(current_wording->plural_rule(), number);
  });
}

}  // namespace microsims
