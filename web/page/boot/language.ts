// Chooses the language of a sim's page, and loads the translations for the page and its module.

import { pageQuery } from '../../common/url';
import {
  language,
  matchLanguage,
  ownWording,
  preferredLanguage,
  setPageLanguage,
  usesTables,
} from '../../common/language';
import { serializeEntries, moduleEntries } from '../../common/module-words.mjs';
import { loadTable } from '../../common/words';
import type { Engine } from '../../module/engine';
import { meta } from '../../module/meta';

/** The language in the URL. Without one, a top-level page uses the reader's language and an iframe uses English. */
function requestedLanguage(): string {
  const langParam = new URLSearchParams(pageQuery()).get('lang');
  if (langParam === 'auto')
    return preferredLanguage([frameElement?.ownerDocument.documentElement.lang || preferredLanguage()]);
  return langParam ? (matchLanguage(langParam) ?? 'en') : parent === window ? preferredLanguage() : 'en';
}

let isLanguageSet = false;

/** Whether the page needs a translation. The first call also sets the page's language. */
function isTranslated(): boolean {
  if (!isLanguageSet) setPageLanguage(requestedLanguage());
  isLanguageSet = true;
  return usesTables();
}

/**
 * Returns a function that translates the static text in the HTML file. The #early-words element has one list of those
 * strings per language, all in the same order.
 */
function earlyTranslator(): (english: string) => string {
  // This can run while the HTML is still arriving, and the element is complete only once something follows it.
  const element = document.getElementById('early-words');
  const lists: Record<string, string[]> = element?.nextSibling ? JSON.parse(element.textContent!) : {};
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

/** Fetches the tables. The function it returns applies them, and is true if the sim rejects a sentence. */
export async function loadTranslations(): Promise<(engine: Engine) => boolean> {
  if (!isTranslated()) return () => false;
  const [shared, own] = await Promise.all([loadTable('shared'), loadTable(meta('microsim'))]);
  return (engine) => {
    if (own.title) document.title = document.querySelector('h1')!.textContent = own.title;
    return !!engine.useTexts(serializeEntries(moduleEntries(shared, own)));
  };
}
