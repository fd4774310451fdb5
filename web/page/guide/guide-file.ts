// The format of a guide file, and the validation of an author's guide against its sim.

import { decodeText } from '../../common/decode.mjs';
import { parseJson, repeatedKeys } from '../../common/json.mjs';
import { checkFileSize } from '../../common/limits';
import english from './guide.texts.json';
import { lintNulls, lintStep } from './lint';
import type { Control, MicroSim, OwnGuide } from '../../microsim';
import type { MigrateSteps } from './migrate';
import type { Step } from './step';

type Unprefixed<Key> = Key extends `guide_${infer Name}` ? Name : never;

/** An author's file can override each of the guide's texts, except the one that shows until that file arrives. */
export type Word = Exclude<Unprefixed<keyof typeof english>, 'waits'>;
export const WORDS = Object.keys(english).flatMap((key) => (key === 'guide_waits' ? [] : key.replace('guide_', '')));

export interface GuideFile {
  steps: Step[];
  lang?: string;
  words?: Partial<Record<Word, string>>;
}

type Sim = Pick<MicroSim, 'controls' | 'state'>;

/** Throws if the value is invalid. `location` tells the author where it is, as in "step 2, until 1, path". */
type Validator = (value: unknown, location: string) => void;

/**
 * Reads an author's guide. Throws an Error that names the file, the step and what is allowed there. `warn` gets the
 * problems that don't keep the guide from opening. `migrate` updates the steps of a guide for an earlier release.
 */
export function readGuide(
  { file, bytes, text, error }: Pick<OwnGuide, 'file' | 'bytes' | 'text' | 'error'>,
  sim: Sim,
  warn: (warning: string) => void = console.warn,
  migrate: MigrateSteps = (steps) => steps,
): GuideFile {
  try {
    checkFileSize((bytes ?? new TextEncoder().encode(text)).length);
    const source = bytes ? decodeText(bytes) : { text, problem: '' };
    if (source.text === undefined) throw new Error(`it couldn’t be fetched (${error})`);
    const parsed = parseJson(source.text);
    const guide = (Array.isArray(parsed) ? { steps: parsed } : parsed) as GuideFile;
    const words = object({}, Object.fromEntries(WORDS.map((key) => [key, nonEmptyString])));
    object({ steps: list(stepValidator, 1, 'step') }, { lang: nonEmptyString, words })(guide, 'the file');
    const [state, controls] = [sim.state(), sim.controls()];
    const outdated: string[] = [];
    const steps = migrate(guide.steps, (problem) => outdated.push(problem));
    for (const [i, step] of steps.entries()) checkControls(guide.steps[i]!, step, controls, `step ${i + 1}, play`);
    const problems = [
      ...outdated,
      ...(source.problem ? [`the file ${source.problem}; save it as UTF-8`] : []),
      ...repeatedKeys(source.text).map(
        ({ key, line }) => `"${key}" appears again on line ${line}; only the last one counts`,
      ),
      ...steps.flatMap((step, i) => lintStep(step, state, `step ${i + 1}`)),
      ...steps.flatMap((step, i) => lintNulls(step, state, controls, `step ${i + 1}`)),
    ];
    for (const problem of problems) warn(`In the guide ${file}, ${problem}.`);
    return { ...guide, steps };
  } catch (cause) {
    const { message } = cause as Error;
    throw new Error(
      `The guide ${file} can’t be used: ${cause instanceof SyntaxError ? `it isn’t valid JSON (${message})` : message}.`,
    );
  }
}

const stepValidator: Validator = (step, location) => {
  const outcome = object({ path: nonEmptyString }, { where: condition });
  const predict = object(
    { question: nonEmptyString, outcome },
    { answers: list(object({ label: nonEmptyString, is: primitive }), 2) },
  );
  object(
    {
      text: nonEmptyString,
      do: nonEmptyString,
      play: list(commandValidator),
      until: list(condition),
      // biome-ignore lint/suspicious/noThenProperty: the file format defines this name, and the object is never awaited
      then: nonEmptyString,
    },
    { predict },
  )(step, location);
};

