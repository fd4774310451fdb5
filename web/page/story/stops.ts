// The story's navigation: a station for each step and puzzle, and one for the recap. A small layout shows a miniature of
// the line, which opens the stations as a list.

import { contentChanged, element, requireElement, setHidden } from '../../common/element';
import { createElement } from '../../controls/kit/dom';
import { closeOnChoice } from '../../controls/overlays/popovers';
import { stationClass, stationSign, stopsMarkup } from './markup';
import type { Stop } from './narration';
import { say } from './say';

export class Stops {
  private readonly element = requireElement('.stops');
  private readonly route = element('button', {
    type: 'button',
    className: 'route',
    popoverTargetElement: this.element,
  });
  private stops: Stop[] = [];

  constructor() {
    requireElement('.views').before(this.route);
    closeOnChoice(this.element);
    this.element.addEventListener('click', ({ target }) =>
      this.stops[[...this.element.children].indexOf((target as Element).closest('button')!)]?.open(),
    );
  }

  show(stops: Stop[]): void {
    this.stops = stops;
    for (const part of [this.element, this.route]) setHidden(part, !stops.length);
    if (!contentChanged(this.element, JSON.stringify(stops))) return;
    this.element.ariaLabel = say('early_steps');
    this.route.ariaLabel = say('story_route');
    const focused = [...this.element.children].indexOf(document.activeElement!);
    this.element.replaceChildren(...stopsMarkup(createElement, stops, nameOf));
    (this.element.children[focused] as HTMLElement | undefined)?.focus({ preventScroll: true });
    this.route.replaceChildren(
      ...stops
        .filter(({ kind, isCurrent }) => kind !== 'end' || isCurrent)
        .map((stop, i) => element('span', { className: stationClass(stop) }, stationSign(createElement, stop, i))),
    );
  }
}

function nameOf({ title, kind, isDone }: Omit<Stop, 'open'>, number: number): string {
  if (kind === 'end') return title;
  const name = say(`story_${kind}_name`, { number, title });
  return isDone ? say(kind === 'puzzle' ? 'story_name_solved' : 'story_name_done', { name }) : name;
}
