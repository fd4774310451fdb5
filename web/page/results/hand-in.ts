// Writes the text that a student hands in. It includes a compressor, so a sim's page loads it only for My results.

import { copyFrom } from '../../common/copy';
import { setHidden } from '../../common/element';
import { MAX_CODE_BYTES, MAX_PASTE_LENGTH } from '../../common/limits';
import { readName, senderId } from '../../common/replays';
import { WORK_EVENT } from '../../common/storage';
import { type Contents, type Homework, type Submission, type TaskResult, writeCode } from './code';
import { footnote, type Result, say, summary, taskLabel, taskReplayUrl, today, total } from './report';

/** Who hands in, and when. */
type Signature = Required<Pick<Contents, 'name' | 'date' | 'time' | 'sender'>>;

/** Mail filters rewrite links, and rendered Markdown drops the numbers of what it takes for a list. */
const LINK_OR_NUMBER = /(?<= )\S+#play=1&\S+|^\d+\. /m;

/** Quoting keeps a line of an answer from passing for a result, or for a formula in a spreadsheet. */
const quoted = (question: string, answer: string): string => `${question}\n${answer.replace(/^/gm, '> ')}`;

/** Without its code, a question can be told from what surrounds it only if it is one paragraph. */
const answerBlocks = (answers: Homework['answers']): string[] =>
  answers.flatMap(({ question, answer }) => (answer ? quoted(question.replace(/\s+/g, ' '), answer) : []));

/** Throws a RangeError if the checker couldn't read the hand-in. */
function withCode(blocks: string[], contents: Omit<Contents, 'passages'>): string {
  const heading = [say('results'), contents.name, contents.date].filter(Boolean).join(' · ');
  const text = [heading, ...blocks, say('results_practice'), say('results_code')].filter(Boolean).join('\n\n');
  const whole = { ...contents, passages: text.split(LINK_OR_NUMBER) };
  const handIn = `${text}\n\n${writeCode(whole)}`;
  if (new Blob([JSON.stringify(whole)]).size > MAX_CODE_BYTES || handIn.length > MAX_PASTE_LENGTH)
    throw new RangeError(say('results_too_large'));
  return handIn;
}

/** Work that belongs to no assignment. web/site/check reads this text if the code is lost, as it does for earlier releases. */
export function writeHandIn(results: Result[], pages: Homework[], signature: Signature): string {
  const homework = pages.flatMap(({ title, answers }) => [say('results_page', { title }), ...answerBlocks(answers)]);
  const work = results.flatMap((result) => [
    [
      summary(result),
      ...result.solved.map(({ title, url }) => `- ${url ? `${title}: ${url}` : say('results_no_replay', { title })}`),
    ].join('\n'),
    ...answerBlocks(result.answers),
  ]);
  const sims = results.map((result) => ({
    id: result.id,
    title: result.title,
    summary: summary(result),
    puzzles: result.solved.map(({ id, title, replay, wasShown }) => ({ id, title, replay, wasShown })),
    answers: result.answers.map(({ question, answer }) => ({ question, answer })),
  }));
  const solutions = results.flatMap(({ solved }) => solved);
  return withCode([total(results), ...homework, ...work, footnote(solutions)], { ...signature, pages, sims });
}

/** `simsUrl` is the folder of the sims that play the replays. */
export function writeSubmission(assignment: Submission, simsUrl: string, signature: Signature): string {
  const blockOf = (task: TaskResult): string => {
    if (task.kind === 'question')
      return task.answer ? quoted(task.title, task.answer) : `${task.title}\n(${say('results_unanswered')})`;
    if (task.kind === 'steps' || !task.replay) return `- ${taskLabel(task)}`;
    return `- ${taskLabel(task)}: ${taskReplayUrl(task, simsUrl)}`;
  };
  const { title, tasks } = assignment;
  const solved = tasks.flatMap((task) => (task.kind === 'puzzle' && task.isSolved ? task : []));
  const steps = tasks.reduce((sum, task) => sum + (task.kind === 'steps' ? task.finished : 0), 0);
  const opening = [say('results_total', { steps, puzzles: solved.length }), say('results_assignment', { title })];
  return withCode([...opening, ...tasks.map(blockOf), footnote(solved)], { ...signature, assignment, sims: [] });
}

/** Copies what `write` returns and reports to `status`. If the browser refuses, `text` shows it, selected. */
export async function copyAsText(
  write: (signature: Signature) => string,
  text: HTMLElement,
  status: HTMLElement,
): Promise<void> {
  const withdraw = () => {
    status.textContent = '';
    setHidden(text, true);
  };
  // This comes before the listeners, because storing a new id would withdraw the copy.
  const sender = senderId();
  // The copy is out of date after any change to the name or the work, here or in another tab.
  for (const change of ['input', 'storage', WORK_EVENT]) addEventListener(change, withdraw, { once: true });
  const name = readName().trim();
  try {
    text.textContent = write({ name, date: today(), time: Date.now(), sender });
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    status.textContent = error.message;
    return;
  }
  setHidden(text, false);
  setHidden(text, await copyFrom(text));
  if (name) status.textContent = say(text.hidden ? 'results_copied' : 'results_selected');
  else status.textContent = say(text.hidden ? 'results_copied_nameless' : 'results_selected_nameless');
}
