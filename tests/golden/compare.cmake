# Runs COMMAND and compares its output with EXPECTED.
if(NOT EXISTS "${EXPECTED}")
  message(FATAL_ERROR "There is no ${EXPECTED} yet: tools/golden writes it")
endif()
execute_process(COMMAND ${COMMAND} OUTPUT_FILE "${ACTUAL}" RESULT_VARIABLE result)
if(NOT result EQUAL 0)
  message(FATAL_ERROR "${COMMAND} ended with ${result}")
endif()
execute_process(COMMAND "${CMAKE_COMMAND}" -E compare_files --ignore-eol "${ACTUAL}" "${EXPECTED}"
                RESULT_VARIABLE differs OUTPUT_QUIET ERROR_QUIET)
if(NOT differs)
  return()
endif()

file(STRINGS "${ACTUAL}" actual)
file(STRINGS "${EXPECTED}" expected)
foreach(line IN ZIP_LISTS expected actual)
  if(NOT line_0 STREQUAL line_1)
    message(FATAL_ERROR "The first of the lines that differ\n  expected ${line_0}\n  printed  ${line_1}\n"
                        "If that is meant, tools/golden rewrites the results")
  endif()
endforeach()
message(FATAL_ERROR "${ACTUAL} and ${EXPECTED} differ in length.\n"
                    "If that is meant, tools/golden rewrites the results")
