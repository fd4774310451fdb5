# What the sims tell when they are played at random. The native program and the same one as WebAssembly must
# both print played.txt, byte for byte.
#
# `tools/compare --golden SIM` shows the moves that a change alters.
add_golden_program(played played.cpp)
lines_of_built_sims(played.txt expected)
add_comparison(played sims "${expected}" ${program})
