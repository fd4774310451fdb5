// Small helpers for creating and updating DOM elements.

/** Creates an element with properties and children: `element('p', { className: 'a' }, 'text')`. */
export function element<Name extends keyof HTMLElementTagNameMap>(
  name: Name,
  properties: Partial<HTMLElementTagNameMap[Name]> = {},
  ...children: (Node | string)[]
): HTMLElementTagNameMap[Name] {
  const created = Object.assign(document.createElement(name), properties);
  created.append(...children);
  return created;
}

export const closeButton = (ariaLabel: string, onclick: () => void): HTMLButtonElement =>
  element('button', { type: 'button', className: 'round', ariaLabel, onclick }, '×');

export const newTabLink = (href: string, label: string): HTMLAnchorElement =>
  element('a', { href, target: '_blank', rel: 'noopener' }, label);

const lastContent = new WeakMap<Element, string>();

/**
 * Records an element's content and returns whether it differs from the last call. Comparing with the DOM wouldn't work,
 * because the browser may have translated the page.
 */
export function contentChanged(target: Element, content: string): boolean {
  const before = lastContent.get(target) ?? target.textContent;
  lastContent.set(target, content);
  return before !== content;
}

/** Sets the text only if it changed, so as not to interrupt a screen reader or undo the browser's translation. */
export function setText(target: Element, text: string): void {
  if (contentChanged(target, text)) target.textContent = text;
}

/** Use this instead of assigning to `hidden`, which restyles an element even if it is hidden already. */
export function setHidden(target: Element, hidden: boolean): void {
  target.toggleAttribute('hidden', hidden);
}

/**
 * Puts the element `inner` into a translated sentence, and returns the pieces to append to a parent. `buildSentence`
 * must return the sentence with the given marker where the element belongs.
 */
export const withElement = (inner: Node, buildSentence: (marker: string) => string): (Node | string)[] =>
  buildSentence('\0')
    .split(/(\0)/)
    .map((piece) => (piece === '\0' ? inner : piece));

/** querySelector for an element that the page's HTML is known to contain. */
export const requireElement = <Found extends HTMLElement>(selector: string): Found =>
  document.querySelector<Found>(selector)!;
