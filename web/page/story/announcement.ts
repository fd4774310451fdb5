// What a screen reader says when the story column changes: only the news, and then the button that it brings.

import { literal, withoutMarkup } from './markup';
import { isResult, isSameStep, type Narration } from './narration';

type Part = string | false | null | undefined;

/** Everything that the column has to say, in the order in which it is spoken. */
function partsOf(narration: Narration): Part[] {
  const { state, verdict, sentence, question, note, latest, hints, detail, actions } = narration;
  const offer = literal(actions.find(({ kind, run }) => kind === 'primary' && run)?.label ?? '');
  if (isResult(narration)) return [verdict && `${verdict.text}.`, verdict?.explanation, sentence, offer];
  const guideQuestion = literal(detail?.querySelector('legend, label')?.textContent ?? '');
  const remark = [state === 'lost' && note?.lead && `${note.lead}.`, note?.text, latest];
  return [sentence, question, guideQuestion, ...remark, hints?.shown.at(-1), offer];
}

/** Without `before`, everything is news. */
export function announcement(narration: Narration, before?: Narration): string {
  const parts = partsOf(narration);
  const known = before && isSameStep(narration, before) ? partsOf(before) : [];
  if (!known.length) parts.push(narration.budget?.text);
  return withoutMarkup(parts.filter((part) => part && !known.includes(part)).join(' '));
}
