// Every field that saves: a student's name and written answers. A field saves each change, shows changes from other
// tabs, refuses text past its limit, says when the browser isn't saving, and prints whole.

import { element, setText } from '../../common/element';
import { MAX_ANSWER_LENGTH, MAX_NAME_LENGTH } from '../../common/limits';
import { watchProgress } from '../../common/played';
import { readName, readResult, saveName, saveResult } from '../../common/replays';
import { hasUnsavedWork, OWN_WORK_EVENT } from '../../common/storage';

type Field = HTMLInputElement | HTMLTextAreaElement;

export interface FieldWords {
  tooLong: (most: number) => string;
  unsaved: string;
}

/** For the caller to place. A field itself prints only the text that is scrolled into view. */
interface Companions {
  warning: HTMLElement;
  printed: HTMLElement;
}

interface Store {
  most: number;
  read: () => string;
  save: (text: string) => void;
  /** Whether to warn that work isn't being saved. */
  isAtRisk: () => boolean;
}

/** The `maxlength` attribute would silently cut off the end of pasted text. */
function refuseBeyond(field: Field, most: number, words: FieldWords): void {
  (field as HTMLElement).addEventListener('beforeinput', (event) => {
    const inserted = event.data ?? event.dataTransfer?.getData('text/plain') ?? '';
    const growth = inserted.length - (field.selectionEnd! - field.selectionStart!);
    const isTooLong = growth > 0 && field.value.length + growth > most;
    field.setCustomValidity(isTooLong ? words.tooLong(most) : '');
    if (!field.reportValidity()) event.preventDefault();
  });
}

function keep(field: Field, { most, read, save, isAtRisk }: Store, words: FieldWords): Companions {
  const warning = element('p', { className: 'unsaved' });
  warning.setAttribute('role', 'alert');
  const printed = element('div', { className: 'printed', dir: 'auto' });
  const warn = () => setText(warning, isAtRisk() ? words.unsaved : '');
  const show = () => {
    const saved = read();
    if (field.value !== saved) field.value = saved; // assigning moves the cursor
    setText(printed, saved.trim());
    warn();
  };
  refuseBeyond(field, most, words);
  field.addEventListener('input', () => {
    save(field.value);
    show();
  });
  // Another field's text may be the first that doesn't fit.
  addEventListener(OWN_WORK_EVENT, warn);
  show();
  watchProgress(show);
  // After Back, the browser fills in what the field had before, which may have been erased since.
  addEventListener('pageshow', () => setTimeout(show));
  return { warning, printed };
}

/** The name goes with all the work, so it warns about any of it. */
export const keepName = (field: HTMLInputElement, words: FieldWords): Companions =>
  keep(field, { most: MAX_NAME_LENGTH, read: readName, save: saveName, isAtRisk: hasUnsavedWork }, words);

/** Saves each change with the question as it reads then. */
export function keepAnswer(
  box: HTMLTextAreaElement,
  { owner, id, question }: { owner: string; id: string; question: () => string },
  words: FieldWords,
): Companions {
  const save = (text: string) => {
    saveResult('answer', owner, id, text);
    saveResult('question', owner, id, question());
  };
  const read = () => readResult('answer', owner, id);
  return keep(box, { most: MAX_ANSWER_LENGTH, read, save, isAtRisk: () => hasUnsavedWork() && !!read() }, words);
}
