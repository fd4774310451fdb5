// Connects a sim to a learning management system (SCORM 1.2), which keeps the learner's place between visits. The score is
// the percentage of puzzles solved without showing their solution, and within an attempt the best score counts. Moodle
// takes no more scores once a completed lesson has been closed, so the lesson stays incomplete until every step is done
// and either no point is left to earn or the learner chooses to finish.

import { attempt } from '../common/attempt.mjs';
import { requireElement, setHidden } from '../common/element';
import { ERASED_KEY } from '../common/stored';
import type { FrameMessage, MicroSim } from '../microsim';
import { AttemptRecord, type ScormApi } from './scorm-record';

type Report = Required<
  Pick<Extract<FrameMessage, { type: 'microsim-guide' }>, 'step' | 'steps' | 'solved' | 'puzzles' | 'progress'>
>;

/**
 * The notice for each case in which results aren't reported. Moodle reopens a completed attempt in review mode unless
 * the learner starts a new one.
 */
const NOT_REPORTED_NOTICES = {
  review:
    'You are reviewing a finished attempt, so your result is not reported. To try for a new score, exit the lesson and start a new attempt. In Moodle, check “Start a new attempt” before you enter, if your course allows another one.',
  browse: 'This is a preview, so your result is not reported. To get credit, exit the preview and enter the lesson.',
  'no-credit': 'This attempt is not for credit, so your result is not reported.',
};

const NOT_ACCEPTED_NOTICE =
  'The learning platform did not accept your result. Check your connection and try again. If that fails, please tell your teacher.';

const GRADING_NOTICE =
  'Finish every step. Your score is the share of puzzles that you solve without seeing the solution.';

const RETRY_INTERVAL_MS = 15_000;

const [SCORE, STATUS, PLACE] = ['core.score.raw', 'core.lesson_status', 'suspend_data'];

const notice = requireElement('#report');
const frame = document.querySelector('iframe')!;
const startTime = Date.now();

/** Finds the platform's API object. SCORM puts it in an ancestor of this window, or of the window that opened it. */
function findPlatform(): ScormApi | undefined {
  for (const first of [window.parent, window.opener as Window | null]) {
    for (let candidate = first; candidate; candidate = candidate.parent === candidate ? null : candidate.parent) {
      // This window may be cross-origin, while one further up has the API.
      const api = attempt(() => (candidate as Window & { API?: ScormApi }).API);
      if (api) return api;
    }
  }
  return undefined;
}

const platform = findPlatform();
if (platform && String(platform.LMSInitialize('')) === 'true') startSession(new AttemptRecord(platform));
else {
  notice.textContent = 'No learning platform answers here: the sim works, but your result is not reported.';
  openSim('');
}

/** The frame has no `src` until now, because only the platform knows where the learner left off. */
function openSim(progress: string): void {
  frame.src = frame.dataset.src + (progress && `&progress=${encodeURIComponent(progress)}`);
}

function startSession(record: AttemptRecord): void {
  const mode = record.read('core.lesson_mode');
  const isAttempt = mode !== 'review' && mode !== 'browse';
  const isGraded = isAttempt && record.read('core.credit') !== 'no-credit';
  if (!isGraded) {
    notice.textContent = NOT_REPORTED_NOTICES[isAttempt ? 'no-credit' : mode];
    document.body.prepend(notice); // above the sim, so that the learner reads it before doing the work
    // Moodle completes a lesson that is closed without a status, even in a preview, and that uses up the attempt.
    if (/^(not attempted)?$/.test(record.read(STATUS))) void record.store({ [STATUS]: 'browsed' });
  }
  if (isAttempt) recordAttempt(record, isGraded);
  openSim(record.read(PLACE));
  addEventListener('pagehide', () => record.finish(isAttempt ? formatDuration(Date.now() - startTime) : undefined));
}

