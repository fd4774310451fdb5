#include "stage/text/json.hpp"

#include <cmath>

#include "text/number.hpp"

namespace microsims {

void Json::write_separator() {
  if (!skip_comma_) text_ += ',';
  skip_comma_ = false;
}

void Json::open(char bracket) {
  write_separator();
  text_ += bracket;
  skip_comma_ = true;
}

void Json::close(char bracket) {
  text_ += bracket;
  skip_comma_ = false;
}

Json& Json::key(std::string_view name) {
  write_separator();
  write_quoted(name);
  text_ += ':';
  skip_comma_ = true;
  return *this;
}

void Json::value(std::string_view text) {
  write_separator();
  write_quoted(text);
}

void Json::value(bool flag) {
  write_separator();
  text_ += flag ? "true" : "false";
}

void Json::value(double number) {
  if (!std::isfinite(number)) return null();
  write_separator();
  text_ += distributed::significant_text(number);
}

void Json::write_integer(std::int64_t number) {
  write_separator();
  text_ += std::to_string(number);
}

void Json::null() {
  write_separator();
  text_ += "null";
}

void Json::write_quoted(std::string_view text) {
  text_ += '"';
  // Copy whole stretches, because a page asks for kilobytes of JSON several times a second.
  std::size_t copied = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    const bool is_control = static_cast<unsigned char>(c) < 0x20;
    if (!is_control && c != '"' && c != '\\') continue;
    text_.append(text, copied, i - copied);
    copied = i + 1;
    if (is_control) {
      constexpr char digits[] = "0123456789abcdef";
      text_ += "\\u00";
      text_ += digits[c >> 4];
      text_ += digits[c & 15];
    } else {
      text_ += '\\';
      text_ += c;
    }
  }
  text_.append(text, copied);
  text_ += '"';
}

}  // namespace microsims
