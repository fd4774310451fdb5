// The content of the dialogs that the header's menu opens: Help, Share and Language.

import { closeButton, element, setHidden, withElement } from '../../common/element';
import { LIVE } from '../../common/live';
import { createHistoryTable } from '../../reader/history';
import type { HelpContent } from './content';
import { scenarios, type Scenario } from '../lesson';
import { copyableLink } from './links';
import { reopen, reopenUrl, reportsScore, restartLink } from './reopen';
import { embedded } from '../../common/host-page';
import { savePicture } from '../print';
import type { Parameters } from '../api/parameters';
import { createRunComparison } from '../../reader/runs';
import { isDark } from '../../screen/environment';
import { glossaryTerms } from './terms';
import english from './manual.texts.json';
import { language, languages, rememberLanguage } from '../../common/language';
import { createTranslator } from '../../common/words';
import { sayWarning } from '../api/warnings';
import { resultsContent } from '../results/dialog';
import { addStyles } from '../styles';

/** The content of help.css, inserted by the bundler. */
declare const HELP_CSS: string;
addStyles(HELP_CSS);

const say = createTranslator('page', english);

/** What help.ts keeps between one dialog and the next. */
interface Shell {
  shortcutToggle: HTMLElement;
  close: () => void;
}

type Parts = [title: string, ...content: HTMLElement[]];

const DIALOGS = { share: shareDialog, help: helpDialog, language: languageDialog, results: resultsContent };
export type DialogKind = keyof typeof DIALOGS;

export async function dialogBody(kind: DialogKind, content: HelpContent, shell: Shell): Promise<HTMLElement> {
  const [title, ...parts] = await DIALOGS[kind](content, shell);
  const close = closeButton(say('close'), shell.close);
  const header = element('header', {}, element('h2', { id: 'help-title' }, title), close);
  return element('div', { className: 'help-body' }, header, ...parts);
}

