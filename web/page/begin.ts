// Runs while the page's main script is still loading: shows the first buttons, and fetches and compiles what the first
// picture needs. loading.ts continues from here, and finds the reason if something fails.

import { showEarly } from './early';
import { isTranslated, translateEarly } from './language';
import { meta } from '../module/meta';
import { compiledPart, FIRST, LANGUAGE } from '../module/module';

const parts = [FIRST, meta('microsim'), ...(isTranslated() ? [LANGUAGE] : [])];
if (window.WebAssembly) for (const part of parts) compiledPart(part).catch(() => {});
translateEarly(); // the title and the first sentence, while the style sheet loads
if (document.readyState === 'loading') document.addEventListener('readystatechange', showEarly, { once: true });
else showEarly();
