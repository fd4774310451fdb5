// Reads what hand-ins without a code claim, from the text that web/page/results/hand-in.ts writes:
//
//   Quorum Calculator: 5 of 5 steps, 1 of 3 puzzles          a summary, which starts a section
//   - Survive three crashes*: https://…/main.html#…          a claim
//
//   3. Explain a solution: In a few sentences, …             a question
//   > Any two majorities overlap.                            its answer

import { type Link, MAX_LINK_NOTE, readLink, splitAtUrls } from './links';
import type { Patterns } from './phrases';
import { quoteDepth, singleSpaced, unquote } from './quoting';

export interface Claim {
  /** Only a code has ids. */
  id?: string;
  title: string;
  wasShown: boolean;
  link?: Link | undefined;
}

export interface Answer {
  /** Empty for text that fits nowhere else. */
  question: string;
  answer: string;
}

/** The work in one sim, or the answers on an author's page. */
export interface Section {
  id?: string;
  isPage?: boolean;
  title: string;
  summary: string;
  claimedCount: number;
  claims: Claim[];
  answers: Answer[];
}

/** What surrounds a hand-in's sections. */
interface Frame {
  /** Any text before the heading. */
  preface: string;
  name: string;
  date: string;
  /** The sentence that counts the steps and puzzles. */
  total: string;
  body: string;
  hasFooter: boolean;
}

export type ParsedText = Frame & { sections: Section[]; linkNotes: string[] };

const BULLET = /^[-*•–·]\s+/;

/** Text that follows a link directly and ends with its list item. */
const LINK_NOTE = new RegExp(
  `^(?!\\s*(?:[-*•–·]|\\d+\\.)\\s)(?:\\n?.){1,${MAX_LINK_NOTE}}?(?=\\n\\n|\\s[-*•–·]\\s|\\n\\d+\\.\\s|\\n?$)`,
);

const oneLine = (text: string): string => text.replace(/\s+/g, ' ').trim();

export function readFrame(text: string, patterns: Patterns): Frame {
  const heading = patterns.heading.exec(text);
  if (!heading) {
    const [bare] = text.matchAll(patterns.bareHeading);
    const [name = ''] = (bare?.[1] ?? '').split(patterns.dot);
    return { preface: '', name: name.trim(), date: '', total: '', body: '', hasFooter: false };
  }
  const { 0: match, 1: afterTitle, 2: afterRewordedTitle, 3: total = '', index } = heading;
  const end = index + match.length;
  const depth = quoteDepth(text.slice(text.lastIndexOf('\n', end - total.length) + 1));
  const signature = unquote(afterTitle ?? afterRewordedTitle ?? '', depth);
  const fields = signature.replace(/\s+/g, ' ').split(patterns.dot);
  const footer = [...text.matchAll(patterns.footer)].at(-1);
  return {
    preface: text.slice(0, index),
    name: fields.slice(0, -1).join('·').trim(),
    date: fields.at(-1)!.trim(),
    total,
    body: singleSpaced(unquote(text.slice(end, footer?.index), depth)),
    hasFooter: !!footer,
  };
}

export function parseText(text: string, patterns: Patterns): ParsedText {
  const frame = readFrame(text, patterns);
  return { ...frame, ...readSections(frame.body, patterns) };
}

/** Pairs the lines of each answer with the lines before it. An answer is never searched for claims. */
function splitAtAnswers(body: string): { prose: string[]; answer: string[] }[] {
  // Wrapping doesn't repeat the ">", so an answer goes on until a blank line, if mail has kept those.
  const hasParagraphs = body.trim().includes('\n\n');
  let block = { prose: [] as string[], answer: [] as string[] };
  const blocks = [block];
  for (const line of body.split('\n')) {
    // The ">" that closes a link may have been wrapped onto a line of its own.
    if (line.trim() === '>' && !block.answer.length) continue;
    if (quoteDepth(line)) block.answer.push(unquote(line, 1));
    else if (!block.answer.length) block.prose.push(line.trim());
    else if (line && hasParagraphs) block.answer.push(`${block.answer.pop()} ${line.trim()}`);
    else {
      block = { prose: [line.trim()], answer: [] };
      blocks.push(block);
    }
  }
  return blocks;
}

function readSections(body: string, patterns: Patterns): { sections: Section[]; linkNotes: string[] } {
  const sections: Section[] = [];
  const linkNotes: string[] = [];

  /** Text before the first summary gets a section without one. */
  function section(): Section {
    if (!sections.length) sections.push({ title: '', summary: '', claimedCount: 0, claims: [], answers: [] });
    return sections.at(-1)!;
  }

  function addItem(item: string): void {
    const { claims, answers, summary } = section();
    if (BULLET.test(item) && summary && !answers.length) claims.push(claimOf(item, patterns));
    else answers.push({ question: '', answer: item });
  }

  function addLink(label: string, url: string): void {
    const link = readLink(url);
    const isClaim = link.task || BULLET.test(label) || /\/(main|offline)\b/.test(url);
    if (isClaim) section().claims.push({ ...claimOf(label, patterns), link });
    else addItem(`${label} ${url}`.trim());
  }

  /** Sets aside what a platform has added to the link before the text, and returns the rest. */
  function readLinkNote(text: string, endsWithLabel: boolean): string {
    const note = LINK_NOTE.exec(text)?.[0] ?? '';
    const rest = text.slice(note.length);
    if (patterns.counts.test(note) || (endsWithLabel && !rest.trim())) return text;
    linkNotes.push(note);
    return rest;
  }

  /** Starts a section for each summary, and returns the text after the last one. */
  function readSummaries(text: string): string {
    let position = 0;
    for (const match of text.matchAll(patterns.summary)) {
      itemsOf(text.slice(position, match.index)).forEach(addItem);
      const [summary = '', title = '', count] = match.filter(Boolean);
      const heading = { title, summary: oneLine(summary), claimedCount: Number(count ?? 0), isPage: !count };
      sections.push({ ...heading, claims: [], answers: [] });
      position = match.index + summary.length;
    }
    return text.slice(position);
  }

  for (const block of splitAtAnswers(body)) {
    const prose = block.prose.join('\n').replace(patterns.footnote, '');
    const answer = block.answer.join('\n').trim();
    for (const [i, { before, url }] of splitAtUrls(prose).entries()) {
      const text = i ? readLinkNote(before, !!(url || answer)) : before;
      const items = itemsOf(readSummaries(text.trim()));
      // The last item introduces the link or the answer.
      const last = items.at(-1) ?? '';
      const isLabel = url ? BULLET.test(last) || /:[\s<[]*$/.test(last.slice(-5)) : !!answer;
      const label = isLabel ? (items.pop() ?? '') : '';
      items.forEach(addItem);
      if (url) addLink(label, url);
      else if (answer) section().answers.push({ question: oneLine(label), answer });
    }
  }
  return { sections, linkNotes };
}

function claimOf(item: string, { noReplay }: Patterns): Claim {
  const title = oneLine(item.replace(BULLET, '').replace(noReplay, '')).replace(/ ?: ?[<[]?$/, '');
  return { title: title.replace(/ ?\*$/, ''), wasShown: title.endsWith('*') };
}

/** The paragraphs and list items of a text. */
const itemsOf = (text: string): string[] =>
  text
    .split(/\n\n|\n(?=[-*•–·]\s)/)
    .map((item) => item.trim())
    .filter((item) => /[^<[]/.test(item));
