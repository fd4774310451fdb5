// The results page's script. It lists what this browser's learner has done, ready to print or to copy as text.

import { element, requireElement, setHidden } from '../common/element';
import { watchProgress } from '../common/played';
import { readHomework } from '../common/replays';
import { restartOnErasure } from '../common/restart';
import { createEraser } from '../page/results/eraser';
import { keepName } from '../page/results/fields';
import { copyAsText } from '../page/results/hand-in';
import {
  answerList,
  footnote,
  type Result,
  resultOf,
  say,
  solutionLink,
  today,
  tooLong,
  total,
} from '../page/results/report';
import { carryUnsavedWork } from './carry-work';
import { startChecker } from './check/check';
import { readOutlines } from './progress-of';

// The page shares its sentences with the sims' own results, which look them up here (web/common/words.ts).
window.microsimWords = { all: JSON.parse(requireElement('#words').textContent!), tables: {}, problems: [] };

restartOnErasure();
carryUnsavedWork();
startChecker();

const outlines = readOutlines();
const readResults = () =>
  outlines
    .map((outline, i) => ({
      ...resultOf(outline, new URL(`../${outline.id}/main.html`, location.href).href),
      number: i + 1,
    }))
    .filter(({ isStarted }) => isStarted);

const row = ({ number, title, steps, puzzles, solved }: Result & { number: number }): HTMLElement =>
  element(
    'tr',
    {},
    element('th', { scope: 'row' }, element('i', {}, `${number}`), title),
    element('td', {}, steps),
    element('td', {}, puzzles),
    element('td', {}, element('div', { className: 'replays' }, ...solved.map(solutionLink))),
  );

function show(): void {
  const [results, pages] = [readResults(), readHomework()];
  requireElement('#total').textContent = results.length + pages.length ? total(results) : say('results_nothing');
  requireElement('time').textContent = today();
  for (const part of ['table', '.fine']) setHidden(requireElement(part), !results.length);
  requireElement('tbody').replaceChildren(...results.map(row));
  requireElement('#answers').replaceChildren(
    ...[...pages, ...results].flatMap(({ title, answers }) =>
      answers.length ? [element('h2', {}, title), answerList(answers)] : [],
    ),
  );
  requireElement('#footnote').textContent = footnote(results);
  requireElement('#practice').textContent = say('results_practice');
}
show();
watchProgress(show);
keepName(requireElement('#name'), tooLong);
requireElement('#answers').after(createEraser());

requireElement('#print').addEventListener('click', () => print());
requireElement('#copy').addEventListener('click', () =>
  copyAsText(readResults(), readHomework(), requireElement('#text'), requireElement('#copied')),
);
