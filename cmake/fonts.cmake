# Inter (SIL Open Font License), cut down to the characters that the sims print. The browser draws all others.
# The lock file pins the font, because the scenes are laid out for its metrics.
set(inter_folder "${PROJECT_SOURCE_DIR}/node_modules/inter-ui/Inter (web)")
set(font_file "${PROJECT_BINARY_DIR}/fonts/inter.ttc")

# ASCII, and the signs of numbers, formulas and typographic punctuation.
set(english_characters "U+0020-007E,U+00A0,U+00B0,U+00B1,U+00B2,U+00B7,U+00BC,U+00BD,U+00D7,\
U+03BB,U+03C6,U+2013,U+2014,U+2018,U+2019,U+201C,U+201D,U+2026,U+2190,U+2192,U+2212,U+221A,\
U+221E,U+2260,U+2264,U+2265,U+2308,U+2309")

# The accented letters and the punctuation of other languages in the Latin script.
set(latin_characters "U+00A1,U+00AB,U+00BB,U+00BF-00C5,U+00C7-00CF,U+00D1-00D6,U+00D9-00DD,U+00DF-00E5,U+00E7-00EF,\
U+00F1-00F6,U+00F9-00FD,U+00FF,U+0102-0103,U+0106-0107,U+010C-010E,U+0116-0117,U+011A-011B,U+011E-011F,U+0130-0131,\
U+0143-0144,U+0147-0148,U+0154-0155,U+0158-015B,U+015E-0161,U+0164,U+016E-016F,U+0179-017E,U+201A,U+201E,U+202F")

# add_font_data(TARGET) writes the font file, with the regular and the semibold weight, before TARGET is built.
# A page fetches that file. Other programs compile it in by linking `embedded-font`, which TARGET does for native ones.
function(add_font_data target)
  set(subset "${PROJECT_SOURCE_DIR}/cmake/font/subset.mjs")
  set(embed "${PROJECT_SOURCE_DIR}/cmake/font/embed.cmake")
  set(weights "${inter_folder}/Inter-Regular.woff2" "${inter_folder}/Inter-SemiBold.woff2")
  set(source "${CMAKE_CURRENT_BINARY_DIR}/embedded_font.cpp")
  file(MAKE_DIRECTORY "${PROJECT_BINARY_DIR}/fonts")
  add_custom_command(OUTPUT "${font_file}" "${source}" DEPENDS ${weights} "${subset}" "${embed}"
    COMMAND "${NODE}" "${subset}" "${english_characters},${latin_characters}" "${font_file}" ${weights}
    COMMAND "${CMAKE_COMMAND}" "-DFONT=${font_file}" "-DSOURCE=${source}" -P "${embed}" VERBATIM)
  add_library(embedded-font OBJECT "${source}")
  target_include_directories(embedded-font PRIVATE "${PROJECT_SOURCE_DIR}/sims")
  target_link_libraries(embedded-font PRIVATE imgui own-code)
  add_dependencies(${target} embedded-font)
  if(NOT EMSCRIPTEN)
    # Nothing refers to this object, so the linker would leave it out of a static library.
    target_link_libraries(${target} INTERFACE $<TARGET_OBJECTS:embedded-font>)
  endif()
endfunction()
