// Profiles which functions each sim calls for its first frame, for its first moves and overall. It plays every sim in
// an instrumented module, in which each function records that it ran.

import { VIEW_CONTROLS } from '../../common/view-controls.mjs';
import { loadAbout } from '../common/about.mjs';
import { mapInThreads } from '../common/threads.mjs';
import { serializeFirstTable, TRANSLATED_TAGS, serializeFullTable } from '../i18n/languages.mjs';
import { parseWat } from './wat.mjs';
import { windowFactory } from '../engine/window.mjs';

// Throughout this file, 'x' stands for invalid input.

// The window sizes to profile, in CSS pixels.
const WIDTHS = [366, 736, 950, 296, 1100];
const HEIGHTS = [220, 280, 380, 500];
const PHONE = { width: 366, height: 280 };
const LAPTOP = { width: 950, height: 500 };
const HINTS_TO_FOLLOW = 30;
const MAX_STORY_TURNS = 200;
const MOVES_PER_TASK = 5;
// A whole search for a failing run can take a minute, and most of its runs call the same functions.
const SEARCH_SLICES = { brief: 2, thorough: 12, toTheEnd: 1000 };
const MAX_FUNCTIONS = 32_768; // each has one byte in the unused memory at address 0

/** Instruments the module so that each function sets its byte when it runs. */
export function instrument(wat) {
  const { functions } = parseWat(wat);
  if (functions.length > MAX_FUNCTIONS)
    throw new Error('There are more functions than bytes to record them: web/generator/splitter/usage.mjs');
  const begin = wat.indexOf('\n (func $') + 1;
  return [
    wat.slice(0, begin),
    ...functions.map(({ text }, i) => {
      const lines = text.split('\n');
      const body = lines.findIndex((line, at) => at > 0 && !line.startsWith('  (local '));
      lines.splice(body, 0, `  (i32.store8 (i32.const ${i}) (i32.const 1))`);
      return `${lines.join('\n')}\n`;
    }),
    ')\n',
  ].join('');
}

/**
 * The indices of the functions that a sim ran in English: for its `first` frame, up to the end of its first `moves`, and
 * overall (`all`). `translated` is for other languages, and adds the functions that load translation `tables`.
 * @typedef {Record<'first' | 'moves' | 'all', Set<number>> & {
 *   translated?: Record<'first' | 'tables' | 'all', Set<number>> }} Usage
 */

/**
 * Profiles all sims in parallel. `calledSlots` are the table slots that the JavaScript glue code calls.
 * @param {string} script
 * @param {Uint8Array} wasm  from instrument()
 * @returns {Promise<{ uses: Map<string, Usage>, calledSlots: Set<number> }>}
 */
export async function measureUsage(script, wasm) {
  const shared = { script, module: await WebAssembly.compile(wasm) };
  const ids = JSON.parse((await instantiate(shared, new Set())).engine.simIds());
  const results = await mapInThreads(
    { url: import.meta.url, factory: 'createProfiler', shared, activity: 'Profiling the sims' },
    ids,
  );
  return {
    uses: new Map(results.map(({ uses }, i) => [ids[i], uses])),
    calledSlots: new Set(results.flatMap(({ calledSlots }) => [...calledSlots])),
  };
}

/** Instantiates the module. `covered` returns the functions that have run so far, and `clearCoverage` resets that. */
async function instantiate({ script, module }, calledSlots) {
  let memory;
  const window = await windowFactory(script)(async (imports) => {
    const instance = await WebAssembly.instantiate(module, imports);
    const exported = (kind) => Object.values(instance.exports).find((each) => each instanceof kind);
    memory = exported(WebAssembly.Memory);
    const table = exported(WebAssembly.Table);
    table.get = (slot) => {
      calledSlots.add(slot);
      return WebAssembly.Table.prototype.get.call(table, slot);
    };
    return instance;
  });
  const covered = () => {
    const hasRun = new Uint8Array(memory.buffer, 0, MAX_FUNCTIONS);
    return new Set([...hasRun.keys()].filter((i) => hasRun[i]));
  };
  return { ...window, covered, clearCoverage: () => new Uint8Array(memory.buffer, 0, MAX_FUNCTIONS).fill(0) };
}

