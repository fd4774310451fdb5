// Writes a formula as people type it, such as "2^32" or "(N + 1)/2". MathJax and KaTeX put each formula into the page
// two or three times, and only the MathML has its structure.

declare const MathJax:
  | { startup?: { toMML(root: unknown): string; document: { getMathItemsWithin(node: Element): { root: unknown }[] } } }
  | undefined;

/** The outermost element of a formula. The classes that start with "MathJax" are those of its version 2. */
export const FORMULA = 'math, .katex, mjx-container, .MathJax, .MathJax_CHTML, .MathJax_SVG';

export function formulaText(formula: Element): string {
  const math = formula.matches('math') ? formula : (formula.querySelector('math') ?? mathJaxSourceOf(formula));
  return (math ? linear(math) : formula.textContent!).replace(/\s+/g, ' ').trim();
}

/** A reader or an author can turn off the MathML that MathJax adds for screen readers. */
function mathJaxSourceOf(formula: Element): Element | undefined {
  const startup = typeof MathJax === 'object' ? MathJax.startup : undefined;
  const [item] = startup?.document.getMathItemsWithin(formula.parentElement!).filter(isShownIn(formula)) ?? [];
  return item && new DOMParser().parseFromString(startup!.toMML(item.root), 'text/html').body.firstElementChild!;
}

const isShownIn = (formula: Element) => (item: object) => Reflect.get(item, 'typesetRoot') === formula;

/** Puts parentheses around anything but one number, name or symbol. */
export function grouped(part = ''): string {
  const text = part.trim();
  return /^([\d.]+|\p{L}+|.?|\([^()]*\))$/u.test(text) ? text : `(${text})`;
}

const SPACED_OPERATOR = /^[+=<>≤≥≠≈×⋅·→⇒∈∩∪−-]$|^mod$/;

function operator(node: Element): string {
  // The invisible ones stand for applying a function and for multiplying.
  const sign = node.textContent!.replace('\u2061', ' ').replace(/[\u2062-\u2064]/, '');
  if (/^[,;]$/.test(sign)) return `${sign} `;
  const before = node.previousElementSibling;
  const isInfix = before && !(before.localName === 'mo' && /[([{=<>≤≥,]/.test(before.textContent!));
  return isInfix && SPACED_OPERATOR.test(sign) ? ` ${sign} ` : sign;
}

function linear(node: Element): string {
  const parts = [...node.children].map(linear);
  const [base = '', second, third] = parts;
  // A script would seem to go on into whatever follows it.
  const gap = node.nextElementSibling && node.nextElementSibling.localName !== 'mo' ? ' ' : '';
  switch (node.localName) {
    case 'mo':
      return parts.length ? parts.join('') : operator(node);
    case 'msup':
    case 'mover':
      return `${scriptBase(node, base)}^${grouped(second)}${gap}`;
    case 'msub':
    case 'munder':
      return `${scriptBase(node, base)}_${grouped(second)}${gap}`;
    case 'msubsup':
    case 'munderover':
      return `${scriptBase(node, base)}_${grouped(second)}^${grouped(third)}${gap}`;
    case 'mfrac':
      return fraction(node, base, second);
    case 'msqrt':
      return `√${grouped(parts.join(''))}${gap}`;
    case 'mroot':
      return `${grouped(base)}^(1/${grouped(second)})`;
    case 'mtable':
      return parts.join('; ');
    case 'mtr':
      return parts.join(' ');
    case 'mspace':
      return ' ';
    case 'semantics':
      return base;
    default:
      return parts.length ? parts.join('') : node.textContent!;
  }
}

const scriptBase = (node: Element, base: string): string =>
  node.firstElementChild?.localName === 'mo' ? base.trim() : grouped(base);

function fraction(node: Element, top: string, bottom = ''): string {
  if (Number.parseFloat(node.getAttribute('linethickness') ?? '1') === 0) return `${top} choose ${bottom}`;
  const text = `${grouped(top)}/${grouped(bottom)}`;
  const isFactor = [node.previousElementSibling, node.nextElementSibling].some(
    (each) => each && each.localName !== 'mo',
  );
  return isFactor ? `(${text})` : text;
}
