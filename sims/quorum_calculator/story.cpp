// The story: the learner is the network, and decides which replicas hear what.

#include "quorum_calculator/story.hpp"

#include "quorum_calculator/model/model.hpp"
#include "quorum_calculator/staging.hpp"

namespace microsims::quorum_sim {
namespace {

using namespace tasks;

constexpr std::string_view written_to_three = "deliver-1 deliver-2 deliver-4 ...";
constexpr int crashes_to_survive = 3;

// Keeps the write quorum that the learner chose in the first step.
std::string same_write_quorum(const QuorumCalculator& model) {
  const Outcome& outcome = model.outcome();
  const auto& write = outcome.last_write;
  if (model.quorum().n != 5 || !write || write->answered.size() != 3) return {};
  const auto has_acknowledged = [](const Replica& replica) { return replica.has_acknowledged; };
  std::string script;
  for (const int node : outcome.replicas_where(has_acknowledged))
    append(script, {"deliver-", node + 1, " "});
  return script + "...";
}

// Whether the scene shows a finished read of an acknowledged write.
bool has_read(const Outcome& outcome) {
  const auto& write = outcome.last_write;
  return outcome.verdict != Verdict::none && write && write->succeeded;
}

// The replicas in the last read that had the latest price.
std::vector<int> fresh_replicas(const Outcome& outcome) {
  return outcome.replicas_where([&](const Replica& replica) {
    return replica.has_answered && replica.version == outcome.latest_version;
  });
}

Status asked_fresh_replica(const Outcome& outcome) {
  const std::vector<int> fresh = fresh_replicas(outcome);
  return miss(texts::asked_fresh, {{"count", fresh.size()}, {"numbers", node_numbers(fresh)}});
}

Status write_goal(const Attempt&, const QuorumCalculator& model) {
  const Outcome& outcome = model.outcome();
  const auto& write = outcome.last_write;
  if (!write || (write->over && !write->succeeded)) return {};
  const int w = write->needed, n = model.quorum().n;
  if (!write->succeeded)
    return note(texts::write_waiting,
                {{"dev", texts::dev}, {"answers", write->answered.size()}, {"w", w}});
  return won(w == n ? texts::write_result_all : texts::write_result,
             {{"dev", texts::dev}, {"w", w}, {"n", n}});
}

Status read_goal(const Attempt& attempt, const QuorumCalculator& model) {
  const Outcome& outcome = model.outcome();
  if (!has_read(outcome)) return {};
  const Request& read = *outcome.last_read;
  const int n = model.quorum().n, w = read.waited_for, r = read.needed;
  if (w + r <= n) return miss(texts::read_changed, {{"sum", w + r}, {"n", n}});
  const bool is_worst_case =
      std::ssize(fresh_replicas(outcome)) == distributed::Quorum{n, w, r}.least_overlap();
  if (!is_worst_case && attempt.count("fresh-read") < 3) return asked_fresh_replica(outcome);
  return won(texts::read_result, {{"w", w}, {"r", r}, {"n", n}});
}

Status shrink_goal(const Attempt&, const QuorumCalculator& model) {
  const Outcome& outcome = model.outcome();
  if (!has_read(outcome)) return {};
  const Request& read = *outcome.last_read;
  const int sum = read.waited_for + read.needed;
  if (read.stale()) {
    return won(texts::shrink_result,
               {{"name", customer_name(outcome.journal.sales.back().customer)},
                {"old", price_of(read.version)},
                {"sum", sum}});
  }
  return sum > model.quorum().n ? miss(texts::shrink_overlaps, {{"sum", sum}})
                                : asked_fresh_replica(outcome);
}

Status crash_goal(const Attempt& attempt, const QuorumCalculator& model) {
  const Outcome& outcome = model.outcome();
  const auto& write = outcome.last_write;
  const int down = outcome.down, tolerance = model.quorum().write_tolerance();
  if (write && !write->over) return {};
  const std::string_view last =
      attempt.marks.empty() ? "" : std::string_view{attempt.marks.back().id};
  if (last == "write-acknowledged") return miss(texts::crash_enough, {{"w", write->needed}});
  if (last != "write-failed") return down > 0 ? note(texts::crash_try, {{"down", down}}) : Status{};
  if (down > tolerance + 1) return miss(texts::crash_too_many, {{"down", down}});
  if (down <= tolerance) return {};  // a dropped message made it fail
  return won(texts::crash_result,
             {{"up", model.quorum().n - down}, {"w", model.quorum().w}, {"tolerance", tolerance}});
}

Status failed_goal(const Attempt&, const QuorumCalculator& model) {
  const Outcome& outcome = model.outcome();
  const auto &write = outcome.last_write, &read = outcome.last_read;
  if (!write)
    return read && read->over ? miss(texts::failed_no_write, {{"dev", texts::dev}}) : Status{};
  if (!write->over) return {};
  if (write->succeeded) return lost(texts::failed_succeeded);
  if (!read || !read->succeeded) return note(texts::failed_now_read, {{"dev", texts::dev}});
  if (read->version != write->version) return {};
  return won(texts::failed_result, {{"dev", texts::dev},
                                    {"name", customer_name(outcome.journal.sales.back().customer)},
                                    {"price", price_of(read->version)}});
}

// A read that misses the write needs no crash. Otherwise, which replicas crash makes no difference.
std::string attack_design(const QuorumCalculator& model) {
  const auto& [n, w, r] = model.quorum();
  const bool crashes = model.quorum().consistent();
  const int first = crashes ? crashes_to_survive + 1 : 1;
  std::string script;
  for (int node = 1; node < first; ++node) append(script, {"node-", node, "-down=true +400 "});
  if (n - first + 1 < w) return script + "+400 simulate-write ...";
  for (int i = 0; i < w; ++i) append(script, {"deliver-", first + i, " +200 "});
  if (n - first + 1 < r) return script + "... +600 simulate-read ...";
  script += "... +400";
  for (int i = 0; i < r; ++i) append(script, {" ask-", n - i, " +200"});
  return script + " ...";
}

Status survive_goal(const Attempt& attempt, const QuorumCalculator& model) {
  const Outcome& outcome = model.outcome();
  const auto& [n, w, r] = model.quorum();
  const int up = outcome.up;
  if (attempt.count("stale-read") > 0)
    return lost(texts::survive_stale, {{"sum", w + r}, {"n", n}});
  if (attempt.count("write-failed") > 0)
    return lost(texts::survive_no_write, {{"up", up}, {"w", w}});
  if (attempt.count("read-refused") > 0)
    return lost(texts::survive_no_read, {{"up", up}, {"r", r}});
  if (attempt.count("fresh-read") == 0) return {};
  if (outcome.has_needless_replicas())
    return lost(texts::survive_too_many, {{"dev", texts::dev}, {"n", n}});
  return won(texts::survive_result);
}

Status resize_goal(const Attempt& attempt, const QuorumCalculator& model) {
  int w = 3, r = 3;
  for (const Mark& move : attempt.moves) {
    if (move.id != "w" && move.id != "r") continue;
    (move.id == "w" ? w : r) = static_cast<int>(std::get<double>(*move.value));
    if (w + r <= model.quorum().n) return lost(texts::resize_said_no, {{"sum", w + r}});
  }
  if (attempt.count("stale-read") > 0) return won(texts::resize_result);
  return attempt.count("fresh-read") > 0 ? lost(texts::resize_fresh) : Status{};
}

Status rewind_goal(const Attempt&, const QuorumCalculator& model) {
  const Outcome& outcome = model.outcome();
  const std::vector<Sale>& sales = outcome.journal.sales;
  if (sales.size() == 2 && sales[1].went_back())
    return won(texts::rewind_result, {{"ann", texts::ann}, {"ben", texts::ben}});
  if (outcome.last_write->succeeded) return lost(texts::rewind_finished, {{"ben", texts::ben}});
  if (sales.empty()) return {};
  if (sales[0].version == 1) return lost(texts::rewind_first_old, {{"ann", texts::ann}});
  if (sales.size() == 2) return lost(texts::rewind_second_new, {{"ben", texts::ben}});
  return note(texts::rewind_first_new, {{"ann", texts::ann}, {"ben", texts::ben}});
}

}  // namespace

const tasks::Story& story() {
  static const tasks::Story all{
      .steps = {{.texts = texts::tasks::write(),
                 .controls = "deliver-*",
                 .shows = show(Layout::office, Part::prices, Part::draft),
                 .goal = goal<write_goal>,
                 .solution = "deliver-1 +500 deliver-2 +500 deliver-4 ..."},
                {.texts = texts::tasks::read(),
                 .start = written_to_three,
                 .carry = [](const QuorumCalculator& model) { return same_write_quorum(model); },
                 .controls = "ask-*",
                 .shows = show(Layout::cafe, Part::prices),
                 .shows_once_won = parts(Part::bars),
                 .goal = goal<read_goal>,
                 .solution = "simulate-worst-read ..."},
                {.texts = texts::tasks::shrink(),
                 .start = written_to_three,
                 .carry = [](const QuorumCalculator& model) { return same_write_quorum(model); },
                 .controls = "r,ask-*",
                 .shows = show(Layout::cafe, Part::prices, Part::bars, Part::steppers),
                 .hides_hand = true,
                 .goal = goal<shrink_goal>,
                 .solution = "r=2 +900 simulate-worst-read ..."},
                {.texts = texts::tasks::crash(),
                 .settings = "w=4&r=2",
                 .controls =
                     "node-1-down,node-2-down,node-3-down,node-4-down,node-5-down,simulate-write",
                 // Without prices, the failed write doesn't give the next step away.
                 .shows = show(Layout::office),
                 .correct = 2,
                 .goal = goal<crash_goal>,
                 .solution = "node-2-down=true +600 simulate-write ... +1500 node-4-down=true +600 "
                             "simulate-write ..."},
                {.texts = texts::tasks::failed(),
                 .settings = "w=4&r=2",
                 .start = "node-2-down=true node-4-down=true",
                 .controls = "simulate-write,ask-*",
                 .shows = show(Layout::cafe, Part::prices),
                 .correct = 2,
                 .goal = goal<failed_goal>,
                 .solution = "simulate-write ... +1200 ask-1 +400 ask-5 ..."}},
      .puzzles = {{.texts = texts::tasks::survive(),
                   .settings = "n=3&w=2&r=2&largest-n=9",
                   .controls = "n,w,r",
                   .shows = show(Layout::design, Part::prices, Part::bars, Part::steppers),
                   .goal = goal<survive_goal>,
                   .solution = "n=7 +500 w=4 +500 r=4 +700",
                   .attack = [](const QuorumCalculator& model) { return attack_design(model); },
                   .depth = 3},
                  {.texts = texts::tasks::resize(),
                   .start = written_to_three,
                   .controls = "w,r,ask-*",
                   .shows = show(Layout::cafe, Part::prices, Part::bars, Part::steppers,
                                 Part::guarantee),
                   .goal = goal<resize_goal>,
                   .solution = "w=4 +900 r=2 +900 ask-3 +400 ask-5 ...",
                   .budget = {"fresh-read,stale-read", 1},
                   .depth = 4},
                  {.texts = texts::tasks::rewind(),
                   .settings = "n=3&w=2&r=2",
                   .start = "send-write ...",
                   .controls = "deliver-*,ask-*",
                   .shows = show(Layout::two_customers, Part::prices),
                   .goal = goal<rewind_goal>,
                   .solution = "deliver-1 ... ask-1 +400 ask-2 ... +1200 ask-2 +400 ask-3 ...",
                   .budget = {"fresh-read,stale-read", 2},
                   .depth = 7}},
      .recap = {texts::recap_rule, texts::recap_trade_off, texts::recap_fine_print,
                texts::recap_real_systems, texts::recap_question, texts::recap_answer},
      .fill =
          [](Text sentence, const QuorumCalculator& model) {
            const auto& [n, w, r] = model.quorum();
            return fill(sentence, {{"ann", texts::ann},
                                   {"ben", texts::ben},
                                   {"dev", texts::dev},
                                   {"n", n},
                                   {"w", w},
                                   {"r", r}});
          },
      .unrelated_controls = "latency,node-availability,quorum-kind",
      .drawn_controls = "n,w,r,simulate-write"};
  return all;
}

}  // namespace microsims::quorum_sim
