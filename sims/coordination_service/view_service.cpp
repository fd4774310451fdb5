// The lock service's panel.

#include <algorithm>

#include "coordination_service/view.hpp"
#include "stage/diagrams/kit/kit.hpp"
#include "stage/draw/padlock.hpp"

namespace microsims {

namespace texts = coordination_service_texts;

namespace {

void draw_servers(Canvas& canvas, const Box& row, const CoordinationService& model) {
  const auto& servers = model.service().servers();
  const auto count = static_cast<float>(servers.size());
  const float pitch = std::min(row.width / count, 1.7f * row.height);
  const float radius = std::min(row.height / 2, pitch / 2 - 1.5f);
  for (NodeId server = 0; server < servers.size(); ++server) {
    const bool is_up = servers.up(server);
    const float offset = static_cast<float>(server) - (count - 1) / 2;
    kit::draw_node(canvas, model,
                   {.center = {row.center().x + offset * pitch, row.center().y},
                    .radius = radius,
                    .value = number_text(server + 1),
                    .is_leader = is_up && servers.leader() == server && !canvas.has_cue("task"),
                    .is_down = !is_up,
                    .click = {.control = phrase({"server-", server + 1}),
                              .tip = fill(is_up ? texts::tip_crash : texts::tip_restart,
                                          {{"server", server + 1}})}});
  }
}

// Who holds the lock, with the time left on its lease underneath.
void draw_lease(const Canvas& canvas, const Box& box, const CoordinationService& model) {
  const Theme& theme = canvas.theme();
  const kit::Sizes sizes{canvas.region()};
  const LockService& service = model.service();
  const auto holder = service.holder();
  const Hue hue = !service.has_majority() ? theme.red : holder ? theme.green : Hue{};
  const std::string status =
      !service.has_majority() ? std::string{texts::majority_lost}
      : holder ? fill(texts::held_by, {{"letter", CoordinationService::letters[*holder].label}})
               : std::string{texts::lock_free};
  const ImU32 color = kit::text_color(theme, hue);
  const float icon = holder ? sizes.pick(28, 22, 22) : 0, y = box.y + sizes.pick(12, 10, 10);
  if (holder) draw_padlock(canvas, {box.x + 0.32f * icon, y}, 0.75f * icon, color);
  canvas.text({box.x + icon, y}, status, {sizes.value(), color, Align::left, box.width - icon});

  kit::Meter meter{.label = texts::lease_left, .value = "–"};
  if (const auto left = model.lease_left(); left && holder) {
    meter.share = static_cast<float>(1 - service.silence(*holder));
    meter.hue = service.worker(*holder).paused ? theme.red : theme.green;
    meter.value = seconds_text(*left);
  }
  const float height = sizes.pick(30, 26, 26);
  kit::draw_meter(canvas, {box.x, box.bottom() - height, box.width, height}, meter);
}

void draw_grants(const Canvas& canvas, const Box& box, const CoordinationService& model) {
  const Theme& theme = canvas.theme();
  const kit::Sizes sizes{canvas.region()};
  const auto& grants = model.grants();
  const float pitch = sizes.pick(27, 19, 19);
  float y = box.y + pitch / 2;
  if (sizes.is_laptop()) {
    canvas.rounded({box.x, box.y - 4, box.width, 1}, theme.track, 0);
    canvas.muted_text({box.x, y}, texts::grants);
    y += pitch;
  }
  if (grants.empty() && y < box.bottom()) canvas.muted_text({box.x, y}, texts::no_grants);
  const auto rows = static_cast<std::size_t>(std::max(0.f, (box.bottom() - y) / pitch + 0.5f));
  for (std::size_t i = grants.size() - std::min(rows, grants.size()); i < grants.size(); ++i) {
    const auto& grant = grants[i];
    const bool is_held = i + 1 == grants.size() && model.service().holder();
    const Text status = is_held             ? texts::grant_held
                        : grant.has_expired ? texts::grant_expired
                                            : texts::grant_released;
    const Hue hue = is_held ? theme.green : grant.has_expired ? theme.red : Hue{};
    canvas.text({box.x, y}, worker_label(canvas, model, grant.worker, grant.token, box.width < 160),
                {sizes.label(), theme.text, Align::left,
                 box.width - canvas.text_width(status, sizes.label_strong()) - 4});
    canvas.text({box.right(), y}, status,
                {sizes.label_strong(), kit::text_color(theme, hue), Align::right});
    y += pitch;
  }
}

}  // namespace

void draw_lock_service(Canvas& canvas, const Box& box, const CoordinationService& model) {
  const kit::Sizes sizes{canvas.region()};
  const kit::Dim noun = kit::as_noun(canvas, "good");
  const Box in =
      kit::draw_panel(canvas, box,
                      {.title = texts::lock_service,
                       .hue = model.service().has_majority() ? Hue{} : canvas.theme().red});
  if (sizes.is_phone()) {
    const float half = 0.54f * in.width;
    draw_servers(canvas, {in.x, box.bottom() - 31, half - 8, 24}, model);
    return draw_lease(canvas, {in.x + half, box.y + 6, in.width - half - 4, box.height - 15},
                      model);
  }
  const float x = in.x + 2, width = in.width - 4;
  const Box servers{in.x, in.y + sizes.pick(22, 12, 0), in.width, sizes.pick(44, 28, 0)};
  const Box lease{x, servers.bottom() + sizes.pick(24, 10, 0), width, sizes.pick(62, 48, 0)};
  const float top = lease.bottom() + sizes.pick(26, 10, 0);
  draw_servers(canvas, servers, model);
  draw_lease(canvas, lease, model);
  draw_grants(canvas, {x, top, width, in.bottom() - top}, model);
}

}  // namespace microsims
