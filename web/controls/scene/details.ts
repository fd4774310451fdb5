// Keyboard access to the tooltips on a canvas. A hotspot is an area of the canvas that can have a tooltip. An invisible
// range input steps through the hotspots: it is positioned over the current one, and its value text is the tooltip.
// Controls in the scene get their tooltip as an ARIA description.

import { element } from '../../common/element';
import { Pane, type Engine, type Tooltip } from '../../module/engine';
import { RESIZED, type Screen } from '../../screen/screen';
import { say } from '../say';

/** Shows the tooltip for a control or for the hotspot at `index`. With neither, hides the tooltip. */
const showTooltip = (engine: Engine, pane: number, control = '', index = -1) => engine.hitTest(pane, control, index);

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
  /** Moves to the nearest hotspot with a tooltip, from `start` in the direction of `step`. Returns whether there is one. */
  const seek = (start: number, step: number) => {
    let result: Tooltip;
    do result = showTooltip(engine, pane, '', start);
    while (!result.words && (start += step) >= 0 && start < result.hotspots);
    if (result.words) {
      index = start;
      input.ariaValueText = result.words;
      hotspot.classList.remove('empty');
      screen.positionOver(hotspot, pane, result.rect);
    }
    input.max = String(Math.max(0, result.hotspots - 1));
    input.valueAsNumber = index;
    return !!result.words;
  };
  // The pane may have changed since the last visit, so the current hotspot may be gone.
  const seekAny = () => seek(index, 1) || (index > 0 && seek(0, 1));
  const refresh = () => {
    if (seekAny()) return;
    input.ariaValueText = say('no_details');
    hotspot.classList.add('empty');
    hotspot.removeAttribute('style');
  };
  input.addEventListener('input', () => seek(input.valueAsNumber, input.valueAsNumber < index ? -1 : 1) || refresh());
  input.addEventListener('focus', refresh);
  // In a scene with nothing to show, the input is not a tab stop. Finding out takes a search, so that waits for the Tab key.
  // The other panes keep theirs, because it may be the only way into them.
  addEventListener('keydown', ({ key }) => {
    if (key !== 'Tab' || pane !== Pane.scene || document.activeElement === input || !input.checkVisibility()) return;
    input.tabIndex = seekAny() ? 0 : -1;
    showTooltip(engine, pane);
  });
  input.addEventListener('blur', () => showTooltip(engine, pane));
  canvas.addEventListener(RESIZED, () => document.activeElement === input && refresh());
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
