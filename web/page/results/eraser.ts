// The offer to erase a student's work, in a sim's My results and on the results page.

import { element } from '../../common/element';
import { eraseEverything } from '../../common/erase';
import { say } from './report';

export function createEraser(): HTMLElement {
  const summary = element('summary', {}, say('results_erase'));
  const cancel = () => {
    eraser.open = false;
    summary.focus();
  };
  // A button may scroll under the pointer, so the second half of a double click on the summary must not count.
  const button = (label: string, run: () => void) =>
    element('button', { type: 'button', className: 'plain', onclick: ({ detail }) => detail < 2 && run() }, label);
  const buttons = element(
    'p',
    { className: 'choices' },
    button(say('results_erase_confirm'), eraseEverything),
    button(say('results_erase_cancel'), cancel),
  );
  const question = element('p', {}, say('results_erase_question'));
  const eraser = element('details', { className: 'eraser' }, summary, question, buttons);
  eraser.addEventListener('toggle', () => eraser.open && buttons.scrollIntoView({ block: 'nearest' }));
  return eraser;
}
