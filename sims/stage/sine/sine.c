// Replaces libc's sinf and related functions. This makes a page's download smaller, since the
// libc versions carry 700 bits of pi to handle huge angles that we never draw. Native builds use
// the replacements too, because images must be bit-identical on
// every platform and C libraries round differently.

#include "page_sine.h"

float sinf(float x) {
  return page_sinf(x);
}
float cosf(float x) {
  return page_cosf(x);
}
// Some compilers combine sinf and cosf into this call.
void sincosf(float x, float* sine, float* cosine) {
  page_sincosf(x, sine, cosine);
}

// Skips overflow handling, since on-screen lengths are nowhere near large enough to need it.
float hypotf(float x, float y) {
  return (float)__builtin_sqrt((double)x * x + (double)y * y);
}
