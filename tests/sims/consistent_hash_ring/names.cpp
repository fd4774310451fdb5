// An author's own names for nodes and keys.

#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <regex>

#include "../figure_play.hpp"
#include "../has_sentence.hpp"
#include "../narrated.hpp"
#include "../task_walk.hpp"
#include "consistent_hash_ring/model/model.hpp"
#include "hash/xxh64.hpp"
#include "stage/story/task_words.hpp"

using namespace microsims;
using namespace microsims::ring_sim;
using Catch::Matchers::ContainsSubstring;

namespace {

namespace name_words = consistent_hash_ring_texts;

constexpr std::string_view cache_names =
    "node-names=cache-1,cache-2,cache-3&key-names=user:1001,user:1002,user:1003,user:1004";
constexpr std::string_view longest_names =
    "node-names=WWWWWWWWWWW1,paris,berlin,eu-west-a,10.0.0.1,db/main,rome,MMMMMMMMMMMM&key-names="
    "session:abc1,session:abc2,session:abc3,session:abc4,session:abc5,session:abc6,session:abc7,"
    "session:abc8,WWWWWWWWWWWW,order:17,ann@home,bob";

Hash hash_of_name(const std::string& name) {
  return static_cast<Hash>(distributed::xxh64(name) >> 32);
}

void check_no_overlap(const Session& session, const std::vector<Canvas::OccupiedArea>& areas,
                      ImVec2 size) {
  INFO(play::link_to(session) << " at width " << size.x);
  const Box canvas = Box{0, 0, size.x, size.y}.inset_by(-1);
  for (std::size_t i = 0; i < areas.size(); ++i) {
    const Canvas::OccupiedArea& text = areas[i];
    if (text.words.empty()) continue;
    INFO("'" << text.words << "'");
    const Box room = text.piece.width > 0 ? text.piece.inset_by(-1) : canvas;
    CHECK((room.contains(text.box.top_left()) && room.contains(text.box.bottom_right())));
    for (std::size_t j = 0; j < areas.size(); ++j) {
      const bool is_its_ground = areas[j].words.empty() && j < i && text.piece.width > 0;
      if (j != i && !is_its_ground && areas[j].box.inset_by(0.5f).overlaps(text.box))
        FAIL_CHECK("it overlaps '" << areas[j].words << "'");
    }
  }
}

// Every sentence of the task on screen, the names of the scene's targets, and the summary.
std::string words_of_task(const Session& session, const Watched& watched) {
  const TaskPlayer& player = session.tasks();
  const TaskWords words = task_words(player);
  std::string all = phrase(
      {words.sentence, " ", words.task, " ", words.note, " ", play::narrated(session).describe()});
  const tasks::Sentences texts = player.task().sentences();
  for (const Text text : {texts.title, texts.why, texts.broke, texts.hints[0], texts.hints[1]})
    append(all, {". ", with_placeholders_filled(player, text)});
  for (const Canvas::Target& target : watched.scene.targets()) append(all, {" ", target.label});
  return all;
}

}  // namespace

TEST_CASE("Names set the counts, and their hashes are the positions", "[consistent-hash-ring]") {
  play::Figure figure{"consistent-hash-ring", cache_names, play::phone_figure};
  const auto& ring = play::model_of<ConsistentHashRing>(figure.session());
  CHECK((ring.nodes().size() == 3 && ring.outcome().keys.size() == 4));
  figure.use("add-node");
  figure.settle();
  for (NodeId node = 1; node <= 4; ++node) {
    const std::string name = phrase({"cache-", node});
    const std::string key = phrase({"user:100", node});
    CHECK(ring.ring().points_of(node).at(0) == hash_of_name(name + "#0"));
    CHECK(ring.outcome().keys[node - 1].point == hash_of_name(key));
    CHECK((figure.shows(name) && figure.shows(key)));
  }
  CHECK_THAT(figure.said(), ContainsSubstring("cache-4"));
  CHECK(figure.session().find("remove-node-2")->label == "Remove node cache-2");
  figure.use("remove-node-4,remove-node-2");
  CHECK_FALSE(ring.can_remove());

  const auto counted =
      play::open(*find_sim("consistent-hash-ring"), phrase({"nodes=6&keys=9&", cache_names}));
  CHECK((counted->find("nodes")->number() == 6 && counted->find("keys")->number() == 9));
}

