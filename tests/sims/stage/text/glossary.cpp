#include "stage/text/glossary.hpp"

#include <catch2/catch_test_macros.hpp>
#include <set>
#include <string>
#include <vector>

#include "../../translation.hpp"

using namespace microsims;

namespace {

std::vector<std::string> glossary_terms_in(std::string_view line) {
  std::vector<std::string> terms;
  for (FoundTerm found = find_term(line); found.length > 0;
       found = find_term(line, found.at + found.length)) {
    terms.emplace_back(line.substr(found.at, found.length));
    terms.emplace_back(glossary()[found.entry].term);
  }
  return terms;
}

using Terms = std::vector<std::string>;

}  // namespace

TEST_CASE("A term is found as a word of its own, in any of its spellings", "[glossary]") {
  CHECK(glossary_terms_in("Quorums of nodes") == Terms{"Quorums", "quorum"});
  CHECK(glossary_terms_in("hash(3), rehash, long-term") == Terms{"hash", "hash"});
  CHECK(glossary_terms_in("").empty());
  CHECK(glossary_terms_in("All of it is well").empty());
}

TEST_CASE("Of terms that begin alike the longest is found", "[glossary]") {
  CHECK(glossary_terms_in("semi-synchronous") == Terms{"semi-synchronous", "semi-synchronous"});
  CHECK(glossary_terms_in("by Zipf's law") == Terms{"Zipf's law", "Zipf"});
  CHECK(glossary_terms_in("Monotonic writes") == Terms{"Monotonic writes", "monotonic writes"});
  const play::Translation both{{"term.cache", "Speicher, Speicher voll"},
                               {"term.hash", "Wert voll, Wert"}};
  CHECK(glossary_terms_in("Speicher voll, Wert voll") ==
        Terms{"Speicher voll", "cache", "Wert voll", "hash"});
}

TEST_CASE("A level's name is a term, the same word in small letters is not", "[glossary]") {
  CHECK(glossary_terms_in("Sequential ✓") == Terms{"Sequential", "sequential consistency"});
  CHECK(glossary_terms_in("sequential keys").empty());
}

TEST_CASE("An everyday word is a term only when it is looked up on its own", "[glossary]") {
  CHECK(glossary_terms_in("Rounds") == Terms{"Rounds", "round"});
  CHECK(glossary_terms_in("Round robin, in the long term").empty());
  const play::Translation german{{"term.round", "Runde"}};
  CHECK(glossary_terms_in("Runde") == Terms{"Runde", "round"});
  CHECK(glossary_terms_in("eine Runde").empty());
}

TEST_CASE("A translated term is found in its own spellings, and names the English one",
          "[glossary]") {
  const play::Translation german{{"term.virtual_node", "virtueller Knoten, virtuelle Knoten"},
                                 {"term.virtual_node.means", "Eine Stelle auf dem Ring."},
                                 {"term.anti_entropy", "übler Abgleich"}};
  CHECK(glossary_terms_in("Virtuelle Knoten, Übler Abgleich") ==
        Terms{"Virtuelle Knoten", "virtual node", "Übler Abgleich", "anti-entropy"});
  CHECK(glossary_terms_in("virtual node, virtuelle Knotenüberzahl, Quorumö").empty());
  CHECK(glossary_terms_in("„Quorum“") == Terms{"Quorum", "quorum"});  // it has no translation
  const std::size_t entry = find_term("virtuelle Knoten").entry;
  CHECK(definition_of(entry) == "Eine Stelle auf dem Ring.");
  CHECK(explanation_of(entry) ==
        "virtueller Knoten (in English “virtual node”): Eine Stelle auf dem Ring.");
  CHECK(explanation_of(0) == std::string{glossary()[0].term} + ": " + glossary()[0].means);
  CHECK(definition_of(0) == glossary()[0].means);
}

TEST_CASE("A Chinese term is found without blanks around it", "[glossary]") {
  const play::Translation chinese{{"term.quorum", "法定, 法定人数"}, {"term.cap_theorem", "CAP"}};
  CHECK(glossary_terms_in("达到法定人数了，见CAP定理") ==
        Terms{"法定人数", "quorum", "CAP", "CAP theorem"});
  for (const char* key : {"term.nothing", "term.quorum.also", "term."})
    CHECK(StringTable{std::vector<KeyedSentence>{}}.set(key, "x"));
}

TEST_CASE("Each term is explained once, in one short sentence", "[glossary]") {
  std::set<std::string_view> terms;
  for (const auto& [term, means] : glossary()) {
    INFO(term);
    const std::string_view sentence = means;
    CHECK(terms.insert(term).second);
    CHECK(glossary_terms_in(term) == Terms{term, term});
    CHECK(sentence.size() <= 170);
    CHECK((sentence.ends_with('.') || sentence.ends_with('?')));
  }
  CHECK(terms.size() >= 30);
}
