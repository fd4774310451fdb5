#include "page_sine.h"

// Subtracts the nearest multiple of pi/2 from x, which leaves an angle r within 45 degrees of zero,
// where a short Taylor series is more precise than a float.
void page_sincosf(float x, float* sine, float* cosine) {
  const double half_pi = 1.57079632679489661923;
  const double quarter_turns = x / half_pi;
  if (!(quarter_turns < 1e8 && quarter_turns > -1e8)) {
    *sine = *cosine = 0;
    return;
  }
  const int quarter = (int)(quarter_turns + (quarter_turns < 0 ? -0.5 : 0.5));
  const double r = x - quarter * half_pi, s = r * r;
  const float sin_r =
      (float)(r * (1 + s * (-1 / 6. + s * (1 / 120. + s * (-1 / 5040. + s / 362880)))));
  const float cos_r =
      (float)(1 + s * (-1 / 2. + s * (1 / 24. + s * (-1 / 720. + s * (1 / 40320. - s / 3628800)))));
  // A quarter turn takes (cos, sin) to (-sin, cos), and a half turn negates both.
  const float sign = quarter & 2 ? -1.f : 1.f;
  *sine = sign * (quarter & 1 ? cos_r : sin_r);
  *cosine = sign * (quarter & 1 ? -sin_r : cos_r);
}

float page_sinf(float x) {
  float sine, cosine;
  page_sincosf(x, &sine, &cosine);
  return sine;
}
float page_cosf(float x) {
  float sine, cosine;
  page_sincosf(x, &sine, &cosine);
  return cosine;
}
