// The results page's script. It lists one assignment, or all of this browser's work, ready to print or to copy as text.

import { assignmentIdIn, fragmentFor, readAssignments } from '../common/assignments';
import { carryUnsavedWorkBack } from '../common/carry-work';
import { contentChanged, element, requireElement, setHidden } from '../common/element';
import { watchProgress } from '../common/played';
import { restartOnErasure } from '../common/restart';
import { shareWork } from '../common/share-work';
import { applyAccentToText } from '../page/boot/accent';
import { bookSettings } from '../page/boot/book';
import { createEraser } from '../page/results/eraser';
import { keepName } from '../page/results/fields';
import { copyAsText, writeHandIn, writeSubmission } from '../page/results/hand-in';
import { fieldWords, resultOf, say, today } from '../page/results/report';
import { homeworkOf, submissionOf } from '../page/results/tasks';
import { startChecker } from './check/check';
import { readOutlines } from './progress-of';
import { showAllWork, showSubmission } from './results-view';

// The page shares its sentences with the sims' own results, which look them up here (web/common/words.ts).
window.microsimWords = { all: JSON.parse(requireElement('#words').textContent!), tables: {}, problems: [] };

applyAccentToText(bookSettings().get('accent'));
restartOnErasure();
carryUnsavedWorkBack();
shareWork();
startChecker();

const ALL_WORK = '#all';
const outlines = readOutlines();
const simsUrl = new URL('..', location.href).href;
const chooser = requireElement<HTMLSelectElement>('#assignment');

/** The page stays on what it first showed, even if the student then works on something else in another tab. */
let fragment = '';
function chooseFromUrl(): void {
  const [latest] = readAssignments();
  if (location.hash === ALL_WORK || assignmentIdIn(location.hash)) fragment = location.hash;
  else fragment ||= latest ? fragmentFor(latest.id) : ALL_WORK;
}

/** Writes the hand-in of what is on the screen. */
let write: Parameters<typeof copyAsText>[0];

function show(): void {
  const assignments = readAssignments();
  const chosen = assignments.find(({ id }) => id === assignmentIdIn(fragment));
  const choices = [...assignments.map(({ id, title }) => [title, fragmentFor(id)]), [say('results_all'), ALL_WORK]];
  if (contentChanged(chooser, JSON.stringify(choices)))
    chooser.replaceChildren(...choices.map(([label, value]) => element('option', { value: value! }, label!)));
  chooser.value = chosen ? fragmentFor(chosen.id) : ALL_WORK;
  setHidden(chooser.parentElement!, !assignments.length);
  setHidden(requireElement('#tasks'), !chosen);
  setHidden(requireElement('#all'), !!chosen);
  requireElement('time').textContent = today();
  if (chosen) {
    const submission = submissionOf(chosen, outlines);
    showSubmission(submission, chosen.path);
    write = (signature) => writeSubmission(submission, simsUrl, signature);
    return;
  }
  const results = outlines.map((outline) => resultOf(outline, `${simsUrl}${outline.id}/main.html`));
  const pages = homeworkOf(assignments, outlines);
  showAllWork(results, pages);
  const started = results.filter(({ isStarted }) => isStarted);
  write = (signature) => writeHandIn(started, pages, signature);
}

chooseFromUrl();
show();
watchProgress(show);
addEventListener('hashchange', () => {
  chooseFromUrl();
  show();
});
chooser.addEventListener('change', () => {
  fragment = chooser.value;
  history.replaceState(null, '', fragment);
  show();
});

const name = requireElement<HTMLInputElement>('#name');
const { warning, printed } = keepName(name, fieldWords());
name.disabled = false; // until now, nothing would have saved what was typed
name.after(printed);
requireElement('.signed').before(warning);
requireElement('#practice').textContent = say('results_practice');
requireElement('.to-check').before(createEraser());
requireElement('#print').addEventListener('click', () => print());
requireElement('#copy').addEventListener('click', () => {
  show();
  void copyAsText(write, requireElement('#text'), requireElement('#copied'));
});
