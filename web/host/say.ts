// The words that a host page shows in place of a sim.

import english from './texts.json';
import { fill } from '../common/fill.mjs';

let words: Record<string, string> = {};
let fetched = '';

export const say = (key: keyof typeof english, values?: Record<string, string | number>): string => fill(words[`host.${key}`] || english[key], values);

/** Takes them from a language's table. They stay English if the sims are on another site, which need not allow that. */
export function speakAs(tag: string | undefined, sims: URL): void {
  if (!tag || tag === 'en' || tag === fetched || sims.origin !== origin || origin === 'null') return;
  fetched = tag;
  fetch(new URL(`shared/languages/${tag}/shared.json`, sims))
    .then(async (answer) => (words = await answer.json()))
    .catch(() => {}); // the frame says what is missing
}
