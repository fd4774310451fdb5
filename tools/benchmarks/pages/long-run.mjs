// The part of longest-task.mjs that is about long runs. Both functions run in a sim's page, so they import nothing.

/**
 * Plays with the largest settings until the run no longer fits in a link. Returns the last link that did.
 * @type {(seed: number) => string}
 */
export function makeLongestLink(seed) {
  const MOST_MOVES = 500;
  const usable = () =>
    microsim
      .controls()
      .filter(({ id, enabled, place }) => enabled && /picture|panel/.test(place) && !/^(reset|explore|find)$/.test(id));
  for (const { id } of usable()) {
    const slider = usable().find((each) => each.id === id && each.kind === 'slider');
    if (slider) microsim.set(id, slider.max ?? 0);
  }
  let link = microsim.link('moment');
  for (let move = 0; move < MOST_MOVES; ++move) {
    seed = (seed * 48271) % 2147483647;
    const controls = usable().filter(({ kind }) => kind === 'button' || kind === 'slider');
    const control = controls[seed % controls.length];
    if (control?.kind === 'button') microsim.press(control.id);
    else if (control)
      microsim.set(control.id, (control.max ?? 0) - (control.value === control.max ? (control.step ?? 0) : 0));
    microsim.advance(1);
    try {
      link = microsim.link('moment');
    } catch {
      break;
    }
  }
  return link;
}

/**
 * Uses the page's own inputs, because a script's set() doesn't replay the run. Undo follows each, so that the next
 * one has the long run too. Each action is a task of its own, and leaves a mark in the trace.
 * @type {(options: { seconds: number, mark: string }) => Promise<void>}
 */
export async function useEveryControl({ seconds, mark }) {
  /** @type {(selector: string, within?: ParentNode) => HTMLInputElement[]} */
  const find = (selector, within = document) =>
    /** @type {HTMLInputElement[]} */ ([...within.querySelectorAll(selector)]);
  /** @param {number} ms */
  const sleep = (ms) => new Promise((done) => setTimeout(done, ms));

  /** Returns false if it had to stop the action's work. @type {(words: string, action: () => void) => Promise<boolean>} */
  async function act(words, action) {
    performance.mark(`${mark}After the longest link: ${words}`);
    const position = () => `${microsim.now} ${microsim.end}`;
    const before = position();
    action();
    // Work that has changed nothing yet shows its Stop button within this time.
    await sleep(position() === before ? 400 : 30);
    const stopButton = () => find('.notice:has(progress) button')[0];
    for (const end = performance.now() + 1000 * seconds; stopButton() && performance.now() < end; ) await sleep(50);
    const stop = stopButton();
    stop?.click();
    await sleep(stop ? 100 : 0);
    return !stop;
  }
  /** @type {(input: HTMLInputElement, change: object) => void} */
  function enter(input, change) {
    Object.assign(input, change);
    input.dispatchEvent(new Event('input', { bubbles: true }));
  }
  /** @param {Element} widget */
  function changeValue(widget) {
    const [input] = find('[type=range], [type=checkbox], select, [type=radio]:not(:checked)', widget);
    if (!input) return;
    if (input instanceof HTMLSelectElement) enter(input, { selectedIndex: (input.selectedIndex + 1) % input.length });
    else if (input.type === 'range') enter(input, { value: input.value === input.max ? input.min : input.max });
    else enter(input, { checked: !input.checked });
  }
  const undo = () =>
    act('Undo', () =>
      document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'z', ctrlKey: true, bubbles: true })),
    );

  microsim.pause();
  find('.settings-opener')[0]?.click();
  await sleep(100);
  const ids = find('.control[data-id]:not(.button)').map(({ dataset }) => dataset.id);
  for (const id of new Set(ids)) {
    const [widget] = find(`.control[data-id="${id}"]:not(:has([aria-disabled=true]))`);
    if (widget && (await act(`${id}`, () => changeValue(widget)))) await undo();
  }
  await act('Reset', () => find('[data-id=reset] button')[0]?.click());
  await undo();
  for (const [bar, share] of find('.timeline [type=range]').flatMap((input) =>
    [0.97, 0.49, 0.73].map((at) => /** @type {const} */ ([input, at])),
  ))
    await act('seeking', () => enter(bar, { value: (share * microsim.end).toFixed(3) }));
  await undo();
}
