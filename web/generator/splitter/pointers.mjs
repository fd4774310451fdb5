// Finds every function that a sim could call through a pointer. In the linked module a pointer looks like any other
// number, so this follows the relocations in the object file that went into the linker
// (https://github.com/WebAssembly/tool-conventions/blob/main/Linking.md).

const SECTION = { custom: 0, code: 10, data: 11 };
const SYMBOL = { function: 0, data: 1, section: 3 };
const SYMBOL_TABLE = 8;
const UNDEFINED = 0x10;
const EXPLICIT_NAME = 0x40;
// Relocation types
const TYPE_INDEX = 6;
const FUNCTION_POINTERS = [1, 2];
const WITH_ADDEND = [3, 4, 5, 11, 21];

/** The list of sims in sims/all_sims.cpp.in. It has one function for each, from which all of that sim's code is reached. */
const SIM_LIST = /^_ZN9microsims12_GLOBAL__N_17entriesE/;

/**
 * A function or a data object. It `uses` others, and takes the address of those in `pointers`.
 * @typedef {{ end?: number, names: string[], uses: Chunk[], pointers: Chunk[] }} Chunk
 */

/**
 * Returns the table slots that each sim can reach, in the order of the list of sims, and the size of the table.
 * @param {Buffer} objectFile
 * @param {string} map  the link map from wasm-ld
 * @returns {{ slotsBySim: number[][], tableSize: number }}
 */
export function reachableSlots(objectFile, map) {
  const chunks = linkedChunks(readChunks(objectFile), map);
  // The linker numbers the pointers in the order in which it meets them, from 1.
  const slots = new Map([...new Set(chunks.flatMap(({ pointers }) => pointers))].map((chunk, i) => [chunk, i + 1]));
  const simList = chunks.find(({ names }) => names.some((name) => SIM_LIST.test(name)));
  const used = new Set(chunks.flatMap(({ uses }) => uses));
  const entryPoints = chunks.filter((chunk) => !used.has(chunk)); // exports and constructors
  const slotsBySim = (simList?.pointers ?? []).map((sim) => {
    const reached = new Set([...entryPoints, sim]);
    for (const chunk of reached) if (chunk !== simList) for (const next of chunk.uses) reached.add(next);
    reached.delete(simList);
    return [...new Set([sim, ...[...reached].flatMap(({ pointers }) => pointers)])].map((chunk) => slots.get(chunk));
  });
  return { slotsBySim, tableSize: slots.size + 1 };
}

/**
 * Leaves out the chunks that the linker dropped, such as unused parts of the C library, whose pointers get no slots.
 * Older linkers demangle function names in the map, so whatever a listed chunk uses counts as linked too.
 * @type {(chunks: Chunk[], map: string) => Chunk[]}
 */
export function linkedChunks(chunks, map) {
  const listed = new Set(Array.from(map.matchAll(/:\((?:\.(?:rodata|data|bss)\.)?(\S+)\)$/gm), ([, name]) => name));
  const linked = new Set(chunks.filter(({ names }) => names.some((name) => listed.has(name))));
  for (const chunk of linked) for (const next of chunk.uses) linked.add(next);
  return chunks.filter((chunk) => linked.has(chunk));
}

/** The functions, then the data objects. @type {(bytes: Buffer) => Chunk[]} */
function readChunks(bytes) {
  let at = 8; // after the magic number and the version
  const number = () => {
    let value = 0;
    for (let scale = 1; ; scale *= 128) {
      value += (bytes[at] & 127) * scale;
      if (bytes[at++] < 128) return value;
    }
  };
  const skipSized = () => {
    const size = number();
    at += size;
    return at - size;
  };
  const name = () => bytes.toString('latin1', skipSized(), at);
  const list = (read) => Array.from({ length: number() }, read);
  /** Calls `read` with the id of each section or subsection up to `end`. */
  const eachSection = (end, read) => {
    while (at < end) {
      const id = number();
      const [begin, next] = [skipSized(), at];
      at = begin;
      read(id, begin, next);
      at = next;
    }
  };
  const readSymbol = () => {
    const [kind, flags] = [number(), number()];
    const isDefined = !(flags & UNDEFINED);
    if (kind === SYMBOL.data) return { kind, name: name(), index: isDefined ? [number(), number(), number()][0] : -1 };
    const index = number();
    const hasName = kind !== SYMBOL.section && (isDefined || flags & EXPLICIT_NAME);
    return { kind, index, isDefined, name: hasName ? name() : '' };
  };

  const chunks = { CODE: [], DATA: [] };
  let targets = []; // each symbol's chunk
  eachSection(bytes.length, (id, begin, end) => {
    const readChunk = () => {
      if (id === SECTION.data) for (let field = 0; field < 4; ++field) number(); // flags, i32.const, address, end
      skipSized();
      return { end: at - begin, names: [], uses: [], pointers: [] };
    };
    if (id === SECTION.code) chunks.CODE = list(readChunk);
    if (id === SECTION.data) chunks.DATA = list(readChunk);
    const [section, relocated] = id === SECTION.custom ? name().split('.') : [];
    if (section === 'linking') {
      number(); // the version
      eachSection(end, (kind) => kind === SYMBOL_TABLE && (targets = chunksOfSymbols(list(readSymbol), chunks)));
    } else if (section === 'reloc' && relocated in chunks) {
      number(); // the index of the section
      let from = 0;
      list(() => {
        const [type, offset, symbol] = [number(), number(), number()];
        if (WITH_ADDEND.includes(type)) number();
        while (chunks[relocated][from].end <= offset) ++from;
        if (type !== TYPE_INDEX) chunks[relocated][from].uses.push(targets[symbol]);
        if (FUNCTION_POINTERS.includes(type)) chunks[relocated][from].pointers.push(targets[symbol]);
      });
    }
  });
  return [...chunks.CODE, ...chunks.DATA];
}

/** Each symbol's chunk. A symbol that has none here, such as an import, gets an empty one. */
function chunksOfSymbols(symbols, { CODE, DATA }) {
  const importCount = symbols.filter(({ kind, isDefined }) => kind === SYMBOL.function && !isDefined).length;
  return symbols.map(({ kind, index, name }) => {
    const chunk = { [SYMBOL.function]: CODE[index - importCount], [SYMBOL.data]: DATA[index] }[kind];
    chunk?.names.push(name);
    return chunk ?? { names: [], uses: [], pointers: [] };
  });
}
