// What this tab's editor shows, so that it survives a reload or a change of language whatever the URL says and whatever
// other tabs have saved. It lives in sessionStorage, which is private to the tab.

import { attempt } from '../../common/attempt.mjs';
import { readFromTab, writeToTab } from '../../common/browser-storage';
import type { TabKey } from '../../common/stored';
import { hostQuery, navigationOf } from '../../common/url';
import { findExampleName, storedProgramText } from '../programs';

export interface TabState {
  challenge: string;
  text: string;
  /** Whether the learner typed the text, as opposed to opening an example or a link. */
  isTyped: boolean;
}

type SavedState = TabState & { savedAt: number };

/**
 * This page's storage key. The frames of a page share its sessionStorage, so each set of URL parameters gets
 * its own key.
 */
const storageKey = (): TabKey => `microsims-editor?${hostQuery()}`;

/** Whether the URL asks for a specific program, which then opens instead of the learner's latest draft. */
export const specifiesProgram = (query: string): boolean => /(^|&)(program|do|at|guide|fuzz)(=|&|$)/.test(query);

export function saveTabState(state: TabState): void {
  const saved = {
    ...state,
    which: findExampleName(state.challenge, state.text),
    savedAt: Date.now(),
  };
  writeToTab(storageKey(), saved);
}

/** The state to resume, if this page load continues an earlier one, as a change of language does. A link starts afresh. */
export function stateToResume(): TabState | undefined {
  const state = read(storageKey());
  return wasReloaded(window) || (state && wasHostReloaded(state)) ? state : undefined;
}

/** Whether the window was reloaded, or reached with Back or Forward. */
const wasReloaded = (page: Window): boolean => (navigationOf(page)?.type ?? 'navigate') !== 'navigate';

/**
 * Whether the page that embeds this iframe has reloaded since the state was saved. We have to ask that page, because the
 * iframe sees its reload as an ordinary navigation.
 */
function wasHostReloaded({ savedAt }: SavedState): boolean {
  if (top === window) return false;
  // A host on another origin doesn't tell. Resuming is harmless unless the URL asks for a specific program.
  return attempt(() => wasReloaded(top!) && savedAt < top!.performance.timeOrigin) ?? !specifiesProgram(hostQuery());
}

/** Undefined if nothing is stored, or it names a challenge that no longer exists. */
function read(key: TabKey): SavedState | undefined {
  const stored = readFromTab(key) as SavedState;
  const text = attempt(() => storedProgramText(stored.challenge, { ...stored }));
  return text === undefined ? undefined : { ...stored, text };
}
