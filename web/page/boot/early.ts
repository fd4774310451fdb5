// Makes the page usable before the WebAssembly module loads. The title, first sentence and controls are in the HTML, and
// input to them is queued until the sim starts. begin.ts and page.ts each bundle this file and either may run first, so
// the queue is on `window`.

import { pageQuery, parseBoolean } from '../../common/url';
import { requireElement, setHidden } from '../../common/element';
import { inputValue, placeKnob } from '../../common/inputs';
import { embedded, isTeaser } from '../../common/host-page';
import { resolveTheme } from '../../common/host-theme';
import { guardSliders } from '../input/sliders';
import { markAsStoryAction } from '../story/story-action';
import { applyAccent, parseAccent } from './accent';
import { bookSettings } from './book';
import { translateEarly } from './language';
import type { Value } from '../../microsim';
import type { View } from '../../module/engine';
import { applyScale, parseScale } from '../../screen/scale';

/** Takes the place of a control's id in a Command whose value is the index of one of the story's buttons. */
export const STORY_ACTION = '';
/** Likewise, where the value is the id of a step or puzzle to open. */
export const STORY_TASK = '#';
/** Likewise, where the value is the view to switch to. */
export const VIEW = '@';

/** A control's id and its new value, which is undefined for a button press. */
type Command = [id: string, value: Value | undefined];

declare global {
  interface Window {
    /** The queued commands, or null once the widgets have taken over. */
    microsimEarly?: Command[] | null;
  }
}

/** Lays the page out for a view, and sets the switch to it. `isNarrated` is for a guide or a scenario. */
export function showView(view: View, isNarrated = false): void {
  const page = requireElement('.page');
  page.dataset.view = view;
  page.classList.toggle('as-figure', page.matches('.specified') && view === 'simulation' && !isNarrated);
  for (const button of document.querySelectorAll<HTMLElement>('.views button')) {
    button.ariaPressed = `${button.dataset.view === view}`;
    markAsStoryAction(button, button.dataset.view === 'story' && view !== 'story');
  }
}

/** A sim that opens in the Simulation view keeps its story's first step in a template. */
function showFirstStep(page: HTMLElement): void {
  const template = page.querySelector('template');
  if (!template) return;
  for (const part of [...template.content.children]) requireElement(`.${part.className}`).replaceWith(part);
  showView('story');
}

/**
 * Applies the URL's display parameters to the static HTML and starts queuing input. Call this once the document is
 * parsed.
 */
export function initFirstScreen(): void {
  if (window.microsimEarly !== undefined) return;
  window.microsimEarly = [];
  const params = new URLSearchParams(pageQuery());
  const root = document.documentElement;
  root.classList.toggle('embedded', embedded);
  const isSingleTask = isTeaser || !!parseBoolean(params.get('figure') ?? '0');
  root.classList.toggle('bare', isSingleTask);
  root.classList.toggle('teaser', isTeaser);
  root.dataset.theme = resolveTheme(params.get('theme') ?? 'auto');
  const book = bookSettings();
  const accent = parseAccent(params.get('accent') ?? '') ?? parseAccent(book.get('accent') ?? '');
  if (accent) applyAccent(accent);
  document.querySelector('.unstyled')?.remove();
  moveIntoMain();
  const page = requireElement('.page');
  for (const goals of page.querySelectorAll<HTMLElement>('.goals'))
    setHidden(goals, parseBoolean(params.get('goals') ?? book.get('goals') ?? '') === false);
  const has = (...names: string[]) => names.some((name) => params.has(name));
  const guided = params.get('guide') === 'own';
  const isStatusOnly = has('only') && !has('guide', 'score', 'task', 'figure');
  const leavesStory = guided || isStatusOnly || parseBoolean(params.get('story') ?? '') === false;
  const isRun = has('at') || !!params.get('do');
  root.classList.toggle('guided', guided);
  page.classList.toggle('status-only', isStatusOnly);
  // Lay the page out for the view that the URL is likely to open, so that nothing moves when the sim has loaded.
  if (leavesStory || (isRun && !has('task'))) showView('simulation', guided || has('play'));
  else if (has('story', 'task', 'figure', 'score', 'guide', 'progress')) showFirstStep(page);
  if (guided || isStatusOnly || (isRun && !has('task'))) page.classList.add('with-timeline');
  page.classList.toggle('in-task', page.matches('.hands-on[data-view=story]'));
  if (page.dataset.view === 'story') requireElement('.where').textContent = requireElement('.title').textContent;
  translateEarly();
  // With these parameters, the sentence and the controls in the HTML would be wrong.
  const htmlIsOutdated = leavesStory || isRun || has('task', 'progress') || !!params.get('only');
  for (const part of page.querySelectorAll('.story, .controls, .where'))
    part.classList.toggle('pending', htmlIsOutdated);
  page.querySelectorAll<HTMLInputElement>('[type=range]').forEach(placeKnob);
  const hideButtons = (hidden: boolean) => {
    for (const row of page.querySelectorAll<HTMLElement>('.controls, .actions, .stops, .views')) setHidden(row, hidden);
  };
  hideButtons(false);
  applyScale(parseScale(params.get('scale') ?? '') ?? 0); // last, because it forces a layout
  guardSliders();
  for (const type of ['click', 'input']) page.addEventListener(type, queueCommand);
  // If the main script failed to load, queued input would never run.
  addEventListener('load', () => window.microsim || hideButtons(true));
}

/**
 * Moves the page's content into <main>. In the HTML file it comes after <main>, because course authoring tools expect
 * that element to be empty.
 */
function moveIntoMain(): void {
  // Keep an unmodified copy of the content in <template id="original">. The browser's Save Page command writes the DOM
  // as scripts left it, so a saved page starts again from that copy.
  const savedOriginal = document.querySelector<HTMLTemplateElement>('#original');
  const page = savedOriginal
    ? (savedOriginal.content.firstChild!.cloneNode(true) as HTMLElement)
    : requireElement('.page');
  if (!savedOriginal) {
    const original = Object.assign(document.createElement('template'), { id: 'original' });
    original.content.append(page.cloneNode(true));
    requireElement('main').after(original); // ahead of the scripts that look for it
  }
  const focused = page.querySelector<HTMLElement>(':focus');
  requireElement('main').replaceChildren(page);
  focused?.focus({ preventScroll: true });
}

function queueCommand({ type, target }: Event): void {
  const input = (target as Element).closest<HTMLElement>(type === 'click' ? 'button' : 'input, select');
  const queue = window.microsimEarly;
  if (!queue || !input || input.closest('[aria-disabled=true]')) return;
  const { view, storyAction, task } = input.dataset;
  const [id, value] = view
    ? [VIEW, view]
    : storyAction
      ? [STORY_ACTION, Number(storyAction)]
      : task
        ? [STORY_TASK, task]
        : [input.closest<HTMLElement>('.control')?.dataset.id, inputValue(input)];
  if (id === undefined) return;
  if (input.matches('[type=range]')) {
    placeKnob(input as HTMLInputElement);
    const number = input.parentElement!.querySelector('.short > b');
    if (number) number.textContent = `${value}`;
  }
  // Queue only the final value of a slider drag, and only the last press of the story's buttons.
  if (typeof value === 'number' && queue.at(-1)?.[0] === id) queue.pop();
  queue.push([id, value]);
  input.classList.add('kept'); // shows that the input is queued
}

/** Returns the queued commands and stops queuing. */
export function takeEarlyCommands(): Command[] {
  const commands = window.microsimEarly ?? [];
  window.microsimEarly = null;
  for (const control of document.querySelectorAll('.kept')) control.classList.remove('kept');
  return commands;
}
