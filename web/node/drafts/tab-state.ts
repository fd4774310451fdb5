// What this tab's editor shows, so that it survives a reload or a change of language whatever the URL says and whatever
// other tabs have saved. It lives in sessionStorage, which is private to the tab.

import { attempt } from '../../common/attempt.mjs';
import { readFromTab, writeToTab } from '../../common/browser-storage';
import type { TabKey } from '../../common/stored';
import { isReopened, navigationOf } from '../../common/url';
import { language } from '../../common/words';
import { findExampleName, storedProgramText } from '../programs';

export interface TabState {
  challenge: string;
  text: string;
  /** Whether the learner typed the text, as opposed to opening an example or a link. */
  isTyped: boolean;
}

type SavedState = TabState & { language: string; savedAt: number };

/**
 * The storage key for a URL's query. The frames of a page share its sessionStorage, so each set of URL parameters gets
 * its own key.
 */
const keyFor = (query: string): TabKey => `microsims-editor?${query}`;
/**
 * The storage key for the most recent state, whatever its URL. It is needed because changing the language changes the
 * URL.
 */
const LAST_USED_KEY = 'microsims-editor';

/** Whether the URL asks for a specific program, which then opens instead of the learner's latest draft. */
export const specifiesProgram = (query: string): boolean => /(^|&)(program|do|at|guide|fuzz)(=|&|$)/.test(query);

export function saveTabState(query: string, state: TabState): void {
  const saved = {
    ...state,
    which: findExampleName(state.challenge, state.text),
    language: language(),
    savedAt: Date.now(),
  };
  writeToTab(keyFor(query), saved);
  writeToTab(LAST_USED_KEY, saved);
}

/**
 * The state to resume, if this page load continues an earlier one. Following a link starts afresh.
 * `linkedProgram` is the program in the URL, if there is one.
 */
export function stateToResume(query: string, linkedProgram?: string): TabState | undefined {
  const stateForUrl = read(keyFor(query));
  if (wasReloaded(window) || (stateForUrl && wasHostReloaded(stateForUrl, query))) return stateForUrl;
  const lastState = read(LAST_USED_KEY);
  if (isReopened()) return lastState;
  // Detect a change of language, which navigates from this page to itself. A page that was opened from a file has no
  // referrer, so also accept a URL that carries the saved program.
  const continuesLastVisit =
    document.referrer.split('?')[0] === location.origin + location.pathname || lastState?.text === linkedProgram;
  return continuesLastVisit && lastState?.language !== language() ? lastState : undefined;
}

/** Whether the window was reloaded, or reached with Back or Forward. */
const wasReloaded = (page: Window): boolean => (navigationOf(page)?.type ?? 'navigate') !== 'navigate';

/**
 * Whether the page that embeds this iframe has reloaded since the state was saved. We have to ask that page, because the
 * iframe sees its reload as an ordinary navigation.
 */
function wasHostReloaded({ savedAt }: SavedState, query: string): boolean {
  if (top === window) return false;
  // A host on another origin doesn't tell. Resuming is harmless unless the URL asks for a specific program.
  return attempt(() => wasReloaded(top!) && savedAt < top!.performance.timeOrigin) ?? !specifiesProgram(query);
}

/** Undefined if nothing is stored, or it names a challenge that no longer exists. */
function read(key: TabKey): SavedState | undefined {
  const stored = readFromTab(key) as SavedState;
  const text = attempt(() => storedProgramText(stored.challenge, { ...stored }));
  return text === undefined ? undefined : { ...stored, text };
}
