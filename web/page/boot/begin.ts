// Runs while the main script is still loading. It shows the first buttons and starts compiling the parts of the
// WebAssembly module that the first frame needs, or all of the sim's parts if the server is nearby. module/loading.ts takes
// over from there and page/failure.ts handles any failure.

import { setHidden } from '../../common/element';
import { initFirstScreen } from './early';
import { localizedPage } from '../../common/language';
import { isTranslated, translateEarly } from './language';
import { isOutOfView } from './neighbors';
import { meta } from '../../module/meta';
import { fetchAndCompilePart, isServerNearby, retryLoad, stagesOf } from '../../module/module';

const stages = stagesOf(meta('microsim'), isTranslated());
// On a slow network, a frame that is out of view leaves the bandwidth to the visible ones.
const [inView, outOfView] = isServerNearby() ? [stages.flat(), stages[0]] : [stages[0], []];
const parts = isOutOfView() ? outOfView : inView;
// The HTML has no preload links for these, because WebKit would download each file twice.
if (window.WebAssembly) for (const part of parts) fetchAndCompilePart(part).catch(() => {});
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
  for (const link of document.querySelectorAll('main header a'))
    link.setAttribute('href', localizedPage(link.getAttribute('href')!.replace(/^\.$/, 'students.html')));
}
