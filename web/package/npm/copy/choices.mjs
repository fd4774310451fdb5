// Combines the command's options with the choices of an earlier copy.

import { ALL_BUT_ANSWERS, EXTRAS, hasSim, SPECIFIED } from './select.mjs';

/**
 * @typedef {import('./arguments.mjs').Known} Known
 * @typedef {import('./arguments.mjs').Options} Options
 * @typedef {Pick<import('./select.mjs').Choices, 'sims' | 'languages' | 'extras'>} Selection
 */

const NOTHING = { sims: [], languages: [], extras: [] };

/** @param {string[]} names */
const withoutRepeats = (names) => (names.includes('all') ? ['all'] : [...new Set(names)]);

/** @type {(namesOf: (kind: keyof Selection) => string[]) => Selection} */
const selection = (namesOf) => ({
  sims: withoutRepeats(namesOf('sims')),
  languages: withoutRepeats(namesOf('languages')),
  extras: withoutRepeats(namesOf('extras')),
});

/** @type {(options: Options, earlier: Selection | undefined, known: Known) => Selection} */
export function choose(options, earlier, known) {
  const start = startingPoint(options, earlier);
  const added = byKind(options.add, known);
  const sum = selection((kind) => [...start[kind], ...options[kind], ...added[kind]]);
  if (!sum.sims.length)
    throw new Error(`${options.folder} has no sims yet; name the ones that you want, as in --sims=specified`);
  const chosen = without(sum, options.remove, known);
  if (!chosen.sims.length) throw new Error('that would leave no sims; to remove the whole copy, delete its folders');
  return chosen;
}

/** @type {(options: Options, earlier?: Selection) => Selection} */
function startingPoint({ sims, languages, extras, add, remove }, earlier) {
  if (sims.length) return { ...(earlier ?? NOTHING), sims: [] };
  if (earlier) return earlier;
  if (add.length || remove.length) return NOTHING;
  return languages.length || extras.length ? { ...NOTHING, sims: ['all'] } : ALL_BUT_ANSWERS;
}

/**
 * An earlier copy's choices, without the answer keys unless its author asked for them. A record of format 1 doesn't
 * say who did. But a copy that got them by default, or from a zip, began with every sim, language and extra.
 * @type {(earlier: import('./record.mjs').Copy) => Selection}
 */
export function intendedChoices({ choices, format }) {
  const { sims, languages, extras } = choices;
  const hadDefaultExtras = extras.slice(0, 2).join() === 'lessons,answers';
  const hasMostOfTheRest = sims.includes('all') || languages.includes('all') || sims.length > SPECIFIED.length;
  const gotDefaults = format === 1 && hadDefaultExtras && hasMostOfTheRest;
  if (!gotDefaults) return choices;
  return { sims, languages, extras: extras.filter((extra) => extra !== 'answers') };
}

/** @type {(names: string[], known: Known) => Selection} */
function byKind(names, known) {
  const allowed = { sims: ['all', 'specified', ...known.sims], languages: known.languages, extras: EXTRAS };
  return selection((kind) => names.filter((name) => allowed[kind].includes(name)));
}

/**
 * Spells out what "all", "specified" and "answers" include.
 * @type {(chosen: Selection, known: Known) => Selection}
 */
const expanded = ({ sims, languages, extras }, known) => ({
  sims: known.sims.filter((id) => hasSim(sims, id)).sort(),
  languages: known.languages.filter((tag) => tag !== 'en' && (languages.includes(tag) || languages.includes('all'))),
  extras: EXTRAS.filter((extra) => extras.includes(extra) || (extra === 'lessons' && extras.includes('answers'))),
});

/** Writes "specified" for the five, if all of them are there. @param {string[]} ids */
export const abbreviated = (ids) =>
  SPECIFIED.every((id) => ids.includes(id)) ? ['specified', ...ids.filter((id) => !SPECIFIED.includes(id))] : ids;

/** @type {(chosen: Selection, names: string[], known: Known) => Selection} */
function without(chosen, names, known) {
  if (names.includes('en')) throw new Error("English can't be removed, because the other languages fall back on it");
  const unwanted = byKind(names, known);
  unwanted.sims = expanded(unwanted, known).sims;
  if (names.includes('lessons')) unwanted.extras.push('answers');
  const present = expanded(chosen, known);
  return selection((kind) => {
    const rest = present[kind].filter((name) => !unwanted[kind].includes(name));
    // An untouched "all" has to stay, so that the next release adds its new sims.
    return rest.length === present[kind].length ? chosen[kind] : abbreviated(rest);
  });
}

/**
 * The sims, languages and extras that `one` has and `other` lacks.
 * @type {(one: Selection, other: Selection, known: Known) => string[]}
 */
export function difference(one, other, known) {
  /** @param {Selection} chosen */
  const namesIn = (chosen) => Object.values(expanded(chosen, known)).flat();
  return namesIn(one).filter((name) => !namesIn(other).includes(name));
}

/** The options that make these choices from scratch. @param {Selection} chosen */
export const optionsFor = ({ sims, languages, extras }) => [
  `--sims=${sims}`,
  ...(languages.length ? [`--languages=${languages}`] : []),
  ...extras.map((extra) => `--${extra}`),
];

/**
 * The options that bring back what `after` lacks. "all" has to come back as "all", which also covers the types and
 * whatever a later release adds.
 * @type {(before: Selection, after: Selection, known: Known) => string[]}
 */
export function optionsToRestore(before, after, known) {
  const lost = byKind(difference(before, after, known), known);
  /** @param {'sims' | 'languages'} kind */
  const lostAll = (kind) => before[kind].includes('all') && !after[kind].includes('all');
  const options = [];
  if (lostAll('sims')) lost.sims = ['all'];
  if (lostAll('languages')) {
    lost.languages = [];
    options.push('--languages=all');
  }
  const names = Object.values(lost).flat();
  return names.length ? [`--add=${names}`, ...options] : options;
}
