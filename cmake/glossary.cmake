# Compiles sims/glossary.json into C++.

# add_glossary(TARGET) lets TARGET include "glossary_data.hpp", which has the entries and an alphabetical list of
# their spellings.
function(add_glossary target)
  set(file "${PROJECT_SOURCE_DIR}/sims/glossary.json")
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${file}")
  file(READ "${file}" json)
  string(JSON count LENGTH "${json}")
  math(EXPR last "${count} - 1")
  set(entries)
  set(forms)
  set(only_marked)
  foreach(entry RANGE ${last})
    string(JSON object GET "${json}" ${entry})
    string(JSON term GET "${object}" term)
    string(JSON means GET "${object}" means)
    string(JSON flag ERROR_VARIABLE absent GET "${object}" onlyMarked)
    if(flag)
      string(APPEND only_marked "true, ")
    else()
      string(APPEND only_marked "false, ")
    endif()
    string(APPEND entries "    {R\"(${term})\", R\"(${means})\"},\n")
    list(APPEND forms "${term}\t${entry}")
    string(JSON others LENGTH "${object}" also)
    foreach(other RANGE ${others})
      if(other LESS others)
        string(JSON form GET "${object}" also ${other})
        list(APPEND forms "${form}\t${entry}")
      endif()
    endforeach()
  endforeach()
  list(SORT forms CASE INSENSITIVE)
  set(spellings)
  foreach(form IN LISTS forms)
    # find_term() looks spellings up by their first letter.
    if(NOT form MATCHES "^[A-Za-z]")
      string(REGEX REPLACE "\t.*" "" form "${form}")
      message(FATAL_ERROR "sims/glossary.json: '${form}' must start with a letter from A to Z")
    endif()
    string(REPLACE "\t" ")\", " form "${form}")
    string(APPEND spellings "    {R\"(${form}},\n")
  endforeach()
  file(CONFIGURE OUTPUT glossary_data.hpp @ONLY CONTENT "#pragma once
// Generated from sims/glossary.json.

#include \"stage/text/glossary.hpp\"

namespace microsims {

constexpr GlossaryEntry glossary_entries[] = {
@entries@};

// Indexed by entry.
constexpr bool is_only_marked[] = {@only_marked@};

struct Spelling {
  const char* text;
  unsigned char entry;
};
constexpr Spelling spellings[] = {
@spellings@};

}  // namespace microsims
")
  target_include_directories(${target} PRIVATE "${CMAKE_CURRENT_BINARY_DIR}")
endfunction()
