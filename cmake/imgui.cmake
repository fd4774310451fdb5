# Dear ImGui without what a page never shows: the demo alone is 120 KB.
add_library(imgui STATIC
  "${imgui_SOURCE_DIR}/imgui.cpp"
  "${imgui_SOURCE_DIR}/imgui_draw.cpp"
  "${imgui_SOURCE_DIR}/imgui_tables.cpp"
  "${imgui_SOURCE_DIR}/imgui_widgets.cpp"
  sims/stage/sine/sine.c sims/stage/sine/page_sine.c)
target_include_directories(imgui SYSTEM PUBLIC "${imgui_SOURCE_DIR}")
target_compile_definitions(imgui PUBLIC
  IMGUI_DISABLE_DEMO_WINDOWS
  IMGUI_DISABLE_DEBUG_TOOLS
  IMGUI_DISABLE_OBSOLETE_FUNCTIONS
  IMGUI_DISABLE_FILE_FUNCTIONS
  # Processors of different makers approximate a square root differently.
  IMGUI_DISABLE_SSE
  # 16-bit indices end at 65,535 vertices, and ten thousand keys need more.
  ImDrawIdx=unsigned)
target_compile_options(imgui PRIVATE -ffp-contract=off)  # as our own code: see own-code.cmake
# Recent Clang warns about each constructor in which ImGui clears its own object with memset.
if(CMAKE_CXX_COMPILER_ID MATCHES Clang AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 20)
  target_compile_options(imgui PRIVATE $<$<COMPILE_LANGUAGE:CXX>:-Wno-nontrivial-memcall>)
endif()
if(EMSCRIPTEN)
  target_compile_options(imgui PRIVATE -finline-functions)
  target_compile_definitions(imgui PUBLIC IMGUI_DISABLE_DEFAULT_FONT)  # only the desktop window's widgets use it
elseif(BUILD_TESTING)
  target_compile_options(imgui PRIVATE -O1 $<$<BOOL:${MICROSIMS_SANITIZE}>:-fno-sanitize=fuzzer-no-link>)
endif()
