// The teacher's side of the results page, which checks pasted hand-ins:
//
//   split.ts ──► parse.ts ──► compare.ts ──► judge.ts, in a worker ──► view.ts

import { requireElement } from '../../common/element';
import { locale } from '../../common/language';
import { say } from '../say';
import { compareWithLesson, type Lesson } from './compare';
import { STATUS_OF } from './outcome';
import { type HandIn, parseHandIns } from './parse';
import type { Phrases } from './phrases';
import { hasProgram, Replayer } from './replayer';
import { handInView, WorkView } from './view';

const MAX_CHARACTERS = 2_000_000;
const MAX_ENTRIES = 10_000;
const MAX_WORKERS = 4;

const lessons: Lesson[] = JSON.parse(requireElement('#outlines').textContent!);
const phrases: Phrases[] = JSON.parse(requireElement('#phrases').textContent!);
const status = requireElement('#check-status');
const progress = requireElement<HTMLProgressElement>('#check progress');
const list = requireElement('#checked');
const replayers = Array.from(
  { length: Math.min(navigator.hardwareConcurrency || 1, MAX_WORKERS) },
  () => new Replayer(),
);

const formatted = (count: number): string => count.toLocaleString(locale());

export function startChecker(): void {
  const box = requireElement<HTMLTextAreaElement>('#hand-ins');
  requireElement('#check-limit').textContent = say('check.script.limit', { most: formatted(MAX_CHARACTERS) });
  requireElement('#check button').addEventListener('click', async () => {
    for (const replayer of replayers) replayer.stop();
    list.replaceChildren();
    status.textContent = say('check.script.waiting');
    list.ariaBusy = 'true';
    status.textContent = await check(box.value);
    list.ariaBusy = 'false';
  });
}

const countEntries = (handIns: HandIn[]): number =>
  handIns
    .flatMap(({ sections }) => sections)
    .reduce((sum, { claims, answers }) => sum + 1 + claims.length + answers.length, handIns.length);

/** Lists the hand-ins in the text, and returns a sentence that sums them up or says why there are none. */
async function check(text: string): Promise<string> {
  if (text.length > MAX_CHARACTERS)
    return say('check.script.too_long', { count: formatted(text.length), most: formatted(MAX_CHARACTERS) });
  const handIns = parseHandIns(text, phrases);
  if (!handIns.length) return say('check.script.none');
  if (countEntries(handIns) > MAX_ENTRIES) return say('check.script.too_many', { most: formatted(MAX_ENTRIES) });

  const views: WorkView[] = [];
  for (const handIn of handIns) {
    const works = handIn.sections.map((section) => new WorkView(compareWithLesson(section, lessons)));
    list.append(handInView(handIn, works));
    views.push(...works);
  }
  await replayAll(views);
  const counts = { count: handIns.length, solved: 0, unsolved: 0, damaged: 0, unchecked: 0 };
  for (const { outcome } of views.flatMap(({ work }) => work.puzzles)) counts[STATUS_OF[outcome!]]++;
  return say('check.script.done', counts);
}

async function replayAll(views: WorkView[]): Promise<void> {
  const queue = views.flatMap((view) =>
    view.work.puzzles.flatMap((puzzle) => (puzzle.replay ? { view, puzzle, replay: puzzle.replay } : [])),
  );
  // A program takes far longer than a list of moves, so the programs go last.
  queue.sort((a, b) => Number(hasProgram(a.replay)) - Number(hasProgram(b.replay)));
  progress.max = queue.length;
  progress.value = 0;
  const workThroughQueue = async (replayer: Replayer) => {
    for (let next = queue.shift(); next; next = queue.shift()) {
      next.puzzle.outcome = await replayer.check(next.replay);
      next.view.showOutcome(next.puzzle);
      progress.value++;
    }
    replayer.stop();
  };
  await Promise.all(replayers.map(workThroughQueue));
}
