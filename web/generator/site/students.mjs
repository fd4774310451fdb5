// Renders the pages for students: a lesson's tasks next to the sim, its printable worksheet, its lab, and the results
// page. None of them has the answers, or the description, scenarios and misconceptions, which would give them away.

import { handInPhrases, lessonOutline } from './checker.mjs';
import { homework, lessonMinutes, outlinesScript, puzzlesOf, questionElement, RESULTS_URL } from './homework.mjs';
import { neighborLinks, keepFormulasTogether } from './lesson.mjs';
import { html, inline, numbered } from '../common/markdown.mjs';
import { joinSentences } from '../i18n/locale.mjs';
import { localizedPath } from '../i18n/page-language.mjs';
import { simsInOrder } from './path.mjs';
import { publicUrl } from '../common/public-url.mjs';
import { escapeHtml, jsonScript } from '../common/template.mjs';
import { storyMarkdown } from './storyboard.mjs';
import { annotator } from './words.mjs';

/**
 * @typedef {import('./path.mjs').Sim & import('./path.mjs').Neighbors & { height: number }} Sim
 * @typedef {import('../i18n/locale.mjs').Locale} Locale
 */

/**
 * Renders students.html. Its links open in the iframe, so that the tasks stay in view.
 * @param {Sim} sim
 * @param {Locale} locale
 */
export function studentsHtml(sim, about, locale) {
  const annotate = annotator(sim.controls, locale);
  const toHtml = (text) => html(annotate(keepFormulasTogether(text)));
  const puzzleItem = (id, title) =>
    `<a href="main.html?task=${id}" target="sim">${title}</a> <span class="status" data-puzzle="${id}"></span>`;
  const tasks = homework(sim, about, locale, puzzleItem);
  const startLink = ({ begin, ownRun, isStory }, i) =>
    begin === undefined
      ? ''
      : `<p class="actions" data-aside><a href="main.html${escapeHtml(begin)}" target="sim" aria-describedby="task-${i + 1}"${ownRun ? ' data-own-run' : ''}>${locale.html(isStory ? 'students.open_story' : 'students.begin')}</a>${isStory ? '<span class="status"></span>' : ''}</p>`;
  const taskHtml = (each, i) => task(sim, each, i, toHtml(each.text) + startLink(each, i), locale);
  const reviewItem = ({ question }, i) =>
    `<li>${questionElement(sim, tasks.length + i + 1, toHtml(locale.prose(question)))}</li>`;
  return locale.fill('students.html', {
    id: sim.id,
    title: sim.title,
    sentence: about.sentence,
    frame: sim.height + 2,
    minutes: lessonMinutes(sim, about),
    explained: about.explanation?.puzzle ?? '',
    tasks: tasks.map(taskHtml).join('\n'),
    embedded: locale.shared['page.results_embedded'],
    handIn: locale.html('students.hand_in_text', {}, { sheet: 'sheet.html' }),
    results: RESULTS_URL,
    questions: `<ol>${about.assessment.map(reviewItem).join('')}</ol>`,
    howToUse: toHtml(numbered(about.howToUse.map((step) => locale.prose(step)))),
    neighbors: neighborLinks(sim, 'students.html', locale),
    outlines: outlinesScript([sim]),
    words: locale.scriptStrings('lesson'),
  });
}

/**
 * Renders sheet.html, the printable worksheet.
 * @param {Sim} sim
 * @param {Locale} locale
 */
export function sheetHtml(sim, about, locale) {
  const site = publicUrl();
  const url = `${site}sims/${sim.id}/${localizedPath('students.html', locale.tag)}`;
  const tasks = homework(sim, about, locale, (id, title) => puzzleOnPaper(sim, id, title, locale));
  const storyLink = `<p class="actions"><a href="main.html?story=1">${locale.html('students.open_story')}</a></p>`;
  const textOf = ({ text, isStory }) => html(keepFormulasTogether(text)) + (isStory ? storyLink : '');
  return locale.fill('sheet.html', {
    title: sim.title,
    sentence: about.sentence,
    where: locale.html(
      site ? 'sheet.open_at' : 'sheet.open_somewhere',
      { address: url },
      { students: 'students.html' },
    ),
    intro: locale.html('sheet.intro', { minutes: lessonMinutes(sim, about) }, { results: RESULTS_URL }),
    words: locale.scriptStrings('sheet'),
    tasks: tasks.map((each, i) => task(sim, each, i, textOf(each), locale)).join('\n'),
  });
}

/**
 * A puzzle with its rules, and a line for the student's solution.
 * @type {(sim: Sim, id: string, title: string, locale: Locale) => string}
 */
function puzzleOnPaper(sim, id, title, locale) {
  const { setup, task: goal } = puzzlesOf(sim).find((puzzle) => puzzle.id === id);
  const rules = joinSentences([setup, goal].map((sentence) => sentence && storyMarkdown(sentence)));
  const line = `<span class="blank">${locale.html('sheet.solution')}</span>`;
  return `<a href="main.html?task=${id}">${title}</a><br>${rules} ${line}`;
}

/** Renders lab.html for a sim that has a lab. @type {(sim: Sim, locale: Locale) => string} */
export const labHtml = ({ id, title, transcript }, locale) =>
  locale.fill('lab.html', { id, title, transcript: transcript.trimEnd() });

/** Renders results.html, which its script fills in. @type {(sims: Sim[], locale: Locale) => string} */
export const resultsHtml = (sims, locale) =>
  locale.fill('results.html', {
    outlines: jsonScript(
      'outlines',
      simsInOrder(sims, locale).map((sim) => lessonOutline(sim, locale)),
    ),
    phrases: jsonScript('phrases', handInPhrases()),
    words: jsonScript('words', {
      ...startingWith('page.results', locale.shared),
      ...startingWith('check.script.', locale.words),
    }),
  });

/** @type {(prefix: string, table: Record<string, string>) => Record<string, string>} */
const startingWith = (prefix, table) =>
  Object.fromEntries(Object.entries(table).filter(([key]) => key.startsWith(prefix)));

/** @type {(sim: Sim, task: import('./homework.mjs').Task, i: number, text: string, locale: Locale) => string} */
function task(sim, { title, minutes, answer, answerId }, i, text, locale) {
  const time = `<span data-aside>${locale.html('lesson.minutes', { minutes })}</span>`;
  const content = `<h3 id="task-${i + 1}">${i + 1}. ${inline(title)} ${time}</h3>${text}`;
  return `<div class="task">${answer ? questionElement(sim, answerId ?? i + 1, content) : content}</div>`;
}
