// Narrates the replay of a student's solution: the goal, each move, and whether the moves solve the puzzle.

import { createTranslator } from '../../common/words';
import type { Engine, StoryState } from '../../module/engine';
import type { Column } from '../story/column';
import type { Action, Narration, Narrator } from '../story/narration';
import { say as sayStoryText } from '../story/say';
import { addStyles } from '../styles';
import { type ReplayPlayer, runOf } from './replay-player';
import english from './replay.texts.json';

const say = createTranslator('page', english);

/** Keeps the replay from skipping ahead after the tab was hidden. */
const LONGEST_FRAME_SECONDS = 0.25;

export class ReplayNarrator implements Narrator {
  /** Identifies the run. The replay ends when the viewer changes it. */
  private readonly run: string;
  private isClosed = false;
  /** The pending animation frame, or 0 while paused. */
  private frame = 0;

  constructor(
    private readonly player: ReplayPlayer,
    private readonly engine: Engine,
    private readonly column: Column,
    isPaused: boolean,
  ) {
    // The card has the replay's controls, and the timeline's would work against them.
    addStyles(".page:has([data-kind='replay']) :is(.foot, .extras) { display: none; }");
    this.run = runOf(this.engine);
    player.goTo(0);
    if (!isPaused) this.play();
  }

  narrate(): Narration | undefined {
    if (this.isInterrupted()) return undefined;
    const { moves, made, isOver, task } = this.player;
    const { screen, goal, sentence, note, definitions } = JSON.parse(this.engine.story()) as StoryState;
    const act = (label: keyof typeof english, kind: Action['kind'], change: () => void): Action => ({
      label: say(label),
      kind,
      run: () => {
        this.pause();
        change();
        this.column.refresh();
      },
    });
    const again = () => {
      this.player.goTo(0);
      this.play();
    };
    const isSolved = screen === 'result';
    const lastMove = moves[made - 1];
    return {
      kind: 'replay',
      state: isOver && isSolved ? 'won' : 'open',
      eyebrow: say('replay'),
      title: task.title,
      question: goal,
      verdict: isOver
        ? { text: isSolved ? sayStoryText('story_solved') : say('replay_unsolved'), correct: isSolved }
        : undefined,
      sentence: isOver
        ? (!isSolved && note) || sentence
        : lastMove
          ? say('replay_move', { move: made, moves: moves.length, words: lastMove.words })
          : say('replay_start'),
      actions: isOver
        ? [act('replay_again', 'primary', again)]
        : [
            this.frame ? act('replay_pause', 'primary', () => {}) : act('replay_play', 'primary', () => this.play()),
            act('replay_next', 'quiet', () => this.player.goTo(made + 1)),
          ],
      dismiss: { label: say('replay_close'), run: act('replay_close', 'quiet', () => this.close()).run! },
      definitions,
      isAnnounced: true,
    };
  }

  private isInterrupted(): boolean {
    const isAway = (JSON.parse(this.engine.story()) as StoryState | null)?.screen === 'away';
    return (this.isClosed ||= isAway || runOf(this.engine) !== this.run);
  }

  private play(before = performance.now()): void {
    this.frame = requestAnimationFrame(() => {
      const now = performance.now();
      if (this.isInterrupted()) return;
      const hasMoved = this.player.tick(Math.min((now - before) / 1000, LONGEST_FRAME_SECONDS));
      if (!this.player.isOver) this.play(now);
      if (hasMoved) this.column.refresh();
    });
  }

  private pause(): void {
    cancelAnimationFrame(this.frame);
    this.frame = 0;
  }

  private close(): void {
    this.player.goTo(Infinity);
    this.isClosed = true;
  }
}
