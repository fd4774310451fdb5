// The programs that a student has written in Write a Node. A hand-in has them even if they don't work yet.

import { attempt } from '../../common/attempt.mjs';
import { keysStartingWith, read } from '../../common/storage';
import { pack } from '../../node/link';

/** See web/node/drafts/drafts.ts. */
const PREFIX = 'microsims-program-';

/** What the editor last contained, unless that was one of our examples. */
function ownText(challenge: string): string {
  const { text, which } = attempt(() => JSON.parse(read(`${PREFIX}${challenge}`))) ?? {};
  return typeof text === 'string' && !which ? text : '';
}

/** The latest program for each challenge, except one that a solution's replay already has. */
export const latestPrograms = (replays: string[]): { challenge: string; text: string }[] =>
  keysStartingWith(PREFIX)
    .sort()
    .map((key) => key.slice(PREFIX.length))
    .map((challenge) => ({ challenge, text: ownText(challenge) }))
    .filter(({ text }) => text.trim() && !replays.some((replay) => replay.includes(`program=${pack(text)}`)));
