#pragma once

#ifdef __cplusplus
extern "C" {
#endif

/// Our own sine and cosine, used both in pages and natively (see sine.c). They are accurate to
/// about one unit in the last place for angles up to 10^8 radians in magnitude. They return 0 for
/// much larger angles and for NaN.
float page_sinf(float x);
float page_cosf(float x);
/// Both at once, for the price of one.
void page_sincosf(float x, float* sine, float* cosine);

#ifdef __cplusplus
}
#endif
