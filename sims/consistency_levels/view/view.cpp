// The scene: three people's phones, the three nodes that serve them, and a scoreboard of guarantees.

#include "consistency_levels/view/view.hpp"

#include "consistency_levels/model/diagnosis.hpp"
#include "consistency_levels/staging.hpp"
#include "consistency_levels/text_lists.hpp"
#include "consistency_levels/view/wires.hpp"
#include "stage/touch/outcome.hpp"

namespace microsims::levels_scene {
namespace {

namespace texts = consistency_levels_texts;
using namespace cast;

constexpr NodeId column_count = ConsistencyLevels::nodes;
static_assert(column_count == ConsistencyLevels::clients);

// A phone has four rows. A write's row is `first_write_row` plus its register.
constexpr std::uint32_t header_row = 0, first_write_row = 1, reload_row = 3;

struct FeedScene {
  Board& board;
  const ConsistencyLevels& model;
  const TunableStore& store = model.store();
  const Plan& plan = board.pick(wide_plan, narrow_plan);
  const float em = board.em();
  const Remark verdict = verdict_on(model);

  void draw() const {
    draw_ground(board, plan.ground, 1.4f * em);
    draw_network(board, plan, model);
    // Keyboard focus uses the first bounds that are set, so start with the selected client.
    board.canvas().set_control_bounds("client", board.to_canvas(plan.phone(model.client())));
    Box people[column_count];
    for (NodeId i = 0; i < column_count; ++i) {
      draw_node(i);
      people[i] = draw_owner(i);
      draw_phone(i);
    }
    draw_scoreboard();
    draw_reason();
    const Box stamp = verdict.words.empty() ? Box{} : draw_verdict(people[verdict.at]);
    for (NodeId i = 0; i < column_count; ++i) {
      draw_if_free(board, plan.name(people[i]), texts::people[i], {});
      const Text seen = seen_list_of(model, i);
      const Box tag = board.box_at(row_of(i, header_row), label_size(board, seen));
      if (!seen.empty() && !tag.overlaps(stamp)) draw_tag(board, tag.center(), seen, Color::idle);
    }
    draw_envelopes(board, plan, model);
    for (NodeId i = 0; i < column_count; ++i) draw_reload(i);
  }

  Point row_of(NodeId client, std::uint32_t row) const {
    return column(4, plan.phone(client).center(), 0.22f * plan.phone_size.y)[static_cast<int>(row)];
  }

  Tile tile_of(std::uint32_t write, std::uint32_t key) const {
    if (write == 0) return {model.name_of_post(0, key), Color::idle, false};
    if (model.number_of(write, key) > 1) return {model.name_of_post(write, key), color_of(key)};
    return {key == 0 ? texts::post_lunch : texts::reply_yes, color_of(key)};
  }

  void draw_node(NodeId node) const {
    const std::uint32_t post = store.latest(node, 0), reply = store.latest(node, 1);
    const bool lacks_post = is_behind(model, node, 0);
    Health health = lacks_post || is_behind(model, node, 1) ? Health::behind : Health::up;
    for (const StoreCall& call : store.calls()) {
      if (call.node == node && is_stalled(model, call)) health = Health::blocked;
    }
    const std::string number = number_text(node + 1);
    draw_server(board, {.at = plan.node(node).center(),
                        .radius = plan.radius,
                        .number = number,
                        .name = texts::node,
                        .value = board.fits(texts::node, 1.15f * plan.radius) ? number : "",
                        .color = post != 0 && !lacks_post ? Color::write : Color::idle,
                        .health = health});

    Tile tiles[] = {tile_of(post, 0), reply != 0 ? tile_of(reply, 1) : Tile{}};
    if (reply != 0 && !model.is_written(0)) tiles[0] = {};
    if (model.is_holding_reply(node)) tiles[1] = {texts::reply_yes, color_of(1), false};
    const auto width_of = [&](const Tile& tile) {
      return tile.words.empty() ? 0 : board.measure(tile.words).x + 0.55f * em;
    };
    const Box shelf = plan.shelf(node, em);
    Box rest =
        board.box_at(shelf.center(), {width_of(tiles[0]) + width_of(tiles[1]), shelf.height});
    for (const Tile& tile : tiles) {
      if (!tile.words.empty()) draw_tile(board, cut_left(rest, width_of(tile)).inset_by(1), tile);
    }
  }

  Mood mood_of(NodeId client) const {
    const StoreCall* last = model.feed(client).last;
    if (!last) return Mood::calm;
    if (!last->answered()) return is_stalled(model, *last) ? Mood::waiting : Mood::calm;
    if (!complaint_of(model, client).empty()) return Mood::wronged;
    return last->write != 0 ? Mood::pleased : Mood::calm;
  }

