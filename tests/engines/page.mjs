// A page of a sim in any browser, with the actions of a person.

import { eventually } from './wait.mjs';

// https://www.w3.org/TR/webdriver2/#keyboard-actions
const KEYS = { Tab: '\uE004', Enter: '\uE007', Escape: '\uE00C', End: '\uE010', ArrowLeft: '\uE012' };

export class Page {
  /** `send` sends a WebDriver command; `site` is the address of dist/. */
  constructor(send, site) {
    this.send = send;
    this.site = site;
  }

  /** Waits until the sim can be used. */
  async open(sim, query = '', file = 'main') {
    await this.send('Navigate', { url: `${this.site}/sims/${sim}/${file}.html${query}` });
    await this.evaluate(async () => {
      // The API must exist by the load event, so don't rely on the driver to have waited for it.
      if (document.readyState !== 'complete') await new Promise((resolve) => addEventListener('load', resolve));
      if (window.microsim) return microsim.ready;
      const requests = performance.getEntriesByType('resource').map((file) => `${file.responseStatus} ${file.name}`);
      throw new Error([`${location.href} loaded without window.microsim, after these requests:`, ...requests].join('\n'));
    });
  }

  /** The result of a function in the page, or what its promise resolves to; arguments and result are JSON. */
  async evaluate(work, ...given) {
    const script = `const [given, done] = arguments;
      (async () => (${work})(...given))().then(
        (value) => done(JSON.stringify({ value })),
        (error) => done(JSON.stringify({ error: String(error) })),
      );`;
    const { value, error } = JSON.parse(await this.send('ExecuteAsyncScript', { script, args: [given] }));
    if (error) throw new Error(error);
    return value;
  }

  /** Presses the mouse button at the first place and releases it at the last. */
  async mouse(...places) {
    const [first, ...others] = places.map(([x, y]) => ({
      type: 'pointerMove',
      duration: 50,
      x: Math.round(x),
      y: Math.round(y),
    }));
    const actions = [first, { type: 'pointerDown', button: 0 }, ...others, { type: 'pointerUp', button: 0 }];
    await this.send('PerformActions', {
      actions: [{ type: 'pointer', id: 'mouse', parameters: { pointerType: 'mouse' }, actions }],
    });
  }

  async key(name) {
    const value = KEYS[name] ?? name;
    await this.send('PerformActions', {
      actions: [{ type: 'key', id: 'keyboard', actions: ['keyDown', 'keyUp'].map((type) => ({ type, value })) }],
    });
  }

  /** Sets the width and height of the page in CSS pixels, without the frame of the window. */
  async resize(width, height) {
    const [x, y] = await this.evaluate(() => [outerWidth - innerWidth, outerHeight - innerHeight]);
    await this.send('SetWindowRect', { width: width + x, height: height + y });
    await eventually(`the page is ${width} px wide`, () => this.evaluate((width) => innerWidth === width, width));
  }

  /** Waits until no frame has been drawn for `ms` milliseconds. */
  settle(ms = 300) {
    return eventually('the picture comes to rest', () =>
      this.evaluate(async (ms) => {
        const before = microsim.frames;
        await new Promise((resolve) => setTimeout(resolve, ms));
        return microsim.frames === before;
      }, ms),
    );
  }

  /** The place of a control in the window: left, top, width and height. */
  placeOf(control) {
    return this.evaluate((id) => {
      const { left, top } = document.getElementById('canvas').getBoundingClientRect();
      const [x, y, width, height] = microsim.controls().find((each) => each.id === id).rect;
      return [left + x, top + y, width, height];
    }, control);
  }
}
