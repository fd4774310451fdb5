// Reports a guide's score to the host page, and keeps its progress across a reload.

import { attempt } from '../../common/attempt.mjs';
import { clearBookmark, loadBookmark, saveBookmark } from '../../common/bookmark';
import { hostQuery } from '../../common/url';
import type { FrameMessage } from '../../microsim';
import type { Engine } from '../../module/engine';
import { postToHost } from '../../common/host-page';

type Score = Omit<Extract<FrameMessage, { type: 'microsim-guide' }>, 'type' | 'id'>;

export const reportProgress = (id: string, state: Score): void => postToHost({ type: 'microsim-guide', id, ...state });

export function reportScore(id: string, state: Score): void {
  reportProgress(id, state);
  // Report a score only at the end, or the first step of a second try would overwrite the result.
  if (state.step < state.steps) return;
  const [earned, most] = state.puzzles ? [state.solved!, state.puzzles] : [state.right, state.predictions];
  const score = most ? earned / most : 1;
  // Build an id that is the same whether the parameters are in the query or, after a redirect, in the fragment,
  // and whichever language or view the learner has switched to.
  const activity = `${location.href.split(/[?#]/)[0]}#${hostQuery().replace(/^progress=[^&]*&|&progress=[^&]*/, '')}`;
  // SPLICE is a protocol that learning platforms use to collect scores from embedded exercises.
  postToHost({ subject: 'SPLICE.reportScoreAndState', activity_id: activity, score, state });
}

/** The parameters of a link to this moment, still encoded. There are none if the run is too long for a link. */
export function parametersOfMoment(engine: Engine): Record<string, string> {
  const query = attempt(() => engine.linkQuery('moment')) ?? '';
  return Object.fromEntries(query.split('&').map((parameter) => parameter.split(/=(.*)/, 2)));
}

/** Saves the sim's run along with the guide's `place`. */
export function saveProgress(key: string, engine: Engine, place: object): void {
  const { do: run = '', at: instant = '' } = parametersOfMoment(engine);
  saveBookmark(key, { place, run, instant });
}

/** After a reload, replays the saved run and returns the saved place, provided that it `isValid`. */
export function restoreProgress<Place>(
  key: string,
  engine: Engine,
  isValid: (place: Place) => boolean,
): Place | undefined {
  const saved = loadBookmark(key) as { place: Place; run: string; instant: string } | undefined;
  clearBookmark(key);
  if (!saved || !isValid(saved.place)) return undefined;
  engine.reset();
  engine.playMoves(saved.run, saved.instant);
  return saved.place;
}
