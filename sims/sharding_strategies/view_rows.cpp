#include "sharding_strategies/view_rows.hpp"

#include <algorithm>
#include <cmath>

#include "sharding_strategies/text_lists.hpp"
#include "stage/draw/easing.hpp"
#include "stage/draw/palette.hpp"
#include "stage/draw/shapes.hpp"
#include "stage/model/text.hpp"

namespace microsims {
namespace {

namespace texts = sharding_strategies_texts;

constexpr float widest_pitch = 28;

// What of a box is filled.
Box room_of(const Box& box) {
  constexpr float head = 24, margin = 4;
  const float foot = has_foot(box) ? 19 : margin;
  return {box.x + margin, box.y + head, box.width - 2 * margin, box.height - head - foot};
}

// Places for rows in a box, from below: as wide apart as their number allows.
struct Grid {
  float pitch = widest_pitch;
  std::size_t columns = 1;

  Grid(const Box& room, std::size_t rows) {
    for (; pitch > 3; pitch -= 0.5f) {
      columns = static_cast<std::size_t>(std::max(1.f, room.width / pitch));
      if (columns * static_cast<std::size_t>(room.height / pitch) >= rows) return;
    }
  }
  ImVec2 at(const Box& room, std::size_t i) const {
    const float left = room.centre().x - pitch * static_cast<float>(columns) / 2;
    return {left + pitch * (static_cast<float>(i % columns) + 0.5f),
            room.bottom() - pitch * (static_cast<float>(i / columns) + 0.5f)};
  }
};

// Above the straight way in its middle.
ImVec2 on_way(ImVec2 from, ImVec2 to, float share) {
  const ImVec2 at = Way{from, to}.at(share);
  return {at.x, at.y - 30 * 4 * share * (1 - share)};
}

// By shard. Until all rows have landed, a shard has room for those it had and for those it will have.
std::vector<std::size_t> places_taken(const ShardingStrategies& model, int side) {
  std::vector<std::size_t> old(256), now(256);
  for (const std::uint8_t shard : model.table(side).owners()) ++now[shard];
  if (model.clock() >= model.departures(side).end()) return now;
  for (const std::uint8_t shard : model.table(side).before()) ++old[shard];
  for (std::size_t shard = 1; shard < now.size(); ++shard) {
    now[shard] = std::max(now[shard], old[shard]);
  }
  return now;
}

class Painter {
 public:
  Painter(const Canvas& canvas, const std::vector<Box>& boxes, ImVec2 router,
          const ShardingStrategies& model, int side)
      : canvas_(canvas), router_(router), model_(model), side_(side) {
    for (const Box& box : boxes) rooms_.push_back(room_of(box));
    const std::vector<std::size_t> now = places_taken(model, side);
    // One scale for both sides, so that they can be compared.
    const std::vector<std::size_t> other = places_taken(model, 1 - side);
    most_ = std::max({most_, *std::max_element(now.begin(), now.end()),
                      *std::max_element(other.begin(), other.end())});
    const auto first = now.begin() + 1;
    const auto least = std::min_element(first, first + static_cast<std::ptrdiff_t>(boxes.size()));
    emptiest_ = static_cast<std::size_t>(least - first);
    least_ = static_cast<double>(*least);
  }

  void draw_dots() const {
    const Grid grid{rooms_.front(), most_};
    // Above the dots that even boxes have: only those that are too many stand higher.
    draw_even(grid.pitch * std::ceil(static_cast<float>(even_) / static_cast<float>(grid.columns)));
    std::vector<std::size_t> old(256), now(256);
    std::uint32_t number = 0;
    const bool still = canvas_.reduced_motion();
    // Gaps close while the others travel.
    const float closed =
        still || !moves()
            ? 1
            : ease_in_out(share_of(model_.clock(), departures_.wait, departures_.end()));
    std::vector<Dot> above;
    for (std::uint32_t row = 0; row < after_.size(); ++row) {
      const std::uint8_t from = before_[row], to = after_[row];
      const ImVec2 end = grid.at(rooms_[to - 1], now[to]++);
      const std::size_t place = old[from]++;
      const bool stood = from != 0 && from <= rooms_.size();
      const ImVec2 begin = stood ? grid.at(rooms_[from - 1], place) : router_;
      const Hue hue = node_hue(canvas_.theme(), to);
      if (from == to) {
        draw({row, Way{begin, end}.at(closed), hue, grid.pitch * 0.4f, 0});
        continue;
      }
      const float share = share_on_way(number++);
      if (share >= 1) {
        draw({row, end, hue, grid.pitch * 0.4f, 0, from != 0});
        if (stood && moves()) {
          draw_square(begin, grid.pitch * 0.4f, faded(canvas_.theme().orange.fill, 0.3f));
        }
      } else if (from != 0 || (share > 0 && !still)) {
        const Hue& sign = from != 0 ? canvas_.theme().orange : canvas_.theme().gold;
        above.push_back({row, still ? begin : on_way(begin, end, ease_in_out(share)), sign,
                         grid.pitch * (share > 0 ? 0.44f : 0.4f), to});
      }
    }
    for (const Dot& dot : above) draw(dot);
  }

