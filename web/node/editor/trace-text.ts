// The Trace tab as plain text, which the terminal judge prints for a teacher to paste into feedback. Like the rest of
// what it prints, this is in English.

import { displayText } from '../runtime/output';
import { say } from '../words';
import type { Trace } from '../../module/engine';
import { bodyText, parse, withStateChanges, type TraceEvent } from './trace-rows';

/** A run that couldn't be shrunk may have thousands of events. The last ones lead to the failure. */
const MAX_ROWS = 200;
/** A program that prints more than this would bury the events. */
const MAX_PRINTED_LINES = 5;
const MAX_VALUE_LENGTH = 120;
/** An object with more fields than this is a table of data, and is shortened like a list. */
const MAX_FIELDS = 12;
/** The fields in which clients send and receive data. */
const VALUE_FIELDS = /^(value|to|message|delta|id|echo)$/;

/** A change of a log or a store is worth its space only next to the message that caused it. */
const isBulky = ({ changes }: TraceEvent) => !!changes?.every(({ value }) => /^[[{]/.test(value));

/** Shortens long values, but keeps those from the requests and replies that the verdict rests on. */
class Abridger {
  /** Each is a field's name and its value as JSON. */
  private readonly blamed: [string, string][];

  constructor(events: TraceEvent[]) {
    this.blamed = events
      .filter(({ blamed, type }) => blamed && type)
      .flatMap(({ text }) => Object.entries(parse(text) ?? {}))
      .filter(([name]) => VALUE_FIELDS.test(name))
      .map(([name, value]) => [name, JSON.stringify(value)]);
  }

  /** Keeps the part around a value that matters, or else the start. */
  text(text: string): string {
    if (text.length <= MAX_VALUE_LENGTH) return text;
    const needles = [
      ...this.blamed.map(([name, json]) => `${name}: ${json}`),
      ...this.blamed.map(([, json]) => json.replaceAll('"', '')),
    ];
    const places = needles.map((needle) => text.search(`(?<!\\w)${needle.replace(/[^\w ]/g, '\\$&')}(?!\\w)`));
    const from = Math.max(0, (places.find((place) => place >= 0) ?? 0) - MAX_VALUE_LENGTH / 2);
    const to = from + MAX_VALUE_LENGTH;
    return `${from ? '…' : ''}${text.slice(from, to)}${to < text.length ? '…' : ''}`;
  }

  /** Keeps every field of the message. A long list keeps its last item and those that matter. */
  body(json: string): string {
    const body = parse(json);
    return body ? bodyText(JSON.stringify(this.data(body, true))).replace(/'…'|…: '…'/g, '…') : this.text(json);
  }

  private data(value: unknown, isBody = false): unknown {
    if (typeof value === 'string') return this.text(value);
    if (!value || typeof value !== 'object' || JSON.stringify(value).length <= MAX_VALUE_LENGTH) return value;
    const entries = Object.entries(value);
    const keepsAll = isBody || (!Array.isArray(value) && entries.length <= MAX_FIELDS);
    const kept = entries
      .map(([name, item], i) =>
        keepsAll || i === entries.length - 1 || this.matters(item) ? [name, this.data(item)] : ['…', '…'],
      )
      .filter(([name], i, all) => name !== '…' || all[i - 1]?.[0] !== '…');
    return Array.isArray(value) ? kept.map(([, item]) => item) : Object.fromEntries(kept);
  }

  private matters(item: unknown): boolean {
    const json = JSON.stringify(item);
    return this.blamed.some(
      ([name, value]) => json === value || [',', '}'].some((end) => json.includes(`"${name}":${value}${end}`)),
    );
  }
}

function detailOf({ kind, text, line = 0, changes = [], blamed }: TraceEvent, abridger: Abridger): string {
  if (kind === 'output') return `printed: ${abridger.text(displayText(line, text).replace(/(?<!\s)\s*\n\s*/g, ' '))}`;
  if (kind === 'state')
    return changes
      .map(({ name, old, value }) => `${name}: ${old ? `${abridger.text(old)} → ` : ''}${abridger.text(value)}`)
      .join(', ');
  if (!['message', 'request', 'reply'].includes(kind)) return text;
  return blamed ? bodyText(text) : abridger.body(text);
}

export function traceText({ report, events }: Trace): string {
  const abridger = new Abridger(events);
  const untilVerdict = events.slice(0, events.findIndex(({ kind }) => kind === 'verdict') + 1);
  const printed = untilVerdict.filter(({ kind }) => kind === 'output').length;
  const foldsOutput = printed > MAX_PRINTED_LINES;
  const rows: string[] = [];
  let [folded, followsFolded] = [0, false];
  for (const event of withStateChanges(untilVerdict)) {
    const { kind, blamed, atMs, who, type, note } = event;
    if (event.unrelated && !blamed) {
      folded++;
      followsFolded = true;
      continue;
    }
    if ((kind === 'output' && foldsOutput) || (followsFolded && isBulky(event))) continue;
    followsFolded = false;
    const mark = blamed ? '>' : kind === 'fault' ? '!' : ' ';
    const parts = [who, type, note, detailOf(event, abridger)].filter(Boolean);
    rows.push(`${mark} ${say('atMs', { ms: atMs }).padStart(9)}  ${parts.join('  ')}`);
  }
  const notes = report?.notes.map((note) => note.replaceAll('**', '')) ?? [];
  const leftOut = [folded && say('unrelatedMessages', { count: folded }), foldsOutput && 'what the nodes printed'];
  notes.push('A > marks what the verdict rests on, and a ! marks a fault.');
  if (folded || foldsOutput)
    notes.push(`Left out here, but shown by the link: ${leftOut.filter(Boolean).join(' and ')}.`);
  const early = rows.slice(0, -MAX_ROWS);
  const marked = early.length ? [...early.filter((row) => row[0] !== ' '), '…'] : [];
  return [...notes, '', ...marked, ...rows.slice(-MAX_ROWS)].join('\n');
}
