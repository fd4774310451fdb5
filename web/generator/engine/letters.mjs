// Draws the glyphs that the module's font lacks, using the same code as the browser (web/screen/letters.ts). Only
// rendered pixels end up in dist/, never the font itself.

import { createCanvas, GlobalFonts } from '@napi-rs/canvas';
import { join } from 'node:path';
import { importBundled } from '../common/bundle.mjs';
import { root } from '../common/files.mjs';

/** This package has each weight as one file, and is a quarter of the size of Fontsource's. */
const NOTO_SANS = 'node_modules/@openfonts/noto-sans-sc_chinese-simplified/files/noto-sans-sc-chinese-simplified';
const FONTS = [400, 700].map((weight) => join(root, `${NOTO_SANS}-${weight}.woff`));

/**
 * Gives the engine a font for Chinese glyphs and returns the engine.
 * @type {(engine: import('../../module/engine').Engine) => Promise<import('../../module/engine').Engine>}
 */
export async function addFallbackFont(engine) {
  for (const font of GlobalFonts.has('Chinese') ? [] : FONTS) {
    if (!GlobalFonts.registerFromPath(font, 'Chinese')) throw new Error(`${font} is missing or isn't a font`);
  }
  /** @type {typeof import('../../screen/letters')} */
  const { glyphRenderer } = await importBundled('web/screen/letters.ts');
  const letter = glyphRenderer(createCanvas(1, 1).getContext('2d'), 'Chinese, sans-serif');
  return Object.assign(engine, { surface: () => ({ letter }) });
}
