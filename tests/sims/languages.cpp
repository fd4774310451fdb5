// Every sim in a made-up language: whatever stays English in it is in no table, and nothing but prose changes.

#include <catch2/catch_test_macros.hpp>
#include <functional>
#include <map>
#include <regex>
#include <set>

#include "play.hpp"
#include "sanitized.hpp"
#include "stage/narration/announcer.hpp"
#include "stage/narration/presenter.hpp"
#include "stage/scene/scene.hpp"
#include "stage/scene/space_time.hpp"
#include "stage/session/link.hpp"
#include "stage/text/figures.hpp"
#include "stage/text/script.hpp"
#include "stage/text/wording.hpp"
#include "tested_sims.hpp"

using namespace microsims;

namespace {

// Words that may stand outside of a table. "Name" is any word with a capital.
const std::map<std::string_view, std::string_view> untranslated_words = {
    // Names and data, which are the same in every language.
    {"cap-theorem", "AP,CP,PA,PC,EC,EL,BigTable,HBase,VoltDB,Dynamo,Cassandra,Riak,MongoDB,PNUTS"},
    {"consistent-hash-ring", "node"},
    {"isolation-levels",  // SQL
     "Name,accounts,balance,bookings,checking,count,doctors,false,guest,name,on,call,room,savings,"
     "true"},
    {"sharding-strategies", "Name"},
    {"write-a-node", "Please,echo,add,read,write,cas,generate,broadcast,tell,total,share,ok,n"},
};

// Each letter of a sentence is marked by itself, as a Cyrillic one. Brackets around a sentence would
// hide the English of a value that it is filled with.
constexpr char32_t masked_capital_a = U'А', masked_a = U'а';
constexpr std::string_view masked_decimal = "‚", masked_thousands = "‛", masked_point = "․";

bool is_ascii_digit(char sign) {
  return sign >= '0' && sign <= '9';
}

bool is_ascii_letter(char sign) {
  return (sign >= 'a' && sign <= 'z') || (sign >= 'A' && sign <= 'Z');
}

std::string masked(std::string_view english) {
  std::string text;
  bool in_name = false;
  for (std::size_t i = 0; i < english.size(); ++i) {
    const char sign = english[i];
    in_name = sign == '{' || (in_name && sign != '|' && sign != '}');
    if (!in_name && is_ascii_letter(sign)) {
      const char32_t letter = (sign >= 'a' ? masked_a : masked_capital_a) + ((sign & 31) - 1);
      text += {static_cast<char>(0xc0 | letter >> 6), static_cast<char>(0x80 | (letter & 63))};
    } else if (sign == '.' && i + 1 < english.size() &&
               (is_ascii_digit(english[i + 1]) || english[i + 1] == '{')) {
      text += masked_point;  // a translator writes this number
    } else {
      text += sign;
    }
  }
  return text;
}

std::string unmasked(std::string_view rest) {
  std::string text;
  while (!rest.empty()) {
    const std::string_view before = rest;
    const char32_t sign = take_character(rest);
    const std::string_view bytes = before.substr(0, before.size() - rest.size());
    if (sign - masked_a < 26) {
      text += static_cast<char>('a' + sign - masked_a);
    } else if (sign - masked_capital_a < 26) {
      text += static_cast<char>('A' + sign - masked_capital_a);
    } else if (bytes != masked_thousands) {
      text += bytes == masked_decimal || bytes == masked_point ? "." : bytes;
    }
  }
  return text;
}

class MaskedLanguage {
 public:
  explicit MaskedLanguage(const Sim& sim) : table_(sim.texts()) {
    for (const auto& [key, english] : table_.english())
      REQUIRE_FALSE(table_.set(key, masked(english)));
    REQUIRE_FALSE(table_.set("@decimal", masked_decimal));
    REQUIRE_FALSE(table_.set("@thousands", masked_thousands));
    set_string_table(&table_);
  }
  ~MaskedLanguage() { set_string_table(nullptr); }

