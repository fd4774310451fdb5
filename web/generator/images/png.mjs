// An encoder for PNG files with a palette (ISO/IEC 15948), which pngjs can't write.

import { deflateSync, gzipSync } from 'node:zlib';

const BIT_DEPTH = 8;
const INDEXED = 3; // a PNG color type

/** Encodes an image with a palette of at most `maxColors`, dropping the alpha channel. */
export function smallPng(picture, maxColors) {
  const { width, height } = picture;
  const { palette, indexed } = quantize(picture, maxColors);
  return Buffer.concat([
    Buffer.from('\x89PNG\r\n\x1a\n', 'latin1'),
    chunk('IHDR', [...uint32s(width, height), BIT_DEPTH, INDEXED, 0, 0, 0]), // default compression, filter and interlacing
    chunk('PLTE', palette.flatMap(channels)),
    chunk('IDAT', compressRows(indexed, width)),
    chunk('IEND', []),
  ]);
}

/** Returns the palette, and the image as palette indices. */
function quantize(picture, maxColors) {
  const runs = runsOf(picture);
  const colors = mostFrequentFirst(runs);
  const palette = distinctColors([runs.colors[0], ...colors], maxColors); // keep the background exact, to match the page
  const indices = new Map(colors.map((color) => [color, nearestColorIndex(palette, color)]));
  const indexed = new Uint8Array(runs.starts.at(-1));
  for (const [i, color] of runs.colors.entries()) indexed.fill(indices.get(color), runs.starts[i], runs.starts[i + 1]);
  return { palette, indexed };
}

/** Splits an image into runs of one color. `starts` has one more entry than `colors`: the end of the last run. */
function runsOf({ data }) {
  // JavaScript engines store signed 32-bit integers without allocating, but not unsigned ones.
  const pixels = new Int32Array(data.buffer, data.byteOffset, data.length / 4);
  const colors = [pixels[0]];
  const starts = [0];
  for (let at = 1; at < pixels.length; ++at) {
    if (pixels[at] === pixels[at - 1]) continue;
    colors.push(pixels[at]);
    starts.push(at);
  }
  starts.push(pixels.length);
  return { colors, starts };
}

function compressRows(indices, width) {
  const height = indices.length / width;
  const rows = Buffer.alloc(height * (1 + width)); // each row starts with filter type 0 (none)
  for (let y = 0; y < height; ++y) rows.set(indices.subarray(y * width, (y + 1) * width), y * (1 + width) + 1);
  // Level 9 takes twice as long and saves only another 2%.
  return deflateSync(rows, { level: 8 });
}

function uint32s(...values) {
  const bytes = Buffer.alloc(4 * values.length);
  for (const [i, value] of values.entries()) bytes.writeUInt32BE(value, 4 * i);
  return bytes;
}

function mostFrequentFirst({ colors, starts }) {
  const found = new Map();
  for (let i = 0; i < colors.length; ++i) found.set(colors[i], (found.get(colors[i]) ?? 0) + starts[i + 1] - starts[i]);
  return [...found].sort(([, a], [, b]) => b - a).map(([color]) => color);
}

/** Splits a pixel into red, green and blue. */
const channels = (color) => [color & 255, (color >>> 8) & 255, (color >>> 16) & 255];

/** The squared distance between two colors in RGB space. */
function squaredDistance(a, b) {
  const red = (a & 255) - (b & 255);
  const green = ((a >>> 8) & 255) - ((b >>> 8) & 255);
  const blue = ((a >>> 16) & 255) - ((b >>> 16) & 255);
  return red * red + green * green + blue * blue;
}

/** Picks very distinct colors first, so a small red cross stays red, then fills up with the most frequent ones. */
function distinctColors(colors, maxColors) {
  const chosen = [];
  for (const minDistance of [2500, 150]) {
    for (const color of colors) {
      if (chosen.length === maxColors) break;
      if (chosen.every((other) => squaredDistance(color, other) > minDistance)) chosen.push(color);
    }
  }
  return chosen;
}

function nearestColorIndex(palette, color) {
  let best = 0;
  for (let i = 1; i < palette.length; ++i) {
    if (squaredDistance(palette[i], color) < squaredDistance(palette[best], color)) best = i;
  }
  return best;
}

/** Node 18 has no zlib.crc32(), but a gzip file ends with the same checksum, followed by a length. */
function crc32(bytes) {
  const gzipped = gzipSync(bytes, { level: 0 });
  return gzipped.readUInt32LE(gzipped.length - 8);
}

function chunk(type, data) {
  const typeAndData = Buffer.concat([Buffer.from(type, 'latin1'), Buffer.from(data)]);
  return Buffer.concat([uint32s(data.length), typeAndData, uint32s(crc32(typeAndData))]);
}
