// Loads this page again: in another language, in the text-only view, or to restart a guide. The URL keeps the host's
// parameters, and never gets the learner's work.

import { attempt } from '../../common/attempt.mjs';
import { clearGuideBookmarks } from '../../common/bookmark';
import { defaultsParameter } from '../../common/borrowing';
import { element } from '../../common/element';
import { reloadAs } from '../../common/hand-over';
import { hostQuery, isReopened, reopenedQuery, repairedQuery, urlQuery } from '../../common/url';
import type { Engine } from '../../module/engine';
import type { Parameters } from '../api/parameters';
import type { HelpContent } from './content';

type Changes = Partial<Record<'lang' | 'renderer', string>>;

const PLACE_IN_PROGRESS = /^1_[^_]*/;

const isGuided = (): boolean => !!document.querySelector('.guided');

/** Whether the host is waiting for a score, which it would never get if the page lost the host's parameters. */
export const reportsScore = ({ isScored }: Parameters): boolean => isScored || isGuided();

/** This page's URL with `changes`. */
export const reopenUrl = ({ parameters }: HelpContent, changes: Changes): string =>
  urlWithChanges((isGuided() && parameters.ownGuideQuery) || hostQuery(), changes);

/** Continues this visit with `changes`. A scored story starts its step over, and keeps its score. */
export function reopen(content: HelpContent, changes: Changes): void {
  const url = reopenUrl(content, changes);
  // A guide saves its own place. Of several values for a parameter, the first counts.
  reloadAs(url, isGuided() ? undefined : `${new URL(url).search.replace(/^\?0+&/, '')}&${queryOfWork(content)}`);
}

/** A link that starts the host page's guide from its first step. */
export function restartLink({ sim, parameters }: HelpContent, label: string): HTMLElement {
  // The guide saves its place as the page is left, and would continue there.
  const onclick = () => addEventListener('pagehide', () => clearGuideBookmarks(sim.id));
  return element('a', { href: urlWithChanges(parameters.ownGuideQuery, {}), className: 'plain', onclick }, label);
}

function urlWithChanges(query: string, changes: Changes): string {
  const earlier = [...new URLSearchParams(isReopened() ? location.search : '')].filter(([, value]) => value);
  return location.href.split(/[?#]/)[0] + reopenedQuery(query, { ...Object.fromEntries(earlier), ...changes });
}

function queryOfWork({ sim, engine, parameters }: HelpContent): string {
  // The learner's run doesn't come along, and a run in the host's URL must not count as theirs.
  if (parameters.isScored) return `progress=${sim.progress().replace(/^(1_[^_]*)\.o/, '$1')}&${hostQuery()}`;
  // If the run is too long for a link, its settings will do.
  const link = attempt(() => sim.link('moment')) ?? sim.link('settings');
  const progress = engine.story() ? `&progress=${progressAtTaskOnScreen(engine)}` : '';
  return repairedQuery(new URL(link)) + progress + defaultsParameter(new URLSearchParams(urlQuery()));
}

/** During a goal, the story's own place is elsewhere. */
function progressAtTaskOnScreen(engine: Engine): string {
  const { steps, puzzles, current, screen, isOwn } = engine.story()!;
  const task = screen === 'away' ? undefined : [...steps, ...puzzles][current];
  return task ? engine.progress().replace(PLACE_IN_PROGRESS, `1_${task.id}${isOwn ? '.o' : ''}`) : engine.progress();
}
