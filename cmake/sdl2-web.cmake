# The part of SDL2 that a page needs: its event queue and its clock. The browser provides the window, the
# mouse and fingers, and reports them to the page (web/screen/canvas.ts).
microsims_glob(sdl2_sources "${sdl2_SOURCE_DIR}/src"
  *.c atomic/*.c stdlib/*.c thread/*.c thread/generic/*.c timer/*.c timer/unix/*.c)

add_library(SDL2-web STATIC ${sdl2_sources} "${sdl2_SOURCE_DIR}/src/events/SDL_events.c"
            cmake/sdl2-absent.c)
add_library(SDL2::SDL2 ALIAS SDL2-web)
target_include_directories(SDL2-web SYSTEM PUBLIC "${sdl2_SOURCE_DIR}/include")
target_compile_definitions(SDL2-web
  PUBLIC SDL_MAIN_HANDLED
  PRIVATE
    SDL_VIDEO_DISABLED=1 SDL_AUDIO_DISABLED=1 SDL_LOADSO_DISABLED=1 SDL_JOYSTICK_DISABLED=1
    SDL_SENSOR_DISABLED=1 SDL_RENDER_DISABLED=1 SDL_POWER_DISABLED=1 SDL_FILE_DISABLED=1
    SDL_LOCALE_DISABLED=1
    SDL_ASSERT_LEVEL=1)  # an unoptimized build would otherwise want a window for its assertions
target_compile_options(SDL2-web PRIVATE -w)
# The event queue calls SDL_atoi only to read its logging hints. A constant 0 lets the linker drop the logging code.
set_source_files_properties("${sdl2_SOURCE_DIR}/src/events/SDL_events.c"
  PROPERTIES COMPILE_DEFINITIONS SDL_atoi=event_logging_level)
