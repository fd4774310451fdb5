// Splits the WebAssembly module into parts, so that a page loads only the code for its own sim, in the order in which a
// reader needs it:
//
//   microsims            what most sims need for their first frame
//   SIM                  what else this sim needs for its first frame
//   moves, SIM-moves     the code for the first moves and for a URL's settings: shared, and specific to this sim
//   more, SIM-more       the remaining code, such as later steps, Messages, Experiments, Share and the recap
//   SIM-language         code that only translated pages need for their first frame
//   SIM-language-more    the remaining code that only translated pages need, and any that the sim could reach but didn't
//   SIM-offline          all of the above in one, for offline.html
//
// The parts share one memory, function table and stack. A part calls its own functions and the first part's directly.
// All other calls go through a table slot, which stays empty until the function's part is loaded. Calling an empty slot
// loads that part on demand (web/module/parts.ts), so misjudging what a sim needs costs time but never changes a
// result.
//
// Binaryen's wasm-split won't do: it puts each function into exactly one part, and in the versions that we build with, it
// leaves all data in the first. Every page would then download every sim's strings before its first frame.

import { Data } from './data.mjs';
import { nameIn, parseWat, encodeString } from './wat.mjs';

export const FIRST_PART = 'microsims';
export const MOVES_PART = 'moves';
export const movesPartOf = (id) => `${id}-${MOVES_PART}`;
export const DEFERRED_PART = 'more';
export const deferredPartOf = (id) => `${id}-${DEFERRED_PART}`;
export const languagePartOf = (id) => `${id}-language`;
export const offlinePartOf = (id) => `${id}-offline`;
/** The parts that only this sim loads. */
export const ownPartsOf = (id) => [
  id,
  movesPartOf(id),
  deferredPartOf(id),
  languagePartOf(id),
  deferredPartOf(languagePartOf(id)),
];

// A function goes into a shared part only if at least MIN_SIMS_USING sims need it and at most MAX_SIMS_NOT_USING
// don't. Otherwise each sim that needs it gets its own copy.
// This keeps the shared parts from growing when a sim is added.
const MAX_SIMS_NOT_USING = 6;
const MIN_SIMS_USING = 3;
// A module with at most this many sims is for one chapter, whose reader loads them all. It has no copies: a function that
// two sims need goes into a shared part.
const MAX_SIMS_IN_CHAPTER = 8;
// A function that at most this fraction of the sims need is a clue to which sims its callers belong to.
const FEW_SIMS = 1 / 4;

/** @param {string[]} ids */
const leastToShare = (ids) => Math.max(MIN_SIMS_USING, ids.length - MAX_SIMS_NOT_USING);

/**
 * Assigns functions, identified by their index in the module, to parts. A function can be in several parts.
 * @param {Map<string, import('./usage.mjs').Usage>} uses  the profile of each sim, by id
 * @param {import('./wat.mjs').Func[]} functions
 * @param {Set<number>} usedByScript  the functions that the JavaScript glue code calls
 * @param {IndirectCalls} indirectCalls
 * @returns {Map<string, Set<number>>}
 */
