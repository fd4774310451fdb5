// Checks every sim's real bindings against their TypeScript types. The test writes down what a module declares and
// returns as TypeScript, and the compiler then finds any name, argument or member that the types don't have.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { bindingsOf } from '../../web/module/connect.mjs';
import { newEngines, simIds } from './play.mjs';

const FOLDER = 'build/bindings-test';
const TWINS = 'web/module/bindings';

// A canvas needs these from a browser. The test draws its frames through handleQueuedInput().
Object.assign(globalThis, { ImageData: class {}, requestAnimationFrame: () => 0 });
const surface = { sizeOf: () => [700, 400, 0.5], paint() {}, pointed() {} };

const engines = await newEngines();

/** A value without what its type ignores, so that values of one shape become the same text. */
function shapeOf(value) {
  if (value instanceof Uint8ClampedArray) return 'new Uint8ClampedArray(0)';
  if (typeof value === 'number') return '0';
  if (typeof value === 'string') return /^[a-z_]*$/.test(value) ? `'${value}'` : "'Any text'";
  if (Array.isArray(value)) {
    // The longest tuple has four members.
    const items = value.map(shapeOf);
    return `[${[...items.slice(0, 4), ...new Set(items.slice(4))]}]`;
  }
  if (typeof value !== 'object' || !value) return `${value}`;
  return `{${Object.entries(value).map(([key, member]) => `${JSON.stringify(key)}:${shapeOf(member)}`)}}`;
}

/** By binding, the shapes of its results. */
const results = new Map();

function recording(engine) {
  const record =
    (name) =>
    (...values) => {
      const result = engine[name](...values);
      results.set(name, (results.get(name) ?? new Set()).add(shapeOf(result)));
      return result;
    };
  return Object.fromEntries(bindingsOf(engine).map(({ name }) => [name, record(name)]));
}

function readEverything(engine) {
  for (const name of ['page', 'timeControl', 'controls', 'statusLine', 'story', 'timeline', 'history']) engine[name]();
  for (const name of ['historyStatus', 'sceneSummary', 'metrics']) engine[name]();
  engine.messagesInFlight(3);
  engine.trace?.();
}

function playStory(engine) {
  engine.start(1);
  const { steps, puzzles } = engine.story();
  for (const { id } of [...steps.slice(0, 3), ...puzzles.slice(0, 2)]) {
    engine.goToTask(id);
    engine.story();
    if (engine.story().answers) engine.advanceStory(0);
    for (const action of ['hint', 'attack', 'restart', 'solution']) {
      engine.actInTask(action);
      engine.advance(action === 'solution' ? 60 : 1);
      engine.story();
    }
  }
  readEverything(engine);
  engine.taskPicture(steps[0].id, 300, 220, 1, false);
  engine.taskPicture('none', 300, 220, 1, false);
}

function playSimulation(engine) {
  engine.beginOpening('story=0&theme=1&seed=x&at=1,500&do=nothing@0', '', false, false);
  engine.finishOpening();
  engine.openCanvas();
  engine.setVisible(true);
  engine.startGoal(0);
  readEverything(engine);
  const buttons = () =>
    engine.controls().filter(({ kind, enabled, place }) => kind === 'button' && enabled && place === 'panel');
  const pressFirst = () =>
    buttons()
      .slice(0, 1)
      .map(({ id }) => engine.press(id));
  pressFirst();
  engine.advance(0.3);
  for (const [x, y] of [
    [350, 200],
    [100, 100],
  ])
    engine.queuePointerEvent(0, 0, x, y);
  engine.handleQueuedInput();
  engine.hoverTarget();
  engine.hitTest(0, '', 0);
  readEverything(engine);
  engine.advance(10);
  engine.seek(0);
  pressFirst();
  if (engine.controls().some(({ id }) => id === 'explore')) engine.set('explore', true);
  readEverything(engine);
  engine.setVisible(false);
}

for (const id of simIds) {
  engines[id].surface = () => surface;
  const engine = recording(engines[id]);
  playStory(engine);
  playSimulation(engine);
  engine.state();
  engine.openLink('nothing=1&do=nothing@0');
  engine.migrate('link-version=2');
  engine.linkQuery('settings');
  engine.picture(300, 0.5, false, false);
  engine.printout(300, 0.5, false);
}