TEST_CASE("Names go on with the author's numbering, and never repeat", "[consistent-hash-ring]") {
  for (const auto& [list, next] : {std::pair{"db-08,db-09,db-01", "db-10"},
                                   {"paris, rome, oslo,", "n4"},
                                   {"n7,b,c", "n8"},
                                   {"10.0.0.1,10.0.0.2,10.0.0.3", "10.0.0.4"}}) {
    Names names;
    CHECK(problem_with_names(list, 3, 8).empty());
    CHECK(names.set_nodes(list) == 3);
    CHECK(names.node(4) == next);
  }
}

TEST_CASE("A bad list of names is refused with its cause", "[consistent-hash-ring]") {
  const std::string endless(100'000, 'a');
  const std::pair<std::string, Text> lists[] = {{"a,b", name_words::names_count},
                                                {"a,b,c,d,e,f,g,h,i", name_words::names_count},
                                                {"a,,c", name_words::name_is_empty},
                                                {"a,b,a", name_words::name_is_repeated},
                                                {"a,b,thirteen-long", name_words::name_is_long},
                                                {"a,b," + endless, name_words::name_is_long},
                                                {"a,b,1001", name_words::name_is_number},
                                                {"a,b,c-", name_words::name_is_not_plain},
                                                {"a,b,café", name_words::name_is_not_plain},
                                                {"a,b,c**d", name_words::name_is_not_plain},
                                                {"a,b,c{d}e", name_words::name_is_not_plain},
                                                {"a,b,c<b>d", name_words::name_is_not_plain}};
  for (const auto& [list, cause] : lists) {
    ConsistentHashRing ring{1};
    const Error error = ring.controls().set_text("node-names", list).value_or(Error{});
    CHECK_THAT(error.reason, play::HasSentence(cause) && ContainsSubstring("node-names"));
    CHECK(error.reason.size() < 200);
    CHECK(play::state(ring) == play::state(ConsistentHashRing{1}));
  }
}

TEST_CASE("A link has names only if the ring does", "[consistent-hash-ring]") {
  const Sim& sim = *find_sim("consistent-hash-ring");
  CHECK_THAT(play::link_to(*play::open(sim, "")), !ContainsSubstring("names"));
  const auto named = play::open(sim, cache_names);
  play::press(*named, "add-node");
  CHECK(play::state(play::open(sim, play::link_to(*named))->model()) ==
        play::state(named->model()));
}

TEST_CASE("Every task has the author's names and none of ours, and its solution wins",
          "[consistent-hash-ring][tasks]") {
  // A lone "A" that starts a sentence is an article.
  const std::regex ours{R"(\b([B-H]|k\d+)\b|\bA's|[a-z,] A\b)"};
  const Sim& sim = *find_sim("consistent-hash-ring");
  for (const std::string_view id : Session{sim, 1}.navigator().task_ids()) {
    INFO(id);
    for (const std::string_view names : {cache_names, longest_names}) {
      const auto session = play::open(sim, names);
      const auto check = [&] {
        Watched watched{*session};
        watched.options.size = {390, 410};
        watched.frame();
        watched.frame(10);
        const std::string words = words_of_task(*session, watched);
        INFO(words);
        CHECK_FALSE(std::regex_search(words, ours));
        CHECK_THAT(words, ContainsSubstring(names == cache_names ? "cache-1" : "paris"));
        check_no_overlap(*session, watched.scene.occupied_areas(), {390, 410});
      };
      play::open_task(*session, id);
      check();
      play::do_it_for_me(*session);
      check();
    }
  }
}

TEST_CASE("Nothing overlaps in a figure with names", "[consistent-hash-ring][at-random]") {
  for (const ImVec2 size : {ImVec2{320, 352}, play::phone_figure, play::laptop_figure}) {
    for (const std::string_view names : {cache_names, longest_names}) {
      play::Figure figure{"consistent-hash-ring", names, size};
      figure.controls.emplace_back("replicas");
      figure.check = [&] {
        if (!figure.session().model().moving())
          check_no_overlap(figure.session(), figure.drawn(), size);
      };
      figure.use("remove-node,follow-key=1");
      figure.settle();
      figure.use("follow-key=0,compare-hash-mod");
      figure.settle();
      figure.use("show-ring");
      figure.play_at_random(static_cast<std::uint32_t>(size.x), 10);
    }
  }
}
