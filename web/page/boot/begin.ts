// Runs while the main script is still loading. It shows the first buttons and starts compiling the parts of the
// WebAssembly module that the first frame needs, or all of the sim's parts if the server is nearby. module/loading.ts takes
// over from there and page/failure.ts handles any failure.

import { element, setHidden } from '../../common/element';
import { initFirstScreen } from './early';
import { language, localizedPage } from '../../common/language';
import { isTranslated, translateEarly } from './language';
import { simsAhead } from './neighbors';
import { meta } from '../../module/meta';
import { fetchAndCompilePart, FIRST_PART, isServerNearby, retryLoad, stagesOf } from '../../module/module';

/** The URL of around.ts, relative to this script. */
declare const AROUND_URL: string;

const aroundUrl = new URL(AROUND_URL, (document.currentScript as HTMLScriptElement).src).href;
if (window.WebAssembly) void prefetch();
translateEarly(); // translate the title and first sentence while the style sheet loads
if (document.readyState === 'loading') document.addEventListener('readystatechange', begin, { once: true });
else begin();

/** The HTML has no preload links for the module, because WebKit would download each file twice. */
async function prefetch(): Promise<void> {
  const request = (parts: string[]) => void Promise.allSettled(parts.map(fetchAndCompilePart));
  const [first, ...later] = stagesOf(meta('microsim'), isTranslated());
  const isNearby = isServerNearby();
  request(isNearby ? first : [FIRST_PART]);
  // A frame that is out of view leaves the network to the visible ones, which need that shared part too.
  if ((await simsAhead()).length) return;
  if (!isNearby) return request(first);
  request(later.flat());
  document.head.append(element('link', { rel: 'modulepreload', href: aroundUrl }));
}

function begin(): void {
  initFirstScreen();
  const still = document.querySelector<HTMLElement>('.still')!;
  setHidden(still, true); // in case there is no style sheet
  // Without the main script, this may be a cached page from an earlier release.
  addEventListener('load', () => {
    if (window.microsim || retryLoad()) return;
    setHidden(still, false);
    still.classList.add('instead');
    document.documentElement.classList.add('failed');
  });
  // MicroSim validators require the Lesson link to be "." in the HTML, but that page has the answers.
  for (const link of document.querySelectorAll('main header a')) {
    const href = link.getAttribute('href')!.replace(/^\.$/, 'students.html');
    // A sim has one page for all languages.
    link.setAttribute('href', href.endsWith('main.html') ? `${href}?lang=${language()}` : localizedPage(href));
  }
}