  // Only the Write and Read buttons act on the selected client. The phones have their own actions.
  bool uses_selection() const {
    const bool has_used_write = model.is_written(0) && !model.is_holding();
    return has_used_write || !board.offers({"post", {}});
  }

  Box draw_owner(NodeId client) const {
    const DrawnPerson owner =
        draw_person(board, {.who = static_cast<Who>(client),
                            .feet = plan.feet_from_phone + plan.phone(client).top_middle(),
                            .height = plan.person_height,
                            .mood = mood_of(client),
                            .is_bust = true});
    if (!uses_selection()) return owner.bounds;
    touch::tap(board.canvas(), model, board.to_canvas(owner.bounds),
               {{"client", Value{std::string(1, static_cast<char>('a' + client))}},
                fill(texts::take_client, {{"name", texts::people[client]}})});
    return owner.bounds;
  }

  void draw_phone(NodeId client) const {
    const Box body = plan.phone(client);
    const float rim = 0.25f * em;
    const bool is_selected =
        client == model.client() && uses_selection() && board.offers({"write", {}});
    const ImU32 shell = is_selected ? board.hue(Color::read).fill : board.theme().cloth;
    board.explain_inert(body);
    {
      const Pen::Scope piece = board.piece(body, Color::idle);
      board.box(body, em, {shell});
      board.box(body.inset_by(rim), em - rim, {board.theme().region});
      board.box(board.box_at(inside(body, Side::above, 0), {2 * em, 2 * rim}), rim, {shell});
    }
    const bool is_excused = verdict.at == client && verdict.tone == Tone::good;
    const char* reply = model.key() == 1 ? "reply" : "reply-to-post";
    for (const std::uint32_t key : {0u, 1u}) {
      // Ann writes the post and Ben the reply, each where it will appear.
      const Command write{key == 0 ? "post" : reply, {}};
      const Point at = row_of(client, first_write_row + key);
      if (key == client && board.offers(write) && !model.is_written(key)) {
        draw_chip(board, at - Point{0, 0.2f * em},
                  {key == 0 ? texts::post_chip : texts::reply_chip, board.action_for(write),
                   color_of(key)});
      } else if (const StoreCall* call = model.feed(client).known[key]) {
        Tile tile = tile_of(call->write, key);
        tile.is_solid &= call->answered();
        if (!is_excused && model.anomaly_of(*call) != ConsistencyLevels::Anomaly::none)
          tile.color = Color::bad;
        draw_tile(board, Box::around(at, body.width - 1.2f * em, 1.6f * em), tile);
      }
    }
  }

  // A Reload with only one node to go to needs no second tap.
  void draw_reload(NodeId client) const {
    const auto pinned = pinned_node(board, client);
    const Text name = texts::people[client];
    const Box box =
        board.box_at(row_of(client, reload_row), chip_size(board, texts::reload)).inset_by(1);
    touch::Movable reload{
        phrase({"reload-", client}), fill(texts::reload_of, {{"name", name}}), box, {}};
    bool is_offered = false, is_allowed = false;
    for (NodeId node = 0; node < column_count; ++node) {
      const Command read{model.read_id(client, node), {}};
      reload.spots.push_back(
          {plan.node(node), {read, fill(texts::node_number, {{"node", node + 1}})}});
      is_offered |= board.offers(read);
      is_allowed |= board.allows(read);
    }
    if (!is_offered) return;
    if (pinned) {
      reload.id = model.read_id(client, *pinned);
      reload.label = model.controls().find(reload.id)->label;
      reload.why_not_there = fill(texts::reload_pinned, {{"name", name}, {"node", *pinned + 1}});
    } else if (!board.offers({model.read_id(client, client), {}})) {
      reload.why_not_there = fill(texts::reload_elsewhere, {{"name", name}, {"node", client + 1}});
    }
    const auto draw_pill = [&](const touch::Move&) {
      const Hue& hue = board.hue(is_allowed ? Color::read : Color::idle);
      const Pen::Scope piece = board.piece(box, Color::read);
      board.box(moved(box, {0, 0.15f * em}), box.height, {hue.edge});
      board.box(box, box.height, {hue.fill});
      board.text(box.center(), texts::reload, {.color = hue.ink});
    };
    const touch::Move move = draw_movable(board, reload, draw_pill, Color::read);
    if (!pinned && move.is_lifted && !move.is_dragged)
      draw_label(board, above(box, 0.3f), texts::pick_node, Color::read);
    if (pinned && move.is_lifted && !move.is_dragged)
      touch::attempt(board.canvas(), model, {reload.id, board.to_canvas(box)}, {reload.id, {}});
  }

