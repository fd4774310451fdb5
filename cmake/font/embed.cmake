# Writes a C++ file that passes a font to set_font_file() when the program starts:
#   cmake -DFONT=inter.ttc -DSOURCE=embedded_font.cpp -P cmake/font/embed.cmake
file(READ "${FONT}" hex HEX)
string(REGEX REPLACE ".." "0x\\0," bytes "${hex}")
file(WRITE "${SOURCE}" "#include <iterator>

#include \"stage/font/fonts.hpp\"

namespace {
const unsigned char bytes[] = {${bytes}};
const bool is_set = (microsims::set_font_file({std::begin(bytes), std::end(bytes)}), true);
}
")
