// The words of a famous run, in place of the sim's sentence: their first sentence while the run plays, and all of
// them when it has ended.

import { element, part } from '../common/element';
import type { NextStep } from '../controls/ending';
import type { MicroSim } from '../microsim';
import { leave, SOON_MS } from './notice';

export interface Story {
  /** Call it when the sim has changed. Returns false once the story is closed, or the run is no longer the same. */
  follow(ended: boolean): boolean;
  /** The run that shows what helps. */
  remedy: NextStep | undefined;
}

/** The story of the run in an address ("do=write@0&at=4&play=1&theme=dark"), if it has one. */
export function tellStory(said: string, sim: MicroSim, looks: string): Story | undefined {
  const given = new URLSearchParams(said);
  const links = [...document.querySelector<HTMLTemplateElement>('#famous-runs')!.content.querySelectorAll('a')];
  const [found] = links
    .map((link) => ({ link, run: new URLSearchParams(link.dataset.run) })) // a second `at` is where it used to end
    .filter(({ run }) => [...run.keys()].every((name) => run.getAll(name).includes(given.get(name)!)))
    .sort((a, b) => new Set(b.run.keys()).size - new Set(a.run.keys()).size);
  if (!found) return undefined;
  const { link } = found;
  const words = element('p', { role: 'status', ariaAtomic: 'false' });
  const close = element('button', { type: 'button', className: 'round', ariaLabel: 'Close the story' }, '×');
  const story = element('section', { id: 'story', ariaLabel: 'Story' }, words, close);
  close.addEventListener('click', () => leave(story));
  const [first, ...rest] = link.nextSibling!.textContent!.split(/(?<=[.?!]”?)(?= [A-Z0-9“])/);
  const outcome = element('span', { hidden: true }, ...rest);
  setTimeout(() => words.append(element('strong', {}, link.textContent!), first!, outcome), SOON_MS);
  part('.say').append(story);
  const commands = () => sim.history().filter(({ kind }) => kind === 'command').map(({ id, at }) => id + at).join();
  const told = commands();
  const then = links.find(({ textContent }) => textContent === link.dataset.then);
  return {
    follow(ended) {
      outcome.hidden &&= !ended;
      if (story.isConnected && commands() !== told) story.remove();
      return story.isConnected;
    },
    remedy: then && { kind: 'What helps', words: then.textContent!, name: then.textContent!, href: then.getAttribute('href') + looks },
  };
}
