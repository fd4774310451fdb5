#include "cap_theorem/view_bank.hpp"

#include <algorithm>
#include <optional>

#include "cap_theorem/texts.hpp"
#include "stage/diagrams/kit/kit.hpp"
#include "stage/model/words.hpp"

namespace microsims {
namespace {

namespace t = cap_theorem_texts;

using distributed::replication::Cut, distributed::replication::Needs;

// Lane 0 is ATM A, the next five are the replicas, and the last is ATM B.
bool is_atm_lane(int lane) {
  return lane == 0 || lane > static_cast<int>(TwoSites::nodes);
}

std::uint32_t site_of_lane(int lane) {
  return lane > static_cast<int>(TwoSites::larger);
}

bool crosses_sites(const Message& message) {
  return site_of_lane(message.from) != site_of_lane(message.to);
}

// Messages that cross the link together would coincide, so one pill stands for all of them.
bool travels_with_previous(const Record& record, const Message& message) {
  const Message* previous = record.find(message.number - 1);
  return previous && crosses_sites(message) && crosses_sites(*previous) &&
         site_of_lane(previous->from) == site_of_lane(message.from) &&
         previous->kind == message.kind && previous->due == message.due &&
         previous->fate == message.fate;
}

struct BankLayout {
  kit::Sizes sizes;
  Box stage, site[2], screen[2], keys[2];
  ImVec2 node[TwoSites::nodes];
  float radius;
  float chin = 0;  // the part of an ATM's cabinet below its keys, or 0 if a cabinet doesn't fit
  kit::Path link;  // from site A to site B
  ImVec2 link_label;

  BankLayout(const Box& area, const Box& above_strip) : sizes(area), stage(above_strip) {
    const bool is_phone = sizes.is_phone(), is_low = stage.height < 215;
    const Box all = stage.middle(1000, sizes.pick(20, 12, 6));
    // A phone has no room between the sites, so the link runs below them.
    const float height = std::min(stage.height - sizes.pick(40, 14, is_low ? 48 : 58), 440.f);
    const float top = stage.y + (is_phone ? 4 : (stage.height - height) / 2);
    const float width = is_phone ? all.width / 2 - 4 : all.width * 0.35f;
    const float atm_width = std::min(width - 8, sizes.pick(250, 210, 200));
    const bool is_short = height < 300;
    radius = std::min(sizes.pick(is_short ? 27 : 36, 24, is_low ? 21 : 22),
                      std::max(19.f, width * 0.138f));
    if (sizes.is_laptop() && height >= 340 && width > atm_width + 32) chin = 26;
    const float node_y = top + height - radius - sizes.pick(is_short ? 12 : 24, 10, 8);
    for (std::uint32_t side = 0; side < 2; ++side) {
      site[side] = {side == 0 ? all.x : all.right() - width, top, width, height};
      const float middle = site[side].center().x;
      screen[side] = {middle - atm_width / 2, top + sizes.pick(is_short ? 44 : 52, 28, 6),
                      atm_width, is_low ? 32 : sizes.pick(is_short ? 76 : 88, 62, 62)};
      keys[side] = {screen[side].x, screen[side].bottom() + sizes.pick(6, 4, 4), atm_width,
                    sizes.pick(32, 24, 26)};
      const std::uint32_t count = side == 0 ? TwoSites::larger : TwoSites::nodes - TwoSites::larger;
      for (std::uint32_t i = 0; i < count; ++i) {
        const float offset = static_cast<float>(i) - static_cast<float>(count - 1) / 2;
        node[TwoSites::larger * side + i] = {middle + offset * width * (side == 0 ? 0.32f : 0.38f),
                                             node_y};
      }
    }
    if (is_phone) {
      const ImVec2 a = site[0].bottom_middle(), b = site[1].bottom_middle();
      const float dip = a.y + (is_low ? 14.f : 22.f);
      link = {a, {a.x, dip}, {b.x, dip}, b};
      link_label = {stage.center().x, stage.bottom() - 13};
    } else {
      link = kit::straight({site[0].right(), node_y}, {site[1].x, node_y});
      link_label = {stage.center().x, node_y + sizes.pick(34, 22, 0)};
    }
  }

