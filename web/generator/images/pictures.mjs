// Renders a sim's image for its lesson and for link previews, at the moment chosen in its about.json.

import { openLink } from '../engine/engine.mjs';
import { smallPng } from './png.mjs';

const WIDTH = 700;
const PIXEL_RATIO = 2;
const MAX_COLORS = 256;

/** Returns {light, dark} PNG files. They are rendered in print mode, without cues that invite a click. */
export function pictures(engine, id, { settings, steps }) {
  openLink(engine, id, settings);
  for (const [op, value] of steps) {
    const error = engine[op](value);
    if (error) throw new Error(`The picture of ${id}: ${JSON.parse(error).reason}`);
  }
  const render = (dark) => smallPng(engine.picture(WIDTH, PIXEL_RATIO, dark, true), MAX_COLORS);
  return { light: render(false), dark: render(true) };
}

/** A sim's printed height with all panels closed. */
export function measurePrintHeight(engine, id) {
  openLink(engine, id, '');
  return engine.printedHeight(WIDTH, PIXEL_RATIO);
}
