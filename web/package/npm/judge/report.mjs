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

/** Excel spills a cell of over 32,767 characters into the next row. */
const MAX_CELL_LENGTH = 32_000;

/** A verdict can quote a program's own text, which must not be able to move the cursor or fake a line. */
const printable = (text) => text.replace(/[\p{Cc}\p{Zl}\p{Zp}]/gu, ' ');

/**
 * How results are printed: `start` first, then `row` for each result in order, then `end`. Each may be left out.
 * @typedef {{ start?: string, row?: (result: Result) => string, end?: (results: Result[]) => string }} Format
 */

/** @type {Record<string, (result: Result) => unknown>} */
const CSV_COLUMNS = {
  file: ({ file }) => file,
  status: ({ status }) => status,
  inconclusive: ({ inconclusive }) => inconclusive,
  message: ({ message }) => message,
  runs: ({ search }) => search?.runs,
  cutShort: ({ search }) => search?.cutShort,
  meetsGoals: ({ solved }) => solved?.meetsGoals,
  challenge: ({ challenge }) => challenge,
  rules: ({ rules }) => rules,
  seed: ({ seed }) => seed,
  version: ({ version }) => version,
  link: ({ link }) => link,
  trace: ({ trace }) => trace,
  warnings: ({ warnings }) => warnings.join(' '),
  submission: ({ submission }) => submission,
  seeds: ({ seeds }) => seeds,
};

/** @type {Record<'text' | 'json' | 'csv', Format>} */
export const FORMATS = {
  text: { row: formatResult, end: formatSummary },
  json: { end: (results) => JSON.stringify(results, null, 2) },
  csv: {
    // Without a byte order mark, Excel reads UTF-8 in the system's old encoding.
    start: `\ufeff${Object.keys(CSV_COLUMNS).join()}`,
    row: (result) =>
      Object.entries(CSV_COLUMNS)
        .map(([name, cellOf]) => {
          const text = String(cellOf(result) ?? '');
          return csvCell(name === 'trace' ? text.split('\n').map(printable).join('\n') : printable(text));
        })
        .join(),
  },
};

/** @param {string} text */
function csvCell(text) {
  // Students choose their file names and error messages, and a spreadsheet would run a cell that looks like a formula.
  // Where its separator is a semicolon, it ignores our quotes and starts a cell at every semicolon and line break. A
  // quote in that place would swallow the rows that follow.
  const safe = (text.length > MAX_CELL_LENGTH ? `…${text.slice(-MAX_CELL_LENGTH)}` : text).replace(
    /(?<=^|[;\n])(?=[\s"]*[=+@＝＋＠－-])|(?<=[;\n])(?= *("|$))/g,
    "'",
  );
  return /[",;\n]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}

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
  const [{ challenge, rules, seed, seeds, version }] = results;
  const from = seeds > 1 ? `seeds ${seed} to ${seed + seeds - 1}` : `seed ${seed}`;
  const settings = `Challenge ${challenge}, rules ${rules}, ${from}, version ${version}.`;
  return `\n${count('passed')} passed, ${count('failed')} failed${errors}.${caveat}\n${settings}`;
}

/** @param {string[]} files */
export const formatSkipped = (files) =>
  [
    'Skipped as notes or libraries. To judge such a file, name it on the command line.',
    ...files.map((file) => `      ${printable(file)}`),
  ].join('\n');

/** In a terminal, this keeps one status line up to date. In a log, it prints a line for each finished file. */
export class Progress {
  /** The status of each file that is being judged, by its index. @type {Map<number, string>} */
  #running = new Map();
  #finished = 0;
  #total;

  /** @param {number} total */
  constructor(total) {
    this.#total = total;
  }

  /** @type {(index: number, file: string, runs: number) => void} */
  update(index, file, runs) {
    if (!process.stderr.isTTY) return;
    this.#running.set(index, `${printable(file)}: ${runs} runs`);
    const line = `[${this.#finished}/${this.#total}] ${[...this.#running.values()].join(', ')}`;
    process.stderr.write(`\r${line.slice(0, (process.stderr.columns || 80) - 1)}\x1b[K`);
  }

  /** Also clears the status line, to make room for the result. @type {(index: number, file: string) => void} */
  finish(index, file) {
    this.#running.delete(index);
    this.#finished++;
    this.clear();
    if (!process.stderr.isTTY) process.stderr.write(`[${this.#finished}/${this.#total}] ${printable(file)}\n`);
  }

  clear() {
    if (process.stderr.isTTY) process.stderr.write('\r\x1b[K');
  }
}