 private:
  StringTable table_;
};

// Half of the steps follow the status line, which leads far into a story.
template <typename Observer>
void play_in_any_language(const Sim& sim, std::uint32_t seed, Observer observe) {
  distributed::Generator rng{seed};
  const auto session_owner = new_session(sim, seed);
  Session& session = *session_owner;
  observe(session);
  for (int step = 0; step < (MICROSIMS_SANITIZED ? 6 : 24); ++step) {
    const StatusLine status = Presenter{session}.status_line();
    const Control* next = session.find(status.control);
    const bool follows =
        next && next->is_enabled() && (status.value || next->kind == ControlKind::button);
    if (follows && (seed == 1 || step % 2 == 0) && !sim.starts_runs_afresh) {
      play::follow(session, status);
    } else {
      play::use_any(session, rng);
    }
    for (const double seconds : {0.3, step % 3 == 2 ? 0.7 : 20}) {
      (void)session.advance(seconds);
      observe(session);
    }
  }
}

/// All that a person can read or hear.
class Prose {
 public:
  std::set<std::string> texts;

  void read(Session& session) {
    const Model& model = session.model();
    texts.insert({play::narrated(session).describe(),
                  play::narrated(session).describe_experiments(),
                  Presenter{session}.status_line().text(), metrics_as_sentences(model.metrics())});
    for (const Mark& mark : session.timeline().record().marks()) texts.insert(mark.words);
    for (const Lane& lane : model.lanes()) texts.insert(lane.name);
    for (const Control* control : session.controls()) read(*control);
    int most = 20;
    for (const Message& message : model.record().messages()) {
      if (!message.is_in_flight() || most-- <= 0) continue;
      texts.insert(
          why_fault_not_allowed(session.model(), message.number, Fault::drop).value_or(""));
    }
    if (!announcer_) announcer_.emplace(session);
    texts.insert(announcer_->speak());

    const auto view = session.sim().make_view();
    hit_test([&](Canvas& canvas) {
      canvas.staging = session.sim().shows;
      view->draw(canvas, canvas.region(), model);
    });
    if (++looks_ % 8 != 1) return;
    hit_test([&](Canvas& canvas) { draw_space_time(canvas, session, canvas.region()); });
    for (const Question& question : session.page().questions()) {
      if (!question.answer) continue;
      hit_test([&](Canvas& canvas) { question.answer(canvas, canvas.region(), model); });
    }
  }

 private:
  void read(const Control& control) {
    texts.insert({control.label, control.section, std::string{control.reason()}});
    if (control.warning) texts.insert(control.warning());
    if (control.value_text) texts.insert(localize_number(control.value_text()));
    if (control.kind != ControlKind::choice) return;
    for (const Option& option : control.choices()) texts.insert(localize_number(option.label));
  }

  // Draws a pane, and again with the pointer on some of its parts.
  void hit_test(const std::function<void(Canvas&)>& draw) {
    const Box region{0, 0, looks_ % 3 == 1 ? 360.f : 900.f, 320};
    Pointer pointer;
    const auto frame = [&] {
      Tweens tweens;
      MessageHighlight message_highlight;
      context_.set_pixel_ratio(1);
      context_.begin({region.width, region.height});
      pointer.begin_frame();
      Canvas canvas{region, light_theme(), context_.fonts(),  context_.draw_list(),
                    tweens, pointer,       message_highlight, false};
      draw(canvas);
      texts.insert(pointer.tip);
      for (const Canvas::OccupiedArea& taken : canvas.occupied_areas()) texts.insert(taken.words);
      for (const std::string& line : canvas.answer().lines) {
        if (line.find('\n') == line.npos) texts.insert(line);  // code isn't translated
      }
      for (const auto& row : canvas.answer().table) {
        for (const Cell& cell : row) texts.insert(localize_number(cell.words));
      }
    };
    std::vector<Box> places;
    pointer.hotspots = &places;
    frame();
    pointer.hotspots = nullptr;
    for (std::size_t i = looks_ % (places.size() / 4 + 1); i < places.size();
         i += places.size() / 4 + 1) {
      pointer.move(places[i].center());
      frame();
    }
  }

