// Runs sims under Node with a simulated window. They render as in a page, and frames are passed to `paint`.

import { evaluateGlue } from './engine.mjs';
import { installInterpreter } from './interpreter.mjs';

const ignore = () => {};

/**
 * Returns a function that creates an engine with a simulated window. That function takes a callback that instantiates
 * the module from its imports.
 * @param {string} script  the text of microsims.js
 * @param {(picture: { data: Uint8ClampedArray, width: number, height: number }) => void} paint
 * @param {(code: number) => void} onMissingGlyph  called for each character that the module's font lacks
 */
export function windowFactory(script, paint = ignore, onMissingGlyph = ignore) {
  let frameCallbacks = [];
  let timers = [];
  let clock = 0;
  const now = () => (clock += 16); // each call advances one frame (16 ms), so runs are deterministic
  const browser = {
    performance: { now },
    Date: { now }, // SDL's clock with Emscripten 4
    requestAnimationFrame: (frame) => frameCallbacks.push(frame),
    setTimeout: (callback) => timers.push(callback),
    clearTimeout: () => (timers = []), // the module has only one
    ImageData: class {
      constructor(data, width, height) {
        Object.assign(this, { data, width, height });
      }
    },
  };
  const create = evaluateGlue(script, browser);
  return async (instantiate) => {
    let size = []; // [width, height, pixel ratio]
    let allPanes = false; // a page creates its other canvases only after the first frame
    const options = {
      onChanged: ignore,
      surface: () => ({
        sizeOf: (pane) => (pane === 0 || allPanes ? size : [0, 0, 1]),
        pointed: ignore,
        letter(code, em, _bold, cell) {
          onMissingGlyph(code);
          cell.fill(255, cell.length / 4, cell.length / 2); // draw every glyph as a bar
          return em;
        },
        paint: (_, picture) => paint(picture),
      }),
    };
    const engine = await new Promise((resolve, reject) => {
      const instantiateWasm = (imports, done) => {
        instantiate(imports).then(done).catch(reject);
        return {};
      };
      create({ ...options, instantiateWasm }).then(resolve, reject);
    });
    await installInterpreter(engine);
    /** Runs the pending timers, and then the animation frame callbacks. */
    const runFrame = () => {
      for (const timer of timers.splice(0)) timer();
      const pending = frameCallbacks;
      frameCallbacks = [];
      for (const frame of pending) frame(clock);
    };
    /**
     * Makes the same calls as web/page/page.ts, up to the first frame. `only` limits the visible controls, as the URL
     * parameter does. `stored` opens the sim as a saved link would, with the defaults that such a link keeps.
     * `story` opens it as `story=1` does.
     */
    const open = (
      id,
      {
        seed = 1,
        width = 700,
        height = 320,
        dark = false,
        contrast = false,
        timeline = true,
        only = '',
        settings = [],
        stored = false,
        story = false,
      } = {},
    ) => {
      size = [width, height, dark ? 2 : 1];
      allPanes = false;
      engine.start(id, seed);
      engine.chooseDefaults([stored && 'link-version', story && 'story'].filter(Boolean).join());
      if (!timeline) engine.leaveTimelineOut();
      engine.offerOnly(only);
      if (settings.length) engine.controls();
      for (const setting of settings) engine.beginWith(...setting);
      engine.openWindow();
      engine.setDark(dark);
      engine.setReducedMotion(contrast);
      engine.setMoreContrast(contrast);
      engine.setVisible(true);
      engine.resized();
      runFrame();
      engine.setVisible(false);
      engine.point(0, 0, 5, 5);
      runFrame();
      for (const query of ['version', 'frames', 'now', 'end']) engine[query]();
      allPanes = true;
    };
    return { engine, open, runFrame };
  };
}
