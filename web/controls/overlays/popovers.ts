// What the page's popovers share. Most of them are part of the page where there is room, and open from a button elsewhere.

import { embedded } from '../../common/host-page';

/** Makes a popover open just above an edge of `anchor`, at its end. popups.css reads --bottom. */
export function openAbove(popover: HTMLElement, anchor: HTMLElement, edge: 'top' | 'bottom' = 'top'): void {
  const place = () => {
    const { left, right, [edge]: y } = anchor.getBoundingClientRect();
    const inset = document.dir === 'rtl' ? left : document.documentElement.clientWidth - right;
    popover.style.setProperty('--bottom', `${Math.max(0, innerHeight - y) + 4}px`);
    popover.style.setProperty('--end', `${inset}px`);
  };
  popover.classList.add('above');
  popover.addEventListener('beforetoggle', place);
  addEventListener('resize', () => popover.matches(':popover-open') && place());
}

export function close(popover: HTMLElement): void {
  if (popover.matches(':popover-open')) popover.hidePopover();
}

/** Closes a menu before its item acts, so that whatever the item opens returns the focus to the menu's button. */
export function closeOnChoice(menu: HTMLElement): void {
  menu.addEventListener('click', ({ target }) => (target as Element).closest('button, a') && close(menu), true);
}

/** Safari on iOS doesn't do this by itself before 18.3. */
export function closePopoversOnOutsideTap(): void {
  document.body.addEventListener('pointerup', ({ target, pointerType }) => {
    const opener = (target as Element).closest('button')?.popoverTargetElement;
    for (const popover of document.querySelectorAll<HTMLElement>(':popover-open:not(.tip)'))
      if (pointerType === 'touch' && popover !== opener && !popover.contains(target as Node)) close(popover);
  });
}

/** A browser closes a popover on a click elsewhere in its frame, but not on one in the page around the frame. */
export function closeMenusOnClickInHost(): void {
  if (!embedded) return;
  const closeMenus = () => {
    // Settings is a panel, which a reader may keep open while following the book's instructions.
    for (const menu of document.querySelectorAll<HTMLElement>(':popover-open:not(.tip, #settings)')) {
      // Closing a menu that has the focus would pull the focus back into the frame.
      if (menu.contains(document.activeElement)) (document.activeElement as HTMLElement).blur();
      close(menu);
    }
  };
  addEventListener('blur', closeMenus);
  // On iOS, a tap on plain text doesn't move the focus. Only a host with our origin lets us listen for it.
  const listenToHost = () => frameElement?.ownerDocument.addEventListener('pointerup', closeMenus, { once: true });
  addEventListener('toggle', listenToHost, true);
}
