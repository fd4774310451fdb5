// The first script of every site page. It redirects to the reader's language before anything is shown.

import { setHidden } from '../common/element';
import { language, matchLanguage, preferredLanguage, rememberLanguage } from '../common/language';

const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
// English pages are the site's entry points, so only they redirect to the reader's preferred language. They don't do so
// inside an iframe, or after Back or Forward, which must return to the page that the reader saw.
const mayRedirect = language() === 'en' && parent === window && navigation?.type !== 'back_forward';
const languageInUrl = matchLanguage(new URLSearchParams(location.search).get('lang') ?? '');
const wantedLanguage = languageInUrl ?? (mayRedirect ? preferredLanguage() : language());
const alternateHref = document.querySelector<HTMLLinkElement>(`link[hreflang="${wantedLanguage}"]`)?.href;
// The <link> may point to the public site. Use only its file name, so that a copy of the site stays within itself.
const translationUrl = alternateHref && new URL(alternateHref.split('/').pop()!, location.href).href;

// Avoid a redirect loop on servers that answer a missing file with the English page.
if (wantedLanguage !== language() && translationUrl && translationUrl !== location.href.split(/[?#]/)[0]) {
  setHidden(document.documentElement, true);
  location.replace(translationUrl + location.search + location.hash);
}

addEventListener('DOMContentLoaded', () => {
  for (const link of document.querySelectorAll<HTMLAnchorElement>('a[href]')) {
    if (link.closest('.languages')) {
      link.addEventListener('click', () => {
        if (parent === window) rememberLanguage(link.hreflang);
        link.hash = location.hash;
      });
    } else if (
      languageInUrl === 'en' &&
      preferredLanguage() !== 'en' &&
      /^[^#:]+\.html/.test(link.getAttribute('href')!)
    ) {
      // The URL asks for English but the reader prefers another language. Pass that on, or the next page would
      // redirect.
      link.search += `${link.search && '&'}lang=en`;
    }
  }
});