function shareDialog(content: HelpContent): Parts {
  const { sim, parameters } = content;
  const settingsLink = copyableLink(sim, 'settings');
  // A task or the sim itself may have chosen another seed than the URL's.
  const seed = /[?#&]seed=(\d+)/.exec(settingsLink.querySelector('input')?.value ?? '')?.[1] ?? parameters.seed;
  return [
    say('sharing'),
    settingsLink,
    copyableLink(sim, 'moment'),
    element('p', {}, textViewToggle(content)),
    element('p', { className: 'quiet' }, say('seed', { seed })),
    ...section(say('picture'), savePictureButton(content)),
  ];
}

function languageDialog(content: HelpContent): Parts {
  return [say('language'), languageMenu(content), ...translationNote()];
}

async function helpDialog(content: HelpContent, { shortcutToggle, close }: Shell): Promise<Parts> {
  const { title, sim, engine, parameters } = content;
  const [about, scenarioList] = await Promise.all([content.about, scenarios(parameters.scenarioUrl)]);
  const controls = sim.controls();
  const comparison = createRunComparison(engine);
  const history = createHistoryTable(engine);
  const hasTimeline = controls.some(({ id, place }) => id === 'time' && place === 'timeline');
  return [
    title,
    element('p', {}, about),
    ...(parameters.ownGuideQuery ? [element('p', {}, restartLink(content, say('guide_me')))] : []),
    ...translationNote(),
    ...section(say('famous_runs'), ...scenarioLinks(scenarioList, reportsScore(parameters))),
    ...section(say('in_address'), parameterWarnings(parameters)),
    ...section(say('both_runs'), comparison),
    ...section(say('happened'), history.rows.length > 1 ? scrollable(history) : undefined),
    ...section(
      say('keys'),
      keyList(pageKeys()),
      element('label', { className: 'quiet' }, shortcutToggle, ' ', say('has_key')),
    ),
    ...section(say('timeline_keys'), hasTimeline ? keyList(timelineKeys()) : undefined),
    ...section(say('terms'), glossary()),
    versionAndLicensesFooter(sim.version, close),
  ];
}

/** A section with a heading, or nothing if it has no content. */
function section(heading: string, ...content: (HTMLElement | undefined)[]): HTMLElement[] {
  const present = content.filter((each) => each !== undefined);
  return present.length ? [element('h3', {}, heading), ...present] : [];
}

/** A button that saves a picture for slides, at the sim's current width. */
function savePictureButton({ sim, engine }: HelpContent): HTMLElement {
  const save = element('button', { type: 'button', className: 'plain' }, say('save'));
  const saveStatus = element('p', { className: 'quiet', ...LIVE });
  save.addEventListener('click', async () =>
    saveStatus.replaceChildren(say('saved'), await savePicture(engine, sim.id, isDark())),
  );
  return element('div', {}, save, saveStatus);
}

/** Lists the URL parameters that were invalid or unknown. */
function parameterWarnings(parameters: Parameters): HTMLElement | undefined {
  return bulletList(
    [...parameters.warnings(sayWarning).slice(0, 20), parameters.describeUnknownNames(sayWarning)]
      .filter(Boolean)
      .map((each) => [each]),
  );
}

/** Wraps a table in a region that the keyboard can scroll. */
function scrollable(table: HTMLTableElement): HTMLElement {
  return element('div', { className: 'scrollable', tabIndex: 0, role: 'region', ariaLabel: say('happened') }, table);
}

type Keys = [names: string[], effect: string][];

const pageKeys = (): Keys => [
  [[say('key_tab'), say('key_shift_tab')], say('does_tab')],
  [[say('key_space'), say('key_enter')], say('does_enter')],
  [['←', '→'], say('does_arrows')],
  [['?'], say('does_help')],
  [[say('key_undo')], say('does_undo')],
  [[say('key_escape')], say('does_escape')],
];

const timelineKeys = (): Keys => [
  [[say('key_space')], say('does_play')],
  [['←', '→'], say('does_event')],
  [[say('key_page_up'), say('key_page_down')], say('does_second')],
  [[say('key_home'), say('key_end')], say('does_ends')],
];

function keyList(list: Keys): HTMLElement {
  const rows = list.flatMap(([names, effect]) => [
    element('dt', {}, ...names.map((name) => element('kbd', {}, name))),
    element('dd', {}, effect),
  ]);
  return element('dl', {}, ...rows);
}

const bulletList = (items: (Node | string)[][]): HTMLElement | undefined =>
  items.length ? element('ul', {}, ...items.map((item) => element('li', {}, ...item))) : undefined;

/** A scenario takes the place of the story, so a scored page opens it in a new tab and goes on scoring. */
function scenarioLinks(list: Scenario[], isScored: boolean): (HTMLElement | undefined)[] {
  const where = isScored ? { target: '_blank', rel: 'noopener' } : {};
  const items = list.map(({ name, sentence, href }) =>
    withElement(element('a', { href, ...where }, name), (link) => say('famous_run', { name: link, sentence })),
  );
  const note = isScored && items.length ? element('p', { className: 'quiet' }, say('scenarios_in_tab')) : undefined;
  return [note, bulletList(items)];
}

function glossary(): HTMLElement | undefined {
  const rows = glossaryTerms().flatMap(({ term, english, means }) => [
    element(
      'dt',
      {},
      ...(english
        ? withElement(element('span', { lang: 'en' }, english), (word) => say('term_english', { term, english: word }))
        : [term]),
    ),
    element('dd', {}, means),
  ]);
  return rows.length ? element('dl', {}, ...rows) : undefined;
}

/** A note on who translated the page. English has none. */
function translationNote(): HTMLElement[] {
  const folder = element('code', {}, `languages/${language()}`);
  return language() === 'en'
    ? []
    : [element('p', { className: 'quiet' }, ...withElement(folder, (name) => say('by_model', { folder: name })))];
}

/** Creates the language menu. A choice made inside an iframe isn't remembered. */
function languageMenu(content: HelpContent): HTMLElement {
  const options = languages().map(({ tag, name }) =>
    element('option', { value: tag, lang: tag, translate: false }, name),
  );
  const list = element('select', {}, ...options);
  list.value = language();
  const apply = () => {
    if (!embedded) rememberLanguage(list.value);
    reopen(content, { lang: list.value });
  };
  const confirm = element('button', { type: 'button', className: 'plain', hidden: true, onclick: apply });
  // In a closed <select>, every arrow key or letter fires `change`. So keyboard users must confirm their choice, with
  // Enter or the button, before the page reloads.
  let isChoosingByKeyboard = false;
  list.addEventListener('pointerdown', () => (isChoosingByKeyboard = false));
  list.addEventListener('keydown', (event) => {
    isChoosingByKeyboard = event.key !== 'Enter';
    if (isChoosingByKeyboard || list.value === language()) return;
    event.preventDefault();
    apply();
  });
  list.addEventListener('change', () => {
    if (!isChoosingByKeyboard) return apply();
    confirm.textContent = say('switch_language', { language: list.selectedOptions[0]!.text });
    setHidden(confirm, list.value === language());
  });
  const label = element('label', { className: 'control' }, element('span', {}, say('language')), list);
  return element('div', { className: 'language' }, label, confirm);
}

/** A link that switches between the graphical and the text-only view. */
function textViewToggle(content: HelpContent): HTMLElement {
  const isTextView = content.parameters.isTextOnly;
  const changes = { renderer: isTextView ? 'auto' : 'none' };
  const onclick = (event: MouseEvent) => {
    if (event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    event.stopPropagation(); // or a frame would follow the link itself
    reopen(content, changes);
  };
  return element(
    'a',
    { href: reopenUrl(content, changes), onclick },
    say(isTextView ? 'with_picture' : 'without_picture'),
  );
}

/** The version and a link to the licenses. The offline page contains them, so there the link is an anchor. */
function versionAndLicensesFooter(version: string, close: () => void): HTMLElement {
  const href = document.querySelector('link[rel=license]')?.getAttribute('href') ?? '';
  const link = element('a', { href }, say('licences'));
  const showAnchor = () => {
    close();
    // The anchor replaces any parameters in the fragment, which a reload and the score still need.
    const { href: url, hash } = location;
    if (hash.includes('='))
      addEventListener('hashchange', () => history.replaceState(history.state, '', url), { once: true });
  };
  if (href.startsWith('#')) link.addEventListener('click', showAnchor);
  else Object.assign(link, { target: '_blank', rel: 'noopener' });
  return element('footer', {}, say('version', { version }), ' · ', link);
}
