// Instruments a WebAssembly module so that it counts its steps and traps when none are left.
//
// QuickJS can be interrupted only between two of the program's instructions, and a single instruction can sort a million
// numbers or backtrack in a regular expression for a year. So we count one step for every iteration of every loop in the
// interpreter itself, and one for every eight bytes that it copies. The count is the same on every machine.

// Section ids, opcodes and type codes of the WebAssembly binary format.
const SECTION = { table: 4, memory: 5, global: 6, export: 7, code: 10 };
const [UNREACHABLE, LOOP, IF, END, GLOBAL_GET, GLOBAL_SET, I32_CONST, I32_LT_S, I32_SUB, I32_SHR_U, PREFIX_FC] = [
  0, 3, 4, 0x0b, 0x23, 0x24, 0x41, 0x48, 0x6b, 0x76, 0xfc,
];
const [MEMORY_GROW, MEMORY_COPY, MEMORY_FILL] = [0x40, 10, 11];
const [I32, FUNCREF, MUTABLE, NO_RESULT, NO_MAXIMUM, HAS_MAXIMUM] = [0x7f, 0x70, 1, 0x40, 0, 1];
const EXPORT_KIND = { table: 1, global: 3 };

/**
 * Returns the module with four more exports: `steps`, the counter, which counts down; `stack`, the C stack pointer,
 * which has to be reset after a trap; `wantsMemory`, which becomes 1 when the module tries to grow its memory; and
 * `table`, the function table, which is now allowed to grow.
 * @param {Uint8Array} wasm  a module whose only global is the stack pointer
 * @param {number} memoryPages  the maximum size of its memory
 */
export function addStepCounter(wasm, memoryPages) {
  // The indices of the globals. `length` is scratch space for the byte count of a copy or fill.
  const [stack, steps, length, wantsMemory] = [0, 1, 2, 3];
  /** Instructions that subtract from `steps` the value that `cost` pushes, and trap if the result is negative. */
  const charge = (...cost) => [
    GLOBAL_GET,
    steps,
    ...cost,
    I32_SUB,
    GLOBAL_SET,
    steps,
    GLOBAL_GET,
    steps,
    I32_CONST,
    0,
    I32_LT_S,
    IF,
    NO_RESULT,
    UNREACHABLE,
    END,
  ];
  const chargeLoop = Buffer.from(charge(I32_CONST, 1));
  const chargeBytes = Buffer.from([
    GLOBAL_SET,
    length,
    ...charge(GLOBAL_GET, length, I32_CONST, 3, I32_SHR_U),
    GLOBAL_GET,
    length,
  ]);
  const noteGrowth = Buffer.from([I32_CONST, 1, GLOBAL_SET, wantsMemory]);
  const zeroGlobal = [I32, MUTABLE, I32_CONST, 0, END];
  const maxIntGlobal = [I32, MUTABLE, I32_CONST, 0xff, 0xff, 0xff, 0xff, 0x07, END];
  const exportEntry = (name, kind, index) => [name.length, ...Buffer.from(name), EXPORT_KIND[kind], index];

  const module = new ByteReader(wasm);
  const parts = [module.bytes(8)];
  while (!module.ended) {
    const id = module.byte();
    let content = module.bytes(module.number());
    const section = new ByteReader(content);
    const count = section.number();
    const sectionWith = (...entries) =>
      Buffer.concat([leb128(count + entries.length), section.rest(), Buffer.from(entries.flat())]);
    if (id === SECTION.global && count !== 1)
      throw new Error(`meter.mjs expects a module with one global, not ${count}`);
    if (id === SECTION.global) content = sectionWith(maxIntGlobal, maxIntGlobal, zeroGlobal);
    if (id === SECTION.memory) {
      section.byte(); // The flag that says whether a maximum follows.
      content = Buffer.from([1, HAS_MAXIMUM, ...leb128(section.number()), ...leb128(memoryPages)]);
    }
    if (id === SECTION.table) {
      section.bytes(2); // The element type, and the flag that says a maximum follows.
      content = Buffer.from([1, FUNCREF, NO_MAXIMUM, ...leb128(section.number())]);
    }
    if (id === SECTION.export)
      content = sectionWith(
        exportEntry('steps', 'global', steps),
        exportEntry('stack', 'global', stack),
        exportEntry('wantsMemory', 'global', wantsMemory),
        exportEntry('table', 'table', 0),
      );
    if (id === SECTION.code) {
      const bodies = Array.from({ length: count }, () =>
        meteredFunction(section.bytes(section.number()), { chargeLoop, chargeBytes, noteGrowth }),
      );
      content = Buffer.concat([leb128(count), ...bodies.flatMap((body) => [leb128(body.length), body])]);
    }
    parts.push(Buffer.from([id]), leb128(content.length), content);
  }
  return Buffer.concat(parts);
}

