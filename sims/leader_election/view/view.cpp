#include "leader_election/view/view.hpp"

#include "leader_election/texts.hpp"

namespace microsims::election_scene {

std::string term_label(const cast::Board& board, std::uint32_t term, float width) {
  const NamedValues values = {{"term", term}};
  return board.fitting(
      {fill(leader_election_texts::term, values), fill(leader_election_texts::short_term, values)},
      width);
}

void draw_caption(cast::Board& board, const cast::Anchor& at, const Caption& caption, float width) {
  const cast::Type type{.width = width, .is_bold = caption.tone != Tone::plain};
  const Box box = board.box_at(at, board.measure(caption.words, type));
  draw_text(board, box.center(), caption.words, cast::tone_color(caption.tone), type);
}

void SceneView::draw(Canvas& canvas, const Box& area, const LeaderElection& model) {
  cast::Board board{canvas, area, model};
  if (const LogsByHand* logs = model.by_hand()) return draw_logs_by_hand(board, *logs);
  draw_cluster(board, model);
}

}  // namespace microsims::election_scene