  // A sample of those on their way are dots.
  void draw_levels() const {
    const Theme& theme = canvas_.theme();
    std::vector<std::size_t> still(256), waiting(256);
    const std::uint32_t landed = departures_.landed(model_.clock()),
                        departed = departures_.departed(model_.clock()),
                        every = std::max(1u, departures_.count / 240);
    std::vector<std::pair<std::uint32_t, std::uint32_t>> sample;  // a row, and its number
    std::uint32_t number = 0;
    for (std::uint32_t row = 0; row < after_.size(); ++row) {
      const std::uint8_t from = before_[row], to = after_[row];
      if (from == to || number < landed) {
        ++still[to];
      } else if (number >= departed) {
        ++waiting[from];
      } else if (number % every == 0) {
        sample.emplace_back(row, number);
      }
      number += from != to;
    }
    const float unit = 1 / (static_cast<float>(most_) * 1.05f);
    const auto top = [&](std::size_t box) {
      const Box& room = rooms_[box - 1];
      return room.bottom() - room.height * static_cast<float>(still[box] + waiting[box]) * unit;
    };
    for (std::size_t box = 1; box <= rooms_.size(); ++box) {
      const Box& room = rooms_[box - 1];
      const Hue hue = node_hue(theme, static_cast<unsigned>(box));
      const float upper = top(box),
                  middle = upper + room.height * static_cast<float>(waiting[box]) * unit;
      canvas_.rounded({room.x, upper, room.width, middle - upper}, theme.orange.fill, 0);
      canvas_.fill({room.x, middle, room.width, room.bottom() - middle}, hue.fill);
      canvas_.ink().AddRect({room.x, upper}, room.high(), hue.edge);
    }
    draw_even(rooms_.front().height * static_cast<float>(even_) * unit);
    if (canvas_.reduced_motion()) return;
    for (const auto& [row, place] : sample) {
      const float spread = static_cast<float>(row % 17) / 17 - 0.5f;
      const auto mouth = [&](std::size_t box) {
        const Box& room = rooms_[box - 1];
        return ImVec2{room.centre().x + spread * room.width * 0.8f, top(box)};
      };
      const std::uint8_t from = before_[row];
      canvas_.disc(on_way(from == 0 ? router_ : mouth(from), mouth(after_[row]),
                          ease_in_out(share_on_way(place))),
                   4, from == 0 ? theme.gold.fill : theme.orange.fill);
    }
  }

 private:
  struct Dot {
    std::uint32_t row;
    ImVec2 at;
    Hue hue;
    float radius;
    int label;           // 0: none
    bool moved = false;  // and has arrived
  };

  // Until all have landed, a copy stays at either place.
  bool moves() const { return model_.clock() < departures_.end(); }

  float share_on_way(std::uint32_t number) const {
    const Milliseconds departs = departures_.departs(number);
    return share_of(model_.clock(), departs, departs + departures_.way);
  }

  // The level of even boxes; its name stands in the emptiest.
  void draw_even(float height) const {
    for (const Box& room : rooms_) {
      const float y = room.bottom() - height;
      draw_dashes(canvas_, Way{{room.x - 4, y}, {room.right() + 4, y}}, canvas_.theme().text_soft,
                  1.25f, 4);
    }
    const Box& room = rooms_[emptiest_];
    const float width = canvas_.text_width(texts::even_share, TextSize::small);
    if (least_ > even_ || room.height - height < 15 || width > room.width + 10) return;
    canvas_.soft_text({room.centre().x, room.bottom() - height - 8}, texts::even_share,
                      Align::centre);
  }

  // Data are square; machines are round.
  void draw_square(ImVec2 at, float half, ImU32 colour) const {
    canvas_.rounded({at.x - half, at.y - half, 2 * half, 2 * half}, colour, half * 0.3f);
  }

  // Where a query looks for rows, those that it has found stand out.
  void draw(const Dot& dot) const {
    const auto* asked = model_.searches() ? model_.asked_of(after_[dot.row], side_) : nullptr;
    const bool lit = asked && model_.now() >= asked->answered && model_.finds(dot.row);
    const float shown = lit || !model_.searches() ? 1 : 0.25f;
    if (lit) draw_square(dot.at, dot.radius + 1.5f, canvas_.theme().text);
    if (dot.radius > 3 && shown == 1) {
      const ImU32 edge = dot.moved ? canvas_.theme().orange.fill : dot.hue.edge;
      draw_square(dot.at, dot.radius, edge);
      draw_square(dot.at, dot.radius - (dot.moved ? std::min(2.5f, dot.radius / 2.5f) : 1),
                  dot.hue.fill);
    } else {
      draw_square(dot.at, dot.radius, faded(dot.hue.fill, shown));
    }
    if (dot.label && dot.radius >= 7) {
      canvas_.text(dot.at, phrase({dot.label}), {TextSize::small, dot.hue.ink, Align::centre, 10});
    }
    if (canvas_.pointed_at(dot.at, std::max(dot.radius, 4.f))) {
      canvas_.tooltip(model_.words_for(dot.row, side_));
    }
  }

  const Canvas& canvas_;
  std::vector<Box> rooms_;  // of shard 1, 2, ...
  ImVec2 router_;
  const ShardingStrategies& model_;
  int side_;
  // Of each row its shard; before 0: it is new.
  const std::vector<std::uint8_t>& before_ = model_.table(side_).before();
  const std::vector<std::uint8_t>& after_ = model_.table(side_).owners();
  const Departures& departures_ = model_.departures(side_);
  // Rows of a shard, if all had as many.
  double even_ = static_cast<double>(after_.size()) / model_.shards();
  std::size_t most_ = 1, emptiest_ = 0;
  double least_ = 0;  // that the emptiest has
};

}  // namespace

void draw_rows(const Canvas& canvas, const std::vector<Box>& boxes, ImVec2 router,
               const ShardingStrategies& model, int side) {
  const Painter painter{canvas, boxes, router, model, side};
  const bool many = model.table(side).users().size() > ShardingStrategies::rows_to_show;
  many ? painter.draw_levels() : painter.draw_dots();
}

}  // namespace microsims
