// The card that shows a node's state at the current moment.

#include <algorithm>

#include "write_a_node/model/node_state.hpp"
#include "write_a_node/model/verdict.hpp"
#include "write_a_node/view/view.hpp"

namespace microsims::write_a_node_sim {
namespace {

std::vector<StateField> fields_at(const RecordedRun& run, NodeId node, Time at) {
  const workload::NodeState* state = run.state_at(node, at);
  return state ? fields_of(state->json) : std::vector<StateField>{};
}

std::string_view value_of(const std::vector<StateField>& fields, std::string_view name) {
  for (const StateField& field : fields) {
    if (field.name == name) return field.json;
  }
  return {};
}

// An array of objects with a `term` is drawn as a log. Returns no entries for any other value.
std::vector<cast::Tile> log_entries_of(std::string_view json, std::string_view commit_index) {
  std::vector<cast::Tile> entries;
  if (!json.starts_with('[')) return entries;
  const std::optional<std::int64_t> committed = workload::whole_number(commit_index);
  std::int64_t index = 0;
  for (const std::string_view item : json_parts(json)) {
    // A long array starts with the number of items that were left out, as in "… +12".
    if (const std::size_t plus = item.find('+');
        index == 0 && item.starts_with('"') && plus != item.npos) {
      index = workload::whole_number(item.substr(plus + 1, item.size() - plus - 2)).value_or(0);
      continue;
    }
    const std::optional<std::int64_t> term = workload::whole_number(json_member(item, "term"));
    if (!term) return {};
    // Neighboring terms differ in color.
    constexpr cast::Color colors[] = {cast::Color::peer, cast::Color::read, cast::Color::conflict};
    entries.push_back({phrase({*term}),
                       *term <= 0 ? cast::Color::idle
                                  : colors[static_cast<std::size_t>(*term) % std::size(colors)],
                       index <= committed.value_or(index)});
    ++index;
  }
  return entries;
}

}  // namespace

std::size_t most_state_fields(const Run& run) {
  // This runs for every frame, so it looks at only a sample of a long run.
  const std::size_t stride = 1 + run.states.size() / 16;
  std::size_t most = 0;
  for (std::size_t left = run.states.size(); left > 0; left -= std::min(left, stride)) {
    most = std::max(most, fields_of(run.states[left - 1].json).size());
  }
  return most;
}

std::string state_lines(const WriteANode& model, NodeId node) {
  const bool is_down = model.is_down(node);
  std::string lines;
  for (const StateField& field : fields_at(*model.recorded(), node, model.played())) {
    if (is_down && !field.is_durable) continue;
    append(lines, {"\n", field.name, ": ", clipped(readable(with_sorted_keys(field.json)), 60)});
  }
  return lines;
}

bool shows_leader_role(const WriteANode& model, NodeId node) {
  return value_of(fields_at(*model.recorded(), node, model.played()), "role") == "\"leader\"";
}

// The value gets the room that it needs, but a long one leaves part of the row to the name.
void draw_card_row(const Canvas& canvas, const Plan& plan, const Box& box, const CardRow& row) {
  const float room = box.width - 4;
  const float value_width = std::min(canvas.text_width(row.value, plan.value_size), 0.55f * room);
  const float name_width =
      std::min(canvas.text_width(row.name, plan.name_size), room - value_width);
  canvas.text(box.left_middle(), row.name,
              {plan.name_size, row.name_color, Align::left, name_width + 1});
  canvas.text(box.right_middle(), row.value,
              {plan.value_size, row.value_color, Align::right, room - name_width});
}

bool draw_state(cast::Board& board, const Plan& plan, const Box& box, const WriteANode& model,
                NodeId node) {
  constexpr Time highlighted_for = distributed::simulation::milliseconds(150);
  constexpr float entry_width = 22;
  Canvas& canvas = board.canvas();
  const Theme& theme = canvas.theme();
  const RecordedRun& run = *model.recorded();
  const std::vector<StateField> fields = fields_at(run, node, model.played()),
                                before = fields_at(run, node, model.played() - highlighted_for);
  board.box(box, 10, {theme.board});
  Box rest = box.inset_by(plan.gap / 2).middle(box.width - 2 * plan.gap);
  bool has_log = false;
  for (const StateField& field : fields) {
    if (rest.height < plan.state_row_height) break;
    Box row = cast::cut_top(rest, plan.state_row_height);
    const bool is_lost = model.is_down(node) && !field.is_durable;
    const bool is_new = !before.empty() && value_of(before, field.name) != field.json;
    const std::string value =
        is_lost ? texts::state_lost : clipped(readable(with_sorted_keys(field.json)), 400);
    const std::vector<cast::Tile> log =
        log_entries_of(is_lost ? "" : field.json, value_of(fields, "commitIndex"));
    has_log |= !log.empty();
    if (canvas.is_hovered(row))
      canvas.tooltip(phrase({field.name, ": ", value, log.empty() ? "" : "\n",
                             log.empty() ? Text{} : texts::log_key}));
    // The narrowest cards drop the "disk." prefix, and the name of the role.
    std::string_view name = field.name;
    if (box.width < 100)
      name = name == "role" ? "" : name.substr(name.starts_with("disk.") ? 5 : 0);
    const float name_width = std::min(canvas.text_width(name, plan.name_size) + 4, row.width / 2);
    for (auto entry = log.rbegin(); entry != log.rend() && row.width - entry_width >= name_width;
         ++entry)
      draw_tile(board, cast::cut_right(row, entry_width).inset_by(1.5f), *entry);
    draw_card_row(canvas, plan, row,
                  {name, log.empty() ? clipped(value, 60) : "", theme.text_soft,
                   is_lost  ? theme.red.text
                   : is_new ? theme.orange.text
                            : theme.text});
  }
  return has_log;
}

}  // namespace microsims::write_a_node_sim
