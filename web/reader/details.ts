// Keyboard access to the tooltips on a canvas. A hotspot is an area of the canvas that can have a tooltip. An invisible
// range input steps through the hotspots: it is positioned over the current one, and its value text is the tooltip.
// Controls in the scene get their tooltip as an ARIA description.

import { element } from '../common/element';
import { Pane, type Engine } from '../module/engine';
import type { Screen } from '../page/screen/screen';

interface TooltipResult {
  /** The number of hotspots in the pane. */
  places: number;
  rect: number[];
  words: string;
}

/** Shows the tooltip for a control or for the hotspot at `index`. With neither, hides the tooltip. */
const showTooltip = (engine: Engine, pane: number, control = '', index = -1) =>
  JSON.parse(engine.look(pane, control, index)) as TooltipResult;

/** Creates the range input that steps through a pane's hotspots. */
export function createTooltipNavigator(
  pane: number,
  canvas: Element,
  ariaLabel: string,
  engine: Engine,
  screen: Screen,
): HTMLElement {
  const input = element('input', { type: 'range', min: '0', value: '0', ariaLabel });
  const hotspot = element('div', { className: 'control details' }, input);
  let index = 0;
  const moveTo = (targetIndex: number) => {
    const step = targetIndex < index ? -1 : 1;
    let result: TooltipResult;
    // Skip hotspots that have no tooltip.
    do result = showTooltip(engine, pane, '', targetIndex);
    while (!result.words && (targetIndex += step) >= 0 && targetIndex < result.places);
    if (result.words) {
      index = targetIndex;
      input.ariaValueText = result.words;
      screen.positionOver(hotspot, pane, result.rect);
    }
    input.max = String(Math.max(0, result.places - 1));
    input.valueAsNumber = index;
  };
  input.addEventListener('input', () => moveTo(input.valueAsNumber));
  input.addEventListener('focus', () => moveTo(index));
  input.addEventListener('blur', () => showTooltip(engine, pane));
  // A resize moves the hotspots, but the engine has their new positions only after its next frame.
  const follow = () => document.activeElement === input && moveTo(index);
  new ResizeObserver(() => requestAnimationFrame(() => requestAnimationFrame(follow))).observe(canvas);
  return element('div', { className: 'spots' }, hotspot);
}

/** Shows the tooltip for whichever control in the scene has focus. */
export function showTooltipOnFocus(sceneControls: HTMLElement, engine: Engine): void {
  sceneControls.addEventListener('focusin', ({ target }) => {
    const input = target as HTMLElement;
    const { words } = showTooltip(engine, Pane.scene, input.closest<HTMLElement>('.control')!.dataset.id);
    input.ariaDescription = [input.title, words].filter(Boolean).join(' ') || null;
  });
  sceneControls.addEventListener('focusout', ({ target }) => {
    (target as HTMLElement).ariaDescription = null;
    showTooltip(engine, Pane.scene);
  });
}
