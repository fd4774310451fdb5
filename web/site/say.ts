// Looks up the localized strings that the generator embeds in the page for its script.

import type english from '../../shell-html/texts.json';
import { fill } from '../common/fill.mjs';

type Key = Extract<keyof typeof english, `${string}.script.${string}`>;

const words: Record<Key, string> = JSON.parse(document.getElementById('words')!.textContent!);

export const say = (key: Key, values?: Record<string, string | number>): string =>
  fill(words[key], values, document.documentElement.lang);