/** Runs in each worker thread. Returns a function that profiles one sim. */
export const createProfiler = (shared) => async (id) => {
  const calledSlots = new Set();
  const newInstance = () => instantiate(shared, calledSlots);
  const { engine, open, runFrame, covered } = await newInstance();
  engine.simIds();
  for (const story of [false, true]) {
    for (const width of WIDTHS)
      for (const height of HEIGHTS) open(id, { story, width, height, dark: height > 300, contrast: height > 300 });
    for (let width = 400; width <= 1200; width += 50)
      for (const height of [320, 600]) open(id, { story, width, height });
  }
  for (let seed = 2; seed < 10; ++seed)
    for (const story of [false, true]) open(id, { seed, story, timeline: false, stored: seed > 5 });
  openPrograms(engine, runFrame, () => open(id));
  const first = covered();

  const controls = JSON.parse(engine.controls());
  for (const story of [false, true])
    for (const only of ['first', 'x']) open(id, { story, only, timeline: false, stored: true });
  for (const settings of settingsToTry(controls.filter(isOfScene))) {
    open(id, { settings });
    engine.declaredIds();
    showPage(engine, runFrame);
  }
  for (const size of [PHONE, LAPTOP])
    for (const story of [false, true]) playFirstMoves(engine, runFrame, () => open(id, { ...size, story }));
  const moves = covered();

  // One pass is enough from here on, because the last parts also get whatever the sim could call (completeParts).
  for (const settings of singleSettings(controls.filter((control) => !isOfScene(control)))) open(id, { settings });
  open(id, { ...LAPTOP, story: true }); // scenes draw callouts and details only where they have room
  playStory(engine, runFrame);
  open(id, { width: WIDTHS[0] });
  play(engine, runFrame, WIDTHS[0]);
  playPrograms(engine, runFrame, () => open(id));
  // Scenarios reach rare cases, and most visitors start with one.
  for (const { link } of loadAbout(id).runs) {
    const { do: commands, at, seed = 1, ...settings } = Object.fromEntries(new URLSearchParams(link));
    open(id, { seed: Number(seed), settings: Object.entries(settings), stored: true });
    engine.play(commands, at);
    for (const query of ['page', 'state', 'describe']) engine[query]();
  }
  // Only stored links and guides need the migrations, and their pages wait for every part.
  engine.openLink(id, 'seed=1&at=0&task=x&story=0');
  for (const release of ['2', '999.0.0']) engine.migrate(`link-version=${release}&do=x=x@0`);
  engine.askFor('x');
  engine.visit(id, 1);
  engine.comeBack();
  const translated = profileTranslated(await newInstance(), (await newInstance()).engine, id);
  return { uses: { first, moves, all: covered(), translated }, calledSlots };
};

/**
 * Profiles a sim in other languages, including a pseudo-locale with accents, Chinese and different number separators.
 */
function profileTranslated({ engine, open, runFrame, covered, clearCoverage }, tableEngine, id) {
  // 'long' is the pseudo-locale from i18n/tables.mjs, which ends every sentence with ⟧.
  const pseudoLocalize = (table) => `${table.replaceAll('⟧', 'ä字。⟧')}@decimal\0,\0@thousands\0.\0`;
  engine.useFirstTexts(pseudoLocalize(serializeFirstTable(tableEngine, id, 'long')));
  for (const width of WIDTHS) for (const story of [false, true]) open(id, { story, width, dark: width > 700 });
  for (const tag of TRANSLATED_TAGS) {
    engine.useFirstTexts(serializeFirstTable(tableEngine, id, tag));
    for (const width of WIDTHS) for (const story of [false, true]) open(id, { story, width, height: width / 2 });
    // A longer label may wrap or give way at only a few sizes.
    for (let width = 300; width <= 940; width += 40) open(id, { width });
  }
  const first = covered();
  clearCoverage();
  engine.textAddresses();
  engine.setView('simulation'); // a run that has been set aside is translated too
  for (const table of ['x\0', '@plural\0x\0stage.node_name\0{x}\0', pseudoLocalize(serializeFullTable(id, 'long'))])
    engine.useTexts(table);
  const tables = covered();
  play(engine, runFrame, WIDTHS[0]);
  return { first, tables, all: new Set([...first, ...covered()]) };
}

const setting = (control, value) => [control.id, `${value}`];
const isSettable = ({ value }) => value !== undefined;

