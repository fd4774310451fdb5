// What the Simulation view suggests: things to try, and the story. A small layout opens them from a button.

import { contentChanged, element, requireElement, setHidden } from '../../common/element';
import { createElement } from '../../controls/kit/dom';
import { close, openAbove } from '../../controls/overlays/popovers';
import { richText } from './markup';
import type { Suggestions } from './narration';
import { say } from './say';

export class SuggestionList {
  readonly element = element('div', { className: 'tries', popover: 'auto', hidden: true });
  private readonly opener = element(
    'button',
    { type: 'button', className: 'textual tries-opener', hidden: true, popoverTargetElement: this.element },
    say('story_try_this'),
  );
  private suggestions: Suggestions | undefined;

  constructor() {
    const extras = requireElement('.extras');
    extras.prepend(this.opener);
    openAbove(this.element, extras);
  }

  show(suggestions: Suggestions | undefined): void {
    this.suggestions = suggestions;
    const { things = [], invitation } = suggestions ?? {};
    if (!contentChanged(this.element, JSON.stringify([things, invitation]))) return;
    close(this.element);
    setHidden(this.element, !things.length && !invitation);
    setHidden(this.opener, !things.length);
    const items = things.map((thing) => element('li', {}, element('span', {}, ...richText(createElement, thing))));
    this.element.replaceChildren(
      ...(things.length ? [element('h3', {}, say('story_try_this')), element('ul', {}, ...items)] : []),
    );
    if (!invitation) return;
    const text = element('span', {}, element('b', {}, invitation.title), ' ', invitation.detail);
    const onclick = () => this.suggestions?.invitation?.run();
    this.element.append(element('button', { type: 'button', className: 'invitation', onclick }, text));
  }
}