/** Commits everything as it happens, because a browser may not let a closing page reach the platform. */
function recordAttempt(record: AttemptRecord, isGraded: boolean): void {
  // Never downgrade a finished lesson. The platform may have set "passed" or "failed" based on the score.
  let isFinished = /^(completed|passed|failed)$/.test(record.read(STATUS));
  // Without "suspend", a platform may start the next visit from scratch.
  void record.store({ 'core.exit': 'suspend', ...(isGraded && !isFinished && { [STATUS]: 'incomplete' }) });

  const initialNotice = notice.textContent;
  const [retry, finish] = [requireElement('#retry'), requireElement('#finish')];
  const confirmation = document.querySelector('dialog')!;
  let puzzleIds: string[] = [];
  let report: Report | undefined;
  let updates = 0;

  const update = async (fields: Record<string, string> = {}) => {
    if (!report) return;
    const { step, steps, solved, puzzles, progress } = report;
    const hasResult = isGraded && (step === steps || solved > 0);
    const forfeited = puzzleIds.filter((id) => /^[^c]*v[^c]*$/.test(flagsOf(id, progress))).length;
    const score = Math.round((100 * solved) / puzzles);
    const best = Math.max(score, Math.round(Number.parseFloat(record.read(SCORE))) || 0);
    if (hasResult) {
      // A platform doesn't have to support score.min and score.max, so nothing checks whether they were saved.
      Object.assign(fields, { 'core.score.min': '0', 'core.score.max': '100', [SCORE]: `${best}` });
      if (step === steps && solved + forfeited >= puzzles && !isFinished) fields[STATUS] = 'completed';
    }
    isFinished ||= STATUS in fields;
    requireElement('#score').textContent = `${best}%`;
    const thisUpdate = ++updates;
    await record.store(fields);
    if (thisUpdate < updates) return;

    const isResultSaved = record.isSaved(SCORE, STATUS);
    setHidden(retry, isResultSaved && record.isSaved(PLACE));
    setHidden(finish, !hasResult || isFinished || step < steps);
    const result = `${solved} of ${puzzles} ${puzzles === 1 ? 'puzzle' : 'puzzles'} solved for credit.`;
    const sentences = [
      initialNotice,
      isGraded && step < steps && !isFinished && GRADING_NOTICE,
      hasResult && (isResultSaved ? describeResult(result, score, best) : NOT_ACCEPTED_NOTICE),
      hasResult && isResultSaved && isFinished && 'The lesson is complete.',
      !finish.hidden && 'You can come back later for the rest, or finish now.',
      !(record.isSaved(PLACE) && (hasResult || isResultSaved)) &&
        'The learning platform did not save your place, so you may have to start over next time.',
    ];
    const text = sentences.filter(Boolean).join(' ');
    if (text !== notice.textContent) notice.textContent = text; // a screen reader announces every change
  };

  // Erasing restarts the sim from where this visit began, which would then overwrite the platform's later place.
  let isSimOutdated = false;
  addEventListener('storage', ({ key }) => (isSimOutdated ||= key === ERASED_KEY));

  addEventListener('message', ({ data, source }: MessageEvent<FrameMessage>) => {
    if (source !== frame.contentWindow) return;
    if (isSimOutdated) {
      if (data?.type !== 'microsim-loading') return;
      isSimOutdated = false;
      openSim(record.read(PLACE));
    } else if (data?.type === 'microsim-guide') {
      report = data as Report;
      update({ [PLACE]: report.progress });
    } else if (data?.type === 'microsim-ready') {
      // The sim reports only changes, but a learner who comes back needs to see their result and the Finish button.
      [puzzleIds, report] = readStanding((source as Window & { microsim: MicroSim }).microsim);
      update();
    }
  });
  retry.addEventListener('click', () => update());
  addEventListener('online', () => update());
  setInterval(() => retry.hidden || update(), RETRY_INTERVAL_MS);
  finish.addEventListener('click', () => confirmation.showModal());
  requireElement('#keep-working').addEventListener('click', () => confirmation.close());
  requireElement('#confirm').addEventListener('click', () => {
    confirmation.close();
    update(isFinished ? {} : { [STATUS]: 'completed' });
  });
}

const describeResult = (result: string, score: number, best: number): string =>
  score < best
    ? `This time: ${result} The learning platform keeps your best result: ${best}%.`
    : `The learning platform has your result: ${result}`;

/** A task's letters in a progress string: "c" if it earned its point, and "v" if its solution was shown (story_record.hpp). */
function flagsOf(id: string, progress: string): string {
  const entries = progress.split('_').slice(2);
  return entries.find((entry) => entry.startsWith(`${id}.`))?.slice(id.length + 1) ?? '';
}

/** The ids of the sim's puzzles, and what it would report now. */
function readStanding(sim: MicroSim): [string[], Report] {
  const [{ steps, puzzles }, progress] = [sim.story(), sim.progress()];
  // In a story without puzzles, the challenge in the last step counts as one.
  const ids = (puzzles.length ? puzzles : steps.slice(-1)).map(({ id }) => id);
  const solved = ids.filter((id) => flagsOf(id, progress).includes('c')).length;
  const step = steps.filter(({ done }) => done).length;
  return [ids, { step, steps: steps.length, solved, puzzles: ids.length, progress }];
}

/** Formats a duration for SCORM, as in 0001:02:03. */
function formatDuration(ms: number): string {
  const hours = String(Math.floor(ms / 3_600_000)).padStart(4, '0');
  return hours + new Date(ms).toISOString().slice(13, 19);
}