const CHECKS = `
import type { Engine, ProgramEngine } from '../../web/module/engine';
type Calls<Of> = { [Name in keyof Of as undefined extends Of[Name] ? never : Name]: Of[Name] };
type Call = Calls<ProgramEngine>;
`;

function nameCheck(bindings, type) {
  return `{ const names: Record<keyof Calls<${type}>, true> = {${bindings.map(({ name }) => `${name}: true`)}}; }`;
}

function signatureCheck({ name, result, parameters }) {
  const declared = `Call['${name}']`;
  const takes = `{ const ${name}: [${parameters}] = null! as Parameters<${declared}>; }`;
  if (!['void', 'number', 'boolean', 'string'].includes(result)) return takes;
  return `${takes}\n{ const ${name}: () => ${result} = null! as () => ReturnType<${declared}>; ${
    result === 'void' ? `const returned: ReturnType<${declared}> = undefined;` : ''
  } }`;
}

function compile(lines) {
  mkdirSync(FOLDER, { recursive: true });
  writeFileSync(`${FOLDER}/real.ts`, lines.join('\n'));
  const settings = {
    extends: '../../web/tsconfig.json',
    compilerOptions: { noUnusedLocals: false },
    include: ['real.ts'],
  };
  writeFileSync(`${FOLDER}/tsconfig.json`, JSON.stringify(settings));
  const { status, stdout } = spawnSync('node_modules/.bin/tsc', ['-p', FOLDER, '--pretty', 'false'], {
    encoding: 'utf8',
  });
  // Each line starts with the name of its binding.
  const source = lines.join('\n').split('\n');
  const errors = stdout.replace(/^\S*real\.ts\((\d+),\d+\)/gm, (_, line) => source[line - 1].match(/const (\w+)/)?.[1]);
  assert.equal(status, 0, [...new Set(errors.split('\n'))].join('\n').slice(0, 3000));
}

const allBindings = new Map(simIds.flatMap((id) => bindingsOf(engines[id])).map((binding) => [binding.name, binding]));

test('each binding has the name, the parameters and the results that its TypeScript twin declares', () => {
  compile([
    CHECKS,
    ...simIds.map((id) => nameCheck(bindingsOf(engines[id]), 'setProgram' in engines[id] ? 'ProgramEngine' : 'Engine')),
    ...[...allBindings.values()].map(signatureCheck),
    ...[...results].flatMap(([name, shapes]) =>
      [...shapes].map((shape) => `{ const ${name}: ReturnType<Call['${name}']> = ${shape}; }`),
    ),
  ]);
});

test('this test calls every binding whose result has a structure', () => {
  const structured = [...allBindings.values()].filter(({ result }) => result === 'json' || result === 'unknown');
  const uncalled = structured.map(({ name }) => name).filter((name) => !results.has(name));
  assert.deepEqual(uncalled, [], 'call these in readEverything()');
});

// An optional member may never appear in the results above.
test('C++ writes every member that the types declare', () => {
  const read = (folder, ending) =>
    readdirSync(folder, { recursive: true })
      .filter((file) => file.endsWith(ending))
      .map((file) => readFileSync(`${folder}/${file}`, 'utf8'))
      .join('');
  const written = [TWINS, 'sims/stage', 'sims/write_a_node/narrator'].map((folder) => read(folder, '.cpp')).join('');
  const optional = [...read(TWINS, '.ts').matchAll(/(?<!, )\b(\w+)\?: (?!\()/g)].map(([, name]) => name);
  assert.ok(optional.length > 30);
  assert.deepEqual(
    optional.filter((name) => !written.includes(`"${name}"`)),
    [],
  );
});

test('a call that fails throws, and a page that has not changed is the same object', () => {
  const engine = engines[simIds[0]];
  engine.start(1);
  assert.throws(() => engine.press('nothing'), RangeError);
  assert.throws(() => engine.seek('1'), TypeError);
  assert.equal(engine.page(), engine.page());
  assert.notEqual(engine.state(), engine.state());
});