export function assignParts(
  uses,
  functions,
  usedByScript,
  { classes, mentions } = { classes: [], mentions: new Map() },
) {
  const ids = [...uses.keys()];
  const parts = new Map(
    [FIRST_PART, MOVES_PART, DEFERRED_PART, ...ids, ...ids.map(movesPartOf), ...ids.map(deferredPartOf)].map((name) => [
      name,
      new Set(),
    ]),
  );
  const calls = callGraph(functions);
  const areMostSims = (sims) => sims.length >= leastToShare(ids);
  const areFewSims = (sims) => sims.length <= Math.max(1, ids.length * FEW_SIMS);
  // Functions that only run on translated pages. They go into the language parts, even if other code can call them.
  const usedInEnglish = new Set([...usedByScript, ...ids.flatMap((id) => [...uses.get(id).all])]);
  const translationOnlyFunctions = (id) =>
    [...(uses.get(id).translated?.all ?? [])].filter((index) => !usedInEnglish.has(index));
  // Of those, keep only the ones that load translation tables or that most sims ran. Longer text may have triggered the
  // others by coincidence, so English could need them too.
  const runsInMostTranslatedSims = (index) => areMostSims(ids.filter((id) => uses.get(id).translated.all.has(index)));
  const translationOnly = new Set(
    ids.flatMap((id) =>
      translationOnlyFunctions(id).filter(
        (index) => uses.get(id).translated.tables.has(index) || runsInMostTranslatedSims(index),
      ),
    ),
  );
  const reachedByTranslation = reachableFrom(translationOnly);
  // A sim needs every function that it ran during profiling, plus everything that those functions can call.
  const needs = new Map(ids.map((id) => [id, new Set()]));
  const addNeed = (id, index) => {
    if (needs.get(id).has(index) || translationOnly.has(index)) return;
    needs.get(id).add(index);
    for (const next of calls[index]) addNeed(id, next);
  };
  const neededBy = (index) => ids.filter((id) => needs.get(id).has(index));
  for (const id of ids)
    for (const index of [...uses.get(id).all, ...(uses.get(id).translated?.all ?? []), ...usedByScript])
      addNeed(id, index);
  // Give all of a class's virtual functions to the sims that ran the most of them.
  for (const virtuals of classes) {
    const countVirtualsCalledBy = (id) => virtuals.filter((index) => uses.get(id).all.has(index)).length;
    const most = Math.max(...ids.map(countVirtualsCalledBy));
    for (const id of ids) if (countVirtualsCalledBy(id) === most) for (const index of virtuals) addNeed(id, index);
  }
  // A callback that ran in several sims is shared code, so give it to every sim that refers to its table slot.
  const allVirtuals = new Set(classes.flat());
  for (const [index, from] of mentions) {
    if (allVirtuals.has(index) || ids.filter((id) => uses.get(id).all.has(index)).length < 2) continue;
    for (const id of from.flatMap(neededBy)) addNeed(id, index);
  }
  // That leaves callbacks that never ran, and the functions that only they call. Guess which sims they belong to.
  const hasCaller = new Set(calls.flat());
  const uncalledFirst = [...functions.keys()].sort((a, b) => hasCaller.has(a) - hasCaller.has(b));
  for (const index of uncalledFirst) {
    if (neededBy(index).length || reachedByTranslation.has(index)) continue;
    const possible = mentions.get(index)?.flatMap(neededBy) ?? [];
    const likely = likelyOwners(index).filter((id) => !possible.length || possible.includes(id));
    for (const id of [likely, possible].find((some) => some.length) ?? closestSims(index)) addNeed(id, index);
  }

  for (const index of functions.keys()) for (const part of partsFor(index)) parts.get(part).add(index);
  if (!translationOnly.size) return parts;
  const excludeLoaded = (functions, ...loaded) =>
    [...functions].filter((index) => !loaded.some((part) => parts.get(part).has(index)));
  for (const id of ids) {
    const reached = reachableFrom([
      ...translationOnlyFunctions(id),
      ...[...needs.get(id)].flatMap((index) => calls[index]),
    ]);
    parts.set(languagePartOf(id), new Set(excludeLoaded(uses.get(id).translated.first, FIRST_PART, id)));
    const english = [FIRST_PART, id, MOVES_PART, movesPartOf(id), DEFERRED_PART, deferredPartOf(id)];
    parts.set(deferredPartOf(languagePartOf(id)), new Set(excludeLoaded(reached, ...english, languagePartOf(id))));
  }
  return parts;

  function partsFor(index) {
    const first = ids.filter((id) => uses.get(id).first.has(index));
    if (areMostSims(first) || usedByScript.has(index)) return [FIRST_PART];
    const others = neededBy(index).filter((id) => !first.includes(id));
    const moving = others.filter((id) => uses.get(id).moves.has(index));
    if (ids.length <= MAX_SIMS_IN_CHAPTER && first.length + others.length > 1) {
      if (first.length) return [FIRST_PART];
      return [moving.length ? MOVES_PART : DEFERRED_PART];
    }
    // A sim that needs it for its first frame would download it twice before its first move.
    if (areMostSims(moving) && !first.length) return [MOVES_PART];
    const later = others.filter((id) => !moving.includes(id));
    return [
      ...first,
      ...moving.map(movesPartOf),
      ...(areMostSims(later) ? [DEFERRED_PART] : later.map(deferredPartOf)),
    ];
  }

  function reachableFrom(indices) {
    const called = new Set(indices);
    for (const from of called) for (const to of calls[from]) called.add(to);
    return called;
  }

  /**
   * Finds the sims that already have the most callees of this function. It is the last resort for guessing an owner.
   */
  function closestSims(index) {
    const called = reachableFrom([index]);
    const calleeCounts = ids.map((id) => [...called].filter((each) => needs.get(id).has(each)).length);
    return ids.filter((_, i) => calleeCounts[i] === Math.max(...calleeCounts));
  }

  /** Guesses the owners of a function that never ran, from those of its callees that only a few sims need. */
  function likelyOwners(index, visited = new Set()) {
    visited.add(index);
    return [
      ...new Set(
        calls[index].flatMap((to) => {
          const all = neededBy(to);
          if (all.length) return areFewSims(all) ? all : [];
          return visited.has(to) ? [] : likelyOwners(to, visited);
        }),
      ),
    ];
  }
}

