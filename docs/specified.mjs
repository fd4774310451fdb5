// Draws the README's picture of the five specified sims from their images in dist/:
//
//   tools/build && node docs/specified.mjs

import { Resvg } from '@resvg/resvg-wasm';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { put, root } from '../web/generator/common/files.mjs';
import { smallPng } from '../web/generator/images/png.mjs';
import { measureDrawHeight } from '../web/generator/images/preview-image.mjs'; // also initializes Resvg
import { SPECIFIED } from '../web/package/npm/copy/select.mjs';

const COLUMNS = 3;
const TILE_WIDTH = 540;
const GAP = 16;

const pictures = SPECIFIED.map((id) => readFileSync(join(root, `dist/sims/${id}/${id}.png`)));
const heightOf = (png) => Math.floor((TILE_WIDTH * measureDrawHeight(png)) / 700);
const rowHeight = Math.max(...pictures.map(heightOf)) + GAP;
const tiles = pictures.map((png, i) => {
  const row = Math.floor(i / COLUMNS);
  const emptyColumns = Math.max(0, (row + 1) * COLUMNS - pictures.length);
  const x = GAP + ((i % COLUMNS) + emptyColumns / 2) * (TILE_WIDTH + GAP);
  const box = `x="${x}" y="${GAP + row * rowHeight}" width="${TILE_WIDTH}" height="${heightOf(png)}"`;
  const image = `<image ${box} preserveAspectRatio="xMinYMin slice" href="data:image/png;base64,${png.toString('base64')}"/>`;
  return `${image}<rect ${box} fill="none" stroke="silver" stroke-width="2"/>`;
});
const width = GAP + COLUMNS * (TILE_WIDTH + GAP);
const height = GAP + Math.ceil(pictures.length / COLUMNS) * rowHeight;

const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}">${tiles.join('')}</svg>`;
const { pixels } = new Resvg(svg, { background: 'white' }).render();
put('docs/specified.png', smallPng({ width, height, data: pixels }, 256));
