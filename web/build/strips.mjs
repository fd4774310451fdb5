// A famous run as a strip of four to six pictures with a sentence each, for readers and for paper. The
// moments and the sentences come from the run's own history: its commands and its events.

import { openLink } from './engine.mjs';
import { smallPngs } from './png.mjs';
import { escapeHtml } from './template.mjs';

const LEAST = 4;
const MOST = 6;
const LATER = 0.5; // seconds at most after a command, so that its effect is visible

// In pixels.
const WIDTH = 400;
const TITLE_HEIGHT = 98; // of title and sentence, which are cut off: each picture has a caption
const NEWS_HEIGHT = 48; // may have any colour
const HIGHEST = 600;
const GAP = 24; // at least, between two questions

// In letters.
const LONGEST_TEXT = 100;
const LONGEST_ALT = 160;

/**
 * @typedef {import('../microsim').Entry} Entry
 * @typedef {{ at: number, entries: Entry[], from: number }} Scene
 *   the entries since `from`, and the time `at` of the picture; -1: before the first command
 * @typedef {{ words: string, alt: string, width: number, height: number, png: Buffer }} Still
 */

/**
 * The pictures for the run of a link; `words` are HTML. If the link opens Experiments, that comes last.
 * @returns {Still[]}
 */
export function strip(engine, id, link) {
  openLink(engine, id, link);
  const exploring = engine.explored() !== '';
  engine.set('explore', false);
  const scenes = scenesOf(JSON.parse(engine.history()), engine.now(), exploring ? MOST - 1 : MOST);
  const stills = [];
  let before = [];
  for (const { at, entries } of scenes) {
    engine.seek(Math.max(0, at));
    if (at < 0) engine.press('time-back');
    const now = sentencesOf(engine.describe());
    const news = now.filter((sentence) => !before.includes(sentence));
    before = now;
    const picture = shown(engine);
    if (!entries.length && stills.length && picture.data.equals(stills.at(-1).picture.data)) continue;
    const words = entries.length ? entriesInWords(entries) : escapeHtml(at < 0 ? 'The beginning.' : meanwhile(engine, news));
    stills.push({ words, alt: fitting(news.length ? news : now, LONGEST_ALT), picture });
  }
  if (exploring) {
    engine.set('explore', true);
    const question = questionOf(engine);
    engine.set('question', question?.id ?? 'all');
    const words = question?.words ?? fitting(sentencesOf(engine.explored()), LONGEST_TEXT);
    stills.push({ words: escapeHtml(words), alt: 'The charts of Experiments.', picture: shown(engine, true) });
  }
  const pngs = smallPngs(stills.map(({ picture }) => picture));
  return stills.map(({ words, alt, picture: { width, height } }, i) => ({ words, alt, width, height, png: pngs[i] }));
}

/** The question of Experiments whose own controls the run has used last, if there is one. */
function questionOf(engine) {
  const { controls, panes } = JSON.parse(engine.page());
  const isOwn = ({ id, kind }) => kind === 'command' && controls.some((control) => control.id === id && control.place === 'explore');
  const used = JSON.parse(engine.history()).findLast(isOwn)?.id;
  return panes.find((pane) => pane?.controls?.split(',').includes(used));
}

/**
 * The scenes of a run that ends at `end`.
 * @param {Entry[]} history
 * @returns {Scene[]}
 */
export function scenesOf(history, end, most = MOST) {
  /** @type {Scene[]} */
  let scenes = [];
  for (const entry of history) {
    if (scenes.at(-1)?.from === entry.at) scenes.at(-1).entries.push(entry);
    else scenes.push({ at: entry.at, from: entry.at, entries: [entry] });
  }
  while (scenes.length > most) joinNearest(scenes);
  const hasOutcome = scenes.at(-1)?.entries.at(-1).kind === 'event';
  if (!hasOutcome && scenes.length < most) scenes.push({ at: end, from: end, entries: [] });
  scenes = scenes.map((scene, i) => {
    const next = scenes[i + 1]?.from;
    return { ...scene, at: next === undefined ? end : rounded(scene.at + Math.min(LATER, (next - scene.at) / 2)) };
  });
  if (scenes.length < LEAST) scenes.unshift({ at: -1, from: -1, entries: [] });
  while (scenes.length < LEAST) divideLongest(scenes);
  return scenes;
}

