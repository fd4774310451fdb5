#include <algorithm>
#include <cmath>

#include "queueing/read_replicas_law.hpp"
#include "read_replica_load/staging.hpp"
#include "read_replica_load/texts.hpp"
#include "read_replica_load/view/view.hpp"
#include "stage/cast/cast.hpp"

namespace microsims::replica_scene {
namespace {

using namespace cast;
namespace texts = read_replica_load_texts;

// A replica gets only the writes that the leader has time for.
std::string writes_label(const ReadReplicaLoad& model, double rate) {
  const double all = load_of(model.options(), 0).writes;
  return fill(all - rate >= 1 ? texts::layer_some_writes : texts::layer_writes,
              {{"rate", number_text(rate, 0)}, {"all", number_text(all, 0)}});
}

void draw_load_bar(Board& board, const ReadReplicaLoad& model, const Box& bar) {
  const ReadReplicaLoad::Demand demand = model.busiest_node();
  const bool is_known = board.shows(Part::forecast) || !model.recent().nodes.empty();
  const double total = is_known ? demand.total() : 0;
  const double unit = bar.width / std::max(1.2 * demand.limit, total);
  const Box limit{bar.x + static_cast<float>(unit * demand.limit), bar.y, 3, bar.height + 3};
  draw_text(board, above(bar, 0.25f, Flush::start),
            rate_text(is_known ? demand.heading : texts::load_unknown, total),
            total > demand.limit + 0.5 ? Color::bad : Color::idle);
  board.box({bar.x, bar.y, limit.x - bar.x, bar.height}, 4, {board.theme().region});
  Box rest = bar;
  const auto draw_layer = [&](std::string_view label, double rate, Color color) {
    Box layer = cut_left(rest, static_cast<float>(unit * rate));
    const Pen::Scope noun = board.as_noun(color);
    board.box(layer, 3, {board.hue(color).fill});
    // The label goes on the wider side of the limit's line.
    if (layer.overlaps(limit)) {
      const Box left = cut_left(layer, limit.x - layer.x);
      if (left.width > layer.width) layer = left;
    }
    board.text(layer.center(), board.fitting({label, number_text(rate, 0), ""}, layer.width - 6),
               {.color = board.hue(color).ink});
  };
  if (is_known) {
    draw_layer(writes_label(model, demand.writes), demand.writes, Color::write);
    draw_layer(rate_text(texts::layer_reads, demand.reads), demand.reads, Color::read);
    draw_layer(rate_text(texts::layer_retries, demand.retries), demand.retries, Color::bad);
  }
  board.box(limit, 0, {board.theme().text});
  board.text(below(limit, 0), fill(texts::node_limit, {{"limit", number_text(demand.limit, 0)}}));
}

}  // namespace

std::string rate_text(Text words, double rate) {
  return fill(words, {{"rate", number_text(rate, 0)}});
}

void draw_capacity(Board& board, const ReadReplicaLoad& model, const FooterPlan& plan) {
  Box area = board.bounds().inset_by(0.45f * board.em());
  const Box footer = cut_bottom(area, plan.height);
  draw_ground(board, footer, board.em());
  draw_load_bar(board, model, moved(plan.bar, footer.top_left()));

  int seat = 0;
  const auto draw_reading = [&](Text label, std::string_view value, Color color = Color::idle) {
    const Box heading = draw_note(board, plan.readings[seat++] + footer.top_left(), label);
    draw_text(board, below(heading, 0), value, color, {plan.reading_size});
  };
  const auto& second = model.recent().second;
  // One second is a small sample, so more digits of the throughput would be noise.
  draw_reading(
      texts::throughput,
      second ? rate_text(texts::rate_about, 100 * std::round(second->throughput / 100)) : "–");
  // To a client, a request that is turned away has failed too.
  const double shed = board.shows(Part::admission) ? model.shed_rate() : 0;
  const double admitted = model.options().traffic.mean_rate;
  const double errors = second ? (second->errors * admitted + shed) / (admitted + shed) : 0;
  draw_reading(texts::errors, second ? percent_text(errors, errors < 0.01 ? 1 : 0) : "–",
               errors >= 0.0005 ? Color::bad : Color::idle);
  const bool is_known = board.shows(Part::capacity) || (board.shows(Part::readers) && second);
  const Text capacity = model.has_uneven_load() ? texts::rate_at_most : texts::rate_value;
  draw_reading(texts::cluster_capacity, is_known ? rate_text(capacity, model.capacity()) : "?");
}

}  // namespace microsims::replica_scene
