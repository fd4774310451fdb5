// The pieces of a book's index page: its sims, a plan for one class, and a homework. The copy command puts them together
// (web/package/npm/copy/index-page.mjs). Authors copy the homework, so it uses nothing that they couldn't.

import { SPECIFIED } from '../../package/npm/copy/select.mjs';
import { asTyped } from '../common/markdown.mjs';
import { escapeHtml } from '../common/template.mjs';
import { joinSentences } from '../i18n/locale.mjs';
import { localizedPath } from '../i18n/page-language.mjs';
import { completeTable } from '../i18n/tables.mjs';
import { puzzleMinutes, puzzlesOf, titleKey } from './homework.mjs';

/**
 * @typedef {import('../i18n/locale.mjs').Locale} Locale
 * @typedef {import('../../package/npm/copy/index-page.mjs').IndexPieces} IndexPieces
 */

const MINUTES = { warmUp: 5, sim: 12, wrapUp: 10, reviewQuestion: 1 };

/** The copy command replaces this with the URL of the sims folder. */
const SIMS = '{sims}';

/**
 * @param {import('./path.mjs').PathEntry[]} sims  in the locale's language
 * @param {Locale} locale
 * @returns {IndexPieces}
 */
export function indexPieces(sims, locale) {
  /** @type {(name: string, values?: Record<string, string>) => string} */
  const say = (name, values) => asTyped(locale.markdown(`index.${name}`, values));
  const total = { minutes: '{minutes}' };
  const results = SIMS + localizedPath('shared/results.html', locale.tag);
  const handIn = locale.markdown('homework.hand_in', { sims: SIMS }, { results });
  return {
    text: {
      opening: `# ${say('title')}\n\n${say('intro')}`,
      firstFive: say('first_five'),
      lecture: `## ${say('class', total)}\n\n${say('class_intro')}`,
      warmUp: step(say('warm_up'), MINUTES.warmUp, say('warm_up_text'), locale),
      wrapUp: step(say('wrap_up'), MINUTES.wrapUp, say('wrap_up_text'), locale),
      homework: `## ${say('homework', total)}\n\n${say('homework_intro')}`,
      ending: `### ${locale.markdown('students.hand_in')}\n\n${asTyped(handIn)}\n\n<script src="${SIMS}shared/embed.js" defer></script>`,
    },
    otherMinutes: MINUTES.warmUp + MINUTES.wrapUp,
    sims: Object.fromEntries(sims.map((sim) => [sim.id, simPieces(sim, locale)])),
  };
}

/** @type {(title: string, minutes: number, text: string, locale: Locale) => string} */
const step = (title, minutes, text, locale) => asTyped(locale.markdown('index.step', { title, minutes, text }));

/**
 * What the class does with a sim. A figure whose goals leave part of its question open has directions of its own.
 * @type {(id: string, locale: Locale) => string}
 */
function directions(id, locale) {
  if (!SPECIFIED.includes(id)) return locale.markdown('index.play_story');
  const own = `index.play.${id}`;
  return locale.markdown(own in locale.words ? own : 'index.play_goals');
}

/**
 * The class has already played a figure's goals, and the puzzle that its lesson explains is never one of them.
 * @param {import('./path.mjs').PathEntry} sim
 */
function homeworkPuzzle(sim) {
  const puzzles = puzzlesOf(sim);
  const wanted = SPECIFIED.includes(sim.id) ? sim.about.explanation?.puzzle : undefined;
  return puzzles.find(({ id }) => id === wanted) ?? puzzles[0];
}

/** @type {(sim: import('./path.mjs').PathEntry, locale: Locale) => IndexPieces['sims'][string]} */
function simPieces(sim, locale) {
  const { id, about } = sim;
  const title = locale.prose(sim.title);
  const lesson = `${SIMS}${id}/${locale.isEnglish ? 'index.md' : localizedPath('index.html', locale.tag)}`;
  const page = `${SIMS}${id}/main.html${locale.isEnglish ? '' : `?lang=${locale.tag}`}`;
  const puzzle = homeworkPuzzle(sim);
  const puzzleTitle = completeTable(id, locale.tag)[titleKey(puzzle)];
  const language = locale.isEnglish ? '' : ` lang="${locale.tag}"`;
  const task = [
    `### ${locale.markdown('lesson.run', { name: title, sentence: locale.prose(puzzleTitle) })}`,
    `<micro-sim name="${id}" task="${puzzle.id}" figure="1" title="${escapeHtml(sim.title)}"${language}></micro-sim>`,
    `<micro-question id="${id}-question"${language}>${locale.prose(about.assessment[0].question)}</micro-question>`,
  ];
  const item = locale.markdown('lesson.run', { name: `[${title}](${lesson})`, sentence: locale.prose(about.sentence) });
  return {
    item: asTyped(`- ${item}`),
    step: step(
      `[${title}](${page})`,
      MINUTES.sim,
      joinSentences([locale.prose(sim.question), directions(id, locale)]),
      locale,
    ),
    task: asTyped(task.join('\n\n')),
    inClass: MINUTES.sim,
    atHome: puzzleMinutes(puzzle) + MINUTES.reviewQuestion,
  };
}
