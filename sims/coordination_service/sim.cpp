// The servers of the lock service, the workers, and the store with what was written: side by side, or on a
// phone below each other. Under Experiments: who is woken at a release, and what a session's time-out costs.

#include <algorithm>
#include <cmath>

#include "coordination/hand_over.hpp"
#include "coordination/session_timeout.hpp"
#include "coordination_service/model.hpp"
#include "stage/draw/charts.hpp"
#include "stage/draw/cluster.hpp"
#include "stage/draw/log_rows.hpp"
#include "stage/draw/view.hpp"

namespace microsims {

namespace texts = coordination_service_texts;

namespace {

using distributed::coordination::LockMessage, distributed::coordination::SessionTimeout;

constexpr double usual_silence = 0.35;  // between two keep-alives: its ring would only flicker

struct LockLayout {
  bool stacked;
  Box service, workers, store;
};

LockLayout lay_out(const Box& area) {
  const bool stacked = area.width < narrow_page;
  const Box in = area.middle(widest_row).shrunk(stacked ? 6 : 10);
  if (stacked) {
    const float card = std::clamp(in.height * 0.24f, 48.f, 62.f);
    return {true,
            {in.x, in.y, in.width, card},
            {in.x, in.y + card, in.width, in.height - 2 * card},
            {in.x, in.bottom() - card, in.width, card}};
  }
  const float width = std::min(in.width * 0.27f, 220.f), height = std::min(in.height, 200.f);
  const float top = in.centre().y - height / 2;
  return {false,
          {in.x, top, width, height},
          {in.x + width, area.y + 2, in.width - 2 * width, area.height - 6},
          {in.right() - width, in.centre().y - 64, width, 108}};
}

// The middle of one of `count` equal parts of a stretch.
float middle_of_part(float from, float length, NodeId part, NodeId count) {
  return from + length * (static_cast<float>(part) + 0.5f) / static_cast<float>(count);
}

ImVec2 place_of_server(const LockLayout& layout, NodeId server, NodeId count) {
  const Box& box = layout.service;
  constexpr float name = 90;
  if (layout.stacked) {
    return {middle_of_part(box.x + name, box.width - name - 4, server, count), box.centre().y + 6};
  }
  // Turned so that no server hides another from the workers.
  const float angle = 6.2831853f * static_cast<float>(server) / static_cast<float>(count);
  return {box.centre().x - 4 + 54 * std::cos(angle), box.centre().y + 16 + 54 * std::sin(angle)};
}

void add_servers(const Canvas& canvas, ClusterPicture& picture, const LockLayout& layout,
                 const CoordinationService& model) {
  const auto& servers = model.service().servers();
  const auto count = static_cast<NodeId>(servers.size());
  for (NodeId server = 0; server < count; ++server) {
    const bool up = servers.up(server);
    picture.nodes.push_back({.centre = place_of_server(layout, server, count),
                             .radius = layout.stacked ? 13.f : 16.f,
                             .hue = canvas.theme().teal,
                             .label = number_text(server + 1),
                             .crown = up && servers.leader() == server,
                             .down = !up,
                             .tip = fill(texts::server_name, {{"server", server + 1}}) +
                                    (up ? texts::click_to_stop : texts::click_to_start),
                             .control = phrase({"server-", server + 1})});
  }
}

void add_workers(const Canvas& canvas, ClusterPicture& picture, const LockLayout& layout,
                 const CoordinationService& model) {
  constexpr NodeId count = CoordinationService::workers;
  const Box& box = layout.workers;
  const float radius = std::clamp(box.height / (layout.stacked ? 7.f : 13.f), 15.f, 22.f);
  const Theme& theme = canvas.theme();
  for (NodeId worker = 0; worker < CoordinationService::workers; ++worker) {
    const auto& self = model.service().worker(worker);
    const bool holds = model.service().holder() == worker && self.believes();
    DrawnNode stand{
        .centre =
            layout.stacked
                ? ImVec2{middle_of_part(box.x, box.width, worker, count), box.centre().y - 14}
                : ImVec2{box.centre().x, middle_of_part(box.y, box.height, worker, count) - 9},
        .radius = radius,
        .hue = holds             ? theme.green
               : self.believes() ? theme.red
               : self.wants      ? theme.gold
                                 : theme.plain,
        .label = CoordinationService::letters[worker].label,
        .outlined = model.chosen() == worker,
        .tip = CoordinationService::name(worker) +
               (self.paused ? texts::click_to_wake_up : texts::click_to_sleep),
        .control = CoordinationService::control_of(worker)};
    // Of any other the caption says it.
    if (self.paused && self.believes()) {
      const ImVec2 side = layout.stacked ? ImVec2{0, -1.25f} : ImVec2{1 + 38 / radius, 0};
      stand.badges.push_back({texts::sleeps, theme.plain, side});
    }
    picture.nodes.push_back(std::move(stand));
  }
}

// Below the ring of its session, over the ways that run behind it.
void draw_worker_words(const Canvas& canvas, const DrawnNode& stand, std::string_view words,
                       float room) {
  float y = stand.centre.y + stand.radius + 17;
  for (const std::string_view line : canvas.broken(words, room, TextSize::small)) {
    const float half = canvas.text_width(line, TextSize::small) / 2 + 2;
    canvas.rounded({stand.centre.x - half, y - 7, 2 * half, 15}, canvas.theme().region, 3);
    canvas.text({stand.centre.x, y}, line, {.size = TextSize::small, .align = Align::centre});
    y += 15;
  }
}

// The last writes, each as the token that it came with.
void draw_store(const Canvas& canvas, const LockLayout& layout, const CoordinationService& model) {
  constexpr float width = 34, height = 22, gap = 4;
  const Box& box = layout.store;
  const auto& writes = model.service().writes();
  draw_card(canvas, box);
  canvas.soft_text({box.x + 10, box.y + 13}, writes.empty() ? texts::store : texts::written_so_far);
  if (model.overwritten() > 0) {
    canvas.text({box.right() - 10, layout.stacked ? box.y + 13 : box.bottom() - 14},
                fill(texts::lost_so_far, {{"count", model.overwritten()}}),
                {TextSize::small, canvas.theme().red.text, Align::right});
  }
  const float top = layout.stacked ? box.centre().y - 2 : box.y + 30;
  const auto columns = static_cast<std::size_t>((box.width - 16) / (width + gap));
  const std::size_t room = columns * (layout.stacked ? 1 : 2);
  const std::size_t first = writes.size() > room ? writes.size() - room : 0;
  for (std::size_t i = first; i < writes.size(); ++i) {
    LogCell cell{model.is_lost(i) ? LogCell::lost : LogCell::applied, number_text(writes[i].token)};
    if (writes[i].overwrites) cell.hue = canvas.theme().red;
    const float x = box.x + 10 + (width + gap) * static_cast<float>((i - first) % columns);
    const float y = top + (height + gap) * static_cast<float>((i - first) / columns);
    draw_log_cell(canvas, {x, y, width, height}, cell);
  }
}

void draw_herd_chart(const Canvas& canvas, const Box& box, const CoordinationService&) {
  using distributed::coordination::Watch;
  constexpr std::uint32_t most = 20;
  std::vector<double> all, next;
  distributed::Generator chance{1};
  for (std::uint32_t workers = 1; workers <= most; ++workers) {
    all.push_back(static_cast<double>(hand_over(workers, Watch::lock, chance).notifications));
    next.push_back(static_cast<double>(hand_over(workers, Watch::previous, chance).notifications));
  }
  const std::vector<Series> series{{texts::herd_all, points_of(all, 1, 1), canvas.theme().red},
                                   {texts::herd_next, points_of(next, 1, 1), canvas.theme().green}};
  canvas.answer().lines = {texts::herd_words};
  draw_line_chart(canvas, box,
                  {series, most, static_cast<float>(all.back()), texts::herd_x, texts::herd_y, 1});
}

void draw_timeout_chart(const Canvas& canvas, const Box& box, const CoordinationService&) {
  constexpr double mean_pause = 2, longest = 12;
  const auto ended = [](double timeout) {
    return 100 * SessionTimeout{timeout, 1}.ended_for_nothing(mean_pause);
  };
  const auto idle = [](double timeout) { return SessionTimeout{timeout, 1}.without_owner(); };
  const Theme& theme = canvas.theme();
  const std::vector<Series> series{
      {texts::timeout_false, curve(1, longest, 60, ended), theme.orange},
      {texts::timeout_idle, curve(1, longest, 60, idle), theme.purple}};
  canvas.answer().lines = {texts::timeout_words};
  draw_line_chart(canvas, box, {series, longest, 80, texts::timeout_x, ""});
}

void tell_servers(const Canvas& canvas, const Box&, const CoordinationService& model) {
  const auto& servers = model.service().servers();
  auto& [lines, table] = canvas.answer();
  lines = model.service_words();
  table = {{{""}, {texts::position}}};
  for (NodeId server = 0; server < servers.size(); ++server) {
    table.push_back({{fill(texts::server_name, {{"server", server + 1}})},
                     servers.up(server) ? Cell{phrase({servers.log(server).size()})}
                                        : Cell{texts::is_down, Tone::bad}});
  }
}

constexpr Question questions[] = {
    {"timeout", texts::ask_timeout, "timeout", answer_by<draw_timeout_chart>, 220},
    {"herd", texts::ask_herd, "", answer_by<draw_herd_chart>, 220},
    {"servers", texts::ask_servers, "servers", answer_by<tell_servers>}};

class CoordinationServiceView : public ViewOf<CoordinationService> {
  void draw(Canvas& canvas, const Box& area, const CoordinationService& model) override {
    const LockLayout layout = lay_out(draw_news(canvas, area, model.news()));
    const auto& [stacked, service, workers, store] = layout;
    draw_card(canvas, service);
    canvas.soft_text({service.x + 10, service.y + 13}, texts::lock_service);
    draw_store(canvas, layout, model);

    // A stand for each lane: the store, workers, servers.
    ClusterPicture picture;
    picture.nodes.push_back({.centre = stacked ? ImVec2{store.centre().x, store.y + 4}
                                               : ImVec2{store.x + 4, store.centre().y},
                             .radius = 2,
                             .hidden = true});
    add_workers(canvas, picture, layout, model);
    add_servers(canvas, picture, layout, model);
    const auto servers = static_cast<int>(model.service().servers().size());
    for (int server = 0, first = model.lane_of(0); server < servers - stacked; ++server) {
      draw_link(canvas, picture, first + server, first + (server + 1) % servers);
    }
    // The keep-alives of workers that rest are not followed any further.
    picture.shown = [&model](const Message&) { return model.moving(); };
    draw_messages(canvas, picture, model);
    for (NodeId worker = 0; worker < CoordinationService::workers; ++worker) {
      const DrawnNode& stand = picture.nodes[1 + worker];
      const double unheard = model.service().silence(worker);
      if (unheard > usual_silence || (unheard > 0 && model.service().worker(worker).paused)) {
        draw_patience(canvas, stand.centre, stand.radius + 7, static_cast<float>(unheard));
      }
      draw_worker_words(canvas, stand, model.worker_words(worker), stacked ? 76 : workers.width);
    }
    draw_nodes(canvas, picture, model);
  }
};

}  // namespace

extern const Sim coordination_service;
const Sim coordination_service = sim_of<CoordinationService, CoordinationServiceView>(
    {.id = "coordination-service",
     .title = coordination_service_texts::title,
     .texts = coordination_service_texts::all_texts,
     .step = 0.5,
     .first = "take-lock,pause-worker,worker,check-token,reset",
     .questions = questions});

}  // namespace microsims
