// Turns the events of a run into the rows of the Trace tab. sims/write_a_node/narrator/trace.cpp writes the data.

import { attempt } from '../../common/attempt.mjs';
import { element } from '../../common/element';
import type { TraceEvent as EngineEvent } from '../../module/engine';
import { displayText } from '../runtime/output';
import { say } from '../words';

interface Change {
  name: string;
  old?: string;
  value: string;
}

export interface TraceEvent extends EngineEvent {
  /** See withStateChanges(). */
  changes?: Change[];
}

/** With more nodes than this, the lanes would leave no room for the text. */
export const MAX_LANES = 7;

const PROTOCOL_FIELDS = ['type', 'msg_id', 'in_reply_to'];

type Fields = Record<string, unknown>;
const isFields = (value: unknown): value is Fields => !!value && typeof value === 'object' && !Array.isArray(value);

/** Formats JSON data as JavaScript source, without the protocol's message ids. */
function compact(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(compact).join(', ')}]`;
  if (!isFields(value)) return typeof value === 'string' ? `'${value}'` : `${value}`;
  const fields = Object.entries(value).filter(([name]) => name !== 'msg_id');
  return `{${fields.map(([name, each]) => `${name}: ${compact(each)}`).join(', ')}}`;
}

/** Undefined for a long body, which is cut off. */
export const parse = (json: string): unknown => attempt(() => JSON.parse(json));

export function bodyText(json: string): string {
  const body = parse(json);
  if (!isFields(body)) return json;
  const fields = Object.entries(body).filter(([name]) => !PROTOCOL_FIELDS.includes(name));
  return fields.map(([name, value]) => `${name}: ${compact(value)}`).join(', ');
}

/** Describes how one field changed. For an array, such as a log, it lists only the items that differ. */
function changesOf(name: string, old: unknown, value: unknown): Change[] {
  const [before, after] = [compact(old), compact(value)];
  if (old === undefined) return [{ name, value: after }];
  if (before === after) return [];
  if (before.length + after.length < 32) return [{ name, old: before, value: after }];
  // A long array starts with a note of how many items were left out, which shifts the indexes.
  if (!Array.isArray(old) || !Array.isArray(value) || `${old[0]}${value[0]}`.includes('…'))
    return [{ name, value: after }];
  return Array.from({ length: Math.max(old.length, value.length) }, (_, i) => ({
    name: `${name}[${i}]`,
    ...(i < old.length && { old: compact(old[i]) }),
    value: i < value.length ? compact(value[i]) : say('removed'),
  })).filter((change) => change.old !== change.value);
}

/** Adds to each state event what changed, and drops those that changed nothing. `latest` has each node's fields so far. */
export function withStateChanges(
  events: TraceEvent[],
  latest = new Map<unknown, Map<string, unknown>>(),
): TraceEvent[] {
  return events.flatMap((event) => {
    if (event.kind !== 'state') return [event];
    const state = parse(event.text);
    const [shown = {}, disk = {}] = ['shown', 'disk'].map((part) =>
      isFields(state) && isFields(state[part]) ? state[part] : undefined,
    );
    const onlyOnDisk = Object.entries(disk).filter(
      ([name, value]) => !(name in shown) || compact(shown[name]) !== compact(value),
    );
    const fields = new Map([
      ...Object.entries(shown),
      ...onlyOnDisk.map(([name, value]) => [`disk.${name}`, value] as const),
    ]);
    const changes = [...fields].flatMap(([name, value]) => changesOf(name, latest.get(event.node)?.get(name), value));
    latest.set(event.node, fields);
    return changes.length ? [{ ...event, changes }] : [];
  });
}

/** A slice of a sequence diagram: an arrow between two nodes' lanes, or a symbol on one. */
function lanesOf({ kind, node, from = node }: TraceEvent): HTMLElement {
  const lanes = element('span', { className: 'lanes', ariaHidden: 'true' });
  if (from === undefined) return lanes;
  const to = node ?? from;
  const symbol = element('i', { className: to > from ? 'arrow' : to < from ? 'arrow back' : `spot ${kind}` });
  symbol.style.setProperty('--first', `${Math.min(from, to)}`);
  symbol.style.setProperty('--span', `${Math.abs(to - from)}`);
  lanes.append(symbol);
  return lanes;
}

function detailOf({ kind, text, line = 0, changes = [] }: TraceEvent): HTMLElement | string {
  if (kind === 'output')
    return element(
      'samp',
      { translate: false, className: /^ *[┌│├└]/.test(text) ? 'table-row' : '' },
      displayText(line, text),
    );
  if (kind === 'state') {
    const parts = changes.flatMap(({ name, old, value }, i) => [
      `${i ? ', ' : ''}${name}: ${old ? `${old} → ` : ''}`,
      element('span', { className: 'new-value' }, value),
    ]);
    return element('code', { translate: false }, ...parts);
  }
  return ['message', 'request', 'reply'].includes(kind) ? element('code', { translate: false }, bodyText(text)) : text;
}

/** `originMs` is where the run starts on the timeline, so that the two show the same times. */
export function rowOf(event: TraceEvent, originMs: number): HTMLLIElement {
  const { atMs, kind, who, type, color, note } = event;
  const flags = (['lost', 'unrelated', 'blamed'] as const).filter((flag) => event[flag]);
  // A list of objects, such as log entries, is what matters most in a message, so its row may wrap.
  const records = kind === 'message' && event.text.includes('[{') ? 'has-records' : '';
  return element(
    'li',
    { className: [`is-${kind}`, color ? `hue-${color}` : '', records, ...flags].join(' ') },
    element('time', {}, say('atMs', { ms: originMs + atMs })),
    lanesOf(event),
    element(
      'span',
      { className: 'what' },
      ...(who ? [element('span', { className: 'who' }, who), ' '] : []),
      ...(type ? [element('b', { translate: false }, type), ' '] : []),
      ...(note ? [element('em', {}, note), ' '] : []),
      detailOf(event),
    ),
  );
}

/** Stands for a run of unrelated messages. */
export const foldedRow = (count: number): HTMLLIElement =>
  element(
    'li',
    { className: 'folded' },
    element('time'),
    element('span', { className: 'lanes' }),
    element('span', { className: 'what' }, say('unrelatedMessages', { count })),
  );
