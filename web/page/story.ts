// The sentence of a famous run, in place of the sim's own while the run plays and after it.

import { element, part } from '../common/element';
import type { MicroSim } from '../microsim';
import { leave, SOON_MS } from './notice';

/**
 * Shows the sentence for the run in an address ("do=write@0&at=4&play=1&theme=dark"), if the run has one. Call the
 * result when the sim has changed: the story ends when the run is no longer the same.
 */
export function tellStory(said: string, sim: MicroSim): (() => void) | undefined {
  const given = new URLSearchParams(said);
  const links = document.querySelector<HTMLTemplateElement>('#famous-runs')!.content.querySelectorAll('a');
  const [link] = [...links]
    .map((link) => ({ link, run: new URLSearchParams(link.dataset.run) })) // a second `at` is where it used to end
    .filter(({ run }) => [...run.keys()].every((name) => run.getAll(name).includes(given.get(name)!)))
    .sort((a, b) => new Set(b.run.keys()).size - new Set(a.run.keys()).size);
  if (!link) return undefined;
  const words = element('p');
  words.setAttribute('role', 'status');
  const close = element('button', { type: 'button', className: 'round', textContent: '×' });
  close.setAttribute('aria-label', 'Close the story');
  const story = element('section', { id: 'story' }, words, close);
  story.setAttribute('aria-label', 'Story');
  close.addEventListener('click', () => leave(story));
  const [name, ...sentence] = [...link.link.parentElement!.childNodes].map((node) => node.textContent!);
  setTimeout(() => words.append(element('strong', {}, name!), ...sentence), SOON_MS);
  part('.say').append(story);
  const commands = () => sim.history().filter(({ kind }) => kind === 'command').map(({ id, at }) => id + at).join();
  const told = commands();
  return () => story.isConnected && commands() !== told && story.remove();
}
