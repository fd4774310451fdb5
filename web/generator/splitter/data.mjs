// Works out which static data (strings, tables and whatever they point to) a set of the module's functions needs.

import { decodeString } from './wat.mjs';

const WORD_BYTES = 4;
const SEGMENT_OVERHEAD = 8; // the overhead of a new data segment, in bytes
const GLOSSARY_TABLE = /\d(glossary_entries|spellings)E/;
const FONT = /\dinter(_latin)?E$/;
const ROW_BYTES = 2 * WORD_BYTES;

/**
 * Finds each data object's location (`begin`, `end`), whether it is constant, and the address range that counts as a
 * reference to it (`from`, `to`). That range can start before the object, as with (numbers - 1)[i] for a 1-based i.
 * `aliases` are further addresses that count, such as the end of a glossary table. An opaque object has no pointers.
 * @typedef {{ begin: number, end: number, from: number, to: number, isConstant: boolean }} Location
 * @typedef {Location & { aliases?: number[], isVtable?: true, isOpaque?: true }} DataObject
 * @param {string} map  the link map from wasm-ld
 * @param {string} relocations  llvm-objdump's relocations for the unlinked code
 * @returns {DataObject[]}
 */
export function parseDataObjects(map, relocations) {
  const objects = new Map();
  let segment = '';
  for (const [, at, size, indent, name] of map.matchAll(/^ *([\da-f]+) +[\da-f]+ +([\da-f]+) ( *)(\S.*)$/gm)) {
    const [begin, length] = [at, size].map((digits) => parseInt(digits, 16));
    const end = begin + length;
    const symbol = /:\(\.(?:ro)?data\.(\S+)\)$/.exec(name)?.[1] ?? name;
    if (!indent) segment = name;
    else if (indent.length === 8 && length && /^\.(ro)?data/.test(segment)) {
      // A constant that falls inside a string is rarely its address. So a string starts with an empty range, and only
      // the relocations below widen it.
      let [from, to] = /^\.L\.str|_texts7english/.test(symbol) ? [end, begin] : [begin, end];
      // The glossary's tables are indexed from their first row. They are long enough for an unrelated constant to fall
      // inside them, which would bring in every definition.
      if (GLOSSARY_TABLE.test(symbol)) to = begin + ROW_BYTES;
      objects.set(symbol, { begin, end, from, to, isConstant: segment.startsWith('.rodata') });
      // _ZTV starts the mangled name of a vtable.
      if (symbol.startsWith('_ZTV')) objects.get(symbol).isVtable = true;
      if (FONT.test(symbol)) objects.get(symbol).isOpaque = true;
    }
  }
  for (const [, symbol, addend] of relocations.matchAll(/ R_WASM_MEMORY_ADDR_\w+ +(\S+)([+-]\d+)$/gm)) {
    const object = objects.get(symbol);
    if (!object) continue;
    const address = object.begin + Number(addend);
    if (GLOSSARY_TABLE.test(symbol)) {
      (object.aliases ??= []).push(address);
    } else {
      object.from = Math.min(object.from, address);
      object.to = Math.max(object.to, address + 1);
    }
  }
  return [...objects.values()];
}

/** The module's static data. Its methods identify a data object by its index in `objects`. */
export class Data {
  /**
   * @param {string[]} lines  the data segments in the text format, such as " (data (i32.const 1024) "...")"
   * @param {DataObject[]} objects
   */
  constructor(lines, objects) {
    this.objects = objects;
    this.begin = objects[0].begin;
    this.bytes = Buffer.alloc(objects.at(-1).end - this.begin);
    for (const line of lines) {
      const [, at, text] = /\(i32\.const (\d+)\) "(.*)"\)$/.exec(line);
      this.bytes.set(decodeString(text), Number(at) - this.begin);
    }
    /** Maps each address to the indices of the objects it may refer to. */
    this.objectsAt = new Map();
    objects.forEach(({ from, to, aliases = [] }, i) => {
      const add = (address) => this.objectsAt.set(address, [...(this.objectsAt.get(address) ?? []), i]);
      for (let address = from; address < to; ++address) add(address);
      aliases.forEach(add);
    });
  }

  /** The objects that must be present at startup: everything that these functions need, plus all mutable data. */
  neededFirst(functions) {
    const variables = this.objects.flatMap(({ begin, isConstant }) => (isConstant ? [] : [`(i32.const ${begin})`]));
    return this.neededBy([...functions, ...variables]);
  }

  /**
   * The objects that these functions refer to, directly or transitively, excluding those in `known`.
   * @param {string[]} functions
   * @param {Set<number>} known
   */
  neededBy(functions, known = new Set()) {
    const found = new Set();
    const find = (address) => {
      for (const object of this.objectsAt.get(address) ?? []) {
        if (known.has(object) || found.has(object)) continue;
        found.add(object);
        this.readWords(this.objects[object]).forEach(find);
      }
    };
    for (const text of functions) {
      for (const [, number] of text.matchAll(/(?:i32\.const |offset=)(\d+)/g)) find(Number(number));
      // An optimizer can pack a pointer and its neighbor, such as a string_view's length, into one 64-bit constant.
      for (const [, number] of text.matchAll(/i64\.const (-?\d+)/g)) {
        for (const shift of [0n, 32n]) find(Number(BigInt.asUintN(32, BigInt(number) >> shift)));
      }
    }
    return found;
  }

  /** The function table indices in each class's vtable. */
  vtables() {
    return this.objects.filter((each) => each.isVtable).map((each) => this.readWords(each));
  }

  /**
   * Packs the objects into data segments, merging those that are close together.
   * @param {Iterable<number>} objects
   */
  segmentsOf(objects) {
    const segments = [];
    for (const i of [...objects].sort((a, b) => a - b)) {
      const { begin, end } = this.objects[i];
      const nonzeroRange = this.trimZeros(begin, end);
      if (!nonzeroRange) continue;
      const last = segments.at(-1);
      if (last && nonzeroRange.begin - last.end <= SEGMENT_OVERHEAD) last.end = nonzeroRange.end;
      else segments.push(nonzeroRange);
    }
    return segments.map(({ begin, end }) => ({ at: begin, bytes: [...this.bytesBetween(begin, end)] }));
  }

  bytesBetween(begin, end) {
    return this.bytes.subarray(begin - this.begin, end - this.begin);
  }

  /** Trims zeros from both ends, since memory starts out zeroed. Returns undefined if the range is all zeros. */
  trimZeros(begin, end) {
    const bytes = this.bytesBetween(begin, end);
    const first = bytes.findIndex((byte) => byte);
    if (first < 0) return undefined;
    return { begin: begin + first, end: begin + 1 + bytes.findLastIndex((byte) => byte) };
  }

  /** An object's aligned 32-bit words, any of which may be a pointer. */
  readWords({ begin, end, isOpaque }) {
    if (isOpaque) return [];
    const addresses = [];
    for (let at = Math.ceil(begin / WORD_BYTES) * WORD_BYTES; at + WORD_BYTES <= end; at += WORD_BYTES) {
      addresses.push(this.bytes.readUInt32LE(at - this.begin));
    }
    return addresses;
  }
}