/** Returns a function body with step counting added to every loop and every bulk copy or fill. */
function meteredFunction(body, { chargeLoop, chargeBytes, noteGrowth }) {
  const code = new ByteReader(body);
  code.skip(2 * code.number()); // Skip the declarations of locals.
  const parts = [];
  let copied = 0;
  const insert = (at, instructions) => {
    parts.push(body.subarray(copied, at), instructions);
    copied = at;
  };
  while (!code.ended) {
    const { at } = code;
    const opcode = code.byte();
    if (opcode === PREFIX_FC) {
      const kind = code.number();
      // Kinds 0 to 7 convert floats to integers and cost nothing.
      if (kind > 7 && kind !== MEMORY_COPY && kind !== MEMORY_FILL)
        throw new Error(`meter.mjs does not know the instruction 0xfc ${kind}`);
      if (kind > 7) insert(at, chargeBytes);
      code.skip(kind === MEMORY_COPY ? 2 : kind === MEMORY_FILL ? 1 : 0);
    } else {
      skipOperands(opcode, code);
      if (opcode === MEMORY_GROW) insert(at, noteGrowth);
      if (opcode === LOOP) insert(code.at, chargeLoop);
    }
  }
  return Buffer.concat([...parts, body.subarray(copied)]);
}

/** Advances `code` past an instruction's operands. See section 5.4 of the WebAssembly specification for the opcodes. */
function skipOperands(opcode, code) {
  const inRange = (first, last) => opcode >= first && opcode <= last;
  if (inRange(0x02, 0x04) || inRange(0x0c, 0x0d) || opcode === 0x10 || inRange(0x20, 0x24) || inRange(0x3f, 0x42))
    code.skip(1);
  else if (opcode === 0x11 || inRange(0x28, 0x3e)) code.skip(2);
  else if (opcode === 0x0e) code.skip(code.number() + 1);
  else if (inRange(0x43, 0x44)) code.bytes(opcode === 0x43 ? 4 : 8);
  else if (!inRange(0x45, 0xc4) && ![0x00, 0x01, 0x05, 0x0b, 0x0f, 0x1a, 0x1b].includes(opcode)) {
    throw new Error(`meter.mjs does not know the instruction 0x${opcode.toString(16)}`);
  }
}

/** Encodes an unsigned integer the way WebAssembly stores it. */
const leb128 = (number) => Buffer.from(number < 128 ? [number] : [(number & 127) | 128, ...leb128(number >>> 7)]);

class ByteReader {
  at = 0;

  constructor(source) {
    this.source = source;
  }

  get ended() {
    return this.at >= this.source.length;
  }

  byte() {
    return this.source[this.at++];
  }

  bytes(count) {
    return this.source.subarray(this.at, (this.at += count));
  }

  rest() {
    return this.source.subarray(this.at);
  }

  /** Reads an unsigned LEB128 integer. */
  number() {
    const byte = this.byte();
    return byte < 128 ? byte : byte - 128 + 128 * this.number();
  }

  /** Skips this many LEB128 integers. */
  skip(numbers) {
    for (let i = 0; i < numbers; i++) this.number();
  }
}
