// The sentences of texts.json. They are English until install() gets those of the reader, and always under Node.

import { fill } from '../common/fill.mjs';
import english from './texts.json';

export type Key = keyof typeof english;
export type Say = (key: Key, values?: Record<string, string | number>) => string;

export const inEnglish: Say = (key, values) => fill(english[key], values);

export let say = inEnglish;

export function useWords(words: Say): void {
  say = words;
}

/** For a key that is made of a challenge's name. */
export const isKey = (key: string): key is Key => key in english;

/** The same where a line break would end a comment or an effect. */
export const sayInOneLine: Say = (key, values) => say(key, values).replace(/[\n\r\u2028\u2029]+/g, ' ');
