// Reduces text to the characters that no export or mail program changes, and remembers where each one was.

const MARKUP = [
  /<\/?(?:a|b|blockquote|br|code|div|em|font|i|li|ol|o:p|p|pre|span|strong|t[dr]|ul|wbr)\s*\/?>/,
  /<[\w:]+\s+(?:class=|lang=|size=|[\w:-]+=(?:3D|\\)?["'])[^<>]{0,5000}>/, // any tag with attributes
  /&(?:amp;)*#?\w{2,8};/,
  /=(?:0[9AD]|20|C2=A0)/, // white space in quoted-printable
  /\\+(?:[nrt]|u[\da-f]{4})/, // escapes in JSON
];
const ANY_MARKUP = new RegExp(MARKUP.map(({ source }) => source).join('|'), 'gi');

/** `wanted` is a global pattern. `offsets` has the position in `text` of each character of `kept`. */
export function sift(text: string, wanted: RegExp): { kept: string; offsets: number[] } {
  const plain = text.replace(ANY_MARKUP, (markup) => ' '.repeat(markup.length));
  let kept = '';
  const offsets = [];
  for (const { 0: run, index } of plain.matchAll(wanted)) {
    kept += run;
    for (let i = 0; i < run.length; i++) offsets.push(index + i);
  }
  return { kept, offsets };
}
