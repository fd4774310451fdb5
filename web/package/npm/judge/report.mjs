// What the `judge` command prints. Results go to stdout and progress to stderr, so that results can be piped.

/** @typedef {import('./command.mjs').Result} Result */

const LABELS = { passed: 'PASS', failed: 'FAIL', error: 'ERROR' };
const FAULTS = {
  loss: 'message loss',
  partition: 'partition',
  restart: 'restart',
  link: 'cut link',
  delay: 'late messages',
  skew: 'clock skew',
  crash: 'permanent crash',
};
const GOALS = { messagesPerOperation: 'messages per operation', medianMs: 'ms median', slowestMs: 'ms maximum' };

/** A verdict can quote a program's own text, which must not be able to move the cursor or fake a line. */
export const printable = (text) => text.replace(/[\p{Cc}\p{Zl}\p{Zp}]/gu, ' ');

/**
 * How results are printed: `start` first, then `row` for each result in order, then `end`. Each may be left out.
 * @typedef {{ start?: string, row?: (result: Result) => string, end?: (results: Result[]) => string }} Format
 */

/** @type {Record<'text' | 'json', Format>} */
export const FORMATS = {
  text: { row: formatResult, end: formatSummary },
  json: { end: (results) => JSON.stringify(results, null, 2) },
};

/** @param {Result} result */
function formatResult({ file, status, message, link, trace, warnings, search, solved }) {
  const details = [message];
  if (solved) details.push(`Faults tried: ${search.faults.map((kind) => FAULTS[kind]).join(', ')}.`);
  if (status === 'failed' && search.needed.length)
    details.push(`Faults needed: ${search.needed.map(({ kind, count }) => `${FAULTS[kind]} (${count})`).join(', ')}.`);
  details.push(...warnings.map((words) => `Warning: ${words}`));
  if (solved && !solved.meetsGoals) details.push(`Missed the performance goals: ${formatMeasurements(solved.goals)}.`);
  if (link) details.push(link);
  if (trace) details.push('', ...trace.split('\n'), '');
  return [`${LABELS[status].padEnd(6)}${file}`, ...details.map((line) => line && `      ${line}`)]
    .map(printable)
    .join('\n');
}

/** @param {{ id: string, value: number }[]} goals  Broadcast has two sets of goals for the same measurements. */
const formatMeasurements = (goals) =>
  [...new Set(goals.map(({ id, value }) => `${Number(value.toFixed(1))} ${GOALS[id] ?? id}`))].join(', ');

/** @param {Result[]} results */
function formatSummary(results) {
  const count = (status) => results.filter((result) => result.status === status).length;
  const errors = count('error') ? `, ${count('error')} could not be judged` : '';
  const caveat = count('passed') ? ' Passing is evidence of correctness, not proof.' : '';
  const [{ challenge, seed, seeds, version }] = results;
  const from = seeds > 1 ? `seeds ${seed} to ${seed + seeds - 1}` : `seed ${seed}`;
  const settings = `Challenge ${challenge}, ${from}, version ${version}.`;
  return `\n${count('passed')} passed, ${count('failed')} failed${errors}.${caveat}\n${settings}`;
}

/** @param {string[]} files */
export const formatSkipped = (files) =>
  [
    'Skipped as notes or libraries. To judge such a file, name it on the command line.',
    ...files.map((file) => `      ${printable(file)}`),
  ].join('\n');

/** In a terminal, this keeps one status line up to date. In a log, it prints a line for each finished file. */
export function startProgress(/** @type {number} */ total) {
  const { stderr } = process;
  /** The status of each file that is being judged, by its index. @type {Map<number, string>} */
  const running = new Map();
  let finished = 0;
  return {
    /** @type {(index: number, file: string, runs: number) => void} */
    update(index, file, runs) {
      if (!stderr.isTTY) return;
      running.set(index, `${printable(file)}: ${runs} runs`);
      const line = `[${finished}/${total}] ${[...running.values()].join(', ')}`;
      stderr.write(`\r${line.slice(0, (stderr.columns || 80) - 1)}\x1b[K`);
    },

    /** Clears the status line, to make room for the result. @type {(index: number, file: string, isQuiet: boolean) => void} */
    finish(index, file, isQuiet) {
      running.delete(index);
      finished++;
      if (stderr.isTTY) stderr.write('\r\x1b[K');
      else if (!isQuiet) stderr.write(`[${finished}/${total}] ${printable(file)}\n`);
    },
  };
}
