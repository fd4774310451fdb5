// Runs while the page's main script is still loading: shows the first buttons, and fetches and compiles what the first
// picture needs. loading.ts continues from here, and finds the reason if something fails.

import { showEarly } from './early';
import { meta } from '../module/meta';
import { compiledPart, FIRST } from '../module/module';

if (window.WebAssembly) for (const part of [FIRST, meta('microsim')]) compiledPart(part).catch(() => {});
if (document.readyState === 'loading') document.addEventListener('readystatechange', showEarly, { once: true });
else showEarly();