/**
 * A partial copy or an offline page can't fall back on another sim's parts. So this adds to each sim's last part whatever
 * the sim could call but doesn't have yet, and removes the guesses that it can never call. Returns all of each sim's
 * functions, by id.
 * @param {Map<string, Set<number>>} parts
 * @param {Map<string, import('./usage.mjs').Usage>} uses
 * @param {string} wat
 * @param {ReturnType<typeof import('./pointers.mjs').reachableSlots>} reachable
 * @returns {Map<string, Set<number>>}
 */
export function completeParts(parts, uses, wat, { slotsBySim, tableSize }) {
  const ids = [...uses.keys()];
  const { head, functions } = parseWat(wat);
  const indices = new Map(functions.map(({ name }, index) => [name, index]));
  const table = parseTableEntries(head).map((name) => indices.get(name));
  const calls = callGraph(functions);
  // With only one sim, the optimizer removes the list of sims.
  const slots = ids.length === 1 ? [[...table.keys()]] : slotsBySim;
  if (slots.length !== ids.length)
    throw new Error(`the object file lists ${slots.length} sims instead of ${ids.length}`);
  if (ids.length > 1 && tableSize !== table.length)
    throw new Error(`the object file accounts for ${tableSize} table slots, but the module has ${table.length}`);
  if (ids.length > MAX_SIMS_IN_CHAPTER) {
    const reachableBySim = ids.map((id, i) => {
      const reached = new Set([
        ...[FIRST_PART, MOVES_PART].flatMap((part) => [...parts.get(part)]),
        ...uses.get(id).all,
        ...slots[i].flatMap((s) => table[s] ?? []),
      ]);
      for (const from of reached) for (const to of calls[from]) reached.add(to);
      return reached;
    });
    unshareGuesses(parts, ids, reachableBySim);
  }
  return new Map(
    ids.map((id, i) => {
      const own = [FIRST_PART, MOVES_PART, DEFERRED_PART, ...ownPartsOf(id)];
      const assigned = new Set(own.flatMap((part) => [...parts.get(part)]));
      const deferred = parts.get(deferredPartOf(id));
      const all = new Set([
        ...[...assigned].filter((index) => !deferred.has(index) || uses.get(id).all.has(index)),
        ...slots[i].flatMap((s) => table[s] ?? []),
      ]);
      for (const from of all) for (const to of calls[from]) all.add(to);
      for (const index of all) if (!assigned.has(index)) parts.get(own.at(-1)).add(index);
      for (const index of deferred) if (!all.has(index)) deferred.delete(index);
      return [id, all];
    }),
  );
}

