// Writes the text that a student hands in. It includes a compressor, so a sim's page loads it only for My results.

import { copyFrom } from '../../common/copy';
import { setHidden } from '../../common/element';
import { type Homework, readName } from '../../common/replays';
import { writeCode } from './code';
import { footnote, type Result, say, summary, today, total } from './report';

/** Mail filters rewrite links, and rendered Markdown drops the numbers of what it takes for a list. */
const LINK_OR_NUMBER = /(?<= )\S+#play=1&\S+|^\d+\. /m;

/** Quoting keeps a line of an answer from passing for a result, or for a formula in a spreadsheet. */
const quoted = (answers: Homework['answers']): string[] =>
  answers.flatMap(({ question, answer }) => (answer ? `${question}\n${answer.replace(/^/gm, '> ')}` : []));

/** web/site/check reads this format if the code is lost, and has to go on reading that of earlier releases. */
function readableText(results: Result[], pages: Homework[], name: string, date: string): string {
  const sims = results.flatMap((result) => [
    [
      summary(result),
      ...result.solved.map(({ title, url }) => `- ${url ? `${title}: ${url}` : say('results_no_replay', { title })}`),
    ].join('\n'),
    ...quoted(result.answers),
  ]);
  const homework = pages.flatMap(({ title, answers }) => [say('results_page', { title }), ...quoted(answers)]);
  const heading = [say('results'), name, date].filter(Boolean).join(' · ');
  const ending = [footnote(results), say('results_practice'), say('results_code')];
  return [heading, total(results), ...homework, ...sims, ...ending].filter(Boolean).join('\n\n');
}

export function writeHandIn(results: Result[], name: string, date: string, pages: Homework[] = [], time = 0): string {
  const text = readableText(results, pages, name, date);
  const sims = results.map((result) => ({
    id: result.id,
    title: result.title,
    summary: summary(result),
    puzzles: result.solved.map(({ id, title, replay, wasShown }) => ({ id, title, replay, wasShown })),
    answers: result.answers.map(({ question, answer }) => ({ question, answer })),
  }));
  return `${text}\n\n${writeCode({ name, date, time, pages, sims, passages: text.split(LINK_OR_NUMBER) })}`;
}

/** Copies the results and reports to `status`. If the browser refuses, `text` shows them, selected. */
export async function copyAsText(
  results: Result[],
  pages: Homework[],
  text: HTMLElement,
  status: HTMLElement,
): Promise<void> {
  const name = readName().trim();
  setHidden(text, false);
  text.textContent = writeHandIn(results, name, today(), pages, Date.now());
  setHidden(text, await copyFrom(text));
  if (name) status.textContent = say(text.hidden ? 'results_copied' : 'results_selected');
  else status.textContent = say(text.hidden ? 'results_copied_nameless' : 'results_selected_nameless');
  const withdraw = () => {
    status.textContent = '';
    setHidden(text, true);
  };
  // The copy is out of date after any change to the name or the work, here or in another tab.
  for (const change of ['input', 'storage']) addEventListener(change, withdraw, { once: true });
}
