// Loads the translations for a sim's page and its module.
//
// The first frame needs only a few sentences, which web/generator/i18n/languages.mjs puts into a small file. The full
// tables load along with the rest of the module.

import { pageQuery } from '../../common/url';
import {
  fallbacks,
  language,
  matchLanguage,
  ownWording,
  preferredLanguage,
  setPageLanguage,
  usesTables,
} from '../../common/language';
import { serializeEntries, moduleEntries } from '../../common/module-words.mjs';
import { fetchGeneratedTable, loadTable, type Table } from '../../common/words';
import type { Engine } from '../../module/engine';
import { meta } from '../../module/meta';

declare global {
  interface Window {
    /** The translations for the first frame. It is global because separately bundled scripts share it. */
    microsimFirstWords?: Promise<Table | undefined>;
  }
}

/** The language in the URL. Without one, a top-level page uses the reader's language and an iframe uses English. */
function requestedLanguage(): string {
  const langParam = new URLSearchParams(pageQuery()).get('lang');
  if (langParam === 'auto')
    return preferredLanguage([frameElement?.ownerDocument.documentElement.lang || preferredLanguage()]);
  return langParam ? (matchLanguage(langParam) ?? 'en') : parent === window ? preferredLanguage() : 'en';
}

/**
 * Whether the page needs a translation. The first call from any of the page's scripts also sets the page's language and
 * starts fetching the first frame's sentences.
 */
export function isTranslated(): boolean {
  if (!window.microsimFirstWords) {
    setPageLanguage(requestedLanguage());
    // The first frame's table lacks an author's wording, so a reworded page waits for the full tables.
    window.microsimFirstWords =
      fallbacks().length && !ownWording('html')
        ? fetchGeneratedTable(`${language()}/first/${meta('microsim')}`)
        : Promise.resolve(undefined);
  }
  return usesTables();
}

/**
 * Returns a function that translates the static text in the HTML file. The #early-words element has one list of those
 * strings per language, all in the same order.
 */
function earlyTranslator(): (english: string) => string {
  const lists: Record<string, string[]> = JSON.parse(document.getElementById('early-words')?.textContent ?? '{}');
  // 'long' is a pseudo-locale for testing layouts. It has no list, so mark the English instead.
  const list = language() === 'long' ? lists.en?.map((text) => `⟦${text}⟧`) : lists[language()];
  const reworded = ownWording('html');
  return (english) => reworded?.[english] || list?.[lists.en!.indexOf(english)] || english;
}

/** Translates the part of the document that has been parsed so far. */
export function translateEarly(): void {
  if (!isTranslated()) return;
  const translate = earlyTranslator();
  // A story's sentence can span several elements, and its translation replaces all of them.
  for (const part of document.querySelectorAll('#sentence > *')) {
    const translated = translate(part.textContent!);
    if (translated !== part.textContent) part.textContent = translated;
  }
  const walker = document.createTreeWalker(document, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node; node = walker.nextNode())
    node.nodeValue = node.nodeValue!.replace(/\S(.*\S)?/, translate);
  for (const labeled of document.querySelectorAll('[aria-label]'))
    labeled.setAttribute('aria-label', translate(labeled.getAttribute('aria-label')!));
}

/**
 * Gives the module the translations for its first frame. Returns false if they are missing or come from a different
 * `build`, in which case the first frame must wait for the full tables. `loadLanguagePart` loads the part of the module
 * that only translated pages need.
 */
export async function applyFirstTable(
  engine: Engine,
  build: string,
  loadLanguagePart: () => Promise<unknown>,
): Promise<boolean> {
  if (!isTranslated()) return true;
  const [firstTable] = await Promise.all([window.microsimFirstWords, loadLanguagePart()]);
  if (firstTable?.build === build) engine.useFirstTexts(firstTable.table!);
  return firstTable?.build === build;
}

/** Fetches the full tables. The function it returns applies them, and is true if the sim rejects a sentence. */
export async function loadFullTables(): Promise<(engine: Engine) => boolean> {
  const [shared, own] = await Promise.all([loadTable('shared'), loadTable(meta('microsim'))]);
  return (engine) => {
    if (!isTranslated()) return false;
    if (own.title) document.title = document.querySelector('h1')!.textContent = own.title;
    return !!engine.useTexts(serializeEntries(moduleEntries(shared, own)));
  };
}
