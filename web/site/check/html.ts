// Turns the HTML of an email into the text that a mail program shows. A parsed document runs and loads nothing, and the
// result only ever goes into text nodes.

import { LIMITS, LimitError } from './limits';

const parse = (html: string): Document => new DOMParser().parseFromString(html, 'text/html');

export const ENTITY = /&#?\w{2,8};/g;

const entities = new Map<string, string>();

export function decodeEntity(entity: string): string {
  if (!entities.has(entity))
    entities.set(entity, childText(parse(`<body>${entity}`).body, { keepsSpaces: true, quoteDepth: 0 }));
  return entities.get(entity)!;
}

export function htmlToText(html: string): string {
  if (html.split(/<[a-z]/i).length - 1 > LIMITS.tagsPerEmail) throw new LimitError('tagsPerEmail');
  return withLineBreaks(childText(parse(html).body, { keepsSpaces: false, quoteDepth: 0 }));
}

/** Marks the edge of a block, which starts a line unless one has just started. A parser never outputs this character. */
const EDGE = '\0';
const MAX_QUOTE_MARKS = 10;

const withLineBreaks = (text: string): string => text.replace(/\n? ?\0[\0 ]*/g, '\n').replaceAll('\n ', '\n');

interface Style {
  keepsSpaces: boolean;
  quoteDepth: number;
}

const childText = (parent: Node, style: Style): string =>
  Array.from(parent.childNodes, (child) => textOf(child, style)).join('');

function textOf(node: Node, outer: Style): string {
  if (node.nodeName === '#text') return outer.keepsSpaces ? node.nodeValue! : node.nodeValue!.replace(/\s+/g, ' ');
  if (['#comment', 'STYLE', 'SCRIPT', 'TITLE'].includes(node.nodeName)) return '';
  const element = node as Element;
  const name = element.nodeName;
  const isPreformatted = name === 'PRE' || /white-space: ?pre/i.test(element.getAttribute('style') ?? '');
  const quoteDepth = outer.quoteDepth + Number(name === 'BLOCKQUOTE');
  const text = childText(element, { keepsSpaces: outer.keepsSpaces || isPreformatted, quoteDepth });
  if (name === 'BR') return '\n';
  if (name === 'A') return withTarget(text, element.getAttribute('href') ?? '');
  if (name === 'LI') return `${EDGE}- ${text}`;
  if (name === 'BLOCKQUOTE' && quoteDepth <= MAX_QUOTE_MARKS)
    return `${EDGE}${withLineBreaks(text).trim().replace(/^/gm, '> ')}\n\n`;
  if (/^(DIV|TR|PRE)$/.test(name)) return `${EDGE}${text}${EDGE}`;
  return /^(P|UL|OL|H\d)$/.test(name) ? `${text}\n\n` : text;
}

const withTarget = (label: string, target: string): string =>
  !target || target.includes(label) ? label : `${label} <${target}>`;
