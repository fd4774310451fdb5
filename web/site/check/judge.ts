// Replays a link without drawing it, and decides whether it solves its puzzle. Only the link's settings and moves are
// used, so a parameter such as `progress` can't claim anything.

import type { Control } from '../../microsim';
import type { Engine, StoryState } from '../../module/engine';
import { unpack } from '../../node/link';
import type { Replay } from './compare';
import type { Outcome } from './outcome';

const storyOf = (engine: Engine) => JSON.parse(engine.story()) as StoryState;
const controlsOf = (engine: Engine) => JSON.parse(engine.controls()) as Control[];

export function judge(engine: Engine, { sim, link }: Replay): Outcome {
  const outcome = judgeQuery(engine, sim, new URLSearchParams(link.query));
  // What is left of a link may still solve the puzzle. If it doesn't, the missing part might have.
  return link.isCutShort && outcome !== 'solved' ? 'cut_short' : outcome;
}

function judgeQuery(engine: Engine, sim: string, parameters: URLSearchParams): Outcome {
  const task = parameters.get('task') ?? '';
  const seed = parameters.get('seed') ?? '1';
  if (!/^\d{1,10}$/.test(seed)) return 'garbled';
  engine.start(sim, Number(seed));
  const { steps, puzzles } = storyOf(engine);
  if (![...steps, ...puzzles].some(({ id }) => id === task)) return 'garbled';
  // In a story without puzzles, the challenge in the last step counts as one.
  if (!(puzzles.length ? puzzles : steps.slice(-1)).some(({ id }) => id === task)) return 'other_puzzle';
  if (engine.program()) return judgeProgram(engine, sim, task, parameters.get('program'));
  return judgeMoves(engine, task, parameters);
}

/** Opens the link step by step, because a bad setting makes it garbled, while a rejected move doesn't. */
function judgeMoves(engine: Engine, task: string, parameters: URLSearchParams): Outcome {
  engine.chooseDefaults([...parameters.keys()].join());
  const controls = controlsOf(engine);
  let hasBadSetting = false;
  for (const { id, place } of controls) {
    const value = parameters.get(id);
    if (value !== null && place !== 'timeline' && engine.beginWith(id, value)) hasBadSetting = true;
  }
  engine.play(parameters.get('do') ?? '', parameters.get('at') ?? '');
  engine.loadTask(task);
  const { screen } = storyOf(engine);
  if (screen === 'result') return 'solved';
  if (hasBadSetting || !isWellFormed(parameters, controls)) return 'garbled';
  return screen === 'away' ? 'not_an_attempt' : 'falls_short';
}

/** Whether a sim could have written this link. A move that it merely doesn't allow at that point is still well formed. */
function isWellFormed(parameters: URLSearchParams, controls: Control[]): boolean {
  const ids = new Set([...controls.map(({ id }) => id), 'drop', 'delay', 'duplicate']);
  const isMove = (move: string) => ids.has(/^([\w-]+)(=[^=@]*)?@\d+(\.\d+)?$/.exec(move)?.[1] ?? '');
  const moves = parameters.get('do');
  const hasStrayMoves = [...parameters].some(([name, value]) => name !== 'do' && `${name}${value}`.includes('@'));
  const names = [...parameters.keys()];
  const hasUnknownSetting = names.slice(0, names.indexOf('task')).some((name) => !ids.has(name));
  if (hasStrayMoves || hasUnknownSetting) return false;
  return !moves || (moves.split(',').every(isMove) && /^\d+(\.\d+)?$/.test(parameters.get('at') ?? ''));
}

/** A program has to survive Find a Bug with the challenge's own settings, whatever run its link shows. */
function judgeProgram(engine: Engine, sim: string, task: string, packed: string | null): Outcome {
  const program = packed === null ? '' : unpack(packed);
  if (program === 'solution') return 'built_in';
  engine.start(sim, 1);
  engine.loadTask(task);
  if (program === undefined || engine.setProgram(program)) return 'garbled';
  engine.press('find');
  while (engine.findMore());
  return storyOf(engine).screen === 'result' ? 'solved' : 'has_bug';
}
