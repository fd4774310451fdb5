// The card that lists the clients' requests and what came back.

#include <algorithm>

#include "stage/diagrams/colors.hpp"
#include "stage/text/figures.hpp"
#include "write_a_node/model/node_state.hpp"
#include "write_a_node/model/verdict.hpp"
#include "write_a_node/view/view.hpp"

namespace microsims::write_a_node_sim {
namespace {

// The requests of each workload.
constexpr const char* request_types[] = {"echo", "generate", "broadcast,read", "add,read",
                                         "read,write,cas"};

struct Row {
  const Operation* operation;
  bool is_named;  // by the verdict
  bool is_wrong;
};

// The latest operations, oldest first. Those that the verdict names stay, however old they are.
std::vector<Row> rows_of(const WriteANode& model, std::optional<NodeId> node, std::size_t most) {
  const Run& run = *model.run_shown();
  const Verdict& finding = highlighted_verdict(run);
  const auto& named = finding.operations;
  const Operation* culprit = culprit_of(run);
  std::vector<Row> rows;
  for (std::size_t i = 0; i < run.operations.size(); ++i) {
    const Operation& operation = run.operations[i];
    if (operation.called_at > model.played() || operation.node != node.value_or(operation.node))
      continue;
    const bool is_named = model.judged() && std::count(named.begin(), named.end(), i) > 0;
    rows.push_back({&operation, is_named,
                    is_named && (&operation == culprit || finding.kind == Verdict::duplicate_id)});
  }
  std::size_t excess = rows.size() - std::min(rows.size(), most);
  const auto drop_oldest = [&](auto may_go) {
    std::erase_if(rows, [&](const Row& row) { return excess > 0 && may_go(row) && excess--; });
  };
  drop_oldest([](const Row& row) { return !row.is_named; });
  drop_oldest([](const Row& row) { return !row.is_wrong; });
  drop_oldest([](const Row&) { return true; });
  return rows;
}

std::string tip_of(const Run& run, const Operation& operation, bool has_ended) {
  const auto body = [&](workload::MessageId id) { return clipped(run.message(id).body.json, 200); };
  std::string tip = fill(texts::tip_asked, {{"node", operation.node + 1},
                                            {"time", time_of(operation.called_at)},
                                            {"body", body(operation.request)}});
  if (has_ended && operation.answer) {
    append(tip, {"\n", fill(texts::tip_answered, {{"time", time_of(operation.ended_at)},
                                                  {"body", body(operation.answer)}})});
  }
  return tip;
}

std::string result_of(const Operation& operation, bool explains_errors) {
  if (operation.code == workload::error_code::key_does_not_exist) return texts::result_no_key;
  if (operation.code && explains_errors && !meaning_of_error(*operation.code).empty())
    return meaning_of_error(*operation.code);
  if (operation.code) return fill_verbatim(texts::result_error, {{"code", *operation.code}});
  if (operation.outcome != Operation::ok)
    return operation.answer ? texts::result_malformed : texts::result_unanswered;
  return operation.result.empty() ? texts::result_ok : clipped(readable(operation.result), 60);
}

void draw_row(Canvas& canvas, const Plan& plan, const Box& box, const WriteANode& model,
              const Row& row, bool names_node) {
  const Theme& theme = canvas.theme();
  const Run& run = *model.run_shown();
  const Operation& operation = *row.operation;
  const bool has_ended = operation.ended_at <= model.played();
  if (canvas.is_hovered(box)) canvas.tooltip(tip_of(run, operation, has_ended));
  const Hue hue = row.is_wrong ? theme.red : row.is_named ? theme.orange : Hue{};
  canvas.rounded(box, row.is_named ? tint_color(theme, hue) : theme.region, 6);

  std::string request = row_of(operation, false);
  const bool has_keys = std::any_of(run.operations.begin(), run.operations.end(),
                                    [](const Operation& each) { return each.key != 0; });
  if (has_keys) request = fill(texts::row_with_key, {{"request", request}, {"key", operation.key}});
  if (names_node) request = phrase({node_label(operation.node), " ", request});
  const std::string result = has_ended ? result_of(operation, box.width >= 140) : "…";
  CardRow words{request, result, row.is_named ? hue.text : theme.text_soft,
                row.is_named ? hue.text : theme.text};
  // The narrowest cards have room for only one of the two.
  const bool has_value =
      has_ended && (operation.outcome != Operation::ok || !operation.result.empty());
  if (box.width < 80) (has_value ? words.name : words.value) = "";
  draw_card_row(canvas, plan, box.middle(box.width - plan.gap), words);
}

}  // namespace

void draw_requests(cast::Board& board, const Plan& plan, const Box& box, const WriteANode& model,
                   std::optional<NodeId> node) {
  Canvas& canvas = board.canvas();
  const Theme& theme = canvas.theme();
  Box rest = box.middle(box.width - plan.gap);
  const auto next_row = [&] { return cast::cut_top(rest, plan.request_row_height).inset_by(1.5f); };
  const Box heading = next_row();
  const auto most = static_cast<std::size_t>(std::max(1.f, rest.height / plan.request_row_height));
  const std::vector<Row> rows = model.run_shown() ? rows_of(model, node, most) : std::vector<Row>{};
  const bool is_wrong =
      std::any_of(rows.begin(), rows.end(), [](const Row& row) { return row.is_wrong; });
  board.box(box, 10, {theme.board, is_wrong ? theme.red.fill : 0});
  canvas.text(heading.center(),
              board.fitting({texts::requests, texts::requests_short}, heading.width),
              {TextSize::small_strong, theme.text_soft, Align::center, heading.width});
  for (const Row& row : rows) draw_row(canvas, plan, next_row(), model, row, !node);
  if (model.run_shown()) return;
  // Before a run, list the requests that the clients will send.
  std::string_view types = request_types[static_cast<int>(workload_of(model.setup().challenge))];
  for (std::size_t i = 0; i < most && !types.empty(); ++i) {
    const std::string_view type = take_until(types, ',');
    const std::string words =
        board.fitting({type == "cas" ? texts::request_cas.view() : type, type}, rest.width);
    draw_tile(board, next_row(), {.words = words, .is_solid = false});
  }
}

}  // namespace microsims::write_a_node_sim
