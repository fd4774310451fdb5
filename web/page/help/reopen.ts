// Builds every link that loads this page again: in another language, in the text-only view, or to restart a guide.

import { attempt } from '../../common/attempt.mjs';
import { clearGuideBookmarks } from '../../common/bookmark';
import { element } from '../../common/element';
import { hostQuery, isReopened, reopenedQuery } from '../../common/url';
import type { MicroSim } from '../../microsim';
import type { Parameters } from '../api/parameters';
import type { HelpContent } from './content';

type Changes = Partial<Record<'lang' | 'renderer', string>>;

const isGuided = (): boolean => !!document.querySelector('.guided');

/** Whether the host is waiting for a score, which it would never get if the page lost the host's parameters. */
export const reportsScore = ({ isScored }: Parameters): boolean => isScored || isGuided();

/** The URL that continues this visit with `changes`. A scored story starts its step over, and keeps its score. */
export function reopenUrl({ sim, parameters }: HelpContent, changes: Changes): string {
  if (isGuided()) return scoredUrl(parameters.ownGuideQuery || hostQuery(), changes);
  const progress = sim.progress();
  // The learner's run doesn't come along, and a run in the host's URL must not count as theirs.
  if (parameters.isScored)
    return scoredUrl(hostQuery(), { ...changes, progress: progress.replace(/^(1_[^_]*)\.o/, '$1') });

  const url = new URL(currentLink(sim));
  const replaced = [...Object.keys(changes), 'progress'];
  const kept = (part: string) =>
    part
      .slice(1)
      .split('&')
      .filter((each) => each && !replaced.includes(each.split('=')[0]!));
  const added = Object.entries({ ...changes, progress })
    .filter(([, value]) => value !== 'auto' && value !== '1_') // the default renderer, and a page without a story
    .map((entry) => entry.join('='));
  url.hash = kept(url.hash).join('&');
  url.search = [...kept(url.search), ...added].join('&');
  return url.href;
}

/** A link that starts the host page's guide from its first step. */
export function restartLink({ sim, parameters }: HelpContent, label: string): HTMLElement {
  // The guide saves its place as the page is left, and would continue there.
  const onclick = () => addEventListener('pagehide', () => clearGuideBookmarks(sim.id));
  return element('a', { href: scoredUrl(parameters.ownGuideQuery, {}), className: 'plain', onclick }, label);
}

function scoredUrl(query: string, changes: Record<string, string>): string {
  const earlier = [...new URLSearchParams(isReopened() ? location.search : '')].filter(([, value]) => value);
  return location.href.split(/[?#]/)[0] + reopenedQuery(query, { ...Object.fromEntries(earlier), ...changes });
}

/** A link to the current moment. If the run is too long for a URL, the settings will do, or else the page's own URL. */
const currentLink = (sim: MicroSim): string =>
  attempt(() => sim.link('moment')) ?? attempt(() => sim.link('settings')) ?? location.href;