  // Stamps the reader's phone, and returns the stamp's bounds.
  Box draw_verdict(const Box& reader) const {
    const Box stamp =
        draw_stamp(board, inside(plan.phone(verdict.at), Side::above, 0, Flush::start),
                   verdict.words, tone_color(verdict.tone));
    const Text words = complaint_of(model, verdict.at);
    if (words.empty() || !plan.has_room_for_bubble) return stamp;
    // A stamp that is wider than the phone pushes the bubble aside.
    const Point push{stamp.x - plan.phone(verdict.at).x - 0.4f * em, 0};
    draw_bubble(board, above(reader) + push, words, reader.top_middle(),
                0.65f * board.measure(words).x);
    return stamp;
  }

  // The label extends inward from its node's shelf, to stay clear of the link between Nodes 1 and 3.
  void draw_reason() const {
    constexpr Flush inward[] = {Flush::start, Flush::center, Flush::end};
    const Remark reason = reason_in(model);
    if (reason.words.empty()) return;
    const Color color = tone_color(reason.tone, Color::down);
    const Point tip = Point{plan.shelf(reason.at, em).bottom_middle()} +
                      Point{1.4f * (1 - static_cast<float>(reason.at)), 0.1f} * em;
    const Box label = draw_label(board, below(box_around(tip, 0.6f * em), 0, inward[reason.at]),
                                 reason.words, color);
    const Point base{tip.x, label.y + 1}, wing{0.45f * em, 0};
    const Pen::Scope noun = board.as_noun(color);
    board.polygon({base - wing, tip, base + wing}, {board.hue(color).fill});
  }

  void draw_scoreboard() const {
    constexpr Guarantee sequential{rung("sequential"), texts::level_sequential,
                                   texts::means_sequential};
    const Box caption = draw_note(board, plan.level, texts::level, Align::left);
    board.text(below(caption, 0, Flush::start), model.level().label);
    Box box = plan.first_score;
    for (int i = 0, count = 0; i <= static_cast<int>(Part::sequential); ++i) {
      const auto part = static_cast<Part>(i);
      if (!board.shows(part)) continue;
      draw_score(box, part == Part::sequential ? sequential : guarantees[i],
                 board.shows(Part::promises) ||
                     (part < Part::causal && board.shows(Part::session_promises)));
      box = ++count == plan.scores_per_row ? moved(plan.first_score, {0, box.height + 2})
                                           : moved(box, {box.width + 4, 0});
    }
  }

  void draw_score(const Box& box, const Guarantee& guarantee, bool shows_promise) const {
    const bool is_violated = !model.live().is(guarantee.level);
    const bool is_kept = shows_promise && model.promises(guarantee.level);
    const Color color = is_violated ? Color::bad : is_kept ? Color::good : Color::idle;
    const Text status = is_violated     ? texts::violated
                        : is_kept       ? texts::guaranteed
                        : shows_promise ? texts::not_guaranteed
                                        : texts::not_violated;
    const Theme& theme = board.theme();
    const Hue& hue = board.hue(color);
    const ImU32 print = is_violated ? hue.ink : is_kept ? hue.text : theme.text;
    touch::explain(
        board.canvas(), board.to_canvas(box),
        fill(texts::score_meaning,
             {{"name", guarantee.name}, {"status", status}, {"meaning", guarantee.meaning}}));
    const Pen::Scope piece = board.piece(box, color);
    const Text name = rungs[guarantee.level].name;
    board.box(box, 0.4f * em, {is_violated ? hue.fill : theme.board});
    const Type light{.color = print, .is_bold = false};
    Box line = box;
    std::string words = name;
    if (box.height > 2 * em) {  // there is room for the status under the name
      board.text(cut_top(line, box.height / 2).center(), name, {.color = print});
      words = status.view();
    } else if (color == Color::idle) {
      const Text both = shows_promise ? texts::score_unsafe : texts::score_undecided;
      words = board.fitting({fill(both, {{"name", name}}), name}, box.width - 4, light);
    }
    if (color != Color::idle) cut_left(line, em);
    line = board.text(line.center(), words, light);
    draw_icon(board, verdict_icon(color), board.center_at(left_of(line, 0.65f), {}), 0.65f * em,
              print);
  }
};

}  // namespace
}  // namespace microsims::levels_scene

void microsims::ConsistencyLevelsView::draw(Canvas& canvas, const Box& area,
                                            const ConsistencyLevels& model) {
  cast::Board board{canvas, area, model};
  levels_scene::FeedScene{board, model}.draw();
}
