#include "replication_lag/view_phone.hpp"

#include <algorithm>
#include <cmath>

#include "replication_lag/text_lists.hpp"
#include "stage/diagrams/kit/kit.hpp"
#include "stage/model/words.hpp"

namespace microsims {
namespace {

namespace texts = replication_lag_texts;
using Shown = ReplicationLag::Shown;

// A cat, so that there is something to comment on.
void draw_photo(const Canvas& canvas, const Box& box) {
  const Theme& theme = canvas.theme();
  const ImU32 ground = mixed(theme.card, theme.teal.fill, 0.18f), fur = theme.text_soft;
  canvas.rounded(box, ground, 6);
  const float r = std::min(box.height * 0.36f, box.width * 0.24f);
  const auto at = [&](float x, float y) {
    return ImVec2{box.center().x + x * r, box.center().y + (y + 0.12f) * r};
  };
  canvas.disc(at(0, 0), r, fur);
  for (const float side : {-1.f, 1.f}) {
    const ImVec2 ear[] = {at(side * 0.95f, -0.25f), at(side * 0.9f, -1.25f),
                          at(side * 0.15f, -0.9f)};
    canvas.draw_list().AddTriangleFilled(ear[side < 0 ? 0 : 2], ear[1], ear[side < 0 ? 2 : 0], fur);
    canvas.disc(at(side * 0.4f, -0.12f), r * 0.22f, ground);
    canvas.disc(at(side * 0.4f, -0.12f), r * 0.11f, fur);
    for (const float y : {0.15f, 0.55f}) {
      canvas.draw_list().AddLine(at(side * 0.7f, 0.35f), at(side * 1.6f, y), fur, 1.25f);
    }
  }
  canvas.draw_list().AddTriangleFilled(at(-0.15f, 0.24f), at(0.15f, 0.24f), at(0, 0.44f), ground);
}

void draw_comment(const Canvas& canvas, const Box& row, const ReplicationLag& model,
                  const ReplicationLag::Comment& comment) {
  const Theme& theme = canvas.theme();
  const auto [write, how] = comment;
  kit::Pill pill{.text = model.comment_words(write),
                 .look = kit::Look::tinted,
                 .size = kit::Sizes{canvas.region()}.label_strong()};
  if (model.has_visitor_writes())
    pill.text = phrase({ReplicationLag::initial_of(write), " · ", pill.text});
  if (how == Shown::gone) {
    pill = {texts::phone_missing, theme.red, kit::Look::dashed, false, pill.size};
  } else if (how == Shown::lost) {
    // Lost entries look the same here as in the logs.
    const bool has_letter = model.has_visitor_writes();
    pill = {pill.text, theme.red, has_letter ? kit::Look::solid : kit::Look::dashed, !has_letter,
            pill.size};
  } else if (model.set().is_own(write)) {
    pill.hue = theme.orange;
    const auto* latest = model.set().last_own();
    if (how == Shown::sending) {
      pill.look = kit::Look::dashed;
    } else if (latest && latest->number == write) {
      pill.look = kit::Look::solid;
    }
  }
  kit::draw_pill_in(canvas, row, pill);
}

// Whether the leader has the user's write, but can't collect enough ACKs for it.
bool is_write_blocked(const ReplicationLag& model) {
  const auto* own = model.set().last_own();
  return own && model.page().status == Shown::sending && !model.moving() &&
         own->had(model.set().leader()) &&
         (!model.is_holding() ||
          (model.live_nodes() < static_cast<int>(ReplicationLag::nodes) && model.is_synchronous()));
}

}  // namespace

void draw_phone(const Canvas& canvas, const Box& box, const ReplicationLag& model) {
  const Theme& theme = canvas.theme();
  const kit::Sizes sizes{canvas.region()};
  const auto [comments, status] = model.page();
  const bool is_blocked = is_write_blocked(model);
  const bool is_wrong = is_blocked || status == Shown::gone || status == Shown::lost;
  const kit::Dim noun = kit::as_noun(canvas, "bad,read");
  const float corner = sizes.pick(20, 14, 12), title_height = sizes.pick(32, 24, 24);
  canvas.fill(box, is_wrong ? theme.red.fill : theme.text_soft, corner);
  canvas.fill(box.inset_by(2), theme.card, corner - 2);
  canvas.muted_text({box.center().x, box.y + title_height / 2 + 2},
                    model.shows_visitors() ? texts::visitors : texts::your_phone, Align::center);
  const float padding = sizes.pick(12, 8, 6);
  const Box screen{box.x + padding, box.y + title_height, box.width - 2 * padding,
                   box.height - title_height - padding};

  // The photo gives way if that's what it takes to show every lost comment.
  const auto lost = static_cast<std::size_t>(std::count_if(
      comments.begin(), comments.end(), [](const auto& each) { return each.how == Shown::lost; }));
  const float pitch = std::floor(std::clamp(screen.height / 7.6f, 22.f, 36.f));
  const auto room = static_cast<std::size_t>(std::max(2.f, screen.height / pitch)) - 1;
  const std::size_t rows = std::min(room, std::max<std::size_t>(4, lost));
  float y = screen.bottom() - pitch * static_cast<float>(rows + 1);
  if (y - screen.y >= 36) draw_photo(canvas, {screen.x, screen.y, screen.width, y - screen.y - 6});

  // Scroll to the newest comments, but keep the user's latest one and any lost ones in view.
  std::size_t end = comments.size();
  for (std::size_t i = 0; i < comments.size(); ++i) {
    const bool matters = comments[i].how == Shown::lost || model.set().is_own(comments[i].write);
    if (matters) end = std::min(comments.size(), std::max(i + 1, rows));
  }
  for (std::size_t i = end - std::min(end, rows); i < end; ++i, y += pitch) {
    draw_comment(canvas, {screen.x, y, screen.width, pitch - 4}, model, comments[i]);
  }

  const bool is_waiting = (status == Shown::sending && !is_blocked) || status == Shown::loading;
  const std::string words =
      status == Shown::lost && lost > 1
          ? fill(texts::phone_lost_count, {{"count", lost}})
          : std::string{is_blocked ? texts::phone_blocked
                                   : texts::phone_says[static_cast<int>(status)]};
  canvas.text({screen.center().x, screen.bottom() - pitch / 2 + 2}, words,
              {sizes.pick(TextSize::strong, TextSize::medium_strong, TextSize::small_strong),
               is_waiting ? theme.text_soft
               : is_wrong ? theme.red.text
                          : theme.green.text,
               Align::center, screen.width});
  canvas.obstacles().push_back(box);
}

std::optional<kit::Callout> phone_callout(const Theme& theme, const ReplicationLag& model) {
  using distributed::simulation::never;
  const ReplicaSet& set = model.set();
  const Shown status = model.page().status;
  const auto* own = set.last_own();
  const kit::Callout safe{texts::callout_safe, texts::callout_safe_detail, theme.green};
  if (status == Shown::lost) {
    if (own && own->acknowledged_at == never) return std::nullopt;
    return kit::Callout{
        fill(texts::callout_lost, {{"count", std::max<std::size_t>(1, set.lost().size())}}),
        texts::callout_lost_detail, theme.red};
  }
  if (model.shows_visitors())
    return set.failovers() > 0 && set.lost().empty() ? std::optional{safe} : std::nullopt;
  if (const auto* read = model.current_read(); read && read->answered_at != never) {
    if (status == Shown::gone) {
      return kit::Callout{texts::stale_read,
                          fill(texts::callout_stale_detail, {{"node", model.name(read->node)}}),
                          theme.red};
    }
    if (model.saw_unacknowledged(*read))
      return kit::Callout{texts::callout_unacknowledged, texts::callout_unacknowledged_detail};
    if (read->waited() > 0 && set.outcome(*read).sees_last) {
      return kit::Callout{texts::callout_fresh,
                          fill(texts::callout_fresh_detail,
                               {{"time", ReplicationLag::duration_text(read->waited())}}),
                          theme.green};
    }
  }
  if (!own) return std::nullopt;
  if (is_write_blocked(model)) {
    return kit::Callout{texts::callout_blocked, texts::callout_blocked_detail, theme.red};
  }
  if (status != Shown::saved) return std::nullopt;
  if (model.survived_failover(*own))
    return kit::Callout{texts::callout_safe, texts::callout_survived_detail, theme.green};
  // An earlier success would be misleading while the next write is bound to block.
  if (model.is_synchronous() && model.live_nodes() < static_cast<int>(ReplicationLag::nodes))
    return std::nullopt;
  const int copies = model.holders(*own);
  if (copies == 1)
    return kit::Callout{texts::callout_one_copy, texts::callout_one_copy_detail, theme.orange};
  return kit::Callout{
      texts::callout_one_copy,
      fill(texts::callout_copies_detail, {{"copies", copies}, {"all", model.live_nodes()}}),
      theme.green};
}

}  // namespace microsims