/**
 * Joins the two scenes that are closest in time. Events join the scene before them first; commands do so only
 * when no event is left.
 */
function joinNearest(scenes) {
  const begins = ({ entries }) => entries[0].kind === 'command';
  const distances = scenes.slice(1).map((scene, i) => scene.from - scenes[i].at + (begins(scene) ? 1e6 : 0));
  const i = distances.indexOf(Math.min(...distances));
  const [one, next] = scenes.splice(i, 2);
  scenes.splice(i, 0, { ...next, from: one.from, entries: [...one.entries, ...next.entries] });
}

/** Adds a scene in the longest time without one. */
function divideLongest(scenes) {
  const shown = scenes.map(({ at }) => Math.max(0, at));
  const distances = scenes.slice(1).map(({ from }, i) => from - shown[i]);
  const i = distances.indexOf(Math.max(...distances));
  const at = rounded((shown[i] + scenes[i + 1].from) / 2);
  scenes.splice(i + 1, 0, { at, from: at, entries: [] });
}

const rounded = (seconds) => Math.round(1000 * seconds) / 1000;

/** All commands, and the last events that are short enough together. */
function entriesInWords(entries) {
  const events = entries.filter(({ kind }) => kind === 'event');
  while (events.length > 1 && events.reduce((sum, { words }) => sum + words.length, 0) > LONGEST_TEXT) events.shift();
  const told = entries.filter((entry) => entry.kind === 'command' || events.includes(entry));
  return [...new Set(told.map((entry) => (entry.kind === 'command' ? deedInWords(entry) : `${escapeHtml(entry.words)}.`)))].join(' ');
}

/** In the words of an activity. */
function deedInWords({ id, value, words }) {
  const name = (label) => `<strong translate="no">${escapeHtml(label)}</strong>`;
  if (value === undefined) return `Press ${name(words)}.`;
  if (['drop', 'delay', 'duplicate'].includes(id)) return `${escapeHtml(words)}.`;
  const [, label, to] = /^(.*): (.*)$/.exec(words);
  return typeof value === 'boolean' ? `Switch ${to} ${name(label)}.` : `Set ${name(label)} to ${escapeHtml(to)}.`;
}

/** For a moment without entries in the history. */
function meanwhile(engine, news) {
  const [shortest] = [...news].sort((a, b) => a.length - b.length);
  const { count } = JSON.parse(engine.messages(0));
  return shortest ?? (count ? `Messages under way: ${count}.` : 'A moment later.');
}

const sentencesOf = (text) => text.split(/(?<=[.?…]) (?=[A-Z0-9])/);

/** The first sentences that are short enough together, but at least one. */
function fitting([first, ...more], longest) {
  let text = first;
  for (const sentence of more) {
    if (text.length + sentence.length < longest) text += ` ${sentence}`;
  }
  return text;
}

/** The scene, or Experiments. The settings between them have another colour, which shows at the picture's edge. */
function shown(engine, experiments = false) {
  const { width, height, data } = engine.picture(WIDTH, 1, false, true);
  const pixels = new Uint32Array(data.buffer, data.byteOffset, width * height);
  const edge = (y) => pixels[y * width];
  const isRegion = (y) => y < TITLE_HEIGHT + NEWS_HEIGHT || edge(y) === edge(0);
  let top = TITLE_HEIGHT;
  let bottom = top;
  const goDown = () => {
    while (bottom < height && isRegion(bottom)) ++bottom;
  };
  goDown();
  if (experiments) {
    while (bottom < height && !isRegion(bottom)) ++bottom;
    top = bottom;
    goDown();
    const isEmpty = (y) => pixels.subarray(y * width + 4, (y + 1) * width - 4).every((pixel) => pixel === edge(y));
    // The first questions are enough: cuts in the last gap that is not too far down.
    if (bottom - top > HIGHEST) {
      let gap = 0;
      for (bottom = top + HIGHEST; gap < GAP && bottom > top + GAP; --bottom) gap = isEmpty(bottom - 1) ? gap + 1 : 0;
      bottom = gap < GAP ? top + HIGHEST : bottom + GAP / 2;
    }
  }
  return { width, height: bottom - top, data: Buffer.from(data.buffer, data.byteOffset + 4 * width * top, 4 * width * (bottom - top)) };
}
