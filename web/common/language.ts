// Detects, remembers and changes the page's language.

import LANGUAGES from '../../languages/languages.json';
import { readLocal, writeLocal } from './browser-storage';
import { isOmitted } from './omitted';

interface Language {
  name: string;
  /** The tag of the language that supplies missing translations. The default is English. */
  fallback?: string;
  direction?: string;
}

/**
 * Pseudo-locales for testing layouts: `long` is English made 50% longer, and `rtl` is right-to-left English. No menu
 * lists them.
 */
const PSEUDO_LOCALES: Record<string, Language> = { long: { name: '' }, rtl: { name: '', direction: 'rtl' } };

const KNOWN_LANGUAGES: Record<string, Language> = { ...LANGUAGES, ...PSEUDO_LOCALES };
const STORAGE_KEY = 'microsim-language';

/** The page's language tag, such as 'en' or 'de', or the name of a pseudo-locale. */
export const language = (): string => document.documentElement.dataset.language ?? document.documentElement.lang;

/** The language tag to pass to Intl. */
export const locale = (): string => (language() in PSEUDO_LOCALES ? 'en' : language());

/** The languages to offer in a menu. */
export const languages = (): { tag: string; name: string }[] =>
  Object.entries(LANGUAGES).flatMap(([tag, { name }]) => (isOmitted(tag) ? [] : { tag, name }));

/**
 * The tags of the translations to load: the language itself, then its fallbacks. English is left out because it is
 * compiled in.
 */
export function fallbacks(tag = language()): string[] {
  return tag === 'en' || tag === 'rtl' ? [] : [tag, ...fallbacks(KNOWN_LANGUAGES[tag]?.fallback ?? 'en')];
}

/**
 * A table of the author's own wording in the page's language, which the `copy` command puts into the page. A reworded
 * page always has the table "html", whose keys are the English texts.
 */
export const ownWording = (table: string): Record<string, string> | undefined =>
  JSON.parse(document.getElementById(`wording-${language()}`)?.textContent ?? '{}')[table];

/** Whether any of the page's text differs from the English that is compiled in. */
export const usesTables = (): boolean => fallbacks().length > 0 || !!ownWording('html');

/** The supported language closest to a tag, such as "de" for "de-AT". */
export function matchLanguage(wanted: string): string | undefined {
  const parts = wanted.toLowerCase().split(/[-_]/);
  // For "zh-Hant-TW", also try "zh-Hant", "zh-TW" and "zh".
  const tags = [parts.join('-'), ...parts.slice(1).map((part) => `${parts[0]}-${part}`), parts[0]];
  return tags.flatMap((tag) =>
    Object.keys(KNOWN_LANGUAGES).filter((known) => known.toLowerCase() === tag && !isOmitted(known)),
  )[0];
}

/**
 * The first supported language among `tags`, which default to the reader's saved choice and then the browser's list.
 */
export const preferredLanguage = (
  tags: readonly string[] = [readLocal(STORAGE_KEY) ?? '', ...navigator.languages],
): string => tags.map(matchLanguage).find(Boolean) ?? 'en';

/** Without storage, the URL still carries the choice. */
export const rememberLanguage = (tag: string): boolean => writeLocal(STORAGE_KEY, tag);

/** Sets the language and text direction of a sim's page. */
export function setPageLanguage(tag: string): void {
  const root = document.documentElement;
  root.dataset.language = tag;
  root.lang = locale();
  root.dir = KNOWN_LANGUAGES[tag]!.direction ?? '';
}

/** The name of a page in the current language, such as "index.de.html" for "index.html". */
export const localizedPage = (file: string): string =>
  locale() === 'en' ? file : file.replace(/\.html/, `.${locale()}$&`);
