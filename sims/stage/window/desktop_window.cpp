#include "stage/window/desktop_window.hpp"

#include <backends/imgui_impl_sdl2.h>
#include <backends/imgui_impl_sdlrenderer2.h>

#include "stage/narration/presenter.hpp"
#include "stage/raster/rasterizer.hpp"
#include "stage/window/stage.hpp"
#include "stage/window/widgets.hpp"

namespace microsims {
namespace {

// A Screen that renders each pane to a texture, which Dear ImGui shows as an image.
class TextureScreen : public Screen {
 public:
  TextureScreen(const Session& session, SDL_Renderer* renderer)
      : session_(session),
        renderer_(renderer),
        panes_(first_question_pane + session.page().questions().size()) {}

  Size size(Pane pane) const override {
    return {{width, static_cast<float>(height_of(session_, pane))},
            ImGui::GetIO().DisplayFramebufferScale.x};
  }

  bool show(Pane pane, DrawContext& context, const RenderOptions& options) override {
    auto& [rasterizer, texture, was_hovered] = panes_[pane];
    if (rasterizer.draw(context, options).empty()) return false;
    const Bitmap& picture = rasterizer.picture();
    if (texture) SDL_DestroyTexture(texture);
    texture = SDL_CreateTexture(renderer_, SDL_PIXELFORMAT_RGBA32, SDL_TEXTUREACCESS_STATIC,
                                picture.width, picture.height);
    SDL_UpdateTexture(texture, nullptr, picture.pixels.data(), 4 * picture.width);
    return true;
  }

  // Shows the pane, and queues the mouse input over it as SDL events for the stage's next frame.
  void draw_pane_image(Pane pane) {
    auto& [rasterizer, texture, was_hovered] = panes_[pane];
    if (!texture || height_of(session_, pane) == 0) return;
    const ImVec2 corner = ImGui::GetCursorScreenPos(), mouse = ImGui::GetMousePos();
    ImGui::InvisibleButton("pane", size(pane).size);
    ImGui::GetWindowDrawList()->AddImage(reinterpret_cast<std::uintptr_t>(texture), corner,
                                         ImGui::GetItemRectMax());
    const auto queue_event = [&](SDL_EventType type) {
      SDL_Event event{};
      event.motion = {.type = type,
                      .timestamp = 0,
                      .windowID = static_cast<Uint32>(pane),
                      .which = 0,
                      .state = 0,
                      .x = static_cast<int>(mouse.x - corner.x),
                      .y = static_cast<int>(mouse.y - corner.y),
                      .xrel = 0,
                      .yrel = 0};
      pending_events.push_back(event);
    };
    const bool is_hovered = ImGui::IsItemHovered() || ImGui::IsItemActive();
    const ImVec2 mouse_delta = ImGui::GetIO().MouseDelta;
    if (is_hovered && (!was_hovered || mouse_delta.x != 0 || mouse_delta.y != 0))
      queue_event(SDL_MOUSEMOTION);
    if (ImGui::IsItemActivated()) queue_event(SDL_MOUSEBUTTONDOWN);
    if (ImGui::IsKeyPressed(ImGuiKey_Escape) || ImGui::IsMouseClicked(ImGuiMouseButton_Right))
      queue_event(SDL_USEREVENT);
    if (ImGui::IsItemDeactivated()) queue_event(SDL_MOUSEBUTTONUP);
    // The stage reads a window event as the pointer leaving the pane.
    if (std::exchange(was_hovered, is_hovered) && !is_hovered) queue_event(SDL_WINDOWEVENT);
  }

  float width = 1;  // of every pane
  std::vector<SDL_Event> pending_events;

 private:
  struct PaneTexture {
    Rasterizer rasterizer;
    SDL_Texture* texture = nullptr;  // destroyed with the renderer
    bool was_hovered = false;
  };

