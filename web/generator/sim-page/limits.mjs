// Finds the sliders whose range follows another setting, as a withdrawal's follows the balance. A control reports only
// its current range, so this raises each slider in turn.

import { openLink } from '../engine/engine.mjs';

/**
 * Maps each such slider's id to the id of the setting whose value is its maximum, or else to 'several'.
 * @type {(engine: import('../../module/engine').Engine, id: string) => Map<string, string>}
 */
export function findLimits(engine, id) {
  /** @returns {import('../../microsim').Control[]} */
  const sliders = () => engine.controls().filter((/** @type {{ kind: string }} */ { kind }) => kind === 'slider');
  openLink(engine, id, '');
  const initial = sliders().filter(({ place }) => place !== 'timeline');
  /** @type {Map<string, string>} */
  const limits = new Map();
  for (const raised of initial) {
    engine.openLink(`${raised.id}=${raised.max}`); // a disabled slider refuses, and so limits nothing
    for (const { id: other, max } of sliders()) {
      const before = initial.find((slider) => slider.id === other);
      if (!before || before === raised || before.max === max) continue;
      limits.set(other, max === raised.max && !limits.has(other) ? raised.id : 'several');
    }
  }
  return limits;
}
