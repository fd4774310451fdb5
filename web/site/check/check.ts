// The teacher's side of the results page, which checks pasted hand-ins:
//
//   mail.ts ──► pair.ts ─┬─► codes.ts ─────────────────────────┬─► compare.ts ──► repeats.ts ──► judge.ts ──► view.ts
//                        └─► cut.ts ──► parse.ts ──► audit.ts ─┘
//
// read.ts runs the steps up to repeats.ts. judge.ts runs in a worker, once for each replay that distinct.ts tells apart.

import type PostalMime from 'postal-mime';
import { element, requireElement } from '../../common/element';
import { meta } from '../../module/meta';
import { say } from '../say';
import type { Lesson, Replay } from './compare';
import { groupByReplay } from './distinct';
import { LIMITS, LimitError } from './limits';
import { type Outcome, statusOf } from './outcome';
import type { Phrases } from './phrases';
import { readHandIns } from './read';
import { hasProgram, Replayer } from './replayer';
import type { HandIn } from './row';
import { formatted, handInView } from './view';

const MAX_WORKERS = 4;

const lessons: Lesson[] = JSON.parse(requireElement('#outlines').textContent!);
const phrases: Phrases[] = JSON.parse(requireElement('#phrases').textContent!);
const status = requireElement('#check-status');
const progress = requireElement<HTMLProgressElement>('#check progress');
const list = requireElement('#checked');
const replayers = Array.from(
  { length: Math.min(navigator.hardwareConcurrency || 1, MAX_WORKERS) },
  () => new Replayer(lessons),
);

/** Unlike a replay, reading can't be stopped, so a second press has to wait for it. */
let isReading = false;

let parser: Promise<typeof PostalMime> | undefined;

/** Loads mail-parser.ts. Unlike a module, a plain script also loads in a page that was opened from a disk. */
function loadParser(): Promise<typeof PostalMime> {
  parser ??= new Promise((resolve, onerror) => {
    const onload = () => resolve(Reflect.get(window, 'PostalMime'));
    document.head.append(element('script', { src: meta('microsim-mail'), onload, onerror }));
  });
  return parser;
}

export function startChecker(): void {
  const box = requireElement<HTMLTextAreaElement>('#hand-ins');
  requireElement('#check-limit').textContent = say('check.script.limit', { most: formatted(LIMITS.characters) });
  requireElement('#check button').addEventListener('click', async () => {
    if (isReading) return;
    if (!('PostalMime' in window)) parser = undefined; // a download that failed is tried again
    for (const replayer of replayers) replayer.stop();
    list.replaceChildren();
    status.textContent = say('check.script.waiting');
    list.ariaBusy = 'true';
    status.textContent = await check(box.value);
    list.ariaBusy = 'false';
  });
}

/** Lists the hand-ins in the text, and returns a sentence that sums them up or says why there are none. */
async function check(text: string): Promise<string> {
  let handIns: HandIn[];
  isReading = true;
  try {
    handIns = await readHandIns(text, phrases, lessons, loadParser);
  } catch (error) {
    if (error instanceof LimitError) return refusal(error, text);
    throw error;
  } finally {
    isReading = false;
  }
  if (!handIns.length) return say('check.script.none');

  const jobs: Job[] = [];
  const articles = handIns.map((handIn) => handInView(handIn, (replay, report) => jobs.push({ replay, report })));
  progress.max = jobs.length;
  progress.value = 0;
  // Each change to the page costs time in proportion to the list's length, so the list waits for the quick replays.
  await replayAll(jobs.filter(({ replay }) => !hasProgram(replay)));
  list.append(...articles);
  await replayAll(jobs.filter(({ replay }) => hasProgram(replay)));
  return sumUp(handIns);
}

function refusal({ limit }: LimitError, text: string): string {
  const most = formatted(LIMITS[limit]);
  if (limit === 'characters') return say('check.script.too_long', { count: formatted(text.length), most });
  return say(limit === 'handIns' ? 'check.script.too_many_hand_ins' : 'check.script.too_many', { most });
}

const statusesOf = ({ works, source }: HandIn) =>
  works.flatMap(({ puzzles }) => puzzles).map(({ outcome }) => statusOf(outcome!, source));

function sumUp(handIns: HandIn[]): string {
  const counts = { count: handIns.length, solved: 0, unsolved: 0, damaged: 0, unchecked: 0 };
  for (const each of handIns.flatMap(statusesOf)) if (each !== 'by_hand') counts[each]++;
  const done = say('check.script.done', counts);
  const flagged = handIns.filter((handIn) => handIn.problem || statusesOf(handIn).includes('by_hand'));
  const withOthers = handIns.filter(({ others }) => others.some(({ place }) => place !== 'links'));
  const sentences = [done];
  if (flagged.length) sentences.push(say('check.script.flagged', { count: flagged.length }));
  if (withOthers.length) sentences.push(say('check.script.with_other', { count: withOthers.length }));
  return sentences.join(' ');
}

interface Job {
  replay: Replay;
  report: (outcome: Outcome) => void;
}

async function replayAll(jobs: Job[]): Promise<void> {
  const queue = groupByReplay(jobs);
  const workThroughQueue = async (replayer: Replayer) => {
    for (let next = queue.shift(); next; next = queue.shift()) {
      const outcome = await replayer.check(next.replay);
      for (const { report } of next.jobs) report(outcome);
      progress.value += next.jobs.length;
    }
    replayer.stop();
  };
  await Promise.all(replayers.map(workThroughQueue));
}
