// A block of code in an experiment's answer, with a button that copies it.

import { copyFrom } from '../../common/copy';
import { contentChanged, element, setHidden, setText } from '../../common/element';
import { LIVE } from '../../common/live';
import { say } from '../say';

/** A sim marks a paragraph of its answer as code by including a line break. */
export const isListing = (paragraph: string): boolean => paragraph.includes('\n');

export class Listing {
  private readonly code = element('pre', { tabIndex: 0, translate: false, dir: 'ltr' });
  private readonly copy = element('button', { type: 'button', className: 'plain' }, say('copy_code'));
  private readonly status = element('span', { ...LIVE });
  readonly element = element('div', { className: 'listing', hidden: true });

  constructor() {
    this.element.append(this.code, element('div', {}, this.copy, this.status));
    this.copy.addEventListener('click', async () =>
      setText(this.status, say((await copyFrom(this.code)) ? 'code_copied' : 'code_selected')),
    );
  }

  /** Hides the listing if `code` is empty. */
  show(code = ''): void {
    setHidden(this.element, !code);
    if (!contentChanged(this.code, code)) return;
    this.code.textContent = code;
    setText(this.status, '');
  }
}
