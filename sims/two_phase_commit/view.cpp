#include "two_phase_commit/view.hpp"

#include <algorithm>
#include <cstdlib>

#include "stage/diagrams/kit/kit.hpp"
#include "stage/draw/padlock.hpp"

namespace microsims::two_phase_commit_sim {
namespace {

using Phase = CommitNode::Phase;

struct CommitLayout {
  kit::Sizes sizes;
  Box stage;
  std::vector<kit::Node> nodes{};  // the coordinator, then the shards
  Box phases{}, log{};
  float pitch = 0;  // between neighboring shards
  float line = 0;   // the height of a line of text under a shard

  /// A short, wide scene puts a shard's name and status on one line, to leave room for messages.
  bool has_one_line() const { return sizes.is_frame() && pitch >= 150; }
  /// The smallest scenes have no room for callouts or for each account's change.
  bool is_tiny() const { return stage.height < 215; }
  kit::Path path_to(NodeId shard) const {
    return kit::vertical_curve(nodes[0].bounds().bottom_middle(),
                               {nodes[shard].center.x, nodes[shard].bounds().y});
  }
};

CommitLayout commit_layout(const Box& area, const Box& stage, NodeId shards) {
  // Large nodes in a short stage would leave no room between the rows for an envelope.
  const float sized_for = stage.height < 370 ? std::min(area.height, 300.f) : area.height;
  CommitLayout layout{kit::Sizes{Box{area.x, area.y, area.width, sized_for}}, stage};
  const kit::Sizes& sizes = layout.sizes;
  const float middle = stage.center().x, width = stage.width - 2 * sizes.margin();
  const float spare = std::max(0.f, stage.height - sizes.pick(404, 260, 260)) / 4;

  const float top_radius = sizes.pick(32, 21, 21);
  const ImVec2 top{middle, stage.y + spare + sizes.pick(42, 29, 29) + top_radius};
  layout.nodes.push_back({.center = top, .radius = top_radius});
  const float gap = top_radius + sizes.pick(52, 26, 16);
  const float card = std::min(sizes.pick(190, 170, 138), width / 2 - gap);
  const float height = sizes.pick(64, 46, 46);
  layout.phases = {middle - gap - card, top.y - height / 2, card, height};
  layout.log = {middle + gap, top.y - height / 2, sizes.is_frame() ? 136 : card, height};

  layout.pitch =
      std::min(width / static_cast<float>(shards), 0.235f * std::max(stage.width, 500.f));
  layout.line = sizes.pick(20, 16, 16);
  const float radius =
      std::min({sizes.pick(40, 26, 26), layout.pitch / 2 - 7, 0.115f * stage.height});
  const float labels =
      (layout.has_one_line() ? 52 : sizes.pick(92, 66, 66)) - (layout.is_tiny() ? 24.f : 0.f);
  const float y = stage.bottom() - spare - labels - radius;
  for (NodeId shard = 1; shard <= shards; ++shard) {
    const float offset = static_cast<float>(shard) - static_cast<float>(shards + 1) / 2;
    layout.nodes.push_back({.center = {middle + layout.pitch * offset, y}, .radius = radius});
  }
  return layout;
}

// A shard that voted yes is stuck as soon as the coordinator is down, before its own timer tells it so.
Phase shown_phase(const TwoPhaseCommit& model, NodeId shard) {
  const Phase phase = model.phase_of(shard);
  return phase == Phase::prepared && !model.up(0) ? Phase::blocked : phase;
}

Hue hue_of_phase(const Theme& theme, Phase phase) {
  if (phase == Phase::prepared) return theme.orange;
  if (phase == Phase::committed) return theme.green;
  return phase == Phase::blocked || phase == Phase::alone ? theme.red : Hue{};
}

// Draws a node that can be crashed and restarted.
void draw_live_node(Canvas& canvas, const TwoPhaseCommit& model, NodeId id, kit::Node node) {
  node.click = {.control = model.node_control_id(id),
                .tip = fill(node.is_down ? texts::restart_tip : texts::crash_tip,
                            {{"node", model.name(id)}})};
  const kit::Dim dim = kit::as_noun(canvas, id == 0               ? "lead"
                                            : model.is_locked(id) ? "bad"
                                                                  : "peer");
  kit::draw_node(canvas, model, node);
}

std::vector<kit::Stat> money_stats(const TwoPhaseCommit& model, bool shows_terms) {
  const auto [sum, pending, missing] = model.money();
  std::string total;
  std::size_t locked = 0;
  for (NodeId shard = 1; shard < model.size(); ++shard) {
    locked += model.is_locked(shard);
    if (!shows_terms) continue;
    append(total, {TwoPhaseCommit::dollars(model.balance(shard)),
                   shard + 1 < model.size() ? " + " : " = "});
  }
  total += TwoPhaseCommit::dollars(sum);
  const int difference = missing != 0 ? missing : pending;
  const Text wording = missing > 0    ? texts::money_missing
                       : missing < 0  ? texts::money_too_much
                       : pending != 0 ? texts::money_pending
                                      : texts::adds_up;
  const bool is_leftover = missing != 0 && !model.node(0).is_partial;
  const Tone tone = missing != 0 ? Tone::bad : Tone::plain;
  return {
      {texts::locked, number_text(static_cast<int>(locked)),
       model.shards_in(Phase::blocked).empty() ? Tone::plain : Tone::bad},
      {texts::all_money, total, tone},
      {is_leftover ? texts::earlier_transfer : texts::discrepancy,
       difference == 0 ? std::string{wording.view()}
                       : fill(wording, {{"amount", TwoPhaseCommit::dollars(std::abs(difference))}}),
       difference == 0 ? Tone::good : tone}};
}

void draw_phases(const Canvas& canvas, const CommitLayout& layout, const TwoPhaseCommit& model) {
  const Phase phase = model.node(0).phase;
  const bool is_short = layout.phases.width < 165;
  const float gap = layout.sizes.pick(6, 4, 4);
  Box row = layout.phases;
  row.height = (row.height - gap) / 2;
  const auto draw = [&](Text label, bool is_current) {
    const Theme& theme = canvas.theme();
    const float y = row.center().y;
    canvas.fill({row.x, row.y + 1, 3, row.height - 2}, is_current ? theme.text : theme.card_edge,
                1.5f);
    canvas.text({row.x + 9, y}, label,
                {is_current ? TextSize::small_strong : TextSize::small,
                 is_current ? theme.text : theme.text_soft, Align::left, row.width - 9});
    row.y += row.height + gap;
  };
  draw(is_short ? texts::phase_1_short : texts::phase_1, phase == Phase::asking);
  draw(row.width < 130 ? texts::phase_2_shortest
       : is_short      ? texts::phase_2_short
                       : texts::phase_2,
       phase == Phase::committed || phase == Phase::aborted);
}

void draw_coordinator(Canvas& canvas, const CommitLayout& layout, const TwoPhaseCommit& model) {
  const Theme& theme = canvas.theme();
  const CommitNode& state = model.node(0);
  kit::Node node = layout.nodes[0];
  kit::draw_link(canvas, kit::straight(node.center, {layout.log.x, node.center.y}));
  kit::draw_client(
      canvas, layout.log,
      {.name = layout.log.width < 120 ? texts::log_short : texts::log,
       .value = state.phase == Phase::committed ? texts::commit
                : state.phase == Phase::aborted ? texts::abort
                                                : texts::log_empty,
       .hue = state.phase == Phase::aborted ? theme.red : hue_of_phase(theme, state.phase)});
  node.hue = theme.gold;
  node.is_down = !model.up(0);
  node.value = texts::coordinator_initial;
  // The tally is only in memory, so a crash erases it.
  if (state.phase != Phase::idle && !node.is_down && !state.has_restarted) {
    node.value =
        fill(texts::tally, {{"votes", state.yes_votes.size()}, {"count", model.size() - 1}});
    node.detail = texts::tally_unit;
  }
  node.caption = node.is_down ? texts::coordinator_down : texts::coordinator;
  node.caption_edge = kit::Edge::above;
  draw_live_node(canvas, model, 0, node);
}

Text shard_status(const TwoPhaseCommit& model, NodeId shard) {
  const Phase phase = shown_phase(model, shard);
  if (!model.up(shard)) return texts::is_down;
  if (phase == Phase::idle) return texts::is_idle;
  if (phase == Phase::prepared) return texts::said_yes;
  if (phase == Phase::blocked) return texts::is_blocked;
  if (phase == Phase::committed) return texts::has_committed;
  return model.node(shard).voted_no ? texts::said_no : texts::has_aborted;
}

// The transfer's effect on one account: planned, locked, applied or discarded.
void draw_change(const Canvas& canvas, const CommitLayout& layout, const TwoPhaseCommit& model,
                 NodeId shard, ImVec2 at) {
  const Phase phase = shown_phase(model, shard);
  const int change = model.change(shard);
  const kit::Pill pill{.text = change > 0 ? fill(texts::money_plus, {{"amount", change}})
                                          : TwoPhaseCommit::dollars(change),
                       .hue = hue_of_phase(canvas.theme(), phase),
                       .look = phase == Phase::idle || model.is_locked(shard) ? kit::Look::dashed
                                                                              : kit::Look::tinted,
                       .is_struck = phase == Phase::aborted || phase == Phase::alone,
                       .size = layout.sizes.label_strong()};
  if (!model.is_locked(shard)) {
    kit::draw_pill(canvas, at, pill);
    return;
  }
  const float lock = layout.pitch < 80 ? 12 : layout.sizes.pick(20, 16, 16);
  const Box box = kit::draw_pill(canvas, {at.x + lock / 2 + 1, at.y}, pill);
  draw_padlock(canvas, {box.x - lock / 2 - 2, at.y}, lock, pill.hue.text);
}

void draw_shard(Canvas& canvas, const CommitLayout& layout, const TwoPhaseCommit& model,
                NodeId shard) {
  const Theme& theme = canvas.theme();
  const kit::Sizes& sizes = layout.sizes;
  kit::Node node = layout.nodes[shard];
  node.hue = hue_of_phase(theme, shown_phase(model, shard));
  node.value = TwoPhaseCommit::dollars(model.balance(shard));
  node.detail = TwoPhaseCommit::owner(shard);
  node.is_down = !model.up(shard);
  draw_live_node(canvas, model, shard, node);

  const Text status = shard_status(model, shard);
  const bool is_bad =
      node.is_down || (model.phase_of(shard) == Phase::aborted && model.node(shard).voted_no);
  const float x = node.center.x, y = node.bounds().bottom() + 7 + layout.line / 2;
  const float room = layout.pitch - 2;
  const std::string name = model.name(shard);
  ImVec2 name_at{x, y}, status_at{x, y + layout.line};
  if (layout.has_one_line()) {
    name_at.x -= canvas.text_width(status, sizes.label_strong()) / 2 + 3;
    status_at = {x + canvas.text_width(name, sizes.label()) / 2 + 3, y};
  }
  canvas.text(name_at, name, {sizes.label(), theme.text, Align::center, room});
  canvas.text(status_at, status,
              {sizes.label_strong(), kit::text_color(theme, is_bad ? theme.red : node.hue),
               Align::center, room});
  if (layout.is_tiny()) return;
  draw_change(canvas, layout, model, shard, {x, status_at.y + layout.line + sizes.pick(8, 5, 5)});
}

void draw_waiting_messages(Canvas& canvas, const CommitLayout& layout,
                           const TwoPhaseCommit& model) {
  const Theme& theme = canvas.theme();
  if (!model.is_by_hand() && !canvas.has_cue("task")) return;
  for (NodeId shard = 1; shard < model.size(); ++shard) {
    const auto kind = model.next_message(shard);
    if (!kind) continue;
    const Text text = model.message_kinds()[static_cast<std::size_t>(*kind)].label;
    const bool is_large = layout.sizes.is_laptop();
    const Box node = layout.nodes[shard].bounds();
    kit::draw_waiting_message(
        canvas, model,
        {.at = {node.center().x, node.y - (is_large ? 30.f : 19.f)},
         .to = node.center(),
         .text = text,
         .hue = kind == CommitMessage::Kind::prepare  ? theme.blue
                : kind == CommitMessage::Kind::commit ? theme.green
                                                      : theme.red,
         .deliver = {{phrase({"deliver-", shard}), {}},
                     fill(texts::deliver_kind, {{"kind", text}, {"shard", model.name(shard)}})},
         .width = is_large ? 46.f : 40.f});
  }
}

// Puts a callout in the margin beside its target if there is room, to keep it off the links.
void point_at(const Canvas& canvas, const CommitLayout& layout, const Box& target,
              kit::Callout callout) {
  const Box& stage = layout.stage;
  const bool is_left = target.right() < stage.center().x;
  const float room = (is_left ? target.x - stage.x : stage.right() - target.right()) - 22;
  if (room >= 140) {
    callout.edge = is_left ? kit::Edge::left : kit::Edge::right;
    callout.max_width = std::min(room, 220.f);
  } else {
    callout.edge = target.y < layout.log.bottom() ? kit::Edge::below : kit::Edge::above;
    // Only one line fits between the rows of a small scene.
    if (!layout.sizes.is_laptop()) callout.detail.clear();
  }
  kit::draw_callout(canvas, target, callout);
}

void draw_cause(const Canvas& canvas, const CommitLayout& layout, const TwoPhaseCommit& model) {
  const Theme& theme = canvas.theme();
  const CommitNode& state = model.node(0);
  const auto blocked = model.shards_in(Phase::blocked), alone = model.shards_in(Phase::alone);
  if (layout.is_tiny()) return;
  // While messages are in flight, only the commit point is worth covering anything for.
  if (model.moving() && !(state.notified_one && model.up(0))) return;
  if (state.is_partial && !alone.empty()) {
    point_at(canvas, layout, layout.log,
             {texts::callout_half, texts::callout_half_detail, theme.red});
  } else if (!blocked.empty()) {
    point_at(canvas, layout, layout.log,
             {texts::callout_doubt, texts::callout_doubt_detail, theme.red});
  } else if (state.was_refused) {
    point_at(canvas, layout, layout.nodes[1].bounds(),
             {texts::callout_veto, texts::callout_veto_detail, theme.red});
  } else if (state.was_undecided) {
    point_at(canvas, layout, layout.log,
             {texts::callout_undecided, texts::callout_undecided_detail});
  } else if (state.phase == Phase::committed) {
    point_at(canvas, layout, layout.log,
             {texts::callout_commit, texts::callout_commit_detail, theme.green});
  }
}

}  // namespace

void draw_commit_scene(Canvas& canvas, const Box& area, const TwoPhaseCommit& model) {
  const bool is_task = canvas.has_cue("task");
  std::vector<kit::Stat> stats = money_stats(model, is_task || !kit::Sizes{area}.is_phone());
  if (is_task) stats = {stats[1]};
  const Box stage = kit::draw_facts_strip(canvas, area, stats);
  const CommitLayout layout = commit_layout(area, stage, model.size() - 1);
  for (NodeId shard = 1; shard < model.size(); ++shard) {
    const bool is_live = model.up(0) && model.up(shard);
    const Phase phase = model.phase_of(shard);
    const bool is_active = is_live && (phase == Phase::prepared || phase == Phase::committed);
    kit::draw_link(
        canvas, layout.path_to(shard),
        {.hue = is_active ? hue_of_phase(canvas.theme(), phase) : Hue{}, .is_dashed = !is_live});
  }
  draw_phases(canvas, layout, model);
  draw_coordinator(canvas, layout, model);
  for (NodeId shard = 1; shard < model.size(); ++shard) draw_shard(canvas, layout, model, shard);
  // The callout comes first so that messages steer around its text.
  if (!is_task && !model.is_by_hand()) draw_cause(canvas, layout, model);
  draw_waiting_messages(canvas, layout, model);
  kit::draw_messages(canvas, model,
                     {.path =
                          [&](int from, int to) {
                            const auto shard = static_cast<NodeId>(std::max(from, to));
                            return from == 0 ? layout.path_to(shard) : layout.path_to(shard).back();
                          },
                      // A message that was waiting goes on from where its envelope was.
                      .progress =
                          [&](const Message& message, float share) {
                            const float start = model.is_by_hand() && message.from == 0 ? 0.8f : 0;
                            return start + (1 - start) * share;
                          }});
}

}  // namespace microsims::two_phase_commit_sim
