# Inter (SIL Open Font License), cut down to the characters that the sims print and turned into C++.
# The lock file pins the font, because the scenes are laid out for its metrics.
set(inter_folder "${PROJECT_SOURCE_DIR}/node_modules/inter-ui/Inter (web)")

# Latin, and the signs that sims print: of numbers, formulas and typographic punctuation.
set(font_characters "U+0020-007E,U+00A0,U+00B0,U+00B1,U+00B2,U+00B7,U+00BC,U+00BD,U+00D7,U+00EB,U+00F6,\
U+00FC,U+03BB,U+03C6,U+2013,U+2014,U+2018,U+2019,U+201C,U+201D,U+2026,U+2190,U+2192,U+2212,U+221A,\
U+221E,U+2260,U+2264,U+2265,U+2308,U+2309")

# What other languages with Latin letters need, and only their pages load: letters and signs, and the accents of which
# sims/stage/font/latin.cpp composes more. The browser draws all others.
set(latin_characters "U+00A1,U+00AB,U+00BB,U+00BF,U+00DF,U+0131,U+0300-0303,U+0306-0308,U+030A,U+030C,U+0327,\
U+201A,U+201E,U+202F")

# add_font_data(TARGET) compiles both weights, cut down to these two sets of characters, into TARGET.
function(add_font_data target)
  add_face(${target} inter "${font_characters}")
  add_face(${target} inter_latin "${latin_characters}")
endfunction()

function(add_face target name characters)
  set(packer "${PROJECT_SOURCE_DIR}/cmake/font")
  set(source "${CMAKE_CURRENT_BINARY_DIR}/${name}.cpp")
  set(weights "${inter_folder}/Inter-Regular.woff2" "${inter_folder}/Inter-SemiBold.woff2")
  add_custom_command(OUTPUT "${source}" COMMAND "${NODE}" "${packer}/pack.mjs" ${weights} "${characters}" "${source}"
                     DEPENDS ${weights} "${packer}/pack.mjs" "${packer}/outline.mjs" VERBATIM)
  target_sources(${target} PRIVATE "${source}")
endfunction()
