// Gives each <micro-question> an answer box that saves every change, for the results page to hand in.
//
// An answer is stored under the page's path and the question's id, so rewording a question keeps it. With sim="ID", as
// in our lessons, it is stored under that sim instead. Whatever has `data-aside` is left out of the hand-in's question.

import { predatesErasure, stopStoring } from '../common/browser-storage';
import { element, setText } from '../common/element';
import { fill } from '../common/fill.mjs';
import { watchProgress } from '../common/played';
import { saveHomework } from '../common/replays';
import { hasUnsavedWork, UNSAVED_EVENT } from '../common/storage';
import { keepAnswer } from '../page/results/fields';
import { addStyles, settingsFromUrl } from './frames';

type Words = Record<'answer' | 'name' | 'unsaved' | 'too_long', string>;

/** The build fills these in. The sentences are by language. */
declare const QUESTION_WORDS: Record<string, Words>;
declare const QUESTION_CSS: string;

/** The checker looks no further for the end of a heading. */
const MAX_TITLE_LENGTH = 80;

/** The questions that have a box, each with the function that fills it with the saved answer. */
const boxes = new Map<HTMLElement, () => void>();
const styled = new WeakSet<Document | ShadowRoot>();

function addStylesOnce(tree: Document | ShadowRoot, rules: string): void {
  if (!styled.has(tree)) addStyles(tree, rules);
  styled.add(tree);
}

function languageOf(question: HTMLElement): string {
  const tag = question.closest<HTMLElement>('[lang]')?.lang ?? '';
  return [tag, tag.split('-')[0]!].find((each) => each in QUESTION_WORDS) ?? 'en';
}

/** The question as the student sees it, on one line. */
function textOf(question: HTMLElement): string {
  const copy = element('div', {}, ...[...question.childNodes].map((node) => node.cloneNode(true)));
  for (const aside of copy.querySelectorAll('[data-aside], script, style')) aside.remove();
  for (const image of copy.querySelectorAll('img')) image.replaceWith(image.alt);
  for (const heading of copy.querySelectorAll('h2, h3, h4')) heading.replaceWith(`${heading.textContent!.trim()}: `);
  for (const block of copy.querySelectorAll('p, li, br')) block.after(' ');
  return copy.textContent!.replace(/\s+/g, ' ').trim();
}

/** The questions whose answers are stored together with this one's. */
const groupOf = (question: HTMLElement): HTMLElement[] =>
  [...(question.getRootNode() as ParentNode).querySelectorAll<HTMLElement>('micro-question')].filter(
    (each) => each.getAttribute('sim') === question.getAttribute('sim'),
  );

/** The same for every URL of a page, such as "/week-3/", "/week-3/index.html" and "/week-3.html". */
const pageKey = (): string => encodeURIComponent(location.pathname.replace(/(\/|\/index\.html|\.html)$/, '') || '/');

/** The puzzles that the page embeds or links to, as "sim/puzzle". */
function assignedPuzzles(): string[] {
  const found = [...document.querySelectorAll('micro-sim, iframe[src], a[href*="task="]')].flatMap((each) => {
    const url = each.getAttribute('src') ?? each.getAttribute('href') ?? `?${each.getAttribute('settings')}`;
    const sim = /([\w-]+)\/(main|offline)\b/.exec(url)?.[1] ?? each.getAttribute('name');
    const task = each.getAttribute('task') ?? settingsFromUrl(url).get('task');
    return sim && task ? `${sim}/${task}` : [];
  });
  return [...new Set(found)];
}

/** Lets the teacher see what was left undone. A page that was only read leaves no record. */
function recordPage(page: string, group: HTMLElement[]): void {
  saveHomework(page, {
    title: (document.title || location.pathname).slice(0, MAX_TITLE_LENGTH).trim(),
    questions: group.filter((each) => boxes.has(each)).map((each) => ({ id: each.id, question: textOf(each) })),
    puzzles: assignedPuzzles(),
  });
}

