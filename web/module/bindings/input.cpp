// Passes on what the reader does in a canvas, and reports what is under the pointer. input.ts describes each call.

#include <iterator>

#include "../running_sim.hpp"

namespace microsims::bindings {
namespace {

void write_message(Json& json, const Message& message) {
  json.object([&] {
    json.member("id", phrase({"m", message.number}));
    json.member("words", session().model().description_of(message));
    for (const Fault fault : {Fault::drop, Fault::delay, Fault::duplicate}) {
      const auto why = why_fault_not_allowed(session().model(), message.number, fault);
      json.member(id_of(fault), why.value_or(""));
    }
  });
}

void queue_pointer_event(unsigned pane, unsigned phase, int x, int y) {
  // Indexed by PointerPhase.
  constexpr Uint32 types[] = {SDL_MOUSEMOTION, SDL_MOUSEBUTTONDOWN, SDL_MOUSEBUTTONUP,
                              SDL_WINDOWEVENT, SDL_USEREVENT};
  SDL_Event event{};
  event.type = types[phase % std::size(types)];
  event.motion.windowID = pane;
  event.motion.x = x;
  event.motion.y = y;
  SDL_PushEvent(&event);
  stage()->wake();
}

void activate(const std::string& target) {
  if (stage()) stage()->activate(target);
}

void handle_queued_input() {
  if (stage()) stage()->handle_queued_input();
}

Json hover_target() {
  const HoverInfo hover = stage()->scene().hover_info();
  Json json;
  json.object([&] {
    json.member("pane", hover.pane);
    write_rect(json, hover.box);
    json.member("words", hover.words);
    json.member("hand", hover.hand);
    json.member("refusal", hover.refusal);
    const Message* message = session().model().record().find(hover.message);
    if (message) write_message(json.key("message"), *message);
  });
  return json;
}

Json hit_test(unsigned pane, const std::string& control, int hotspot_index) {
  const HitResult hit =
      stage() ? stage()->hit_test(pane, control, static_cast<std::size_t>(hotspot_index))
              : HitResult{};
  Json json;
  json.object([&] {
    json.member("hotspots", hit.hotspot_count);
    write_rect(json, hit.box);
    json.member("words", hit.words);
  });
  return json;
}

Json messages_in_flight(double limit) {
  double count = 0;
  Json json;
  json.object([&] {
    json.key("messages").array([&] {
      for (const Message& message : session().model().record().messages()) {
        if (message.is_in_flight() && count++ < limit) write_message(json, message);
      }
    });
    json.member("count", count);
  });
  return json;
}

void highlight(const std::string& id) {
  MessageNumber number = 0;
  for (const char c : id) {
    if (c >= '0' && c <= '9') number = 10 * number + static_cast<MessageNumber>(c - '0');
  }
  if (stage()) stage()->highlight(number);
}

bool close_menu() {
  return stage() && stage()->close_menu();
}

void spotlight(const std::string& color) {
  if (stage()) stage()->set_spotlight(color);
}

void show_chips(bool is_shown) {
  if (stage()) stage()->show_chips(is_shown);
}

void reach_for(const std::string& target) {
  if (stage()) stage()->reach_for(target);
}

}  // namespace

EMSCRIPTEN_BINDINGS(input) {
  BIND(queue_pointer_event);
  BIND(activate);
  BIND(handle_queued_input);
  BIND(hover_target);
  BIND(hit_test);
  BIND(messages_in_flight);
  BIND(highlight);
  BIND(close_menu);
  BIND(spotlight);
  BIND(show_chips);
  BIND(reach_for);
}

}  // namespace microsims::bindings
