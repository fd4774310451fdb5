// Cuts fonts down to some characters, and writes them as one TrueType collection.
//
//   node cmake/font/subset.mjs U+0020-007E,U+00D7 TARGET.ttc FONT...
//
// The weights of a typeface have much in common, so one file compresses better than one for each.

import { readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';

const subsetFont = createRequire(import.meta.url)('subset-font');

/** Dear ImGui reads only outlines, advances and the character map. */
const OPTIONS = {
  targetFormat: 'sfnt',
  noHinting: true,
  noLayoutClosure: true,
  dropTables: ['GDEF', 'GPOS', 'GSUB', 'OS/2', 'gasp', 'name', 'post'],
};

/** @param {string} range  such as U+00D7 or U+0020-007E */
function charactersIn(range) {
  const [first, last = first] = range
    .replace('U+', '')
    .split('-')
    .map((hex) => Number.parseInt(hex, 16));
  return Array.from({ length: last - first + 1 }, (_, i) => String.fromCodePoint(first + i));
}

/**
 * A collection is a header that lists where each font starts, and then the fonts. The offsets of their tables count from
 * the start of the file. See "Font Collections" in the OpenType specification.
 * @param {Buffer[]} fonts
 */
function collectionOf(fonts) {
  const header = Buffer.alloc(12 + 4 * fonts.length);
  header.write('ttcf');
  header.writeUInt16BE(1, 4); // the major version
  header.writeUInt32BE(fonts.length, 8);
  const file = Buffer.concat([header, ...fonts]);
  let start = header.length;
  for (const [index, font] of fonts.entries()) {
    file.writeUInt32BE(start, 12 + 4 * index);
    const tableCount = font.readUInt16BE(4);
    for (let table = 0; table < tableCount; ++table) {
      const offsetField = 12 + 16 * table + 8;
      file.writeUInt32BE(start + font.readUInt32BE(offsetField), start + offsetField);
    }
    start += font.length;
  }
  return file;
}

const [ranges, target, ...sources] = process.argv.slice(2);
const characters = ranges.split(',').flatMap(charactersIn).join('');
const subsets = [];
for (const source of sources) subsets.push(await subsetFont(readFileSync(source), characters, OPTIONS));
writeFileSync(target, collectionOf(subsets));
