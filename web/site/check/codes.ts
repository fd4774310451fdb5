// Finds and unpacks the codes that web/page/results/code.ts writes.

import { base32nopad } from '@scure/base';
import { type Contents, END, START, type TaskResult, VERSION } from '../../page/results/code';
import { LIMITS } from './limits';
import { pause } from './pause';
import { Sifted } from './sift';

export type CodeProblem = 'damaged_code' | 'newer_code' | 'large_code';

/** `start` and `end` are positions in the text. */
export interface Code {
  start: number;
  end: number;
  text: string;
  contents: Contents | CodeProblem;
  lacks?: 'start' | 'end' | undefined;
  /** What was typed into the middle of a code that can still be read. */
  foreignText?: string;
}

const WHOLE_CODE = new RegExp(`${START}(\\d\\d)([A-Z2-7]*)${END}`, 'g');
/** Capitals and digits up to a code's end or the next one's start, or else as far as they go. */
const CAPITALS = new RegExp(`(?:${START}|(?=[A-Z\\d]))(?:[A-Z\\d]*?(?:${END}|(?=${START})|(?![A-Z\\d])))`, 'g');
const QUOTED_PRINTABLE_SPACE = /=(?:0[9AD]|20|C2=A0)/g;

/** `budget` has the bytes that all codes together may still unpack to. */
export async function findCodes(text: string, budget: { bytes: number }): Promise<Code[]> {
  const spaced = text.replace(QUOTED_PRINTABLE_SPACE, (space) => ' '.repeat(space.length));
  await pause();
  const sifted = new Sifted(spaced, /[A-Z\d]+/g);
  const groups: Code[][] = [];
  let position = 0;
  for (const { 0: match, 1: version, 2: data, index } of sifted.kept.matchAll(WHOLE_CODE)) {
    await pause();
    const contents = await unpack(version!, data!, budget);
    // These may be the two ends of different codes, with a hand-in between them.
    if (contents === 'damaged_code') continue;
    const [start, end] = [sifted.startOf(index), sifted.endOf(index + match.length)];
    const foreignText = sifted.slice(start, end).replace(/[A-Z\d]{2,}/g, '');
    const code = { start, end, text: text.slice(start, end), contents };
    groups.push(findDamaged(spaced.slice(position, start), position));
    groups.push([/[^\P{L}A-Z]/u.test(foreignText) ? { ...code, foreignText } : code]);
    position = end;
  }
  await pause();
  return [...groups.flat(), ...findDamaged(spaced.slice(position), position)];
}

/** What is left of codes that can't be read. `offset` is where `text` starts. */
function findDamaged(text: string, offset: number): Code[] {
  const sifted = new Sifted(text, /[\p{L}\p{N}]+/gu);
  return [...sifted.kept.matchAll(CAPITALS)].flatMap(({ 0: match, index }): Code | [] => {
    const [hasStart, hasEnd] = [match.startsWith(START), match.endsWith(END)];
    if (!hasStart && !hasEnd) return [];
    const [first, last] = withoutShortWords(sifted, index, index + match.length, hasStart, hasEnd);
    const [start, end] = [sifted.startOf(first), sifted.endOf(last)];
    const code = { start: offset + start, end: offset + end, text: text.slice(start, end) };
    if (!hasStart) return { ...code, contents: 'damaged_code', lacks: 'start' };
    return { ...code, contents: 'damaged_code', lacks: hasEnd ? undefined : 'end' };
  });
}

/** The text next to a cut may have capitals and digits too, as in "4. N is 3" or "My results". */
function withoutShortWords(sifted: Sifted, first: number, last: number, hasStart: boolean, hasEnd: boolean) {
  const isUnbroken = (from: number, length: number) =>
    sifted.startOf(from + length - 1) - sifted.startOf(from) < length;
  let [start, end] = [first, last];
  if (!hasEnd) {
    if (isUnbroken(end - 1, 2) && /\p{Ll}/u.test(sifted.kept[end] ?? '')) end--;
    while (end > start + START.length && !isUnbroken(end - START.length, START.length)) end--;
  }
  if (!hasStart) while (start < end - END.length && !isUnbroken(start, START.length)) start++;
  return [start, end] as const;
}

async function unpack(version: string, data: string, budget: { bytes: number }): Promise<Contents | CodeProblem> {
  if (version > VERSION) return 'newer_code';
  const decoder = new TextDecoder();
  let json = '';
  let size = 0;
  try {
    const reader = inChunks(base32nopad.decode(data)).pipeThrough(new DecompressionStream('gzip')).getReader();
    for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
      size += chunk.value.length;
      budget.bytes -= chunk.value.length;
      if (size > LIMITS.bytesPerCode || budget.bytes < 0) return 'large_code';
      json += decoder.decode(chunk.value, { stream: true });
    }
    const contents = JSON.parse(json);
    return isContents(contents) ? contents : 'damaged_code';
  } catch {
    return 'damaged_code'; // the stream fails if the checksum is wrong
  }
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

const SHAPE: Required<Omit<Contents, 'assignment'>> = {
  name: '',
  date: '',
  time: 0,
  sender: '',
  pages: [{ title: '', answers: [{ question: '', answer: '' }], puzzles: [''] }],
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

const TASK = { id: '', title: '', isOptional: false };
const TASK_SHAPES: TaskResult[] = [
  { ...TASK, kind: 'puzzle', isSolved: false, replay: '', wasShown: false },
  { ...TASK, kind: 'steps', finished: 0, count: 0 },
  { ...TASK, kind: 'question', answer: '' },
];

/** Anyone can compute a checksum, so it doesn't show that our page wrote the contents. */
function isContents(contents: Contents): boolean {
  if (!hasShape({ time: 0, sender: '', pages: [], ...contents }, SHAPE)) return false;
  const { assignment } = contents;
  if (assignment === undefined) return true;
  const isTask = (task: TaskResult) => TASK_SHAPES.some((shape) => shape.kind === task.kind && hasShape(task, shape));
  return hasShape(assignment, { id: '', title: '', tasks: [TASK] }) && assignment.tasks.every(isTask);
}

function hasShape(value: unknown, shape: unknown): boolean {
  if (Array.isArray(shape)) return Array.isArray(value) && value.every((item) => hasShape(item, shape[0]));
  if (typeof shape !== 'object') return typeof value === typeof shape;
  return Object.entries(shape!).every(([key, field]) => hasShape(Object(value)[key], field));
}
