// The script for a page that assigns work. It gives each <micro-question> an answer box that saves every change.
//
// An answer is stored under the page's path and the question's id, so rewording a question keeps it. With sim="ID", as
// in our lessons, it is stored under that sim instead. Whatever has `data-aside` is left out of the assignment, and a
// question inside `data-optional` is handed in only if it was answered.

import { predatesErasure, stopStoring } from '../common/browser-storage';
import { carryUnsavedWork } from '../common/carry-work';
import { element } from '../common/element';
import { fill } from '../common/fill.mjs';
import { watchProgress } from '../common/played';
import { shareWork } from '../common/share-work';
import { keepAnswer } from '../page/results/fields';
import { owners, pageKey, recordPage, watchAssignment } from './assignment';
import { addStyles } from './frames';
import { adoptCutOffBlocks } from './question-blocks';
import { questionText } from './question-text';

type Words = Record<'answer' | 'name' | 'unsaved' | 'too_long', string>;

/** The build fills these in. The sentences are by language. */
declare const QUESTION_WORDS: Record<string, Words>;
declare const QUESTION_CSS: string;

const styled = new WeakSet<Document | ShadowRoot>();

function addStylesOnce(tree: Document | ShadowRoot, rules: string): void {
  if (!styled.has(tree)) addStyles(tree, rules);
  styled.add(tree);
}

function languageOf(question: HTMLElement): string {
  const tag = question.closest<HTMLElement>('[lang]')?.lang ?? '';
  return [tag, tag.split('-')[0]!].find((each) => each in QUESTION_WORDS) ?? 'en';
}

/** The questions whose answers are stored together with this one's. */
const groupOf = (question: HTMLElement): HTMLElement[] =>
  [...(question.getRootNode() as ParentNode).querySelectorAll<HTMLElement>('micro-question')].filter(
    (each) => each.getAttribute('sim') === question.getAttribute('sim'),
  );

/** Why the question can't have a box, for its author. */
function problemWith(question: HTMLElement, script: string): string | undefined {
  // The results page can only read what was stored on its own site.
  if (new URL(script).origin !== location.origin) return 'The sims have to be on the same site as this page.';
  if (!question.id) return 'It needs an id, as in <micro-question id="why-overlap">.';
  if (groupOf(question).find(({ id }) => id === question.id) !== question)
    return `A question above it already has the id “${question.id}”.`;
  if (question.querySelector('micro-question')) return 'It lacks its end tag, </micro-question>.';
  if (!questionText(question)) return 'It has no text. Write the question between its tags.';
  return undefined;
}

/** After an erasure, this page can't store anything until it starts over. */
function restartIfErased(): void {
  if (!predatesErasure() || !window.microsimAssignment!()) return;
  stopStoring();
  location.reload();
}

function createBox(question: HTMLElement, owner: string): HTMLElement[] {
  const language = languageOf(question);
  const words = QUESTION_WORDS[language]!;
  const box = element('textarea', { placeholder: words.answer, dir: 'auto', autocomplete: 'off' });
  box.setAttribute('aria-label', words.answer);
  box.setAttribute('aria-describedby', 'question');
  const lines = element('div', { className: 'lines' }, ...Array.from({ length: 4 }, () => element('div')));
  const tooLong = (most: number) => fill(words.too_long, { most: most.toLocaleString(language) }, language);
  const place = { owner, id: question.id, question: () => questionText(question) };
  const { warning, printed } = keepAnswer(box, place, { tooLong, unsaved: words.unsaved });
  owners.set(question, owner);
  box.addEventListener('input', recordPage);
  // The page can't see that a text field has the focus, and would take "s" or a space for one of its shortcuts.
  box.addEventListener('keydown', (event) => event.stopPropagation());
  return [warning, box, printed, lines];
}

globalThis.microsimAddBox = async (question, script) => {
  if (document.readyState === 'loading') await new Promise((parsed) => addEventListener('DOMContentLoaded', parsed));
  // Read the path now. With instant navigation, it changes before the page does.
  const owner = question.getAttribute('sim') || pageKey();
  await adoptCutOffBlocks(question);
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
  tree.append(...createBox(question, owner));

  const nameLine = JSON.stringify(`${QUESTION_WORDS[languageOf(question)]!.name} ${'_'.repeat(40)}`);
  addStylesOnce(
    document,
    `@media print{body:has(micro-question) h1:first-of-type::after{content:${nameLine};display:block;margin-top:1em;font-size:11pt;font-weight:400}}`,
  );

  // Where a class pools its results, each student gets a different run.
  for (const link of question.querySelectorAll<HTMLAnchorElement>('a[data-own-run]:not([href*="seed="])'))
    link.search += `${link.search && '&'}seed=${crypto.getRandomValues(new Uint32Array(1))[0]}`;
  restartIfErased();
};

carryUnsavedWork();
shareWork();
watchAssignment(new URL('results.html', (document.currentScript as HTMLScriptElement).src).href);
watchProgress(restartIfErased);