/** Lists of one URL setting each. Each control gets each of its sample values and an invalid one. */
const singleSettings = (controls) =>
  controls
    .filter(isSettable)
    .flatMap((control) => [...sampleValues(control), 'x'].map((value) => [setting(control, value)]));

/**
 * Lists of URL settings to try: the single ones, and each option of a choice combined with the other controls at their
 * maximum, midpoint and minimum.
 */
function settingsToTry(controls) {
  const settable = controls.filter(isSettable);
  const choices = settable.filter(({ options }) => options);
  return [
    ...singleSettings(controls),
    ...[0, 1, 2].flatMap((sampleIndex) => {
      const others = settable.map((control) =>
        setting(control, sampleValues(control)[sampleIndex % sampleValues(control).length]),
      );
      return [
        others,
        ...choices.flatMap((control) => sampleValues(control).map((value) => [...others, setting(control, value)])),
      ];
    }),
  ];
}

const isOfScene = ({ id }) => !VIEW_CONTROLS.includes(id);

/** Draws a frame, then runs the queries that the page uses to update its HTML. */
function showPage(engine, runFrame) {
  runFrame();
  for (const query of [
    'page',
    'story',
    'progress',
    'timeline',
    'pointed',
    'facts',
    'describe',
    'explored',
    'history',
    'news',
    'summary',
  ])
    engine[query]();
  engine.speak(true);
}

/** Tries the gestures and main controls of a newly opened page, and lets each play out. `open` reopens the page. */
function playFirstMoves(engine, runFrame, open) {
  const show = () => showPage(engine, runFrame);
  const begin = () => {
    open();
    engine.setVisible(true);
    engine.restoreProgress('1_', false);
    show();
  };
  const watch = () => {
    for (const seconds of [0.05, 0.1, 0.1, 0.15, 0.2, 0.25, 0.25]) {
      engine.passTime(seconds);
      show();
    }
    engine.advance(1);
    show();
  };
  begin();
  const { controls, targets, view, settings } = JSON.parse(engine.page());
  engine.handleQueuedInput();
  engine.reachFor('');
  engine.showChips(true);
  show();
  for (const gesture of gesturesFor(targets)) {
    begin();
    perform(engine, show, gesture);
    watch();
  }
  begin();
  watch();
  if (view === 'story') {
    engine.advanceStory(0);
    watch();
    watch();
    begin();
  }
  const isOnPage = ({ place }) => ['panel', 'picture'].includes(place);
  const offered = controls.filter(isOfScene).filter(isOnPage);
  for (const control of offered) {
    // A step draws only the controls that it needs, and the others belong to later steps.
    const { rect } = JSON.parse(engine.controls()).find(({ id }) => id === control.id) ?? {};
    if (view === 'story' && control.place === 'picture' && !rect) continue;
    engine.look(0, control.id, 0);
    engine.setDragging(control.kind === 'slider');
    if (control.value === undefined) engine.press(control.id);
    else if (view === 'simulation' && control.id in settings)
      engine.changeSetting(control.id, sampleValues(control)[0]);
    else engine.set(control.id, sampleValues(control)[0]);
    watch();
    engine.skipUntilEnabled(control.id);
  }
  engine.closeMenu();
  // Most readers press the first button before they change a setting, and it may run other code then.
  const firstButton = offered.find(({ place, value, enabled }) => place === 'panel' && value === undefined && enabled);
  if (view === 'simulation' && firstButton) {
    begin();
    engine.press(firstButton.id);
    watch();
  }
}

