// Turns a question into plain text for the hand-in, with its paragraphs, lists, code and formulas.

import { FORMULA, formulaText, grouped } from './math-text';

/** Our own notes, what isn't shown, and what themes and math libraries add. */
const LEFT_OUT = '[data-aside], [hidden], script, style, button, .headerlink, .linenos, .MathJax_Preview';

/** Stand for the line breaks and spaces that must survive when those of the HTML are collapsed. */
const [BREAK, SPACE] = ['\u0001', '\u0002'];
const PARAGRAPH = BREAK + BREAK;

const tidy = (text: string): string =>
  text
    .replace(/\s+/g, ' ')
    .replace(new RegExp(` ?${BREAK}[ ${BREAK}]*`, 'g'), (gap) => (gap.split(BREAK).length > 2 ? PARAGRAPH : BREAK))
    .replace(new RegExp(`^[ ${BREAK}]+|[ ${BREAK}]+$`, 'g'), '');

const indented = (text: string, width: number): string => text.replaceAll(BREAK, BREAK + SPACE.repeat(width));

const childText = (parent: Node): string => [...parent.childNodes].map(textOf).join('');

function listText(list: Element): string {
  const items = [...list.children].map((item, i) => {
    const marker = list instanceof HTMLOListElement ? `${list.start + i}. ` : '- ';
    return marker + indented(tidy(childText(item)).replaceAll(PARAGRAPH, BREAK), marker.length);
  });
  return items.join(BREAK);
}

function codeText(block: Element): string {
  const code = (block.querySelector('code') ?? block).textContent!.trimEnd();
  return code.replace(/^/gm, '    ').replace(/[ \t]/g, SPACE).replaceAll('\n', BREAK);
}

function textOf(node: Node): string {
  if (node instanceof Text) return node.data;
  if (!(node instanceof Element) || node.matches(LEFT_OUT)) return '';
  if (node.matches(FORMULA)) return formulaText(node);
  if (node.matches('img')) return node.getAttribute('alt') ?? '';
  if (node.matches('br')) return BREAK;
  if (node.matches('pre')) return PARAGRAPH + codeText(node) + PARAGRAPH;
  if (node.matches('ul, ol')) return PARAGRAPH + listText(node) + PARAGRAPH;
  // Code with line numbers is a table too.
  if (node.matches('tr') && !node.querySelector('pre'))
    return [...node.children].map((cell) => tidy(textOf(cell))).join(' | ') + BREAK;
  const text = childText(node);
  if (node.matches('sup')) return `^${grouped(text)}`;
  if (node.matches('sub')) return `_${grouped(text)}`;
  if (node.matches('h2, h3, h4')) return `${PARAGRAPH}${tidy(text)}: `;
  if (!node.matches('p, div, blockquote, table, dt, dd, figure, summary')) return text;
  return (node.previousElementSibling?.matches('h2, h3, h4') ? '' : PARAGRAPH) + text + PARAGRAPH;
}

export const questionText = (question: Element): string =>
  tidy(childText(question)).replaceAll(BREAK, '\n').replaceAll(SPACE, ' ');
