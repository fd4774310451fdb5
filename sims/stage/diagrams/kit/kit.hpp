#pragma once
// The drawing kit, which gives every scene the same look. Draw from back to front: panels, links,
// objects, labels, messages, and finally callouts.
//
//   const Theme& theme = canvas.theme();
//   const Box stage = kit::draw_facts_strip(canvas, area, {{"Stale reads", "0", Tone::good}});
//   const kit::Sizes sizes{area};
//   const float radius = sizes.pick(34, 24, 21);  // laptop, frame, phone
//   const kit::Path path = kit::vertical_curve(client.bottom_middle(), {at.x, at.y - radius});
//   kit::draw_link(canvas, path, {.hue = theme.orange});
//   kit::draw_client(canvas, client, {.name = "Office writes", .value = "$5", .hue = theme.orange});
//   {
//     const kit::Dim dim{canvas, "node-1", is_beside_the_point};
//     kit::draw_node(canvas, model, {.center = at, .radius = radius, .badge = "1", .value = "$5"});
//   }
//   kit::draw_messages(canvas, model, {.path = [&](int from, int to) { return path; }});
//   kit::draw_callout(canvas, client, {.title = "Stale read", .hue = theme.red});
//
// colors.hpp says what each color means, and touch.hpp lets the learner tap, drag and slice things.

#include "stage/diagrams/kit/callout.hpp"
#include "stage/diagrams/kit/cards.hpp"
#include "stage/diagrams/kit/click.hpp"
#include "stage/diagrams/kit/colors.hpp"
#include "stage/diagrams/kit/dim.hpp"
#include "stage/diagrams/kit/face.hpp"
#include "stage/diagrams/kit/facts_strip.hpp"
#include "stage/diagrams/kit/link.hpp"
#include "stage/diagrams/kit/log.hpp"
#include "stage/diagrams/kit/meter.hpp"
#include "stage/diagrams/kit/node.hpp"
#include "stage/diagrams/kit/pill.hpp"
#include "stage/diagrams/kit/sizes.hpp"
#include "stage/diagrams/kit/things.hpp"
#include "stage/diagrams/kit/touch.hpp"
#include "stage/diagrams/kit/traffic.hpp"
