// What checking a puzzle can find. Each outcome has a status, and all but the first have a sentence that explains it.

export const STATUS_OF = {
  solved: 'solved',
  built_in: 'unsolved',
  falls_short: 'unsolved',
  not_an_attempt: 'unsolved',
  other_puzzle: 'unsolved',
  has_bug: 'unsolved',
  not_listed: 'unsolved',
  no_replay: 'unchecked',
  no_sim: 'unchecked',
  too_slow: 'unchecked',
  cannot_run: 'unchecked',
  cut_short: 'damaged',
  garbled: 'damaged',
} as const;

export type Outcome = keyof typeof STATUS_OF;
