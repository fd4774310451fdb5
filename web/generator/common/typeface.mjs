// Cuts Inter down to the web fonts of the pages' HTML. The scenes have their own copy (cmake/fonts.cmake).

import { createRequire } from 'node:module';
import { bytesOf, exists, json, put } from './files.mjs';
import { hashedName } from './hashed-names.mjs';

/** @typedef {{ name: string, weight: string, range: string, bytes: Buffer }} Font */

const WEIGHTS = { 400: 'Regular', 600: 'SemiBold' };

/** A browser fetches a subset only if the page has one of its characters, so they must not overlap. */
const SUBSETS = {
  latin: 'U+A1-AF,U+B2-B6,U+B8-D6,U+D8-17F,U+201A,U+201E,U+202F',
  english:
    'U+20-7E,U+A0,U+B0-B1,U+B7,U+D7,U+3BB-3BC,U+3C6,U+2013-2014,U+2018-2019,U+201C-201D,U+2022,U+2026,U+203A,' +
    'U+2190,U+2192,U+2212,U+221A,U+2260,U+2264-2265,U+2605-2606,U+2713',
};

const OPTIONS = { keepFeatures: ['kern', 'tnum'], noHinting: true };

/** @returns {Promise<Font[]>} */
export async function webFonts() {
  const fonts = [];
  for (const [subset, range] of Object.entries(SUBSETS)) {
    for (const [weight, style] of Object.entries(WEIGHTS))
      fonts.push({ name: `inter-${subset}-${weight}.woff2`, weight, range, bytes: await cutFont(style, range) });
  }
  return fonts;
}

/**
 * The CSS that declares the fonts.
 * @param {string} sharedFolder  the URL of sims/shared/, relative to the style sheet
 */
export const linkedFontRules = (sharedFolder) => fontRules(({ name, bytes }) => sharedFolder + hashedName(name, bytes));

/** The same for a page that has to work by itself. */
export const inlineFontRules = () => fontRules(({ bytes }) => `data:font/woff2;base64,${bytes.toString('base64')}`);

/** @param {(font: Font) => string} urlOf */
async function fontRules(urlOf) {
  const rules = (await webFonts()).map(
    (font) =>
      `@font-face{font-family:Inter;font-weight:${font.weight};font-display:swap;` +
      `src:url(${urlOf(font)});unicode-range:${font.range}}`,
  );
  return rules.join('');
}

/**
 * Cutting takes seconds, which tools/serve --watch would spend on every save, so the result is cached.
 * @type {(style: string, range: string) => Promise<Buffer>}
 */
async function cutFont(style, range) {
  const inputs = JSON.stringify([range, OPTIONS, json('package.json').devDependencies]);
  const cached = `build/fonts/${hashedName(`${style}.woff2`, inputs)}`;
  if (!exists(cached)) {
    const subsetFont = createRequire(import.meta.url)('subset-font');
    const whole = bytesOf(`node_modules/inter-ui/Inter (web)/Inter-${style}.woff2`);
    put(cached, await subsetFont(whole, charactersIn(range), OPTIONS));
  }
  return bytesOf(cached);
}

/** @param {string} range  a CSS unicode-range */
function charactersIn(range) {
  let characters = '';
  for (const [, first, last = first] of range.matchAll(/U\+(\w+)(?:-(\w+))?/g)) {
    for (let code = parseInt(first, 16); code <= parseInt(last, 16); ++code) characters += String.fromCodePoint(code);
  }
  return characters;
}
