// A canvas other than the scene's: the space-time diagram or an experiment's chart.

import { element } from '../../common/element';
import type { Engine } from '../../module/engine';
import type { Screen } from '../../screen/screen';
import { createTooltipNavigator } from '../scene/details';
import { say } from '../say';

/** Appends the canvas for `pane` to `parent`, and returns the element that holds it. `name` is its accessible name. */
export function createChart(parent: Element, pane: number, name: string, engine: Engine, screen: Screen): HTMLElement {
  const canvas = element('canvas', { role: 'img', ariaLabel: name });
  const navigator = createTooltipNavigator(pane, canvas, say('details', { chart: name }), engine, screen);
  const chart = parent.appendChild(element('div', { className: 'pane' }, canvas, navigator));
  screen.add(pane, canvas);
  return chart;
}