  DrawContext context_;
  std::optional<Announcer> announcer_;
  std::size_t looks_ = 0;
};

// English words, numbers with a decimal point, and characters that were cut. One letter is a name.
std::vector<std::string> untranslated_in(std::string_view text) {
  std::vector<std::string> found;
  for (std::size_t at = 0; at < text.size();) {
    std::size_t end = at + 1;
    if (is_ascii_letter(text[at])) {
      while (end < text.size() && is_ascii_letter(text[end])) ++end;
      if (end - at > 1) found.emplace_back(text.substr(at, end - at));
    } else if (text.substr(at).starts_with("{\"")) {
      end = std::min(text.find('\n', at), text.size());  // a message of a program, as JSON
    } else if (text[at] == ':') {
      end = std::min(text.find_first_not_of("0123456789abcdef", end), text.size());  // "node:cb1b"
    } else if (const auto byte = static_cast<unsigned char>(text[at]); byte >= 0x80) {
      while (end < text.size() && is_continuation_byte(text[end])) ++end;
      if (byte < 0xc0 || end - at != (byte < 0xe0 ? 2u : 3u))
        found.emplace_back("half-a-character");
    } else if (is_ascii_digit(text[at]) && at + 2 < text.size() && text[end] == '.' &&
               is_ascii_digit(text[at + 2])) {
      found.emplace_back("decimal-point");
    }
    at = end;
  }
  return found;
}

// With a point between thousands, localize_number() would take "12.345" for twelve thousand.
bool looks_like_thousands(std::string_view text) {
  for (std::size_t at = 0; (at = text.find(masked_decimal, at)) != text.npos;
       at += masked_decimal.size()) {
    const std::string_view fraction = text.substr(at + masked_decimal.size());
    const auto digits = std::min(fraction.find_first_not_of("0123456789"), fraction.size());
    if (digits == 3 && at >= 2 && is_ascii_digit(text[at - 2])) return true;
  }
  return false;
}

}  // namespace

TEST_CASE("All words that a sim draws, describes and announces come from its table",
          "[all-sims][languages]") {
  for (const Sim* sim : tested_sims()) {
    const MaskedLanguage language{*sim};
    const auto allowed = untranslated_words.contains(sim->id) ? untranslated_words.at(sim->id) : "";
    std::set<std::string> reported;
    for (const std::uint32_t seed : {1u, 2u, 3u}) {
      Prose prose;
      play_in_any_language(*sim, seed, [&](Session& session) { prose.read(session); });
      CHECK(prose.texts.size() > 30);
      for (const std::string& text : prose.texts) {
        std::vector<std::string> words = untranslated_in(text);
        if (looks_like_thousands(text)) words.emplace_back("three-decimals");
        for (const std::string& word : words) {
          if (is_listed(word, allowed) || (word[0] <= 'Z' && is_listed("Name", allowed))) continue;
          if (reported.insert(word).second)
            FAIL_CHECK(sim->id << ": '" << word << "' in: " << unmasked(text));
        }
      }
    }
  }
}

TEST_CASE("In another language a run has the same links, and the same states but for their words",
          "[all-sims][languages]") {
  for (const Sim* sim : tested_sims()) {
    const auto played = [&] {
      std::vector<std::pair<std::string, std::string>> places;
      play_in_any_language(*sim, 2, [&](const Session& session) {
        places.emplace_back(play::link_to(session) + " " + settings_query(session),
                            play::state(session.model()));
      });
      return places;
    };
    const auto english = played();
    const MaskedLanguage language{*sim};
    const auto other = played();
    for (std::size_t i = 0; i < english.size(); ++i) {
      INFO(sim->id << " " << english[i].first);
      REQUIRE(other[i].first == english[i].first);
      // Each language groups digits in its own way, and unmasked() drops its separators.
      static const std::regex separator{R"(([$ ]\d+),(?=\d{3}))"};
      REQUIRE(unmasked(other[i].second) == std::regex_replace(english[i].second, separator, "$1"));
    }
  }
}
