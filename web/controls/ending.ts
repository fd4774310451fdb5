// What follows when something was found out: the link to this moment, and one next step.

import { copyFrom } from '../common/copy';
import { element, isNews, part, say } from '../common/element';
import { embedded } from '../page/host-page';

const COPY = 'Copy link to this moment';

export interface NextStep {
  /** "Next", "What helps" */
  kind: string;
  words: string;
  /** Shorter words, while the sim has a next step of its own. */
  name: string;
  href: string;
}

/** The sim that follows on the path. A frame stays with the sim that its author chose. */
export function nextSim(looks: string): NextStep | undefined {
  const link = document.querySelector<HTMLTemplateElement>('#next-sim')?.content.querySelector('a');
  if (!link || embedded) return undefined;
  return { kind: 'Next', words: link.textContent!, name: link.title, href: link.getAttribute('href') + looks.replace(/^&/, '?') };
}

export class Ending {
  private readonly copy = element('button', { type: 'button', ariaLive: 'polite' }, COPY);
  private readonly next = element('a');
  private readonly element = element('div', { className: 'ending', hidden: true }, this.copy, this.next);

  /** `link` throws if the run is too long for one. */
  constructor(link: () => string) {
    part('.scene').after(this.element);
    this.copy.addEventListener('click', async () => {
      try {
        const field = element('input', { readOnly: true, value: link(), ariaLabel: 'Link to this moment' });
        this.element.querySelector('input')?.remove();
        this.copy.after(field);
        const copied = await copyFrom(field);
        say(this.copy, copied ? 'Copied' : 'Copy it with Ctrl+C');
        if (!copied) return;
        field.remove();
        this.copy.focus({ preventScroll: true });
      } catch {
        say(this.copy, 'This run is too long for a link');
      }
    });
  }

  /** `isLast`: the sentence names no step, so this one takes the place of the main button. */
  show(shown: boolean, isLast: boolean, step?: NextStep): void {
    if (!isNews(this.element, JSON.stringify(shown && [isLast, step]))) return;
    this.element.hidden = !shown;
    this.element.classList.toggle('last', isLast && !!step);
    this.element.querySelector('input')?.remove();
    say(this.copy, COPY);
    this.next.hidden = !step;
    if (!step) return;
    this.next.href = step.href;
    this.next.replaceChildren(element('span', {}, element('b', {}, `${step.kind}: `), isLast ? step.words : step.name));
  }
}
