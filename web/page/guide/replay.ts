// Narrates the replay of a student's solution: the goal, each move, and whether the moves solve the puzzle.

import { element } from '../../common/element';
import { createTranslator } from '../../common/words';
import { type Engine, runsPrograms } from '../../module/engine';
import type { Column } from '../story/column';
import type { Action, Narration, Narrator } from '../story/narration';
import { say as sayStoryText } from '../story/say';
import { addStyles } from '../styles';
import { type ReplayPlayer, runOf } from './replay-player';
import english from './replay.texts.json';

const say = createTranslator('page', english);

/** Keeps the replay from skipping ahead after the tab was hidden. */
const LONGEST_FRAME_SECONDS = 0.25;

const FALLS_SHORT = { verdict: 'replay_unsolved', sentence: 'replay_falls_short' } as const;
const OTHER_RELEASE = { verdict: 'replay_by_hand', sentence: 'replay_other_release' } as const;

export function narrateReplay(
  player: ReplayPlayer,
  engine: Engine,
  column: Column,
  { isPaused, isFromThisRelease }: { isPaused: boolean; isFromThisRelease: boolean },
): Narrator {
  /** Identifies the run. The replay ends when the viewer changes it. */
  const run = runOf(engine);
  const marker = element('span', { className: 'replaying', hidden: true });
  let isClosed = false;
  /** The pending animation frame, or 0 while paused. */
  let frame = 0;
  const isInterrupted = () => (isClosed ||= engine.story()?.screen === 'away' || runOf(engine) !== run);

  function narrate(): Narration | undefined {
    if (isInterrupted()) return undefined;
    const { moves, made, isOver, task } = player;
    const { screen, goal, definitions } = engine.story()!;
    const act = (label: keyof typeof english, kind: Action['kind'], change: () => void): Action => ({
      label: say(label),
      kind,
      run: () => {
        cancelAnimationFrame(frame);
        frame = 0;
        change();
        column.refresh();
      },
    });
    const again = () => {
      player.goTo(0);
      play();
    };
    const isSolved = screen === 'result';
    // A program passes by surviving a search for bugs, which a link can't record.
    const needsSearch = !isSolved && runsPrograms(engine);
    const miss = isFromThisRelease ? FALLS_SHORT : OTHER_RELEASE;
    const lastMove = moves[made - 1];
    return {
      kind: 'story',
      isPuzzle: true,
      detail: marker,
      state: isOver && isSolved ? 'won' : 'open',
      eyebrow: say('replay'),
      title: task.title,
      question: goal,
      verdict:
        isOver && !needsSearch
          ? { text: isSolved ? sayStoryText('story_solved') : say(miss.verdict), correct: isSolved }
          : undefined,
      sentence: isOver
        ? say(isSolved ? 'replay_end' : needsSearch ? 'replay_program' : miss.sentence)
        : lastMove
          ? say('replay_move', { move: made, moves: moves.length, words: lastMove.words })
          : say('replay_start'),
      actions: isOver
        ? [act('replay_again', 'primary', again), act('replay_close', 'key', () => (isClosed = true))]
        : [
            frame ? act('replay_pause', 'primary', () => {}) : act('replay_play', 'primary', () => play()),
            act('replay_next', 'key', () => player.goTo(made + 1)),
          ],
      definitions,
      isAnnounced: true,
    };
  }

  function play(before = performance.now()): void {
    frame = requestAnimationFrame(() => {
      const now = performance.now();
      if (isInterrupted()) return;
      const hasMoved = player.tick(Math.min((now - before) / 1000, LONGEST_FRAME_SECONDS));
      if (!player.isOver) play(now);
      if (hasMoved) column.refresh();
    });
  }

  // The card has the replay's controls, and the page's own would work against them.
  addStyles(`.page:has(.replaying) :is(.foot, .extras, :has(> [data-view])) { display: none; }
      .page:has(.replaying) .story { --lines: 5; }`);
  player.goTo(0);
  if (!isPaused) play();
  return { narrate };
}