const commandValidator: Validator = (command, location) => {
  const [verb, seconds] = Array.isArray(command) ? command : [];
  const isWellFormed =
    ['press', 'set', 'advance'].includes(verb) && (command as unknown[]).length === (verb === 'set' ? 3 : 2);
  ensure(isWellFormed, command, location, '["press", control], ["set", control, value] or ["advance", seconds]');
  if (verb !== 'advance') return;
  ensure(
    typeof seconds === 'number' && seconds >= 0,
    seconds,
    `${location}, the time`,
    'a number of seconds, 0 or more',
  );
};

/** Checks the commands that an author wrote against the controls, except those that a migration has replaced. */
function checkControls(written: Step, migrated: Step, controls: Control[], location: string): void {
  const kept = new Set(migrated.play);
  for (const [i, command] of written.play.entries()) {
    const [verb, id, value] = command;
    if (verb === 'advance' || !kept.has(command)) continue;
    const candidates = controls.filter(({ kind }) => (kind === 'button') === (verb === 'press'));
    const control = candidates.find((each) => each.id === id);
    ensure(control, id, `${location} ${i + 1}, the control`, `one of ${candidates.map((each) => each.id).join(', ')}`);
    // Ranges and options change during a run, so the sim checks those when the step is played.
    const type = typeof control!.value;
    ensure(typeof value === type, value, `${location} ${i + 1}, the value`, `a ${type}`);
  }
}

const condition: Validator = (value, location) => {
  const comparisons = { is: primitive, isNot: primitive, atLeast: number, atMost: number };
  object({ path: nonEmptyString }, { where: condition, ...comparisons })(value, location);
  const names = Object.keys(comparisons);
  if (!names.some((name) => name in (value as object))) throw new Error(`${location} needs one of ${names.join(', ')}`);
};

/** Creates a validator for an object that has all the required members and no unknown ones. */
const object =
  (required: Record<string, Validator>, optional: Record<string, Validator> = {}): Validator =>
  (value, location) => {
    const checks = new Map(Object.entries({ ...required, ...optional }));
    const names = [...checks.keys()].join(', ');
    ensure(value && typeof value === 'object' && !Array.isArray(value), value, location, `an object with ${names}`);
    for (const [name, member] of Object.entries(value as object)) {
      if (!checks.has(name)) throw new Error(`${location} has the unknown key "${name}"; expected ${names}`);
      checks.get(name)!(member, `${location}, ${name}`);
    }
    for (const name of Object.keys(required))
      if (!(name in (value as object))) throw new Error(`${location} is missing "${name}"`);
  };

/** Creates a validator for an array. With `entryName`, errors refer to an entry as, say, "step 2". */
const list =
  (check: Validator, minLength = 1, entryName?: string): Validator =>
  (value, location) => {
    ensure(
      Array.isArray(value) && value.length >= minLength,
      value,
      location,
      `a list of ${minLength} or more entries`,
    );
    (value as unknown[]).forEach((entry, i) => check(entry, `${entryName ?? location} ${i + 1}`));
  };

const nonEmptyString: Validator = (value, location) =>
  ensure(typeof value === 'string' && value.trim(), value, location, 'a string that isn’t empty');
const number: Validator = (value, location) => ensure(typeof value === 'number', value, location, 'a number');
const primitive: Validator = (value, location) =>
  ensure(value === null || typeof value !== 'object', value, location, 'a string, a number, true, false or null');

function ensure(isValid: unknown, value: unknown, location: string, allowed: string): void {
  if (!isValid)
    throw new Error(`${location} is ${JSON.stringify(value).replace(/^(.{60}).+/, '$1…')}; expected ${allowed}`);
}
