// The scene for moves by hand: three logs, one above the other, and what the client was told.
//
//   (N1)  [x=1][x=2][   ][   ]   Write
//   (N2)  [x=1][   ][   ][   ]   ✉ x=2   Run for leader

#include <algorithm>

#include "leader_election/texts.hpp"
#include "leader_election/view.hpp"
#include "stage/diagrams/kit/kit.hpp"
#include "stage/model/words.hpp"

namespace microsims {
namespace {

class LogsScene {
 public:
  LogsScene(Canvas& canvas, const Box& area, const LeaderElection& model)
      : canvas_(canvas), model_(model), logs_(*model.by_hand()), sizes_(area) {
    strip_ = kit::draw_strip_rule(canvas, area, sizes_.pick(56, 40, 34));
    stage_ = Box{area.x, area.y, area.width, strip_.y - area.y}.middle(940, sizes_.pick(20, 12, 7));
    pitch_ = std::min((stage_.height - 10) / 3, 140.f);
    radius_ = std::min(sizes_.pick(36, 27, 19), 0.34f * pitch_);
    moves_width_ = sizes_.pick(250, 190, 62);
  }

  void draw() {
    for (int node = 0; node < static_cast<int>(raft_turns::node_count); ++node) {
      const float y = stage_.center().y + 5 + static_cast<float>(node - 1) * pitch_;
      draw_node(node, y);
      draw_log(node, y);
      draw_moves(node, y);
    }
    draw_acknowledgments();
  }

 private:
  using Entry = raft_turns::Entry;

  static std::string name_of(const Entry& entry) {
    return fill(leader_election_texts::entry, {{"write", entry.write}});
  }
  bool leads(int node) const { return logs_.cluster.leader() == static_cast<std::size_t>(node); }
  bool is_erased(const Entry& entry) const {
    return std::count(logs_.cluster.erased().begin(), logs_.cluster.erased().end(), entry) > 0;
  }
  float log_left() const { return stage_.x + 2 * radius_ + sizes_.pick(28, 20, 12); }

  void draw_node(int node, float y) {
    const kit::Dim dim = kit::as_noun(canvas_, leads(node) ? "lead" : "peer");
    kit::draw_node(canvas_, {.center = {stage_.x + radius_ + 4, y},
                             .radius = radius_,
                             .hue = leads(node) ? canvas_.theme().gold : Hue{},
                             .value = radius_ >= 30 ? node_name(node) : short_node_name(node),
                             .is_leader = leads(node)});
  }

  // The line above a log: who leads, or how the node just voted.
  void draw_role(int node, float y) {
    namespace texts = leader_election_texts;
    const Theme& theme = canvas_.theme();
    const auto& election = logs_.election;
    const auto write = [&](std::string_view words, ImU32 color) {
      canvas_.text({log_left(), y}, words, {sizes_.label_strong(), color});
    };
    if (leads(node)) {
      write(phrase({texts::role_leader, ", ", fill(texts::term, {{"term", logs_.cluster.term()}})}),
            theme.gold.text);
    } else if (election && election->candidate == static_cast<std::size_t>(node)) {
      write(texts::lost_election, theme.red.text);
    } else if (election) {
      election->votes[node] ? write(texts::voted_yes, theme.green.text)
                            : write(texts::voted_no, theme.red.text);
    }
  }

  void draw_log(int node, float y) {
    const Theme& theme = canvas_.theme();
    const raft_turns::Log& log = logs_.cluster.log(node);
    const float step = (stage_.right() - moves_width_ - 4 - log_left()) / raft_turns::max_entries;
    const float height = std::clamp(pitch_ - 28, 34.f, 72.f), top = y - height / 2 + 6;
    draw_role(node, top - sizes_.pick(13, 10, 9));
    for (std::size_t i = 0; i < raft_turns::max_entries; ++i) {
      const Box cell{log_left() + static_cast<float>(i) * step, top, step - sizes_.pick(8, 6, 2),
                     height};
      if (i >= log.size()) {
        canvas_.fill(cell, faded(theme.line, 0.14f), 6);
        continue;
      }
      const bool is_committed = logs_.cluster.is_committed(log[i]);
      const kit::Dim dim = kit::as_noun(canvas_, is_committed ? "good" : "write");
      const Hue& hue = is_erased(log[i]) ? theme.red : is_committed ? theme.green : theme.orange;
      const ImU32 ink =
          kit::draw_box(canvas_, cell, hue, is_committed ? kit::Look::solid : kit::Look::dashed);
      const float x = cell.center().x, spread = height >= 56 ? 12.f : 8.f;
      canvas_.text({x, cell.center().y - spread}, name_of(log[i]),
                   {height >= 56 && step > 70 ? TextSize::large : TextSize::small_strong, ink,
                    Align::center, cell.width});
      canvas_.text({x, cell.center().y + spread},
                   fill(leader_election_texts::term, {{"term", log[i].term}}),
                   {sizes_.label(), ink, Align::center, cell.width});
    }
  }

