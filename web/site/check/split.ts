// Splits pasted text into one piece per hand-in, without the mail around it.

import { decodeMail, quoteDepth, singleSpaced, unquote } from './mail';
import type { Patterns } from './phrases';

export interface HandInText {
  name: string;
  date: string;
  body: string;
  /** Whether it has a heading but lacks the closing sentence. */
  isCutShort: boolean;
}

/** A heading or a footer. */
interface Boundary {
  start: number;
  end: number;
  depth: number;
  /** A heading's name and date. A footer has none. */
  signature: string | undefined;
}

const isHeading = ({ signature }: Boundary): boolean => signature !== undefined;

export function splitHandIns(pasted: string, patterns: Patterns): HandInText[] {
  // A hand-in doesn't end with a line break, so the next one may have been pasted onto its last line.
  const text = decodeMail(pasted).replace(patterns.footer, (footer: string, at: number, all: string) =>
    all[at + footer.length] === '\n' ? footer : `${footer}\n`,
  );
  const boundaries = findBoundaries(text, patterns);
  const handIns: HandInText[] = [];
  let position = 0;
  for (const [i, boundary] of boundaries.entries()) {
    if (boundary.start < position) continue;
    handIns.push(...withoutHeading(text.slice(position, boundary.start), patterns));
    position = boundary.end;
    if (!isHeading(boundary)) continue;
    const footer = footerOf(boundaries, i);
    const last = footer ?? boundaries[i + 1];
    position = last?.start ?? text.length;
    const fields = unquote(boundary.signature!, boundary.depth).replace(/\s+/g, ' ').split(patterns.dot);
    handIns.push({
      name: fields.slice(0, -1).join('·').trim(),
      date: fields.at(-1)!.trim(),
      body: singleSpaced(unquote(text.slice(boundary.end, position), boundary.depth)),
      isCutShort: !last || isHeading(last),
    });
  }
  return [...handIns, ...withoutHeading(text.slice(position), patterns)];
}

function findBoundaries(text: string, { heading, footer }: Patterns): Boundary[] {
  const matches = [...text.matchAll(heading), ...text.matchAll(footer)].sort((a, b) => a.index - b.index);
  let searched = 0;
  let depth = quoteDepth(text);
  return matches.map(({ 0: match, 1: signature, index }) => {
    const lines = text.slice(searched, index).split('\n');
    if (lines.length > 1) depth = quoteDepth(lines.at(-1)!);
    searched = index;
    return { start: index, end: index + match.length, depth, signature };
  });
}

/** Anything that is quoted more deeply than the heading is part of an answer, even if it looks like a hand-in. */
function footerOf(boundaries: Boundary[], heading: number): Boundary | undefined {
  for (let i = heading + 1; i < boundaries.length; i++) {
    const next = boundaries[i]!;
    if (next.depth <= boundaries[heading]!.depth) return isHeading(next) ? undefined : next;
  }
  return undefined;
}

/** Text between hand-ins is usually mail headers and greetings, but a student may have sent only part of their results. */
function withoutHeading(text: string, { summary }: Patterns): HandInText[] {
  const isResult = (line: string) => /\/(main|offline)(\.html)?#|link-version/.test(line) || line.search(summary) >= 0;
  const firstResult = text.split('\n').find(isResult);
  if (!firstResult) return [];
  return [{ name: '', date: '', body: singleSpaced(unquote(text, quoteDepth(firstResult))), isCutShort: false }];
}
