// A puzzle's rules, once a remark on the learner's move has taken their place.

import { contentChanged, element, setHidden } from '../../common/element';
import { createElement } from '../../controls/kit/dom';
import { close, openAbove } from '../../controls/overlays/popovers';
import { richText } from './markup';
import { say } from './say';

export class Rules {
  readonly element = element('p', { className: 'rules', popover: 'auto', hidden: true });
  /** Opens the rules when the card has no room for them. */
  readonly opener = element(
    'button',
    { type: 'button', className: 'textual rules-opener', hidden: true, popoverTargetElement: this.element },
    say('story_rules'),
  );

  constructor(column: HTMLElement) {
    openAbove(this.element, column);
  }

  show(text = ''): void {
    if (!contentChanged(this.element, text)) return;
    close(this.element);
    setHidden(this.element, !text);
    setHidden(this.opener, !text);
    this.element.replaceChildren(...richText(createElement, text));
  }
}
