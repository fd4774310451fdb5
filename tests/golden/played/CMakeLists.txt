# What the sims tell when they are played at random. The native program and the same one as WebAssembly must
# both print played.txt, byte for byte.
#
# To see what a change alters, compare what a sim tells before and after:
#   build/native-quick/tests/golden/played/played gossip-protocol-spread 3
add_golden_program(played played.cpp)
lines_of_built_sims(played.txt expected)
add_comparison(played sims "${expected}" ${program})
