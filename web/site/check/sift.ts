// Reduces text to the characters that no export or mail program changes, and remembers where each one was.

import { decodeEntity, ENTITY } from './html';

const TAGS = [
  /<(?:b|blockquote|body|br|code|div|em|font|html|i|li|ol|o:p|p|pre|span|strong|table|tbody|t[dr]|ul|wbr)\s*\/?>/,
  /<[\w:]+\s+(?:class=|lang=|size=|[\w:-]+=(?:3D|\\)?["'])[^<>]{0,5000}>/, // any tag with attributes
  /<\/[\w:]+>/,
];
const TAG_OR_ESCAPED_SPACE = new RegExp([...TAGS, /\\{1,8}[nrt]/].map(({ source }) => source).join('|'), 'gi');

/** The signs of a formula count too, except for ">", which is also how mail quotes. */
const LETTERS = /[\p{L}\p{N}+=<≤≥≠]+/gu;

/** Takes the place of markup, so that every position stays the same. */
const FILLER = '\0';

export class Sifted {
  readonly kept: string;
  private readonly plain: string;
  private readonly offsets: Uint32Array;

  /** `wanted` is a global pattern. */
  constructor(text: string, wanted = LETTERS) {
    this.plain = text
      .replace(TAG_OR_ESCAPED_SPACE, (markup) => ' '.padEnd(markup.length, FILLER))
      .replace(/\\{1,8}u([\da-f]{4})/gi, (json, hex) => characterOf(hex).padEnd(json.length, FILLER))
      .replace(/&amp;(?:amp;)*(?:#?\w{2,8};)?/g, (html) => unescapeAgain(html).padEnd(html.length, FILLER))
      .replace(ENTITY, (html) => decodeEntity(html).padEnd(html.length, FILLER));
    let kept = '';
    const offsets = new Uint32Array(this.plain.length);
    for (const { 0: run, index } of this.plain.matchAll(wanted)) {
      for (let i = 0; i < run.length; i++) offsets[kept.length + i] = index + i;
      kept += run;
    }
    this.offsets = offsets.subarray(0, kept.length);
    this.kept = kept;
  }

  /** The position in the text of what starts at `index` in `kept`. */
  startOf(index: number): number {
    return this.offsets[index] ?? this.plain.length;
  }

  /** The position in the text just after what ends before `index` in `kept`. */
  endOf(index: number): number {
    let end = (this.offsets[index - 1] ?? -1) + 1;
    while (this.plain[end] === FILLER) end++;
    return end;
  }

  /** What isn't kept between the character at `index` in `kept` and the one before it. */
  gapBefore(index: number): string {
    return this.slice(this.endOf(index), this.startOf(index));
  }

  /** The text between two of its positions, without markup. */
  slice(start: number, end: number): string {
    return this.plain.slice(start, end).replaceAll(FILLER, '');
  }
}

const characterOf = (hex: string): string => String.fromCharCode(Number.parseInt(hex, 16));

/** Each export escapes the "&" of the one before it. */
const unescapeAgain = (html: string): string => html.replace(/(?:amp;)+/, '').replace(ENTITY, decodeEntity);

export const lettersOf = (text: string): string => new Sifted(text.normalize()).kept;
