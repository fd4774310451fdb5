// What checking a puzzle can find. Each outcome has a status, and all but the first have a sentence that explains it.

const STATUS_OF = {
  solved: 'solved',
  built_in: 'unsolved',
  falls_short: 'unsolved',
  not_an_attempt: 'unsolved',
  other_puzzle: 'unsolved',
  has_bug: 'unsolved',
  not_listed: 'unsolved',
  not_whole: 'by_hand',
  other_release: 'by_hand',
  no_verdict: 'by_hand',
  no_replay: 'unchecked',
  no_sim: 'unchecked',
  no_puzzle: 'unchecked',
  too_slow: 'unchecked',
  cannot_run: 'unchecked',
  cut_short: 'damaged',
  garbled: 'damaged',
} as const;

export type Outcome = keyof typeof STATUS_OF;

/** What a hand-in was read from: its code, a text that adds up, or only the links in one that can't be trusted. */
export type Source = 'code' | 'text' | 'fragments';

export function statusOf(outcome: Outcome, source: Source): (typeof STATUS_OF)[Outcome] {
  if (source === 'fragments') return 'by_hand';
  // A hand-in lists only solved puzzles. Without a checksum, a link that lost a move looks just like a false claim.
  const contradictsClaim = STATUS_OF[outcome] === 'unsolved' && outcome !== 'not_listed' && outcome !== 'built_in';
  return source === 'text' && contradictsClaim ? 'by_hand' : STATUS_OF[outcome];
}