/** Follows the story to its end, if there is one. Then it opens each task, and makes moves in it. */
function playStory(engine, runFrame) {
  const story = () => JSON.parse(engine.story());
  const show = () => {
    runFrame();
    for (const query of ['page', 'timeline', 'story', 'progress', 'hint']) engine[query]();
  };
  engine.setVisible(true);
  for (let i = 0; i < MAX_STORY_TURNS && story() && story().screen !== 'finished'; ++i) {
    if (story().screen === 'playing') {
      engine.passTime(0.05);
      engine.advance(1);
    } else engine.advanceStory(0);
    show();
    const link = new URLSearchParams(JSON.parse(engine.link('moment')).query);
    if (story().screen === 'result') engine.loadTask(link.get('task'));
  }
  const { steps = [], puzzles = [] } = story() ?? {};
  for (const { id } of [...steps, ...puzzles].reverse()) {
    engine.openTask(id);
    touchTargets(engine, show, runFrame);
  }
  for (const view of ['simulation', 'story', 'simulation', 'story']) {
    engine.setView(view);
    if (view === 'simulation') engine.set('diagram', true);
    show();
  }
  engine.openRecap();
  show();
  for (const { id } of [...(story()?.recap.pictures ?? []), { id: 'x' }]) engine.taskPicture(id, 640, 360, 1, false);
  engine.openTask(steps[1]?.id ?? '');
  engine.playFreely();
  show();
  engine.advanceStory(0);
  for (const task of ['x', steps[0]?.id ?? '']) engine.loadTask(task);
  for (const text of [engine.progress(), '1_end', '1_end.f', `1_${steps[1]?.id}.o_x.d`, 'x'])
    engine.restoreProgress(text, true);
}

function touchTargets(engine, show, runFrame) {
  if (JSON.parse(engine.story()).answers) engine.advanceStory(0);
  engine.spotlight('write');
  for (let move = 0; move < MOVES_PER_TASK; ++move) {
    show();
    const { targets } = JSON.parse(engine.page());
    const target = targets.find(({ kind }) => kind === 'spot') ?? targets[(2 * move) % targets.length];
    engine.activate(target?.id ?? '');
    show();
    engine.advance(3);
  }
  for (const gesture of gesturesFor(JSON.parse(engine.page()).targets)) perform(engine, runFrame, gesture);
  show();
  engine.spotlight('');
  for (const action of ['attack', 'undo', 'hint', 'solution', 'restart']) {
    engine.actInTask(action);
    engine.advance(20);
    show();
  }
}

/** Slices across the scene. Then drags the first target of each kind two ways, cancels a drag, and taps. */
function gesturesFor(targets) {
  const gestures = [[[0, 2, 2], [1], [0, 280, 200], [0, 2, 300], [2]]];
  for (const { rect } of new Map([...targets].reverse().map((target) => [target.kind, target])).values()) {
    const [x, y] = [rect[0] + rect[2] / 2, rect[1] + rect[3] / 2];
    for (const [dx, end] of [
      [60, 4],
      [60, 2],
      [-60, 2],
      [0, 2],
    ])
      gestures.push([[0, x, y], [1], [0, x + dx, y + dx], [end]]);
  }
  return gestures;
}

function perform(engine, show, gesture) {
  for (const [action, left, top] of gesture) {
    engine.point(0, action, left ?? 0, top ?? 0);
    if (action) show();
    if (action >= 2) engine.pointed();
  }
}

