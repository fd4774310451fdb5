# No test runs this program. tools/compare does, in two versions of the code.
add_golden_program(recording recording.cpp)
target_link_libraries(recording PRIVATE stage-raster)
set_target_properties(recording PROPERTIES EXCLUDE_FROM_ALL ON)
