// Renders the link preview image: a question next to the sim's image (shell-html/preview.svg).

import { initWasm, Resvg } from '@resvg/resvg-wasm';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { PNG } from 'pngjs';
import { colorOf } from '../common/colors.mjs';
import { bytesOf } from '../common/files.mjs';
import { escapeHtml, fill } from '../common/template.mjs';

export const WIDTH = 1200;
export const HEIGHT = 630;

/** The box for the question, in pixels. */
const TEXT_BOX = { left: 56, middle: 310, width: 440, height: 340 };
const LINE_SPACING = 1.18;
/** The box for the sim's image, whose natural width is 700 px. */
const IMAGE_BOX = { center: 848, width: 616, height: 550 };

await initWasm(readFileSync(createRequire(import.meta.url).resolve('@resvg/resvg-wasm/index_bg.wasm')));

// Use the dark theme so that the light image stands out.
const dark = (name) => colorOf('dark', name);
const COLORS = { ground: dark('region'), ink: dark('text'), soft: dark('text_soft'), accent: dark('accent.fill') };

/**
 * Returns a function that renders a preview as a PNG, using the sims' font.
 * @returns {(preview: { title: string, question: string, picture: Buffer }) => Uint8Array}
 */
export function previewRenderer() {
  const font = bytesOf('node_modules/inter-ui/Inter (web)/Inter-SemiBold.woff2');
  const options = { font: { fontBuffers: [font] } };
  const widthOf = (words, size) =>
    new Resvg(
      `<svg xmlns="http://www.w3.org/2000/svg"><text font-size="${size}">${escapeHtml(words)}</text></svg>`,
      options,
    ).getBBox().width;
  return ({ title, question, picture }) => {
    const heightWithoutSettings = measureDrawHeight(picture);
    const scale = Math.min(IMAGE_BOX.width / 700, IMAGE_BOX.height / heightWithoutSettings);
    const { size, lines } = wrapToFit(question, widthOf);
    const baseline = (i) => TEXT_BOX.middle + (i + 0.8 - lines.length / 2) * size * LINE_SPACING;
    const svg = fill('preview.svg', {
      ...COLORS,
      title,
      titleSize: Math.min(28, TEXT_BOX.width / widthOf(title, 1)),
      size,
      lines: lines
        .map((line, i) => `<text x="${TEXT_BOX.left}" y="${baseline(i)}">${escapeHtml(line)}</text>`)
        .join(''),
      picture: picture.toString('base64'),
      drawHeight: heightWithoutSettings,
      scale,
      left: IMAGE_BOX.center - (700 * scale) / 2,
      top: (HEIGHT - heightWithoutSettings * scale) / 2,
    });
    return new Resvg(svg, options).render().asPng();
  };
}

/** The image's height at 700 px wide, without the band of settings at the bottom, which has its own background color. */
function measureDrawHeight(picture) {
  const { width, height, data } = PNG.sync.read(picture);
  const leftEdgeColor = (y) => data.readUInt32BE(4 * y * width);
  let bottom = height;
  while (bottom > 1 && leftEdgeColor(bottom - 1) === leftEdgeColor(height - 1)) --bottom;
  return (700 * bottom) / width;
}

/** Wraps text at the largest font size that fits the box. */
function wrapToFit(text, widthOf) {
  for (let size = 56; ; size *= 0.92) {
    const fits = (line) => widthOf(line, size) <= TEXT_BOX.width;
    const lines = [];
    for (const word of text.trim().split(/ +/)) {
      lines.push(lines.length && fits(`${lines.at(-1)} ${word}`) ? `${lines.pop()} ${word}` : word);
    }
    if (lines.length * size * LINE_SPACING <= TEXT_BOX.height && lines.every(fits)) return { size, lines };
  }
}