  const Session& session_;
  SDL_Renderer* renderer_;
  std::vector<PaneTexture> panes_;
};

void draw_page_widgets(Session& session, const Stage& stage, TextureScreen& textures) {
  const auto draw_pane_widgets = [&](Pane pane) {
    ImGui::PushID(static_cast<int>(pane));
    if (pane >= first_question_pane) draw_answer_widgets(answer_of(session, pane));
    textures.draw_pane_image(pane);
    ImGui::PopID();
  };
  ImGui::BeginChild("sentence", {0, 2 * ImGui::GetTextLineHeightWithSpacing()});
  ImGui::TextWrapped("%s", Presenter{session}.status_line().text().c_str());
  ImGui::EndChild();
  draw_pane_widgets(scene_pane);
  for (const ControlPlace place : {ControlPlace::panel, ControlPlace::timeline}) {
    draw_control_widgets(session, [place](const Control& control) {
      return control.place == place && !fault_of(control.id);
    });
  }
  draw_control_widgets(session,
                       [](const Control& control) { return is_listed(control.id, "step,speed"); });
  draw_undo_widgets(session);
  draw_pane_widgets(messages_pane);
  for (Pane pane = first_question_pane; pane < stage.scene().panes(); ++pane) {
    const Question& question = session.page().questions()[pane - first_question_pane];
    if (!session.page().is_open(question)) continue;
    ImGui::SeparatorText(std::string{question.words}.c_str());
    draw_control_widgets(session, [&question](const Control& control) {
      return control.place == ControlPlace::explore && question.has(control);
    });
    draw_pane_widgets(pane);
  }
}

void draw_tooltip_and_menu(Session& session, Stage& stage) {
  const HoverInfo hover = stage.scene().hover_info();
  if (hover.hand) ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
  if (!hover.words.empty()) ImGui::SetTooltip("%s", hover.words.c_str());
  if (!hover.message) return;
  ImGui::SetNextWindowPos(ImGui::GetMousePos(), ImGuiCond_Appearing);
  ImGui::Begin("menu", nullptr, ImGuiWindowFlags_NoDecoration | ImGuiWindowFlags_AlwaysAutoResize);
  if (draw_message_menu(session, hover.message)) stage.close_menu();
  ImGui::End();
}

// A layout without Latin letters has no Z, so Ctrl+Z uses the key where a US keyboard has it.
void map_undo_key(SDL_Event& event) {
  constexpr SDL_Keycode first_greek_letter = 0x370;  // Latin letters and punctuation come before it
  if (event.type != SDL_KEYDOWN && event.type != SDL_KEYUP) return;
  SDL_Keysym& key = event.key.keysym;
  if (key.scancode == SDL_SCANCODE_Z && key.sym >= first_greek_letter) key.sym = SDLK_z;
}

void run_event_loop(SDL_Renderer* renderer, Session& session, bool dark) {
  auto screen = std::make_unique<TextureScreen>(session, renderer);
  TextureScreen& textures = *screen;
  Stage stage{session, std::move(screen)};
  stage.set_dark(dark);
  for (;;) {
    // Drain SDL's queue, or the stage would mistake the window's events for those of its panes.
    SDL_PumpEvents();
    SDL_Event event;
    while (SDL_PeepEvents(&event, 1, SDL_GETEVENT, SDL_FIRSTEVENT, SDL_LASTEVENT) > 0 ||
           (!stage.wants_frame() && SDL_WaitEvent(&event))) {
      if (event.type == SDL_QUIT) return;
      map_undo_key(event);
      ImGui_ImplSDL2_ProcessEvent(&event);
      stage.wake();
    }
    ImGui_ImplSDLRenderer2_NewFrame();
    ImGui_ImplSDL2_NewFrame();
    ImGui::NewFrame();
    ImGui::SetNextWindowPos({0, 0});
    ImGui::SetNextWindowSize(ImGui::GetIO().DisplaySize);
    ImGui::Begin("sim", nullptr,
                 ImGuiWindowFlags_NoTitleBar | ImGuiWindowFlags_NoResize |
                     ImGuiWindowFlags_NoBringToFrontOnFocus);
    textures.width = std::max(1.f, ImGui::GetContentRegionAvail().x);
    for (SDL_Event& pane_event : textures.pending_events) SDL_PushEvent(&pane_event);
    textures.pending_events.clear();
    stage.frame();
    const std::uint64_t changes_before = session.run().counters().changes;
    draw_page_widgets(session, stage, textures);
    ImGui::End();
    draw_tooltip_and_menu(session, stage);
    // Request another frame if input is still queued, since Dear ImGui handles only one click per
    // frame.
    const bool input_pending =
        !textures.pending_events.empty() || !GImGui->InputEventsQueue.empty();
    if (input_pending || session.run().counters().changes != changes_before) stage.wake();
    ImGui::Render();
    const ImVec2 scale = ImGui::GetIO().DisplayFramebufferScale;
    SDL_RenderSetScale(renderer, scale.x, scale.y);
    SDL_RenderClear(renderer);
    ImGui_ImplSDLRenderer2_RenderDrawData(ImGui::GetDrawData(), renderer);
    SDL_RenderPresent(renderer);
  }
}

}  // namespace

std::string run_window(Session& session, int width, bool dark) {
  SDL_SetMainReady();
  if (SDL_InitSubSystem(SDL_INIT_VIDEO) != 0) return SDL_GetError();
  // Without a display, SDL falls back to an offscreen driver whose window could never be closed.
  const std::string_view driver = SDL_GetCurrentVideoDriver();
  const char* requested_driver = SDL_getenv("SDL_VIDEODRIVER");
  if (driver == "offscreen" && (!requested_driver || driver != requested_driver)) {
    return "there is no display; picture=FILE.png draws without one";
  }
  SDL_Window* window = SDL_CreateWindow(std::string{session.sim().title}.c_str(),
                                        SDL_WINDOWPOS_CENTERED, SDL_WINDOWPOS_CENTERED, width, 720,
                                        SDL_WINDOW_RESIZABLE | SDL_WINDOW_ALLOW_HIGHDPI);
  SDL_Renderer* renderer =
      window ? SDL_CreateRenderer(window, -1, SDL_RENDERER_PRESENTVSYNC) : nullptr;
  if (!renderer) return SDL_GetError();
  ImGui::CreateContext();
  ImGui::GetIO().IniFilename = nullptr;
  // Dear ImGui's default font only covers Latin-1, so map typographic punctuation to ASCII.
  ImFont* font = ImGui::GetIO().Fonts->AddFontDefault();
  for (const auto& [character, replacement] :
       {std::pair{u'“', u'"'}, {u'”', u'"'}, {u'’', u'\''}, {u'–', u'-'}}) {
    font->AddRemapChar(character, replacement);
  }
  dark ? ImGui::StyleColorsDark() : ImGui::StyleColorsLight();
  ImGui_ImplSDL2_InitForSDLRenderer(window, renderer);
  ImGui_ImplSDLRenderer2_Init(renderer);
  run_event_loop(renderer, session, dark);
  ImGui_ImplSDLRenderer2_Shutdown();
  ImGui_ImplSDL2_Shutdown();
  ImGui::DestroyContext();
  SDL_DestroyRenderer(renderer);
  SDL_DestroyWindow(window);
  SDL_QuitSubSystem(SDL_INIT_VIDEO);
  return {};
}

}  // namespace microsims
