// Replays a link without drawing it, and decides whether it solves its puzzle. Only the link's settings and moves are
// used, so a parameter such as `progress` can't claim anything.

import { puzzlesOf } from '../../common/read-engine';
import { type Engine, type ProgramEngine, runsPrograms } from '../../module/engine';
import { unpack } from '../../node/link';
import type { Replay } from './compare';
import type { Outcome } from './outcome';

/** What a rule that has changed since can do to a real solution. */
const MISSES: Outcome[] = ['falls_short', 'not_an_attempt', 'has_bug'];

export function judge(engine: Engine, { link }: Replay): Outcome {
  const outcome = judgeQuery(engine, link.query);
  if (outcome === 'solved') return outcome;
  // What is left of a link may still solve the puzzle. If it doesn't, the missing part might have.
  if (link.isCutShort) return 'cut_short';
  const isFromThisRelease = new URLSearchParams(link.query).get('link-version') === engine.version();
  return MISSES.includes(outcome) && !isFromThisRelease ? 'other_release' : outcome;
}

function judgeQuery(engine: Engine, query: string): Outcome {
  const parameters = new URLSearchParams(query);
  const task = parameters.get('task') ?? '';
  if (!/^\d{1,10}$/.test(parameters.get('seed') ?? '1')) return 'garbled';
  engine.start(1);
  const story = engine.story()!;
  if (![...story.steps, ...story.puzzles].some(({ id }) => id === task)) return 'garbled';
  if (!puzzlesOf(story).some(({ id }) => id === task)) return 'other_puzzle';
  if (runsPrograms(engine)) return judgeProgram(engine, task, parameters.get('program'));
  return judgeMoves(engine, query);
}

function judgeMoves(engine: Engine, query: string): Outcome {
  const warnings = engine.openLink(query);
  const { screen } = engine.story()!;
  if (screen === 'result') return 'solved';
  if (!isWellFormed(new URLSearchParams(query))) return 'garbled';
  if (warnings.length) return 'not_whole';
  return screen === 'away' ? 'not_an_attempt' : 'falls_short';
}

/** Whether some release could have written this link. Its controls may be ones that this release doesn't have. */
function isWellFormed(parameters: URLSearchParams): boolean {
  const hasStrayMoves = [...parameters].some(([name, value]) => name !== 'do' && `${name}${value}`.includes('@'));
  if (hasStrayMoves) return false;
  const moves = parameters.get('do');
  if (!moves) return true;
  const isMove = (move: string) => /^[\w-]+(=[^=@]*)?@\d+(\.\d+)?$/.test(move);
  return moves.split(',').every(isMove) && /^\d+(\.\d+)?$/.test(parameters.get('at') ?? '');
}

/** A program has to survive Find a Bug with the challenge's own settings, whatever run its link shows. */
function judgeProgram(engine: ProgramEngine, task: string, packed: string | null): Outcome {
  const program = packed === null ? '' : unpack(packed);
  engine.loadTask(task);
  if (program === undefined) return 'garbled';
  try {
    engine.setProgram(program);
  } catch {
    return 'garbled'; // it is too long
  }
  if (engine.state().program === 'solution') return 'built_in';
  engine.press('find');
  while (engine.continueWork());
  const { status } = engine.state();
  if (status === 'passed') return 'solved';
  return status === 'failed' ? 'has_bug' : 'no_verdict';
}
