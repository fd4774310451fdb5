// Describes what each node has in `node.disk` and has passed to `node.show()`, as JSON for the page to display. It runs
// none of the program's code (values.ts).

import { HeapObject, type Value } from './values';
import { enumerableProperties, inspect } from './inspect';

/** The most that the core accepts for one state. */
export const MAX_STATE_BYTES = 2000;
/** How many items of each collection to keep. If the result is too long, the next number is tried. */
const ITEM_LIMITS = [24, 12, 6, 3, 1];
const MAX_DEPTH = 6;
const MAX_STRING_LENGTH = 80;
const MORE = '…';

const encoder = new TextEncoder();

export class NodeStates {
  private readonly previous = new Map<string, string>();

  /** Returns `{"disk":…,"shown":…}`, unless it's the same as last time. `globals` is the node's global object. */
  readIfChanged(nodeId: string, globals: HeapObject): string | undefined {
    const node = globals.get('node');
    if (!(node instanceof HeapObject)) return undefined; // The program uses the name for something else.
    const shown = toJson(node.get('shown'), MAX_STATE_BYTES / 2);
    const room = MAX_STATE_BYTES - byteLength(`{"disk":,"shown":${shown}}`);
    const json = `{"disk":${toJson(node.get('disk'), room)},"shown":${shown}}`;
    if (json === this.previous.get(nodeId)) return undefined;
    this.previous.set(nodeId, json);
    return json;
  }
}

const byteLength = (text: string) => (/[^ -~]/.test(text) ? encoder.encode(text).length : text.length);

function toJson(value: Value, maxBytes: number): string {
  for (const maxItems of ITEM_LIMITS) {
    const json = abbreviate(value, maxItems, maxBytes);
    if (byteLength(json) <= maxBytes) return json;
  }
  return JSON.stringify(MORE);
}

/** Writes a Set as an array and a Map as an object. A long array keeps its last items, which are the newest in a log. */
function abbreviate(root: Value, maxItems: number, maxBytes: number): string {
  /** Counts down, so that a huge value is abandoned early. */
  let room = maxBytes;

  /** `path` has the addresses of the enclosing objects. */
  function write(value: Value, path: number[]): string {
    if (room-- < 0) return 'null';
    if (!(value instanceof HeapObject)) return primitive(value);
    if (path.length === MAX_DEPTH || path.includes(value.address)) return primitive(MORE);
    const inner = [...path, value.address];
    const { kind } = value;
    if (kind === 'Set') return list(keys(value), value.size, inner);
    if (kind === 'Map') return object(value.entries(), inner);
    if (kind === 'Array' && value.get('length') === value.elementCount)
      return list(value.elements(), value.elementCount, inner);
    // An array with holes shows its indexes.
    return kind === 'Object' || kind === 'Array' ? object(properties(value), inner) : primitive(inspect(value, 0));
  }

  function primitive(value: Exclude<Value, HeapObject>): string {
    if (value === undefined || value === null) return 'null';
    if (typeof value === 'boolean' || Number.isFinite(value)) return String(value);
    const text = String(value);
    room -= Math.min(text.length, MAX_STRING_LENGTH);
    return JSON.stringify(text.length > MAX_STRING_LENGTH ? text.slice(0, MAX_STRING_LENGTH) + MORE : text);
  }

  function list(items: Iterable<Value>, count: number, path: number[]): string {
    const skipped = Math.max(0, count - maxItems);
    const parts = skipped ? [`"${MORE} +${skipped}"`] : [];
    let index = 0;
    for (const item of items) if (index++ >= skipped) parts.push(write(item, path));
    return `[${parts}]`;
  }

  function object(entries: [Value, Value][], path: number[]): string {
    // The fields of a record matter more than the items of a list, so keep more of them.
    const parts = entries
      .slice(0, maxItems + 6)
      .map(([key, member]) => `${primitive(typeof key === 'string' ? key : inspect(key, 0))}:${write(member, path)}`);
    if (entries.length > parts.length) parts.push(`"${MORE}":"+${entries.length - parts.length}"`);
    return `{${parts}}`;
  }

  return write(root, []);
}

const keys = (set: HeapObject): Value[] => set.entries().map(([key]) => key);

const properties = (object: HeapObject): [Value, Value][] =>
  enumerableProperties(object).map(({ key, value, accessor }) => [key, accessor ? `[${accessor}]` : value]);
