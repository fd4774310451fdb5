// The fields for a student's name and written answers, which save every change.

import { MAX_ANSWER_LENGTH, MAX_NAME_LENGTH } from '../../common/limits';
import { readName, readResult, saveName, saveResult } from '../../common/replays';

type Field = HTMLInputElement | HTMLTextAreaElement;

/** Words the refusal of text past the limit. */
export type Refusal = (most: number) => string;

/** The `maxlength` attribute would silently cut off the end of pasted text. */
function refuseBeyond(field: Field, most: number, refusal: Refusal): void {
  (field as HTMLElement).addEventListener('beforeinput', (event) => {
    const inserted = event.data ?? event.dataTransfer?.getData('text/plain') ?? '';
    const growth = inserted.length - (field.selectionEnd! - field.selectionStart!);
    const isTooLong = growth > 0 && field.value.length + growth > most;
    field.setCustomValidity(isTooLong ? refusal(most) : '');
    if (!field.reportValidity()) event.preventDefault();
  });
}

/** Shows the saved text, and returns a function that does so again. */
function showSaved(field: Field, read: () => string): () => void {
  const load = () => {
    const saved = read();
    if (field.value !== saved) field.value = saved; // assigning moves the cursor
  };
  load();
  // After Back, the browser fills in what the field had before, which may have been erased since.
  addEventListener('pageshow', () => setTimeout(load));
  return load;
}

export function keepName(field: HTMLInputElement, refusal: Refusal): void {
  refuseBeyond(field, MAX_NAME_LENGTH, refusal);
  field.addEventListener('input', () => saveName(field.value));
  showSaved(field, readName);
}

/** Saves each change with the question as it reads then. Returns a function that shows the saved answer again. */
export function keepAnswer(
  box: HTMLTextAreaElement,
  { owner, id, question }: { owner: string; id: string; question: () => string },
  refusal: Refusal,
): () => void {
  refuseBeyond(box, MAX_ANSWER_LENGTH, refusal);
  box.addEventListener('input', () => {
    saveResult('question', owner, id, question());
    saveResult('answer', owner, id, box.value);
  });
  return showSaved(box, () => readResult('answer', owner, id));
}