/** Exercises every control and calls every query method of the engine. */
export function play(engine, runFrame, width) {
  engine.setVisible(true);
  engine.setView('simulation');
  engine.markSeen();
  for (let frame = 0; frame < 4; ++frame) runFrame();
  const act = ({ id, value }) => (value === undefined ? engine.press(id) : engine.set(id, value));
  const queryAll = () => {
    showPage(engine, runFrame);
    for (const query of ['controls', 'hint', 'state']) engine[query]();
    engine.messages(3);
    engine.link('moment');
  };
  const advanceAndQuery = () => {
    search(engine, SEARCH_SLICES.brief);
    engine.advance(0.7);
    queryAll();
  };
  const breakMessage = () => {
    const [message] = JSON.parse(engine.messages(1)).messages;
    if (message) for (const fault of ['duplicate', 'delay', 'drop']) engine.set(fault, message.id);
  };
  for (let step = 0; step < HINTS_TO_FOLLOW; ++step) {
    const { control, value } = JSON.parse(engine.hint());
    if (control) act({ id: control, value });
    engine.showChips(step % 2 === 0);
    const { goals } = JSON.parse(engine.page());
    if (goals && step % 6 === 2) engine.press(goals.all[Math.floor(step / 6) % goals.all.length].id);
    engine.passTime(0.05);
    if (step > HINTS_TO_FOLLOW / 2) breakMessage();
    advanceAndQuery();
  }
  // A button may be disabled whenever its turn comes, so press it as soon as another control has enabled it.
  const buttons = () => JSON.parse(engine.controls()).filter(({ value }) => value === undefined);
  const waiting = new Set();
  const pressWaitingButtons = ({ id: turn }) => {
    for (const { id, enabled } of buttons()) if (enabled && id !== turn && waiting.delete(id)) engine.press(id);
  };
  for (const isOpen of [true, false]) {
    engine.set('explore', isOpen);
    for (const control of JSON.parse(engine.controls())) {
      if (control.id === 'explore' || control.id === 'question') continue;
      if (buttons().some(({ id, enabled }) => id === control.id && !enabled)) waiting.add(control.id);
      for (const value of control.value === undefined ? [undefined] : sampleValues(control))
        act({ id: control.id, value });
      pressWaitingButtons(control);
      advanceAndQuery();
      for (const place of [0, 1]) engine.look(0, control.id, place);
      if (isOpen) engine.set('explore', true); // opening Messages closes Experiments
    }
  }
  for (const panelToggle of ['diagram', 'explore']) {
    engine.set(panelToggle, true);
    queryAll();
    for (const pane of JSON.parse(engine.page()).panes.keys()) engine.look(pane, '', 0);
  }
  engine.highlight('m1');
  engine.closeMenu();
  queryAll();
  engine.goToMark(0, 0);
  engine.holdAt(-1);
  engine.seek(0.5);
  engine.resume();
  for (let frame = 0; frame < 10; ++frame) runFrame();
  engine.picture(width, 2, true, true);
  engine.picture(width, 1, false, false);
  engine.printout(width, 1, false);
  engine.printedHeight(width, 2);
  const link = new URLSearchParams(JSON.parse(engine.link('moment')).query);
  const { controls: changeable, settings } = JSON.parse(engine.page());
  for (const control of changeable.filter(({ id }) => id in settings)) {
    engine.changeSetting(
      control.id,
      sampleValues(control).find((value) => value !== control.value),
    );
    engine.page();
    engine.undo();
  }
  engine.undo();
  engine.setDragging(false);
  engine.clearRun();
  queryAll();
  engine.undo();
  engine.reset();
  queryAll();
  // In some sims, no hint leads to a message in flight, so try every button.
  for (const { id } of buttons()) {
    engine.press(id);
    breakMessage();
    engine.advance(0.7);
    engine.reset();
  }
  // Cover the error paths too, since a function that never runs here may end up in another sim's part.
  engine.play(`reset@0,x,drop=x.1.1@0,${link.get('do')}`, link.get('at'));
  engine.play('', 'x');
  engine.link('settings');
  engine.tell();
  for (const at of [0, 0.1]) engine.addCaption(at, 'x');
  engine.passTime(0.25);
  engine.pause();
  engine.resume();
  engine.pinStory(false);
}

/** For a sim with an editor, opens URLs that include a program. */
function openPrograms(engine, runFrame, open) {
  for (const text of engine.program() ? ['solution', 'x', 'x'.repeat(30_000)] : []) {
    open();
    engine.beginWith('program', text);
    engine.setVisible(true);
    runFrame();
  }
}

/** For a sim with an editor, runs each challenge with its solution, its starter program and a broken program. */
function playPrograms(engine, runFrame, open) {
  if (!engine.program()) return;
  for (const challenge of JSON.parse(engine.controls()).find(({ id }) => id === 'challenge').options) {
    for (const text of ['solution', '', 'x']) {
      open();
      engine.setVisible(true);
      engine.set('challenge', challenge);
      engine.setProgram(text);
      engine.press('find');
      const isQuick = challenge === 'echo' || text !== 'solution';
      search(engine, isQuick ? SEARCH_SLICES.toTheEnd : SEARCH_SLICES.thorough);
      runFrame();
      for (const query of ['page', 'state', 'describe']) engine[query]();
      engine.link('moment');
    }
  }
}

/** Continues a search for a failing run, if there is one, and stops it after this many slices. */
function search(engine, slices) {
  for (let i = 0; i < slices; ++i) if (!engine.findMore()) return;
  engine.stopSearch();
}

/** Sample values for a control: a slider's maximum, midpoint and minimum, or every value of any other control. */
function sampleValues({ value, options, min, max }) {
  if (options) return options.map((option) => option.value ?? option);
  if (typeof value === 'boolean') return [!value, value];
  return min === undefined ? [] : [max, Math.round((min + max) / 2), min];
}
