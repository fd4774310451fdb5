// The content of the two dialogs: the help, and links and picture.

import { element } from '../common/element';
import { historyTable } from '../reader/happened';
import type { HelpContent } from './help';
import { linkWithCopy } from './links';
import type { MicroSim } from '../microsim';
import { savePicture } from './paper';
import type { Parameters } from './parameters';
import { comparison, famousRuns } from '../reader/runs';
import { isDark } from './surroundings';
import { TIMELINE_KEYS } from '../controls/timeline';

function dialogBody(title: string, leave: () => void, ...content: HTMLElement[]): HTMLElement {
  const close = element('button', { type: 'button', className: 'round', textContent: '×', ariaLabel: 'Close' });
  close.addEventListener('click', leave);
  const header = element('header', {}, element('h2', { id: 'help-title' }, title), close);
  return element('div', { className: 'help-body' }, header, ...content);
}

/** The content behind “⋯”. `leave` closes the dialog around it. */
export function sharing(content: HelpContent, leave: () => void): HTMLElement {
  const { sim, parameters } = content;
  return dialogBody(
    'Links and picture',
    leave,
    linkWithCopy('Link to these settings', () => sim.link('settings')),
    linkWithCopy('Link to this moment', () => sim.link('moment')),
    element('p', {}, inWordsOrNot(sim, parameters)),
    element('p', { className: 'quiet' }, `The random numbers come from seed ${parameters.seed}: the same link and the same steps give the same run.`),
    ...part('Picture', pictureToSave(content)),
  );
}

/** The content behind “?”. */
export function manual(content: HelpContent, keySwitch: HTMLElement, leave: () => void): HTMLElement {
  const { title, about, sim, engine, parameters } = content;
  const controls = sim.controls();
  const runs = famousRuns(parameters.looks);
  const facts = comparison(engine);
  const history = historyTable(engine);
  const hasTimeline = controls.some(({ id, place }) => id === 'time' && place === 'timeline');
  // The sim's guide begins with its first settings, and needs all of its controls.
  const guide = parameters.ownGuide || `guide=1${parameters.looks.replace(/&only=[^&]*/, '')}`;
  return dialogBody(
    title,
    leave,
    element('p', {}, about),
    element('p', {}, element('a', { href: `?${guide}`, className: 'wide' }, 'Guide me through it')),
    ...part('Famous runs', runs),
    ...part('In the address', remarks(parameters)),
    ...part('This run and the other run', facts),
    ...part('What happened', history.rows.length > 1 ? scrollable(history) : undefined),
    ...part('Keys', keys(KEYS), keySwitch),
    ...part('Keys on the bar of the timeline', hasTimeline ? keys(TIMELINE_KEYS) : undefined),
    ...part('Words', terms()),
    licences(sim.version, leave),
  );
}

/** A part of the dialog with its heading; nothing if it would be empty. */
function part(heading: string, ...content: (HTMLElement | undefined)[]): HTMLElement[] {
  const there = content.filter((each) => each !== undefined);
  return there.length ? [element('h3', {}, heading), ...there] : [];
}

/** Saves a picture for slides, as wide as the sim is now. */
function pictureToSave({ sim, engine }: HelpContent): HTMLElement {
  const save = element('button', { type: 'button', className: 'wide' }, 'Save picture');
  const outcome = element('p', { className: 'quiet' });
  outcome.setAttribute('role', 'status');
  save.addEventListener('click', () => savePicture(engine, sim.id, isDark(), outcome));
  return element('div', {}, save, outcome);
}

/** The parameters that were not used, and the names of known ones. */
function remarks({ warnings, remark }: Parameters): HTMLElement | undefined {
  const all = [...warnings.slice(0, 20), remark].filter(Boolean);
  return all.length ? element('ul', {}, ...all.map((each) => element('li', {}, each))) : undefined;
}

/** As high as the dialog allows; the keyboard can scroll it. */
function scrollable(table: HTMLTableElement): HTMLElement {
  const box = element('div', { className: 'scrollable', tabIndex: 0 }, table);
  box.setAttribute('role', 'region');
  box.setAttribute('aria-label', 'What happened');
  return box;
}

const KEYS: [keys: string[], effect: string][] = [
  [['Tab', 'Shift Tab'], 'to the next or previous control, and then out of the sim'],
  [['Space', 'Enter'], 'presses a button, ticks a box, opens a list'],
  [['←', '→'], 'moves a slider by one step, or takes the next option; Home and End go to the ends of a slider'],
  [['?'], 'opens this help while the sim has the focus'],
  [['Esc'], 'closes it'],
];

function keys(list: [keys: string[], effect: string][]): HTMLElement {
  const rows = list.flatMap(([names, effect]) => [
    element('dt', {}, ...names.map((name) => element('kbd', {}, name))),
    element('dd', {}, effect),
  ]);
  return element('dl', {}, ...rows);
}

/** Explains the terms of this sim, with a list from the page. */
function terms(): HTMLElement | undefined {
  const list = document.querySelector<HTMLTemplateElement>('#terms')?.content.firstElementChild;
  return list?.firstChild ? (list.cloneNode(true) as HTMLElement) : undefined;
}

/** A link to the present moment: without the picture if there is one, with it if there is none. */
function inWordsOrNot(sim: MicroSim, { renderer }: Parameters): HTMLElement {
  let link: string;
  try {
    link = sim.link('moment');
  } catch {
    link = sim.link('settings'); // the run is too long for an address
  }
  link = link.replace(/&renderer=\w+/, '');
  return renderer === 'none'
    ? element('a', { href: link }, 'The same with its picture')
    : element('a', { href: `${link}&renderer=none` }, 'The same in words, without the picture');
}

/** The version and a link to the licences, which the offline page has in itself. */
function licences(version: string, close: () => void): HTMLElement {
  const href = document.querySelector('link[rel=license]')?.getAttribute('href') ?? '';
  const link = element('a', { href }, 'Licences');
  if (href.startsWith('#')) link.addEventListener('click', close);
  else Object.assign(link, { target: '_blank', rel: 'noopener' });
  return element('footer', {}, `Version ${version} · `, link);
}
