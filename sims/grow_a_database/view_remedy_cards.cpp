// One card per remedy, with its price. A press applies it, or removes it if it is simply on or off.

#include <algorithm>
#include <cmath>

#include "grow_a_database/text_lists.hpp"
#include "grow_a_database/view.hpp"
#include "stage/diagrams/kit/kit.hpp"

namespace microsims {
namespace {

namespace texts = grow_a_database_texts;

// What one more step of the remedy adds to the hourly cost.
std::string added_cost(const GrowADatabase& model, Remedy remedy) {
  const auto& setup = model.database().setup();
  // Rounds first, so that the prices on screen add up.
  const auto cents = [&](const GrowADatabase::Setup& design) {
    return std::round(100 * distributed::growth::cost_per_hour(design, model.costs()));
  };
  const double extra = (cents(with(setup, remedy, false)) - cents(setup)) / 100;
  return fill(texts::price_added, {{"cost", hourly_cost_text(extra)}});
}

// How much of the remedy is in use, or else its price. A chip has no other line, so a free remedy
// shows its benefit there instead of its drawback.
std::string note_on_remedy(const GrowADatabase& model, Remedy remedy, bool is_chip) {
  const auto& setup = model.database().setup();
  if (is_in_use(setup, remedy)) {
    if (!is_counted(remedy)) return texts::in_use;
    return fill(remedy == Remedy::machine  ? texts::has_cores
                : remedy == Remedy::shards ? texts::has_shards
                : setup.shards > 1         ? texts::replicas_per_shard
                                           : texts::has_replicas,
                {{"count", amount_of(setup, remedy)}});
  }
  if (remedy == Remedy::region && setup.replicas == 0) return texts::price_needs_replica;
  if (is_counted(remedy) || remedy == Remedy::cache) return added_cost(model, remedy);
  if (is_chip) return texts::short_benefits[static_cast<int>(remedy)];
  return remedy == Remedy::pool     ? texts::price_pool
         : remedy == Remedy::quorum ? texts::price_quorum
         : remedy == Remedy::region ? texts::price_region
                                    : texts::price_writes;
}

// What the remedy does, or the price of more once it is in use.
std::string detail_of_remedy(const GrowADatabase& model, Remedy remedy) {
  if (!is_counted(remedy) || !is_in_use(model.database().setup(), remedy))
    return texts::benefits[static_cast<int>(remedy)];
  if (!model.changes(remedy, false)) return texts::price_at_limit;
  return fill(remedy == Remedy::replica ? texts::price_another : texts::price_doubled,
              {{"cost", added_cost(model, remedy)}});
}

// Returns the color for text on the button.
ImU32 draw_remedy_button(Canvas& canvas, const Box& box, const GrowADatabase& model, Remedy remedy,
                         bool undo, const std::string& tip) {
  const Theme& theme = canvas.theme();
  const std::string id = control_id(remedy, undo);
  const bool is_hovered =
      canvas.has_cue("task")
          ? kit::tap_target(canvas, model, box, {{id, {}}, model.controls().find(id)->label})
          : kit::make_clickable(canvas, model, box, {.control = id, .tip = tip});
  const auto& advice = model.shown_advice();
  if (advice && advice->control == id)
    return kit::draw_box(canvas, box, theme.accent, kit::Look::solid, 7);
  const bool is_applied = is_in_use(model.database().setup(), remedy);
  const bool is_usable = is_applied || model.changes(remedy, false);
  canvas.fill(box,
              is_hovered   ? theme.accent.text
              : is_applied ? theme.green.text
              : is_usable  ? theme.line
                           : theme.track,
              7);
  canvas.fill(box.inset_by(1),
              is_applied  ? kit::tint_color(theme, theme.green)
              : is_usable ? theme.card
                          : theme.region,
              6);
  return is_usable ? theme.text : theme.text_soft;
}

void draw_remedy_card(Canvas& canvas, Box box, const GrowADatabase& model, Remedy remedy) {
  const Theme& theme = canvas.theme();
  const auto index = static_cast<std::size_t>(remedy);
  const Text name = texts::remedies[index].label;
  const bool is_chip = box.width < 190;
  if (is_counted(remedy) && model.changes(remedy, true) &&
      canvas.offers(control_id(remedy, true))) {
    const float width = is_chip && box.width < 140 ? 22 : 30;
    const Box minus{box.right() - width, box.y, width, box.height};
    const ImU32 color = draw_remedy_button(canvas, minus, model, remedy, true,
                                           fill(texts::remove_remedy, {{"remedy", name}}));
    canvas.rounded(Box::around(minus.center(), 10, 2), color, 0);
    box.width -= width + 2;
  }
  const ImU32 color =
      draw_remedy_button(canvas, box, model, remedy, false, texts::remedy_words[index]);
  const ImU32 muted = color == theme.text ? theme.text_soft : color;
  const std::string price = note_on_remedy(model, remedy, is_chip);
  const auto [x, y] = box.center();
  if (is_chip) {
    canvas.text({x, y - 7.6f}, name, {TextSize::small_strong, color, Align::center, box.width - 4});
    canvas.text({x, y + 7.6f}, price, {TextSize::small, muted, Align::center, box.width - 4});
    return;
  }
  const bool has_benefit = box.height >= 38;
  const float padding = has_benefit ? 10 : 7, top = has_benefit ? y - 8.5f : y;
  const float room = box.width - 2 * padding;
  const TextSize size = has_benefit ? TextSize::medium_strong : TextSize::small_strong;
  canvas.text({box.x + padding, top}, name, {size, color, Align::left, room});
  const float price_room = room - canvas.text_width(name, size) - 4;
  if (canvas.text_width(price, TextSize::small) * 12 / 13 <= price_room)
    canvas.text({box.right() - padding, top}, price,
                {TextSize::small, muted, Align::right, price_room});
  if (has_benefit) {
    canvas.text({box.x + padding, y + 9}, detail_of_remedy(model, remedy),
                {TextSize::small, muted, Align::left, room});
  }
}

}  // namespace

std::vector<Remedy> remedy_cards(const Canvas& canvas) {
  // Tuning comes first, then hardware, and then the remedies that need a replica.
  std::vector<Remedy> cards{Remedy::index,  Remedy::pool,    Remedy::column,
                            Remedy::cache,  Remedy::machine, Remedy::replica,
                            Remedy::shards, Remedy::quorum,  Remedy::region};
  std::erase_if(cards, [&](Remedy remedy) { return !canvas.offers(control_id(remedy, false)); });
  return cards;
}

void draw_remedy_cards(Canvas& canvas, const Box& box, int columns, const GrowADatabase& model) {
  const float gap = kit::Sizes{canvas.region()}.pick(5, 3, 2);
  const std::vector<Remedy> order = remedy_cards(canvas);
  const auto count = static_cast<int>(order.size());
  const int rows = (count + columns - 1) / columns;
  const float down = (box.height + gap) / static_cast<float>(rows);
  auto card = order.begin();
  for (int row = 0, first = 0; row < rows; ++row) {
    // The remaining cards are spread evenly over the remaining rows.
    const int in_row = (count - first + rows - row - 1) / (rows - row);
    const float across = (box.width + gap) / static_cast<float>(in_row);
    for (int column = 0; column < in_row; ++column) {
      draw_remedy_card(canvas,
                       {box.x + across * static_cast<float>(column),
                        box.y + down * static_cast<float>(row), across - gap, down - gap},
                       model, *card++);
    }
    first += in_row;
  }
}

}  // namespace microsims