  void draw_button(const Box& box, const std::string& control, Text words, const Hue& hue) {
    kit::draw_button(canvas_, model_, box, {{control, {}}}, words, hue);
  }

  // A wide scene has the two moves side by side, and a phone has one above the other.
  void draw_moves(int node, float y) {
    namespace texts = leader_election_texts;
    const Theme& theme = canvas_.theme();
    const float left = stage_.right() - moves_width_, height = sizes_.pick(40, 32, 26);
    const bool is_phone = sizes_.is_phone();
    const float shift = std::min(21.f, pitch_ / 4), first_width = sizes_.pick(84, 68, moves_width_);
    const Box first{left, y - height / 2 + (is_phone ? -shift : 6), first_width, height};
    const Box second =
        is_phone ? Box{left, y - height / 2 + shift, moves_width_, height}
                 : Box{first.right() + 8, first.y, moves_width_ - first_width - 8, height};
    if (leads(node)) return draw_button(first, "append", texts::write, theme.orange);
    const std::string copy = phrase({"copy-", node + 1});
    if (kit::can_touch(canvas_, model_, {copy, {}})) {
      const kit::Dim dim = kit::as_noun(canvas_, "write");
      kit::draw_waiting_message(
          canvas_, model_,
          {.at = first.center(),
           .to = {log_left(), y},
           .text = name_of(*logs_.cluster.next_entry(node)),
           .hue = theme.orange,
           .deliver = {{copy, {}}, fill(texts::copy, {{"node", node_name(node)}})},
           .width = is_phone ? 44.f : 56.f});
    }
    draw_button(second, phrase({"elect-", node + 1}),
                is_phone ? texts::run_short : texts::run_for_leader, theme.blue);
  }

  void draw_acknowledgments() {
    namespace texts = leader_election_texts;
    const Theme& theme = canvas_.theme();
    const float y = strip_.center().y, room = 0.62f * stage_.width;
    canvas_.text({stage_.x, y}, texts::acknowledged,
                 {sizes_.label(), theme.text_soft, Align::left, room});
    float x =
        stage_.x + std::min(room, canvas_.text_width(texts::acknowledged, sizes_.label())) + 8;
    if (logs_.cluster.committed().empty())
      canvas_.text({x, y}, texts::nothing_yet,
                   {sizes_.label_strong(), theme.text_soft, Align::left, stage_.right() - x});
    for (const Entry& entry : logs_.cluster.committed()) {
      const kit::Dim dim = kit::as_noun(canvas_, is_erased(entry) ? "bad" : "good");
      const kit::Pill pill{.text = name_of(entry),
                           .hue = is_erased(entry) ? theme.red : theme.green,
                           .look = is_erased(entry) ? kit::Look::tinted : kit::Look::solid,
                           .is_struck = is_erased(entry),
                           .size = sizes_.label_strong(),
                           .align = Align::left};
      if (kit::pill_bounds(canvas_, {x, y}, pill).right() > strip_.right()) break;
      x = kit::draw_pill(canvas_, {x, y}, pill).right() + 4;
    }
  }

  Canvas& canvas_;
  const LeaderElection& model_;
  const LogsByHand& logs_;
  kit::Sizes sizes_;
  Box stage_, strip_;
  float pitch_, radius_, moves_width_;
};

}  // namespace

void draw_logs_by_hand(Canvas& canvas, const Box& area, const LeaderElection& model) {
  LogsScene{canvas, area, model}.draw();
}

}  // namespace microsims
