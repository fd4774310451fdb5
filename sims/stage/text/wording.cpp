#include "stage/text/wording.hpp"

#include <utility>

#include "stage/text/figures.hpp"
#include "stage/text/glossary.hpp"
#include "stage/text/plural.hpp"
#include "stage/text/script.hpp"
#include "stage/texts.hpp"

namespace microsims {
namespace {

const StringTable* current_table = nullptr;

bool braces_match(std::string_view sentence) {
  bool open = false;
  for (const char c : sentence) {
    if ((c == '{' || c == '}') && std::exchange(open, !open) == (c == '{')) return false;
  }
  return !open;
}

// Removes and returns the next placeholder without its plural forms ("{count}"), or "" at the end.
std::string take_placeholder(std::string_view& sentence) {
  take_until(sentence, '{');
  if (sentence.empty()) return {};
  std::string_view inside = take_until(sentence, '}');
  return phrase({"{", take_until(inside, '|'), "}"});
}

Error key_error(std::string_view key, std::string_view why) {
  return {Error::Kind::range, phrase({in_quotes(key), " ", why})};
}

// Whether `slug` is the form of this glossary term in keys, as "virtual_node" is for "virtual
// node".
bool has_slug(std::string_view term, std::string_view slug) {
  for (const char expected : slug) {
    if (term.empty()) return false;
    const char32_t code_point = take_character(term);
    const bool is_kept = code_point < 0x80 && is_letter_or_digit(code_point);
    if (expected != (is_kept ? static_cast<char>(code_point | 32) : '_')) return false;
  }
  return term.empty();
}

// The function that picks plural forms for this string. Null for an untranslated string, which uses
// the English rule.
distributed::PluralForm plural_selector_for(Text sentence) {
  if (sentence.view().data() == sentence.english()) return nullptr;
  return [](std::string_view number) { return *plural_form(current_table->plural_rule(), number); };
}

// Implements fill() where numbers need localizing. It fills one placeholder at a time, because
// plural selection needs the plain number while the displayed value is localized.
std::string fill_localized(Text sentence, NamedValues values) {
  const distributed::PluralForm forms = plural_selector_for(sentence);
  std::string text;
  for (std::string_view rest = sentence.view();;) {
    text += take_until(rest, '{');
    if (rest.empty()) return text;
    const std::string_view inside = take_until(rest, '}');
    const std::string value = distributed::fill(phrase({"{", inside, "}"}), values, forms);
    text += inside.find('|') == inside.npos ? localize_number(value) : value;
  }
}

}  // namespace

StringTable::StringTable(const std::vector<KeyedSentence>& sim_texts)
    : english_(stage_texts::all_texts()) {
  for (const KeyedSentence& each : sim_texts) english_.push_back(each);
  sentences_.resize(english_.size());
}

std::optional<Error> StringTable::set(std::string_view key, std::string_view sentence) {
  if (key == "@plural") {
    if (!plural_form(sentence, "1")) {
      return key_error(key, "takes CLDR conditions with | between them, as in: i = 1 and v = 0");
    }
    plural_rule_ = sentence;
  } else if (key == "@decimal" || key == "@thousands") {
    std::string_view rest = sentence;
    const char32_t code_point = take_character(rest);
    if ((code_point >= '0' && code_point <= '9') || !rest.empty()) {
      return key_error(key, "takes one sign, such as a comma or a point");
    }
    if (key == "@thousands") thousands_ = sentence;
    if (key == "@decimal") decimal_ = sentence.empty() ? "." : sentence;
  } else {
    return key.starts_with("term.") ? set_term(key, sentence) : set_sentence(key, sentence);
  }
  return std::nullopt;
}

std::optional<Error> StringTable::set_term(std::string_view key, std::string_view words) {
  std::string_view rest = key.substr(sizeof "term." - 1);
  const std::string_view slug = take_until(rest, '.');
  const std::size_t count = glossary().size();
  for (std::size_t step = 0; step < count && (rest.empty() || rest == "means"); ++step) {
    const std::size_t i = (last_term_ + step) % count;
    if (!has_slug(glossary()[i].term, slug)) continue;
    last_term_ = i;
    terms_.resize(count);
    (rest.empty() ? terms_[i].spellings : terms_[i].means) = words;
    return std::nullopt;
  }
  return key_error(
      key, "names no term of the glossary, as term.virtual_node and term.virtual_node.means do");
}

std::optional<Error> StringTable::set_sentence(std::string_view key, std::string_view sentence) {
  const auto error_because = [key](std::string_view why) { return key_error(key, why); };
  const KeyedSentence* entry = seek_sentence(key);
  if (!entry) return error_because("is not a key of this sim's sentences");
  if (!braces_match(sentence)) return error_because("needs one } after each {");
  std::string allowed, name;
  for (std::string_view rest = entry->english; !(name = take_placeholder(rest)).empty();) {
    if (allowed.find(name) == allowed.npos) append(allowed, {" ", name});
  }
  for (std::string_view rest = sentence; !(name = take_placeholder(rest)).empty();) {
    if (allowed.find(name) != allowed.npos) continue;
    return error_because(phrase(
        {"has no value ", shortened(name), "; it has", allowed, allowed.empty() ? " none" : ""}));
  }
  sentences_[last_sentence_] = sentence;
  return std::nullopt;
}

// Moves last_sentence_ to the sentence with this key, and returns it. Null if there is none.
const KeyedSentence* StringTable::seek_sentence(std::string_view key) {
  for (std::size_t step = 0; step < english_.size(); ++step) {
    if (english_[last_sentence_].key == key) return &english_[last_sentence_];
    last_sentence_ = (last_sentence_ + 1) % english_.size();
  }
  return nullptr;
}

std::string_view StringTable::find(const char* english) const {
  for (std::size_t i = 0; i < english_.size(); ++i) {
    if (english_[i].english == english) return sentences_[i];
  }
  return {};
}

const StringTable* set_string_table(const StringTable* table) {
  return std::exchange(current_table, table);
}

const StringTable* active_string_table() {
  return current_table;
}

std::string_view Text::look_up(const char* english) {
  const std::string_view translation = current_table ? current_table->find(english) : "";
  return translation.empty() ? english : translation;
}

std::string fill(Text sentence, NamedValues values) {
  if (current_table) return fill_localized(sentence, values);
  std::string text = distributed::fill(sentence.english(), values);
  return has_long_number(text) ? fill_localized(sentence, values) : text;
}

std::string fill_verbatim(Text sentence, NamedValues values) {
  return distributed::fill(sentence.view(), values, plural_selector_for(sentence));
}

}  // namespace microsims
