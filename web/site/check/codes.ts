// Finds and unpacks the codes that web/page/results/code.ts writes.

import { BASE32, type Contents, END, START, VERSION } from '../../page/results/code';
import { sift } from './sift';

const MAX_BYTES_PER_CODE = 1_000_000;
const MAX_BYTES_IN_ALL = 10_000_000;

export type CodeProblem = 'damaged_code' | 'newer_code' | 'large_code';

/** `start` and `end` are positions in the text. */
export interface Code {
  start: number;
  end: number;
  contents: Contents | CodeProblem;
}

/** A whole code, one with a foreign character in it, or either end of one. */
const CODE = new RegExp(
  `${START}(\\d\\d)([${BASE32}]*)${END}|${START}(?:(?:[${BASE32}]*[0189]){1,4}[${BASE32}]*${END})?|${END}`,
  'g',
);

export async function findCodes(text: string): Promise<Code[]> {
  const { kept, offsets } = sift(text, /[A-Z\d]+/g);
  const budget = { bytes: MAX_BYTES_IN_ALL };
  const codes: Code[] = [];
  for (const { 0: match, 1: version, 2: data, index } of kept.matchAll(CODE)) {
    const contents = data ? await unpack(version!, data, budget) : 'damaged_code';
    codes.push({ start: offsets[index]!, end: offsets[index + match.length - 1]! + 1, contents });
  }
  return codes;
}

async function unpack(version: string, data: string, budget: { bytes: number }): Promise<Contents | CodeProblem> {
  if (version > VERSION) return 'newer_code';
  const reader = inChunks(fromBase32(data)).pipeThrough(new DecompressionStream('gzip')).getReader();
  const decoder = new TextDecoder();
  let json = '';
  let size = 0;
  try {
    for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
      size += chunk.value.length;
      budget.bytes -= chunk.value.length;
      if (size > MAX_BYTES_PER_CODE || budget.bytes < 0) return 'large_code';
      json += decoder.decode(chunk.value, { stream: true });
    }
    const contents = JSON.parse(json);
    return hasShape(contents, SHAPE) ? contents : 'damaged_code';
  } catch {
    return 'damaged_code'; // the stream fails if the checksum is wrong
  }
}

function fromBase32(data: string): Uint8Array {
  const bits = data.replace(/./g, (digit) => BASE32.indexOf(digit).toString(2).padStart(5, '0'));
  return Uint8Array.from(bits.match(/.{8}/g) ?? [], (byte) => Number.parseInt(byte, 2));
}

/** A browser unpacks a whole chunk at once, and a chunk can grow a thousandfold. */
function inChunks(bytes: Uint8Array): ReadableStream<BufferSource> {
  const size = 512;
  return new ReadableStream({
    start(controller) {
      for (let i = 0; i < bytes.length; i += size) controller.enqueue(bytes.slice(i, i + size));
      controller.close();
    },
  });
}

const SHAPE: Contents = {
  name: '',
  date: '',
  sims: [
    {
      id: '',
      title: '',
      summary: '',
      puzzles: [{ id: '', title: '', replay: '', wasShown: false }],
      answers: [{ question: '', answer: '' }],
    },
  ],
  passages: [''],
};

/** Anyone can compute a checksum, so it doesn't show that our page wrote the contents. */
function hasShape(value: unknown, shape: unknown): boolean {
  if (Array.isArray(shape)) return Array.isArray(value) && value.every((item) => hasShape(item, shape[0]));
  if (typeof shape !== 'object') return typeof value === typeof shape;
  return Object.entries(shape!).every(([key, field]) => hasShape(Object(value)[key], field));
}
