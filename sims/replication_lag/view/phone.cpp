#include "replication_lag/view/phone.hpp"

#include "replication_lag/narrator/captions.hpp"
#include "replication_lag/staging.hpp"
#include "replication_lag/texts.hpp"

namespace microsims::replication_lag_sim {
namespace {

namespace texts = replication_lag_texts;
using namespace cast;
using OnPhone = ReplicationLag::OnPhone;

// A cat, so that there is something to comment on.
void draw_photo(Board& board, const Box& box) {
  constexpr ImU32 fur = rgb(0x66758a), cream = rgb(0xfffdf6), pink = rgb(0xe5a9a4);
  board.box(box, 7, {rgb(0xd5e6e4)});
  const Pen::Scope placed = board.place({box.center().x, box.bottom()}, box.height / 140);
  board.path("M-40 0Q-42 -44 0 -46Q42 -44 40 0Z", {mixed(fur, ink, 0.35f)});
  board.path("M-15 0Q-17 -24 0 -24Q17 -24 15 0Z", {cream});
  board.path("M-42 -70L-40 -122L-14 -102L14 -102L40 -122L42 -70Q44 -32 0 -32Q-44 -32 -42 -70Z",
             {fur});
  board.path("M-5 -60L5 -60L0 -53Z", {pink});
  for (const bool is_left : {false, true}) {
    const Pen::Scope side = board.place({}, 1, 0, is_left);
    board.path("M35 -111L22 -100L36 -92Z", {pink});
    board.disc({18, -73}, 9, {cream});
    board.oval({18, -73}, 3.5f, 7, ink);
    board.path("M24 -55L52 -59M24 -50L52 -45M0 -53Q3 -44 9 -48", {0, ink, 1.4f});
  }
}

// The newest comments, unless that would hide the user's latest one or any that are lost.
void draw_page(Board& board, const ReplicationLag& model, const CommentGrid& grid) {
  const auto comments = model.page().comments;
  const std::size_t room = 3 * grid.columns;
  std::size_t end = comments.size();
  for (std::size_t i = 0; i < comments.size(); ++i) {
    if (comments[i].how == OnPhone::lost || model.set().is_own(comments[i].write))
      end = std::min(comments.size(), std::max(i + 1, room));
  }
  const std::size_t first = end - std::min(end, room);
  for (std::size_t i = first; i < end; ++i) {
    const auto [write, how] = comments[i];
    const Color color = how == OnPhone::gone || how == OnPhone::lost ? Color::bad
                        : model.set().is_own(write)                  ? Color::write
                                                                     : Color::idle;
    draw_comment(board, model, grid, i - first, write,
                 {how == OnPhone::gone ? texts::phone_missing : Text{}, color,
                  how != OnPhone::gone && how != OnPhone::sending});
  }
}

}  // namespace

void draw_comment(Board& board, const ReplicationLag& model, const CommentGrid& grid,
                  std::size_t index, std::uint32_t write, Tile tile) {
  Box box = grid.first_row;
  const float gap = 0.2f * board.em(), pitch = (box.width + gap) / static_cast<float>(grid.columns);
  box.x += pitch * static_cast<float>(index % grid.columns);
  box.y += 1.2f * box.height * static_cast<float>(index / grid.columns);
  box.width = pitch - gap;
  if (tile.words.empty()) {
    tile.words = model.comment_words(write);
    if (board.shows(Part::positions)) tile.words = phrase({write, ". ", tile.words});
  }
  if (grid.columns > 1 || !board.fits(tile.words, box.width)) tile.words = model.initial_of(write);
  tile.is_struck = tile.color == Color::bad && tile.is_solid && grid.columns == 1;
  draw_tile(board, box, tile);
}

void draw_phone(Board& board, const ReplicationLag& model, const PhonePlan& plan,
                std::size_t columns) {
  const float em = board.em();
  const Point corner = plan.body.top_left();
  board.box(plan.body, 1.1f * em, {board.theme().cloth});
  board.box(plan.body.inset_by(0.3f * em), 0.8f * em, {board.theme().region});
  draw_photo(board, moved(plan.photo, corner));
  draw_page(board, model, {moved(plan.first_row, corner), columns});

  const auto [words, tone, complaint] = phone_caption(model, !board.shows(Part::stale_only));
  if (model.shows_visitors()) {
    draw_note(board, above(box_around(corner + plan.ann), 2), texts::visitors);
  } else {
    const DrawnPerson ann = draw_person(board, {.feet = corner + plan.ann,
                                                .height = plan.ann_height,
                                                .mood = tone == Tone::bad    ? Mood::wronged
                                                        : tone == Tone::good ? Mood::pleased
                                                        : words.empty()      ? Mood::calm
                                                                             : Mood::waiting,
                                                .faces_left = true,
                                                .is_bust = true});
    if (plan.bubble_width > 0 && !complaint.empty())
      draw_bubble(board, below(plan.body, 2.4f), complaint, ann.mouth, plan.bubble_width);
  }
  if (tone != Tone::plain) {
    draw_stamp(board, plan.outcome(plan.body), words, tone_color(tone));
  } else if (!words.empty()) {
    draw_label(board, plan.outcome(plan.body), words, Color::idle);
  }
  // The story's `post` works only once, and also holds the log.
  const char* post = board.offers({"write", {}}) || model.set().last_own() ? "write" : "post";
  Box body = plan.body;
  hang_chips(board, cut_top(body, 0.7f * plan.body.height),
             {{{texts::post_short, {{post, {}}, texts::post}, Color::write}}, Side::right});
}

}  // namespace microsims::replication_lag_sim