  /// The link that Node 3 keeps during a partial partition.
  kit::Path bypass() const {
    const float lift = sizes.pick(30, 24, 0);
    if (sizes.is_phone())
      return kit::straight({node[2].x + radius, node[2].y}, {site[1].x + 12, node[2].y});
    return kit::straight({link.from.x, link.from.y - lift}, {link.to.x, link.to.y - lift});
  }

  kit::Path path(int from, int to, Cut cut) const {
    const std::uint32_t side = site_of_lane(from);
    if (side != site_of_lane(to)) {
      const kit::Path across = cut == Cut::partial && (from == 3 || to == 3) ? bypass() : link;
      return side == 0 ? across : across.back();
    }
    if (!is_atm_lane(from) && !is_atm_lane(to)) {
      return kit::between({.center = node[from - 1], .radius = radius},
                          {.center = node[to - 1], .radius = radius}, from < to ? -0.4f : 0.4f);
    }
    const ImVec2 replica = node[(is_atm_lane(from) ? to : from) - 1];
    const kit::Path down = kit::vertical_curve({keys[side].center().x, keys[side].bottom() + chin},
                                               {replica.x, replica.y - radius});
    return is_atm_lane(from) ? down : down.back();
  }
};

// Whether the last two requests are the story's AP read and its finished CP read.
bool compares_reads(const Canvas& canvas, const CapTheorem& model) {
  const std::vector<SiteRequest>& requests = model.sites().requests();
  return canvas.has_cue("compare-reads") && canvas.has_cue("won") && requests.size() >= 2 &&
         requests.back().outcome == SiteRequest::ok;
}

// A bar for each read's latency, between the sites. A phone has room only for their labels.
void draw_read_comparison(const Canvas& canvas, const BankLayout& layout, const CapTheorem& model) {
  const std::vector<SiteRequest>& requests = model.sites().requests();
  const auto took = [](const SiteRequest& read) {
    return static_cast<float>(read.ended - read.called);
  };
  const kit::Sizes& sizes = layout.sizes;
  const float left = layout.site[0].right() + 16, room = layout.site[1].x - 16 - left;
  for (const bool is_cp : {false, true}) {
    const SiteRequest& read = requests[requests.size() - (is_cp ? 1 : 2)];
    const Hue& hue = is_cp ? canvas.theme().green : canvas.theme().red;
    const std::string label = fill(is_cp ? t::callout_cp_read : t::callout_ap_read,
                                   {{"time", CapTheorem::latency_of(read)}});
    if (sizes.is_phone()) {
      const Box& half = layout.site[is_cp];
      canvas.text({half.center().x, layout.link_label.y}, label,
                  {TextSize::small_strong, hue.text, Align::center, half.width});
      continue;
    }
    const float y = layout.screen[0].y + (is_cp ? sizes.pick(76, 50, 0) : 0);
    canvas.text({left, y}, label, {sizes.label_strong(), hue.text, Align::left, room});
    canvas.rounded({left, y + 14, room * took(read) / took(requests.back()), sizes.pick(30, 18, 0)},
                   hue.fill, 4);
  }
}

std::vector<kit::Stat> bank_stats(const Canvas& canvas, const CapTheorem& model) {
  if (compares_reads(canvas, model))
    return {{t::in_ap, t::violated, Tone::bad}, {t::in_cp, t::kept, Tone::good}};
  const auto tone = [](bool is_good) { return is_good ? Tone::good : Tone::bad; };
  if (canvas.has_cue("books")) {
    const int debited = model.opening_balance() - model.newest_balance();
    const bool is_short = model.cash_paid() > debited && !model.is_cut();
    return {{t::cash, CapTheorem::dollars(model.cash_paid())},
            {t::debited, CapTheorem::dollars(debited), is_short ? Tone::bad : Tone::plain}};
  }
  if (canvas.has_cue("task") && !canvas.has_cue("guarantees")) return {};
  const auto& [is_violated, availability, latency] = model.meters();
  std::vector<kit::Stat> stats{{t::consistency, t::untested},
                               {t::availability, t::untested},
                               {t::latency, t::untested},
                               {t::cash, CapTheorem::dollars(model.cash_paid())}};
  if (is_violated || availability)
    stats[0] = {t::consistency, is_violated ? t::violated : t::kept, tone(!is_violated)};
  if (availability) {
    stats[1] = {t::availability, *availability == 1 ? t::kept : t::violated,
                tone(*availability == 1)};
    stats[2].value = latency.empty() ? "–" : latency;
  }
  if (canvas.has_cue("task")) stats.resize(2);
  return stats;
}

void draw_atm_key(Canvas& canvas, const CapTheorem& model, const Box& box, const char* control,
                  const std::string& label, const Hue& hue) {
  if (!canvas.offers(control)) return;
  const Control& key = *model.controls().find(control);
  const bool is_hovered =
      kit::tap_target(canvas, model, box, {{control, {}}, std::string{key.label}});
  const kit::Dim noun = kit::as_noun(canvas, control[0] == 'w' ? "write" : "read");
  const kit::Dim disabled{canvas, key.is_enabled() ? 0 : 0.6f};
  kit::draw_pill_in(
      canvas, box,
      {.text = label,
       .hue = hue,
       .look = is_hovered || (canvas.has_cue("task") && key.is_enabled()) ? kit::Look::solid
                                                                          : kit::Look::tinted,
       .size = kit::Sizes{canvas.region()}.label_strong()});
}

void draw_atm(Canvas& canvas, const BankLayout& layout, const CapTheorem& model,
              std::uint32_t client) {
  const Theme& theme = canvas.theme();
  const SiteRequest* last = model.last_request_at(client);
  News reply = model.reply(static_cast<int>(client));
  const bool is_waiting = last && last->outcome == SiteRequest::waiting;
  Hue hue{};
  if (last && (is_waiting || !reply.head.empty())) hue = last->writes ? theme.orange : theme.blue;
  if (reply.tone == Tone::bad) hue = theme.red;
  if (reply.head.empty()) {
    reply = {Tone::plain, is_waiting ? "…" : t::welcome, is_waiting ? t::please_wait : ""};
  }
  std::string name = fill(t::client, {{"client", site_letters[client]}});
  // A phone has no room for the sites' own titles.
  if (layout.sizes.is_phone() && layout.screen[client].height > 40)
    name = phrase({fill(t::site, {{"client", site_letters[client]}}), " · ", name});
  if (layout.chin > 0) {
    const Box& screen = layout.screen[client];
    const float bottom = layout.keys[client].bottom() + layout.chin;
    canvas.framed({screen.x - 10, screen.y - 10, screen.width + 20, bottom - screen.y + 10},
                  theme.region, theme.line, 14, 1.5f);
    canvas.rounded({screen.center().x - 50, bottom - 16, 100, 6}, theme.text_soft, 3);  // cash slot
  }
  kit::draw_client(canvas, layout.screen[client],
                   {.name = name, .value = reply.head, .hue = hue, .detail = reply.words});

  const Box& row = layout.keys[client];
  const int amount = Account::withdrawal[client];
  const char *write = client == 0 ? "write-a" : "write-b",
             *read = client == 0 ? "read-a" : "read-b";
  const bool has_both = canvas.offers(write) && canvas.offers(read);
  const bool is_narrow = has_both && row.width < 155;
  const float split = row.width * (is_narrow ? 0.48f : 0.63f);
  draw_atm_key(canvas, model, has_both ? Box{row.x, row.y, split - 2, row.height} : row, write,
               is_narrow ? CapTheorem::dollars(-amount)
                         : fill(t::key_withdraw, {{"amount", CapTheorem::dollars(amount)}}),
               theme.orange);
  draw_atm_key(canvas, model,
               has_both ? Box{row.x + split + 2, row.y, row.width - split - 2, row.height} : row,
               read, t::key_balance, theme.blue);
}

// Blue if the latest read used this replica, and orange if it has a write that others lack.
Hue replica_hue(const Theme& theme, const CapTheorem& model, NodeId node) {
  const auto& cluster = model.sites().cluster();
  const SiteRequest* last = model.last_request();
  if (last && !last->writes && !cluster.reads().empty()) {
    const std::vector<NodeId>& used = cluster.reads().back().consulted;
    if (std::find(used.begin(), used.end(), node) != used.end()) return theme.blue;
  }
  for (NodeId other = 0; other < TwoSites::nodes; ++other) {
    if (cluster.version(other) < cluster.version(node)) return theme.orange;
  }
  return model.diverged() ? theme.orange : Hue{};
}

void draw_replicas(Canvas& canvas, const BankLayout& layout, const CapTheorem& model) {
  const Theme& theme = canvas.theme();
  for (NodeId node = 0; node < TwoSites::nodes; ++node) {
    const int lane = static_cast<int>(node) + 1;
    const bool is_up = model.is_up(node);
    // On a phone, a replica shows its number only when the text may refer to it.
    const bool has_number =
        !layout.sizes.is_phone() || !is_up || model.sites().cut() == Cut::partial;
    const int balance =
        model.balance(static_cast<std::uint32_t>(model.sites().cluster().value(node)));
    kit::draw_link(canvas,
                   layout.path(site_of_lane(lane) == 0 ? 0 : TwoSites::nodes + 1, lane, Cut::none),
                   {.is_dashed = !is_up});
    kit::draw_node(canvas, model,
                   {.center = layout.node[node],
                    .radius = layout.radius,
                    .hue = replica_hue(theme, model, node),
                    .badge = has_number ? phrase({lane}) : "",
                    .value = CapTheorem::dollars(balance),
                    .is_down = !is_up,
                    .value_color = balance < 0 ? theme.red.text : 0,
                    .click = {.control = CapTheorem::node_control(node),
                              .tip = fill(is_up ? t::tip_crash : t::tip_restart,
                                          {{"node", CapTheorem::replica_name(node)}})}});
  }
}

void draw_site_link(Canvas& canvas, const BankLayout& layout, const CapTheorem& model) {
  const Theme& theme = canvas.theme();
  const Cut cut = model.sites().cut();
  const bool is_cut = model.is_cut();
  if (cut == Cut::partial) kit::draw_link(canvas, layout.bypass(), {.hue = theme.green});
  if (cut == Cut::one_way && !layout.sizes.is_phone()) {
    kit::draw_link(canvas, layout.bypass(), {.hue = theme.green, .has_arrow = true});
  }
  const kit::Touch touch{{is_cut ? "heal" : "cut", {}}, is_cut ? t::tip_heal : t::tip_cut};
  if (kit::sliceable(canvas, model, layout.link, touch, is_cut))
    canvas.disc(layout.link.at(0.5f), 14, faded(theme.line, 0.25f));
  kit::draw_link(canvas, layout.link, {.hue = theme.green, .is_cut = is_cut});
}

// One banknote for each withdrawal, piled up between the sites.
void draw_cash(const Canvas& canvas, const BankLayout& layout, const CapTheorem& model) {
  const float width = layout.sizes.pick(132, 88, 0), height = 0.42f * width;
  const float pitch = layout.sizes.pick(30, 21, 0), floor = layout.link.from.y - 34;
  Box note = Box::around({layout.stage.center().x, floor - height / 2}, width, height);
  std::vector<std::pair<Box, int>> notes;
  for (const SiteRequest& write : model.sites().requests()) {
    if (!write.writes || write.outcome != SiteRequest::ok || model.is_merged(write)) continue;
    if (note.y < layout.site[0].y) break;
    Box shifted = note;
    shifted.x += write.client == 0 ? -10.f : 10.f;
    notes.emplace_back(shifted, Account::withdrawal[write.client]);
    note.y -= pitch;
  }
  // Each note shows its amount above the one in front of it.
  for (auto each = notes.rbegin(); each != notes.rend(); ++each) {
    const auto& [box, amount] = *each;
    const ImU32 ink = kit::draw_box(canvas, box, canvas.theme().green, kit::Look::tinted, 3);
    canvas.disc({box.right() - height / 2, box.center().y}, 0.3f * height,
                faded(canvas.theme().green.fill, 0.35f));
    canvas.text({box.x + 8, box.y + pitch / 2 + 1}, CapTheorem::dollars(amount),
                {layout.sizes.label_strong(), ink});
  }
}

struct AtmCallout {
  std::uint32_t client;
  kit::Callout callout;
};

std::optional<AtmCallout> atm_callout(const Canvas& canvas, const CapTheorem& model) {
  const Theme& theme = canvas.theme();
  const SiteRequest* last = model.last_request();
  if (!last) {
    if (model.loss().amount == 0) return std::nullopt;
    const std::string amount = CapTheorem::dollars(model.loss().amount);
    return AtmCallout{
        model.loss().client,
        {t::callout_lost, fill(t::callout_lost_detail, {{"amount", amount}}), theme.red}};
  }
  const auto at_atm = [last](std::string title, std::string detail, const Hue& hue) {
    return AtmCallout{last->client, {std::move(title), std::move(detail), hue}};
  };
  if (last->outcome != SiteRequest::ok) {
    const NodeId reached = model.sites().reached(last->client);
    const bool has_failed = last->outcome == SiteRequest::error || last->overdue;
    if (!has_failed || reached >= TwoSites::majority) return std::nullopt;
    return at_atm(t::callout_no_majority,
                  fill(t::callout_no_majority_detail, {{"reached", reached}}), theme.red);
  }
  if (last->missed) {
    return at_atm(t::old_value,
                  fill(t::callout_stale_detail, {{"value", model.money(last->missed)}}), theme.red);
  }
  if (model.balance(last->value) < 0) {
    return at_atm(t::callout_overdrawn, t::callout_overdrawn_detail, theme.red);
  }
  if (last->writes || last->alone || model.sites().rules().reads != Needs::majority)
    return std::nullopt;
  return at_atm(t::callout_fresh, t::callout_fresh_detail, theme.green);
}

}  // namespace

void BankView::draw(Canvas& canvas, const Box& area, const CapTheorem& model) {
  const Theme& theme = canvas.theme();
  const BankLayout layout{area, kit::draw_facts_strip(canvas, area, bank_stats(canvas, model))};
  const kit::Sizes& sizes = layout.sizes;
  for (std::uint32_t side = 0; side < 2; ++side) {
    const NodeId reached = model.sites().reached(side);
    kit::Panel panel;
    if (!sizes.is_phone()) {
      panel.title = fill(t::site, {{"client", site_letters[side]}});
      if (layout.site[side].width >= sizes.pick(250, 0, 0))
        panel.note = fill(t::reaches, {{"reached", reached}});
    }
    kit::draw_panel(canvas, layout.site[side], panel);
  }
  draw_site_link(canvas, layout, model);
  draw_replicas(canvas, layout, model);
  for (std::uint32_t client = 0; client < 2; ++client) draw_atm(canvas, layout, model, client);

  // A task's sentence says what a callout would.
  const bool is_task = canvas.has_cue("task");
  std::optional<AtmCallout> note = is_task ? std::nullopt : atm_callout(canvas, model);
  if (compares_reads(canvas, model)) {
    draw_read_comparison(canvas, layout, model);
  } else if (is_task && !sizes.is_phone()) {
    draw_cash(canvas, layout, model);
  }
  if (note && sizes.is_phone()) {
    // A bubble would cover the other ATM, so its text takes the place of the link's label.
    canvas.text(layout.link_label, phrase({note->callout.title, " · ", note->callout.detail}),
                {TextSize::small_strong,
                 kit::is_idle(theme, note->callout.hue) ? theme.text : note->callout.hue.text,
                 Align::center, area.width - 8});
  } else if (model.is_cut()) {
    canvas.text(layout.link_label, t::cut_head,
                {sizes.label_strong(), theme.red.text, Align::center});
  } else if (!sizes.is_phone() || !compares_reads(canvas, model)) {
    canvas.text(layout.link_label,
                fill(t::link_round_trip, {{"time", ms_text(model.round_trip())}}),
                {sizes.label(), theme.text_soft, Align::center});
  }
  if (note && !sizes.is_phone()) {
    note->callout.edge = note->client == 0 ? kit::Edge::right : kit::Edge::left;
    kit::draw_callout(canvas, layout.screen[note->client], note->callout);
  }

  const std::vector<MessageKind> kinds = model.message_kinds();
  kit::draw_messages(
      canvas, model,
      {.path = [&](int from, int to) { return layout.path(from, to, model.sites().cut()); },
       .label =
           [&](const Message& message) {
             const bool has_room = crosses_sites(message) || sizes.is_laptop();
             return has_room ? std::string{kinds[message.kind].label.view()} : std::string{};
           },
       .shown =
           [&](const Message& message) {
             return !travels_with_previous(model.record(), message);
           }});
}

}  // namespace microsims
