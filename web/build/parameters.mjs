// Every control of a sim with its id, and the other parameters of its address, as tables for its lesson.

import { folded, table } from './markdown.mjs';

const CONTROL_HEADINGS = ['Id', 'Control', 'Values', 'Default'];
const HEADINGS = ['Parameter', 'What it sets', 'Values', 'Without it'];

export const OF_EVERY_SIM = [
  ['`seed`', 'the random numbers: the same seed gives the same run', 'a whole number', '`1`'],
  ['`theme`', 'light or dark', '`auto`, `light`, `dark`', '`auto`'],
  ['`guide`', 'whether the guide stands in place of the sim’s sentence', '`1`, `0`', '`0`'],
  ['`timeline`', 'whether the timeline is shown', '`1`, `0`', '`1`'],
  ['`paused`', 'whether the clock waits until a person presses Play', '`1`, `0`', '`0`'],
  ['`scale`', 'how large everything is drawn; outside a frame the sim fits its window', 'a number from 1 to 2', '`1` in a frame'],
  ['`only`', 'which controls a person sees: the first ones that a beginner needs, or the named ones; links can use all', '`first`, `add-node,reset`', 'all'],
  ['`renderer`', '`none` shows the sim in words, without its picture; the other values draw it', '`auto`, `webgl`, `software`, `none`', '`auto`'],
  ['`do` and `at`', 'a run: its commands with their times in seconds, and the second at which it stops', '“Links and picture” in the sim makes such links', 'nothing is done'],
  ['`link-version`', 'the version of a link; the links that a sim makes have it', '`2`', 'a run has the defaults of 0.3.0'],
  ['`play`', 'whether that run plays from its beginning', '`1`, `0`', '`0`'],
];

/** The places whose controls have a folded table of their own. */
const FOLDED = { explore: 'Controls of Experiments', timeline: 'Controls of the timeline' };

/**
 * Markdown: the controls of the main view, then, folded, the other controls and the parameters of every sim.
 * @param {import('../microsim').Control[]} controls
 */
export function parameterTables(controls) {
  const row = (control) => [`\`${control.id}\``, control.label, valuesOf(control), (control.value ?? '') === '' ? '–' : `\`${control.value}\``];
  const tableOf = (some) => table(CONTROL_HEADINGS, some.map(row));
  return [
    tableOf(controls.filter(({ place }) => !(place in FOLDED))),
    ...Object.entries(FOLDED).flatMap(([place, summary]) => {
      const there = controls.filter((control) => control.place === place);
      return there.length ? [folded(summary, tableOf(there))] : [];
    }),
    folded('Parameters that every sim has', table(HEADINGS, OF_EVERY_SIM)),
  ].join('\n\n');
}

function valuesOf({ kind, min, max, step, options }) {
  if (kind === 'button') return 'a button';
  if (options?.length === 0 || (kind === 'slider' && min === max)) return 'they depend on the moment';
  if (kind === 'toggle') return '`true`, `false`';
  if (kind === 'choice') return options.map((option) => `\`${option}\``).join(', ');
  return `${min} to ${max}${step === 1 ? '' : ` in steps of ${step}`}`;
}