/** Why the question can't have a box, for its author. */
function problemWith(question: HTMLElement, script: string): string | undefined {
  // The results page can only read what was stored on its own site.
  if (new URL(script).origin !== location.origin) return 'The sims have to be on the same site as this page.';
  if (!question.id) return 'It needs an id, as in <micro-question id="why-overlap">.';
  if (groupOf(question).find(({ id }) => id === question.id) !== question)
    return `A question above it already has the id “${question.id}”.`;
  if (question.querySelector('micro-question')) return 'It lacks its end tag, </micro-question>.';
  if (!textOf(question)) return 'It has no text. Write the question between its tags, without blank lines.';
  return undefined;
}

/** After an erasure, this page can't store anything until it starts over. */
function refresh(): void {
  for (const [question, load] of boxes) {
    if (question.isConnected) load();
    else boxes.delete(question);
  }
  if (!predatesErasure() || !boxes.size) return;
  stopStoring();
  location.reload();
}

function createBox(question: HTMLElement): HTMLElement[] {
  const language = languageOf(question);
  const words = QUESTION_WORDS[language]!;
  const box = element('textarea', { placeholder: words.answer, dir: 'auto', autocomplete: 'off' });
  box.setAttribute('aria-label', words.answer);
  box.setAttribute('aria-describedby', 'question');
  const warning = element('p', { className: 'unsaved' });
  warning.setAttribute('role', 'alert');
  // A box prints only the lines that are scrolled into view.
  const printed = element('div', { className: 'printed', dir: 'auto' });
  const lines = element('div', { className: 'lines' }, ...Array.from({ length: 4 }, () => element('div')));

  // Read the path now. With instant navigation, it changes before the page does.
  const [sim, page] = [question.getAttribute('sim'), pageKey()];
  const refusal = (most: number) => fill(words.too_long, { most: most.toLocaleString(language) }, language);
  const load = keepAnswer(box, { owner: sim || page, id: question.id, question: () => textOf(question) }, refusal);
  boxes.set(question, () => {
    load();
    printed.textContent = box.value.trim();
  });
  box.addEventListener('input', () => {
    if (!sim) recordPage(page, groupOf(question));
    printed.textContent = box.value.trim();
    setText(warning, hasUnsavedWork() ? words.unsaved : '');
  });
  // The page can't see that a text field has the focus, and would take "s" or a space for one of its shortcuts.
  box.addEventListener('keydown', (event) => event.stopPropagation());
  return [warning, box, printed, lines];
}

globalThis.microsimAddBox = async (question, script) => {
  if (document.readyState === 'loading') await new Promise((parsed) => addEventListener('DOMContentLoaded', parsed));
  if (!question.isConnected) return;
  const tree = question.shadowRoot ?? question.attachShadow({ mode: 'open' });
  addStylesOnce(tree, QUESTION_CSS);
  for (const part of tree.querySelectorAll(':not(style)')) part.remove(); // the page may have moved the question
  tree.append(element('slot', { id: 'question' }));
  const problem = problemWith(question, script);
  if (problem) {
    tree.append(element('p', { lang: 'en' }, element('b', {}, 'This question has no answer box. '), problem));
    return;
  }
  tree.append(...createBox(question));

  const nameLine = JSON.stringify(`${QUESTION_WORDS[languageOf(question)]!.name} ${'_'.repeat(40)}`);
  addStylesOnce(
    document,
    `@media print{body:has(micro-question) h1:first-of-type::after{content:${nameLine};display:block;margin-top:1em;font-size:11pt;font-weight:400}}`,
  );

  // Where a class pools its results, each student gets a different run.
  for (const link of question.querySelectorAll<HTMLAnchorElement>('a[data-own-run]:not([href*="seed="])'))
    link.search += `${link.search && '&'}seed=${crypto.getRandomValues(new Uint32Array(1))[0]}`;
  refresh();
};

watchProgress(refresh);
addEventListener(UNSAVED_EVENT, refresh); // a sim's My results may have erased the answers
