// A sim's own results. Browsers give a frame on another site separate storage, which the results page can't see, so the
// work has to be handed in from here.

import { element, newTabLink } from '../../common/element';
import { LIVE } from '../../common/live';
import { localizedPage } from '../../common/language';
import { puzzlesOf, storyOf } from '../../common/read-engine';
import { readHomework } from '../../common/replays';
import { hasUnsavedWork } from '../../common/storage';
import type { TaskState } from '../../module/engine';
import { type Outline, progressOf } from '../../site/progress-of';
import type { HelpContent } from '../help/content';
import { createEraser } from './eraser';
import { keepAnswer, keepName } from './fields';
import { answerList, footnote, isInForeignFrame, resultOf, say, solutionLink, summary, tooLong } from './report';

/** The id of the dialog's own answer box. The student page's boxes have numbers. */
const WRITTEN = 'written';

function outlineOf({ sim, engine, title }: HelpContent): Outline {
  engine.visit(1); // the page's own story may be hidden
  const story = storyOf(engine)!;
  engine.comeBack();
  return { id: sim.id, title, steps: story.steps.map(({ id }) => id), puzzles: puzzlesOf(story) };
}

/** A scored page may have been given progress that this browser has never seen. */
function scoredTasks({ engine, parameters }: HelpContent): TaskState[] {
  const story = storyOf(engine);
  return story && parameters.isScored ? [...story.steps, ...story.puzzles] : [];
}

/** Whether the sim is on an author's page with questions, which may assign other sims too. */
const isOnHomeworkPage = (): boolean => !!frameElement?.ownerDocument.querySelector('micro-question:not([sim])');

/** The dialog's title and content. */
export async function resultsContent(content: HelpContent): Promise<[string, HTMLElement]> {
  const { copyAsText } = await import('./hand-in');
  await content.sim.ready.catch(() => {}); // it also rejects in a browser that can only run the text view
  const outline = outlineOf(content);
  const read = () => resultOf(outline, location.href.split(/[?#]/)[0]!, progressOf(outline, scoredTasks(content)));
  const result = read();
  const puzzles = outline.puzzles.map(({ id, title }) => {
    const solution = result.solved.find((each) => each.id === id);
    return element(
      'li',
      { className: solution ? 'earned' : '' },
      solution ? solutionLink(solution) : say('results_unsolved', { title }),
    );
  });

  const name = element('input', { autocomplete: 'name' });
  const written = element('textarea', { rows: 3, placeholder: say('results_written_hint') });
  keepName(name, tooLong);
  keepAnswer(written, { owner: outline.id, id: WRITTEN, question: () => say('results_written') }, tooLong);
  const needsBox = !!written.value || !frameElement?.ownerDocument.querySelector('micro-question');
  const readPages = () => (isOnHomeworkPage() ? readHomework() : []);
  const pageAnswers = result.answers.filter(({ id }) => id !== WRITTEN);
  const boxLabel = say(pageAnswers.length ? 'results_other' : 'results_written');

  const [text, status] = [element('pre', { hidden: true }), element('span', { ...LIVE })];
  const warning = element('p', { className: 'unsaved', role: 'alert' });
  const oninput = () => {
    status.textContent = ''; // the copy is out of date
    warning.textContent = hasUnsavedWork() ? say('results_unsaved') : '';
  };
  oninput();
  const onclick = () => copyAsText([read()], readPages(), text, status);
  const wholeHomework = newTabLink(localizedPage('../shared/results.html'), say('results_whole'));
  const mayBeErased = isInForeignFrame() && !hasUnsavedWork();
  const body = element(
    'div',
    { className: 'report', oninput },
    warning,
    isOnHomeworkPage() && !hasUnsavedWork() ? element('p', {}, wholeHomework) : '',
    element('p', {}, element('b', {}, summary(result))),
    element('ul', {}, ...puzzles),
    element('p', { className: 'quiet' }, footnote([result])),
    answerList([...readPages().flatMap(({ answers }) => answers), ...pageAnswers]),
    element('label', {}, say('results_name'), name),
    needsBox ? element('label', {}, boxLabel, written) : '',
    element('p', { className: 'quiet' }, say('results_finish'), ' ', mayBeErased ? say('results_embedded') : ''),
    element(
      'p',
      { className: 'copy' },
      element('button', { type: 'button', className: 'primary', onclick }, say('results_copy')),
      status,
    ),
    text,
    createEraser(),
  );
  return [say('results'), body];
}
