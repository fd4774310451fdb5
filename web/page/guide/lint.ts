// Finds conditions in an author's guide that are well-formed but can never be met, so that their step would never end.
// It has only the sim's initial state to go by, in which some members are still missing or null.

import { coerceLike, type Condition, splitPath, type Primitive, read } from './conditions';
import type { Control } from '../../microsim';
import type { Step } from './step';

/** Returns a description of each problem in a step. `location` names the step for the author. */
export function lintStep({ until, predict }: Step, state: object, location: string): string[] {
  const problems = until.flatMap((condition, i) => lintCondition(condition, state, `${location}, until ${i + 1}`));
  if (!predict) return problems;
  const { outcome, answers } = predict;
  const value = read(state, outcome);
  const where = `${location}, predict`;
  const ofAnswers = answers?.flatMap(({ is }, i) => lintValue(value, is, `${where}, answers ${i + 1}`));
  problems.push(...lintCondition(outcome, state, `${where}, outcome`));
  return [...problems, ...(ofAnswers ?? lintNumber(value, `${where}, outcome`))];
}

/** Finds conditions that wait for null in a setting, a flag, a list or a count. Other values may become null later. */
export function lintNulls({ until }: Step, state: object, controls: Control[], location: string): string[] {
  const settings = controls.filter(({ kind }) => kind !== 'button');
  return until.flatMap((condition, i) => {
    const { path, where, is } = condition;
    const value = read(state, condition);
    if (value == null || is === undefined || coerceLike(value, is) !== null) return [];
    const isSetting = settings.some((control) => normalize(control.id) === normalize(path) && control.value === value);
    const isCount = where || path.endsWith('.length');
    const isNeverNull = isSetting || isCount || typeof value === 'boolean' || Array.isArray(value);
    return isNeverNull
      ? `${location}, until ${i + 1}: the value is ${describeType(value)}, so it never equals null`
      : [];
  });
}

function lintCondition(condition: Condition, state: unknown, location: string): string[] {
  const { path, where, is, isNot, atLeast, atMost } = condition;
  const problems = lintPath(path, state, `${location}, path`);
  const target = read(state, { path });
  if (where && Array.isArray(target)) problems.push(...lintCondition(where, target[0], `${location}, where`));
  else if (where && target != null)
    problems.push(`${location}: "where" needs a list, but "${path}" is ${describeType(target)}`);
  const value = read(state, condition);
  for (const expected of [is, isNot])
    if (expected !== undefined) problems.push(...lintValue(value, expected, location));
  if (atLeast !== undefined || atMost !== undefined) problems.push(...lintNumber(value, location));
  if ((atLeast ?? -Infinity) > (atMost ?? Infinity))
    problems.push(`${location}: no number is at least ${atLeast} and at most ${atMost}`);
  return problems;
}

function lintPath(path: string, state: unknown, location: string): string[] {
  let parent = state;
  for (const key of splitPath(path)) {
    if (parent == null) break;
    const value = (parent as Record<string, unknown>)[key];
    if (value === undefined) {
      const isList = Array.isArray(parent);
      if (isList && /^\d+$/.test(key)) break; // the list may grow
      if (isList || typeof parent !== 'object') return [`${location}: ${describeType(parent)} has no "${key}"`];
      const keys = Object.keys(parent);
      const similar = keys.find((each) => normalize(each) === normalize(key));
      if (similar) return [`${location}: the state has no "${key}", but it has "${similar}"`];
      // The member may appear later in the run, so only log this instead of showing learners a notice.
      console.warn(`In the guide, ${location}: the state has no "${key}" so far, only ${keys.join(', ')}.`);
    }
    parent = value;
  }
  return [];
}

function lintValue(value: unknown, expected: Primitive, location: string): string[] {
  const wanted = coerceLike(value, expected);
  if (value == null || wanted === null || value === wanted) return [];
  const neverEquals = `${location}: the value is ${describeType(value)}, so it never equals ${JSON.stringify(expected)}`;
  if (typeof value !== typeof wanted) return [neverEquals + listHint(value)];
  const isMisspelled = typeof value === 'string' && normalize(value) === normalize(`${wanted}`);
  return isMisspelled ? [`${location}: the state spells "${wanted}" as "${value}"`] : [];
}

const lintNumber = (value: unknown, location: string): string[] =>
  value != null && (typeof value === 'object' || Number.isNaN(Number(value)))
    ? [`${location}: the value is ${describeType(value)}, not a number${listHint(value)}`]
    : [];

const listHint = (value: unknown): string => (Array.isArray(value) ? '; add ".length" to count its entries' : '');

const normalize = (name: string): string => name.toLowerCase().replace(/[\s_-]/g, '');

const TYPE_DESCRIPTIONS: Record<string, string> = { number: 'a number', string: 'text', boolean: 'true or false' };

const describeType = (value: unknown): string =>
  Array.isArray(value) ? 'a list' : (TYPE_DESCRIPTIONS[typeof value] ?? 'an object');