/**
 * A function that never ran may have been guessed into the last shared part, with all that it calls. This moves whatever
 * too few sims can reach from there into those sims' own parts.
 * @param {Map<string, Set<number>>} parts
 * @param {string[]} ids
 * @param {Set<number>[]} reachableBySim  in the order of `ids`
 */
export function unshareGuesses(parts, ids, reachableBySim) {
  const shared = parts.get(DEFERRED_PART);
  for (const index of shared) {
    const sims = ids.filter((_, i) => reachableBySim[i].has(index));
    if (sims.length >= leastToShare(ids)) continue;
    shared.delete(index);
    for (const id of sims) {
      const isLoaded = parts.get(id).has(index) || parts.get(movesPartOf(id)).has(index);
      if (!isLoaded) parts.get(deferredPartOf(id)).add(index);
    }
  }
}

/** The call graph: for each function, the indices of the functions that it calls directly. */
function callGraph(functions) {
  const indices = new Map(functions.map(({ name }, index) => [name, index]));
  return functions.map(({ text }) => [
    ...new Set([...text.matchAll(/\(call (\$[^\s()]+)/g)].flatMap(([, name]) => indices.get(name) ?? [])),
  ]);
}

/**
 * Finds the possible indirect calls. `classes` lists the virtual functions of each class. `mentions` maps each function
 * in the table to the functions that contain its slot number as a constant, which may be a coincidence.
 * @typedef {{ classes: number[][], mentions: Map<number, number[]> }} IndirectCalls
 * @param {string} wat
 * @param {import('./data.mjs').DataObject[]} objects
 * @returns {IndirectCalls}
 */
export function findIndirectCalls(wat, objects) {
  const { head, functions } = parseWat(wat);
  const indices = new Map(functions.map(({ name }, index) => [name, index]));
  const tableEntries = parseTableEntries(head).map((name) => indices.get(name));
  const data = new Data(
    head.filter((line) => line.startsWith(' (data ')),
    objects,
  );
  const mentions = new Map(tableEntries.map((index) => [index, []]));
  functions.forEach(({ text }, index) => {
    for (const number of new Set(text.match(/(?<=i32\.const )\d+/g))) mentions.get(tableEntries[number]).push(index);
  });
  return { classes: data.vtables().map((slots) => slots.flatMap((slot) => tableEntries[slot] ?? [])), mentions };
}

/** The indices of the functions that the JavaScript glue code calls, either as exports or through these table slots. */
export function usedByScript(wat, slots) {
  const { head, functions } = parseWat(wat);
  const tableEntries = parseTableEntries(head);
  const names = new Set([...slots].map((slot) => tableEntries[slot]));
  for (const line of head) if (line.startsWith(' (export ')) names.add(/\(func (\$[^\s()]+)/.exec(line)?.[1]);
  return new Set(functions.flatMap(({ name }, index) => (names.has(name) ? [index] : [])));
}

/**
 * Builds a separate module for each part, in the WebAssembly text format.
 * @param {string} wat
 * @param {import('./data.mjs').DataObject[]} objects  the data objects
 * @param {Map<string, Set<number>>} parts  each part's functions; the first part always loads before the others
 * @returns {Map<string, string>}
 */
export function splitModule(wat, objects, parts) {
  const { head, functions } = parseWat(wat);
  const lines = (kind) => head.filter((line) => line.startsWith(` (${kind} `));
  const [first] = parts.keys();
  const byName = new Map(functions.map((each, index) => [each.name, { ...each, index }]));
  const isIn = (part, name) => parts.get(part).has(byName.get(name)?.index);

  const [table] = lines('table').map(nameIn);
  const [[, memory, pages]] = lines('memory').map((line) => /\(memory (\$\S+) (\d+)/.exec(line));
  // The table keeps its original entries, and gets a new slot for each function that is called from another part.
  const tableEntries = parseTableEntries(head);
  const slots = new Map(tableEntries.map((name, slot) => [name, slot]));
  const slotOf = (name) => {
    if (!slots.has(name)) slots.set(name, tableEntries.push(name) - 1);
    return slots.get(name);
  };
  if (parts.size > 1) for (const { name } of calledAcrossParts(functions, parts)) slotOf(name);

  // `own` is the original text of a part's functions, and `text` is the same with guarded calls.
  const rewritten = [...parts].map(([part, indices]) => {
    const own = sortByShape([...indices].map((index) => functions[index]));
    const imported = new Set(); // JavaScript imports and functions in the first part
    const text = own.map((each) =>
      guardCalls(each.text, (name) => {
        const to = byName.get(name);
        if (isIn(part, name)) return undefined;
        if (to && !isIn(first, name)) return { type: to.type, slot: slotOf(name) };
        imported.add(name);
        return undefined;
      }),
    );
    return { part, own: own.map((each) => each.text), imported, text };
  });
  for (const { imported } of rewritten) for (const name of imported) if (byName.has(name)) slotOf(name);

  const globals = lines('global').map((line) => ({
    name: nameIn(line),
    type: /\$\S+ (\(mut \w+\)|\w+)/.exec(line)[1],
  }));
  const data = new Data(lines('data'), objects);
  const startupData = data.neededFirst(rewritten[0].own);
  return new Map(
    rewritten.map(({ part, own, imported, text }) => {
      const isFirst = part === first;
      const shared = isFirst
        ? [
            ...['import', 'global', 'memory', 'export'].flatMap(lines),
            ` (table ${table} ${tableEntries.length} ${tableEntries.length} funcref)`,
            ` (export "memory" (memory ${memory}))`,
            ` (export "table" (table ${table}))`,
            ...globals.map(({ name }, i) => ` (export "global${i}" (global ${name}))`),
          ]
        : [
            ` (import "first" "memory" (memory ${memory} ${pages}))`,
            ` (import "first" "table" (table ${table} ${tableEntries.length} funcref))`,
            ...globals.map(({ name, type }, i) => ` (import "first" "global${i}" (global ${name} ${type}))`),
            ...lines('import').filter((line) => imported.has(/\(func (\$[^\s()]+)/.exec(line)?.[1])),
            ...sortByType([...imported].flatMap((name) => byName.get(name) ?? [])).map(
              ({ name, type }) => ` (import "first" "${slots.get(name)}" (func ${name} ${type}))`,
            ),
          ];
      // A part can omit the data of the parts that always load before it.
      const earlier = rewritten.filter((piece) => partsBefore(part).includes(piece.part)).flatMap((piece) => piece.own);
      const needed = isFirst
        ? startupData
        : data.neededBy(own, new Set([...startupData, ...data.neededBy(earlier, startupData)]));
      const moduleLines = [
        '(module',
        ...lines('type'),
        ' (import "parts" "need" (func $need (param i32)))',
        ...shared,
        ...data.segmentsOf(needed).map(({ at, bytes }) => ` (data (i32.const ${at}) ${encodeString(bytes)})`),
        ...contiguousRuns(
          tableEntries.map((name) => (isIn(part, name) || (isFirst && !byName.has(name)) ? name : undefined)),
        ).map(([at, names]) => ` (elem (i32.const ${at}) ${names.join(' ')})`),
        ENSURE_LOADED.replaceAll('$table', table),
        ...text,
        ')',
      ];
      return [part, moduleLines.join('\n')];
    }),
  );
}

/**
 * The functions that a part calls but doesn't have. Those that are in the same parts come together, so that a part fills
 * a few long runs of table slots, which compress better than many short ones.
 * @type {(functions: import('./wat.mjs').Func[], parts: Map<string, Set<number>>) => import('./wat.mjs').Func[]}
 */
function calledAcrossParts(functions, parts) {
  const calls = callGraph(functions);
  const contents = [...parts.values()];
  const called = new Set(
    contents.flatMap((own) => [...own].flatMap((from) => calls[from].filter((to) => !own.has(to)))),
  );
  const owners = new Map([...called].map((index) => [functions[index], contents.map((own) => !own.has(index)).join()]));
  return sortBy(sortByShape([...owners.keys()]), (each) => owners.get(each));
}

/** The parts that are loaded whenever this one is, other than the first. */
function partsBefore(part) {
  if (part === DEFERRED_PART) return [MOVES_PART];
  const [, owner, stage] = /^(.*)-(moves|more)$/.exec(part) ?? [];
  if (stage === DEFERRED_PART) return [owner, MOVES_PART, movesPartOf(owner)];
  return owner ? [owner] : [];
}

/**
 * Loads the function for a table slot if necessary, and returns the slot. A bitmap in the unused memory at address 0
 * records which slots have already been checked.
 */
const ENSURE_LOADED = ` (func $ready (param $slot i32) (result i32) (local $word i32)
  (if
   (i32.eqz
    (i32.and
     (i32.shr_u
      (i32.load (local.tee $word (i32.and (i32.shr_u (local.get $slot) (i32.const 3)) (i32.const -4))))
      (local.get $slot))
     (i32.const 1)))
   (then
    (if (ref.is_null (table.get $table (local.get $slot))) (then (call $need (local.get $slot))))
    (i32.store
     (local.get $word)
     (i32.or (i32.load (local.get $word)) (i32.shl (i32.const 1) (local.get $slot))))))
  (local.get $slot))`;

/**
 * Guards every indirect call with a check that its target is loaded. A direct call becomes a guarded indirect call if
 * `findRemote` returns a slot for its target.
 * @param {string} text
 * @param {(name: string) => { type: string, slot: number } | undefined} findRemote
 */
function guardCalls(text, findRemote) {
  const lines = text.split('\n');
  const insertions = new Map(); // lines to insert, keyed by the index of the line that they precede
  const add = (at, line) => insertions.set(at, [...(insertions.get(at) ?? []), line]);
  lines.forEach((line, begin) => {
    const [, indent, kind, name, closed] = /^( *)\((call|call_indirect) (\$[^\s()]+)?(\)?)/.exec(line) ?? [];
    if (!kind) return;
    const findClosingLine = () => {
      let at = begin + 1;
      while (!lines[at].startsWith(`${indent})`)) ++at;
      return at;
    };
    if (kind === 'call_indirect') {
      let last = findClosingLine() - 1;
      while (!lines[last].startsWith(`${indent} (`)) --last;
      add(last, `${indent} (call $ready`);
      add(findClosingLine(), `${indent} )`);
      return;
    }
    const { type, slot } = findRemote(name) ?? {};
    if (!slot) return;
    const ready = `(call $ready (i32.const ${slot}))`;
    lines[begin] = `${indent}(call_indirect ${type}${closed ? ` ${ready})` : ''}`;
    if (!closed) add(findClosingLine(), `${indent} ${ready}`);
  });
  return lines.flatMap((line, at) => [...(insertions.get(at) ?? []), line]).join('\n');
}

const sortBy = (items, key) => [...items].sort((a, b) => (key(a) === key(b) ? 0 : key(a) < key(b) ? -1 : 1));

/** Sorts imports by signature, which makes them compress better. */
const sortByType = (functions) => sortBy(functions, ({ type }) => type);

/** Puts functions that begin alike next to each other, and drawing code apart. That saves about 0.6% after compression. */
function sortByShape(functions) {
  const shapeOf = ({ text }) => text.includes('f32.') + text.slice(0, 4000).replace(/\$\S+|\s|\d{3,}/g, '');
  const shapes = new Map(functions.map((each) => [each, shapeOf(each)]));
  return sortBy(functions, (each) => shapes.get(each));
}

/** The name of the function in each table slot. Slot 0 is the null pointer. */
function parseTableEntries(head) {
  const elements = head.find((line) => line.startsWith(' (elem '));
  return [undefined, ...elements.match(/\$[^\s()]+/g).filter((name) => !elements.startsWith(` (elem ${name} `))];
}

/** Splits a sparse array into contiguous runs, each as [start index, entries]. */
function contiguousRuns(entries) {
  const runs = [];
  entries.forEach((each, at) => {
    if (each === undefined) return;
    if (entries[at - 1] === undefined) runs.push([at, []]);
    runs.at(-1)[1].push(each);
  });
  return runs;
}
