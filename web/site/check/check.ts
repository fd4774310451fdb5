// The teacher's side of the results page, which checks pasted hand-ins:
//
//   mail.ts ──► pair.ts ─┬─► codes.ts ─────────────────────────┬─► compare.ts ──► repeats.ts ──► judge.ts ──► gradebook.ts
//                        └─► cut.ts ──► parse.ts ──► audit.ts ─┘
//
// read.ts runs the steps up to repeats.ts. judge.ts runs in a worker, once for each replay that distinct.ts tells apart.
// table.ts shows the gradebook, view.ts one hand-in of it, and download.ts writes it as CSV.

import type PostalMime from 'postal-mime';
import { element, requireElement } from '../../common/element';
import { meta } from '../../module/meta';
import { say } from '../say';
import type { Lesson, Puzzle, Replay } from './compare';
import { groupByReplay } from './distinct';
import { gradebooksOf, needsLook } from './gradebook';
import { LIMITS, LimitError } from './limits';
import { statusOf } from './outcome';
import { holdLargePastes } from './paste';
import type { Phrases } from './phrases';
import { readHandIns } from './read';
import { hasProgram, Replayer } from './replayer';
import type { HandIn } from './row';
import { GradebookView } from './table';
import { formatted } from './view';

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

/** Unlike a replay, reading and listing can't be stopped, so a second press has to wait for them. */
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
  const pastedText = holdLargePastes(box);
  requireElement('#check-limit').textContent = say('check.script.limit', { most: formatted(LIMITS.characters) });
  requireElement('#check button').addEventListener('click', async () => {
    if (isReading) return;
    if (!('PostalMime' in window)) parser = undefined; // a download that failed is tried again
    for (const replayer of replayers) replayer.stop();
    list.replaceChildren();
    status.textContent = say('check.script.waiting');
    list.ariaBusy = 'true';
    status.textContent = await check(pastedText());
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

  const jobs = handIns.flatMap((handIn) =>
    puzzlesOf(handIn).flatMap((puzzle): Job | [] => (puzzle.replay ? { replay: puzzle.replay, puzzle, handIn } : [])),
  );
  progress.max = jobs.length;
  progress.value = 0;
  // Each change to a table costs time in proportion to its length, so the tables wait for the quick replays.
  await replayAll(jobs.filter(({ replay }) => !hasProgram(replay)));
  isReading = true;
  const views = (await gradebooksOf(handIns)).map((gradebook) => new GradebookView(gradebook));
  for (const view of views) await view.appendTo(list);
  isReading = false;
  const update = (handIn: HandIn) => {
    for (const view of views) view.update(handIn);
  };
  await replayAll(
    jobs.filter(({ replay }) => hasProgram(replay)),
    update,
  );
  for (const view of views) view.finish();
  return sumUp(handIns, views.flatMap(({ gradebook }) => gradebook.rows).filter(needsLook).length);
}

function refusal({ limit }: LimitError, text: string): string {
  const most = formatted(LIMITS[limit]);
  if (limit === 'characters') return say('check.script.too_long', { count: formatted(text.length), most });
  return say(limit === 'handIns' ? 'check.script.too_many_hand_ins' : 'check.script.too_many', { most });
}

function puzzlesOf({ sheets }: HandIn): Puzzle[] {
  const entries = sheets.flatMap((sheet) => sheet.entries);
  return [...new Set(entries.flatMap((entry) => (entry.kind === 'puzzle' ? entry.work : [])))];
}

const statusesOf = (handIn: HandIn) => puzzlesOf(handIn).map(({ outcome }) => statusOf(outcome!, handIn.source));

function sumUp(handIns: HandIn[], flagged: number): string {
  const counts = { count: handIns.length, solved: 0, unsolved: 0, damaged: 0, unchecked: 0 };
  for (const each of handIns.flatMap(statusesOf)) if (each !== 'by_hand') counts[each]++;
  const done = say('check.script.done', counts);
  return flagged ? `${done} ${say('check.script.flagged', { count: flagged })}` : done;
}

interface Job {
  replay: Replay;
  puzzle: Puzzle;
  handIn: HandIn;
}

async function replayAll(jobs: Job[], onOutcome?: (handIn: HandIn) => void): Promise<void> {
  const queue = groupByReplay(jobs);
  const workThroughQueue = async (replayer: Replayer) => {
    for (let next = queue.shift(); next; next = queue.shift()) {
      const outcome = await replayer.check(next.replay);
      for (const { puzzle, handIn } of next.jobs) {
        puzzle.outcome = outcome;
        onOutcome?.(handIn);
      }
      progress.value += next.jobs.length;
    }
    replayer.stop();
  };
  await Promise.all(replayers.map(workThroughQueue));
}
