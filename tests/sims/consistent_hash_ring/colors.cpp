// The owners' colors, as people with each kind of color blindness see them.

#include <algorithm>
#include <array>
#include <catch2/catch_test_macros.hpp>
#include <cmath>

#include "consistent_hash_ring/view/dial.hpp"

using namespace microsims;
using namespace microsims::ring_sim;

namespace {

using Channels = std::array<double, 3>;
using Vision = std::array<Channels, 3>;

// For linear RGB, at full severity. G. Machado, M. Oliveira and L. Fernandes, "A Physiologically-based
// Model for Simulation of Color Vision Deficiency", 2009.
constexpr std::pair<const char*, Vision> visions[] = {
    {"typical", {{{1, 0, 0}, {0, 1, 0}, {0, 0, 1}}}},
    {"protanopia",
     {{{0.152286, 1.052583, -0.204868},
       {0.114503, 0.786281, 0.099216},
       {-0.003882, -0.048116, 1.051998}}}},
    {"deuteranopia",
     {{{0.367322, 0.860646, -0.227968},
       {0.280085, 0.672501, 0.047413},
       {-0.011820, 0.042940, 0.968881}}}},
    {"tritanopia",
     {{{1.255528, -0.076749, -0.178779},
       {-0.078411, 0.930809, 0.147602},
       {0.004733, 0.691367, 0.303900}}}}};
// CIE XYZ, relative to the D65 white.
constexpr Vision to_xyz{
    {{0.4339, 0.3762, 0.1899}, {0.2126, 0.7152, 0.0722}, {0.0177, 0.1095, 0.8728}}};

Channels seen_with(const Vision& vision, const Channels& light) {
  Channels seen{};
  for (std::size_t i = 0; i < 3; ++i)
    seen[i] = std::clamp(
        vision[i][0] * light[0] + vision[i][1] * light[1] + vision[i][2] * light[2], 0., 1.);
  return seen;
}

Channels linear_light(ImU32 color) {
  const auto channel = [&](int shift) {
    const double value = (color >> shift & 255) / 255.;
    return value <= 0.04045 ? value / 12.92 : std::pow((value + 0.055) / 1.055, 2.4);
  };
  return {channel(IM_COL32_R_SHIFT), channel(IM_COL32_G_SHIFT), channel(IM_COL32_B_SHIFT)};
}

// The distance in CIELAB, where about 2 is just noticeable.
double difference_for(const Vision& vision, ImU32 one, ImU32 other) {
  const auto lab = [&](ImU32 color) {
    Channels f = seen_with(to_xyz, seen_with(vision, linear_light(color)));
    for (double& each : f) each = each > 0.008856 ? std::cbrt(each) : 7.787 * each + 16. / 116;
    return Channels{116 * f[1], 500 * (f[0] - f[1]), 200 * (f[1] - f[2])};
  };
  const Channels a = lab(one), b = lab(other);
  return std::hypot(a[0] - b[0], a[1] - b[1], a[2] - b[2]);
}

double text_contrast(ImU32 text, ImU32 ground) {
  const double a = seen_with(to_xyz, linear_light(text))[1],
               b = seen_with(to_xyz, linear_light(ground))[1];
  return (std::max(a, b) + 0.05) / (std::min(a, b) + 0.05);
}

}  // namespace

TEST_CASE(
    "Owners differ from each other, from migrating keys and from the ground with any color vision",
    "[consistent-hash-ring]") {
  for (const Theme* theme : {&light_theme(), &dark_theme()}) {
    std::vector<ImU32> earlier{theme->board,
                               theme->pieces[static_cast<std::size_t>(cast::Color::write)].fill};
    for (distributed::NodeId node = 1; node <= default_max_nodes; ++node) {
      const Hue hue = owner_hue(*theme, node);
      INFO("node " << node_label(node) << (theme == &dark_theme() ? ", dark" : ", light"));
      // Dark text on a mid-tone looks weak even at 4.5:1.
      CHECK(text_contrast(hue.ink, hue.fill) >= (hue.ink == cast::white ? 5 : 7));
      CHECK(text_contrast(hue.text, theme->region) >= 4.5);
      for (const auto& [name, vision] : visions) {
        for (std::size_t i = 0; i < earlier.size(); ++i) {
          INFO(name << ", against color " << i);
          CHECK(difference_for(vision, hue.fill, earlier[i]) >= (i == 0 ? 10 : 18));
        }
      }
      earlier.push_back(hue.fill);
    }
  }
}
