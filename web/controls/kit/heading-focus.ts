import { requireElement } from '../../common/element';

/** Moves the focus to the story column's heading, where one press of Enter too many does nothing. */
export function focusHeading(): void {
  const heading = requireElement('.card h2');
  const target = heading.checkVisibility() ? heading : requireElement('.card');
  target.tabIndex = -1;
  target.focus({ preventScroll: true });
}
