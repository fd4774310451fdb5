// A student who follows a lesson without hurry, each time with other random numbers:
//
//   const findings = await study('leader-election', '?nodes=3', [['press', 'crash-leader'], ['find', …]]);
//
// Time is wall-clock time, so the sim waits for the student where it waits for people.

import assert from 'node:assert/strict';
import { englishTable } from '../../web/generator/i18n/tables.mjs';
import { literal } from '../sentence.mjs';
import { load, sims } from './play.mjs';

const SEEDS = Array.from({ length: 20 }, (_, i) => i + 1);
const PATIENCE = 240; // seconds
const LOOK = 0.25;
const LONGEST_READING = 8;
/** Seconds that a student thinks before each action: everybody has a different pace. */
const THOUGHT = [0.5, 0, 1.5, 4, 11];

const { isSatisfied, read } = await load('web/page/guide/conditions.ts');
const open = await sims();

/** `said` with the sim's sentence in place of each `{key}`, and `values` in the placeholders of those sentences. */
function pattern(id, said, values = {}) {
  const [texts, names] = [englishTable(id), new Set()];
  const plain = (words) => literal(String(words)).replaceAll('\u00a0', ' ');
  const expand = (source, given) =>
    source.replace(/(?<!\\)\{([a-z]\w*)\}/gi, (_, key) => {
      assert.ok(Object.hasOwn(texts, key), `${id}: {${key}} is unknown; allowed are the keys of sims/${id.replaceAll('-', '_')}/texts.json`);
      return `(?:${texts[key].replace(/\{(\w+)(?:\|([^{}]*))?\}|[^{]+/g, (...found) => piece(given, ...found))})`;
    });
  function piece(given, words, name, forms) {
    if (name === undefined) return plain(words);
    if (forms !== undefined) return `(?:${forms.split('|').map(plain).join('|')})`;
    names.add(name);
    const { [name]: value, ...others } = given; // a sentence in the value may have a placeholder of the same name
    // A missing value does not reach into the next sentence, and 2 is not found in 12 or in 2.5.
    if (value === undefined) return '(?:(?!\\. ).)*?';
    return `(?<!\\d[.,]?)(?:${typeof value === 'number' ? plain(value) : expand(value, others)})(?![.,]?\\d)`;
  }
  const source = expand(said, values);
  for (const name of Object.keys(values)) {
    assert.ok(names.has(name), `${id}: ${said} has no placeholder "${name}"; allowed are: ${[...names].join(', ') || 'none'}`);
  }
  return new RegExp(source);
}

/** The sim's text description, followed by the sentences of its open experiment. */
function readableText(sim) {
  const isExploring = sim.controls().some(({ id, value }) => id === 'explore' && value);
  const findings = isExploring ? sim.page().panes.flatMap(({ lines = [] }) => lines) : [];
  return [sim.describe(), ...findings].join(' ');
}

/** The value that a finding looks at, and whether the finding is true. */
function look(id, sim, { said, with: values, once, mean, share, ...condition }) {
  if (said === undefined) return { value: read(sim.state(), condition), so: isSatisfied(sim.state(), condition) };
  const match = pattern(id, said, values).exec(readableText(sim).replaceAll('\u00a0', ' '));
  const text = match?.[1]?.replaceAll(',', '');
  const value = text === undefined ? match?.[0] : Number.isNaN(Number(text)) ? text : Number(text);
  return { value, so: match !== null && isSatisfied({ value }, { ...condition, path: 'value' }) };
}

/** Lets the sim go on, even if it waits for a person. False if nothing moves any more. */
function watch(sim, seconds) {
  const { now } = sim;
  const movesWithin = (patience) => {
    for (let waited = 0; waited < patience && sim.now <= now; waited += seconds) sim.wait(seconds);
    return sim.now > now;
  };
  // Listing the controls costs far more than waiting, so this happens only before and after a wait.
  const resumeIfPaused = () => {
    const isPaused = sim.controls().some(({ id, value }) => id === 'pause' && value);
    if (isPaused) sim.set('pause', false);
    return isPaused;
  };
  if (movesWithin(seconds)) return true;
  resumeIfPaused();
  // The run also stands still while a sentence is read.
  return movesWithin(LONGEST_READING) || (resumeIfPaused() && movesWithin(LONGEST_READING));
}

/** A student can only press visible controls: those of Experiments need it to be open. */
function assertInSight(sim, control) {
  const controls = sim.controls();
  const [{ place } = {}, experiments] = [control, 'explore'].map((name) => controls.find(({ id }) => id === name));
  if (place !== 'explore' || experiments.value) return;
  // Some have moved to Settings or into the scene, and keep their released place only for links.
  const { settings, unlisted } = sim.page();
  assert.ok(control in settings || unlisted.includes(control), `${control} is in Experiments, which is closed`);
}

/** Does everything with one seed, and returns the result of each finding. */
function follow(id, begin, play, seed, isFirstSeed) {
  const from = (query) => open(id, /[?&]seed=/.test(query) ? query : `${query || '?'}&seed=${seed}`);
  let sim = from(begin);
  const found = [];
  let isFirst = true;
  for (const [verb, what, value] of play) {
    if (verb === 'press' || verb === 'set') {
      if (!isFirst) sim.wait(THOUGHT[seed % THOUGHT.length]);
      isFirst = false;
      if (isFirstSeed) assertInSight(sim, what);
      sim[verb](what, value);
    } else if (verb === 'advance') {
      // Seconds of the run, which the wall clock drives at a changing pace.
      for (const end = sim.now + what; sim.now < end - 1e-6 && watch(sim, Math.max(0.02, Math.min(LOOK, (end - sim.now) / 4))); );
    } else if (verb === 'begin') {
      sim = from(what);
      isFirst = true;
    } else if (verb === 'until') {
      for (let waited = 0, moves = true; !look(id, sim, what).so; waited += LOOK) {
        assert.ok(moves && waited < PATIENCE, `seed ${seed}: ${JSON.stringify(what)} never comes: ${sim.describe()}`);
        moves = watch(sim, LOOK);
      }
    } else if (isFirstSeed || !what.once) {
      const seen = look(id, sim, what);
      found.push({ ...seen, finding: what, words: seen.so ? '' : sim.describe() });
    }
  }
  return found;
}

/** Plays with twenty seeds, or with the seed in the link, and returns the result of each finding. */
export function study(id, begin, play) {
  const seeds = /[?&]seed=/.test(begin) ? [SEEDS[0]] : SEEDS;
  const found = seeds.flatMap((seed) => follow(id, begin, play, seed, seed === seeds[0]));
  return [...new Set(found.map(({ finding }) => finding))].map((finding) => {
    const each = found.filter((one) => one.finding === finding);
    const values = each.map(({ value }) => value);
    const { mean, share = 1, ...condition } = finding;
    const average = values.reduce((sum, value) => sum + Number(value), 0) / values.length;
    const ok = mean
      ? isSatisfied({ average }, { ...condition, said: undefined, where: undefined, path: 'average' })
      : each.filter(({ so }) => so).length >= share * each.length;
    const told = mean ? `${average} on average` : JSON.stringify(values);
    return { finding, ok, values, told, words: each.find(({ so }) => !so)?.words ?? '' };
  });
}
