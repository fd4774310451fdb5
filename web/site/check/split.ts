// Splits text that has no codes into one piece per hand-in, without the mail around it.

import { quoteDepth, singleSpaced, unquote } from './mail';
import type { Patterns } from './phrases';

export interface HandInText {
  name: string;
  date: string;
  /** The sentence that counts the steps and puzzles. */
  total: string;
  body: string;
  /** All of it, as it was pasted. */
  text: string;
  /** Whether it has a heading but lacks the closing sentence. */
  isCutShort: boolean;
}

/** A heading or a footer. */
interface Boundary {
  start: number;
  end: number;
  depth: number;
  /** A heading's name and date. */
  signature: string;
  /** Empty in a footer. */
  total: string;
}

const isHeading = ({ total }: Boundary): boolean => total !== '';

export function splitHandIns(pasted: string, patterns: Patterns): HandInText[] {
  // A hand-in doesn't end with a line break, so the next one may have been pasted onto its last line.
  const text = pasted.replace(patterns.footer, (footer: string, at: number, all: string) =>
    all[at + footer.length] === '\n' ? footer : `${footer}\n`,
  );
  const boundaries = findBoundaries(text, patterns);
  const handIns: HandInText[] = [];
  let position = 0;
  for (const [i, boundary] of boundaries.entries()) {
    if (boundary.start < position) continue;
    handIns.push(...withoutHeading(text.slice(position, boundary.start), patterns));
    // If the name wasn't recognized, the teacher may still find it just before the totals.
    const start = boundary.signature ? boundary.start : Math.max(position, boundary.start - 500);
    position = boundary.end;
    if (!isHeading(boundary)) continue;
    const footer = footerOf(boundaries, i);
    const last = footer ?? boundaries[i + 1];
    position = last?.start ?? text.length;
    const fields = unquote(boundary.signature, boundary.depth).replace(/\s+/g, ' ').split(patterns.dot);
    handIns.push({
      name: fields.slice(0, -1).join('·').trim(),
      date: fields.at(-1)!.trim(),
      total: boundary.total,
      text: text.slice(start, footer?.end ?? position).trim(),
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
  return matches.map(({ 0: match, 1: afterTitle, 2: afterRewordedTitle, 3: total = '', index }) => {
    const lines = text.slice(searched, index).split('\n');
    if (lines.length > 1) depth = quoteDepth(lines.at(-1)!);
    searched = index;
    return { start: index, end: index + match.length, depth, signature: afterTitle ?? afterRewordedTitle ?? '', total };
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
function withoutHeading(text: string, { counts }: Patterns): HandInText[] {
  const hasResults = /\/(main|offline)(\.html)?#|link-version/.test(text) || counts.test(text);
  return hasResults ? [{ name: '', date: '', total: '', body: '', text: text.trim(), isCutShort: false }] : [];
}
