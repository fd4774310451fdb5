// Bonus puzzles are part of a story, but not of its counts, scores or lessons.

/** A count such as “2 of 3” leaves out the bonus puzzles, so that it means what it always did. */
export const withoutBonus = <Puzzle extends { isBonus?: true | undefined }>(puzzles: Puzzle[]): Puzzle[] =>
  puzzles.filter(({ isBonus }) => !isBonus);
