// Runs while the main script is still loading. It shows the first buttons and starts downloading the sim's module.
// page.ts takes over from there. If that script doesn't arrive, this one shows a still figure.

import { setHidden } from '../../common/element';
import { initFirstScreen } from './early';
import { language, localizedPage } from '../../common/language';
import { translateEarly } from './language';
import { simsAhead } from './neighbors';
import { fetchFont, fetchModule, retryLoad } from '../../module/module';

// The HTML has no preload link for the module, because WebKit would download it twice, and because a frame that is out of
// view leaves the network to the visible ones. loading.ts reports a failure.
if (window.WebAssembly && !simsAhead().length) void Promise.allSettled([fetchModule(), fetchFont()]);
translateEarly(); // translate the title and first sentence while the style sheet loads
if (document.readyState === 'loading') document.addEventListener('readystatechange', begin, { once: true });
else begin();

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
