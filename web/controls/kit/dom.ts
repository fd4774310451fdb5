// Turns the markup that the page shares with the generator into DOM nodes.

import type { ElementFactory } from './markup';

export const createElement: ElementFactory<HTMLElement> = (tag, attributes, ...children) => {
  const created = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes))
    if (value !== false) created.setAttribute(name, value === true ? '' : `${value}`);
  created.append(...children);
  return created;
};

/** Gives `parent` one child per item, reusing existing children. */
export function syncChildren<Item>(
  parent: Element,
  items: Item[],
  createChild: (i: number) => HTMLElement,
  updateChild: (child: HTMLElement, item: Item, i: number) => void,
): void {
  while (parent.children.length > items.length) parent.lastElementChild!.remove();
  items.forEach((item, i) =>
    updateChild((parent.children[i] as HTMLElement | undefined) ?? parent.appendChild(createChild(i)), item, i),
  );
}

/** Makes these the children of `parent`. It moves only those that are out of place, because a move drops the focus. */
export function placeChildren(parent: Element, children: Element[]): void {
  for (const child of [...parent.children]) if (!children.includes(child)) child.remove();
  children.forEach((child, i) => {
    if (parent.children[i] !== child) parent.insertBefore(child, parent.children[i] ?? null);
  });
}
