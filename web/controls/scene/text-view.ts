// Decides which controls stand in for the scene in the text-only view. A task's board may draw any of the sim's controls,
// including those that have no widget anywhere else.

import type { Control, Entry } from '../../microsim';
import type { Engine, Page, StoryState } from '../../module/engine';

export class TextView {
  private readonly solutions = new Map<string, string[]>();

  constructor(private readonly engine: Engine) {}

  /** Returns a test for whether a control belongs in the scene's place. It also answers for "drop". */
  controlsOf({ inTask, locked }: Page): (control: Pick<Control, 'id' | 'place'>) => boolean {
    // A puzzle or a prediction locks everything that it isn't about, except for the page's own controls and the experiments'.
    if (Object.keys(locked).length)
      return ({ id, place }) => !(id in locked) && id !== 'explore' && place !== 'explore' && place !== 'timeline';
    // Write a Node's moves are made in its editor.
    const needed = inTask && !this.engine.program() ? this.controlsInSolution() : [];
    return ({ id, place }) => place === 'picture' || needed.includes(id);
  }

  /** A step locks nothing, so this plays its solution offscreen to see what it takes. */
  private controlsInSolution(): string[] {
    const { engine, solutions } = this;
    const story = () => JSON.parse(engine.story()) as StoryState;
    const commands = () => (JSON.parse(engine.history()) as Entry[]).filter(({ kind }) => kind === 'command');
    const { steps, puzzles, current } = story();
    const { id } = [...steps, ...puzzles][current]!;
    if (!solutions.has(id)) {
      engine.visit(1);
      engine.openTask(id);
      if (story().answers) engine.advanceStory(0);
      // A prediction without controls plays by itself.
      const start = story().screen === 'challenge' ? commands().length : Infinity;
      engine.actInTask('solution');
      while (story().screen === 'playing') engine.advance(1);
      solutions.set(
        id,
        commands()
          .slice(start)
          .map((command) => command.id),
      );
      engine.comeBack();
    }
    return solutions.get(id)!;
  }
}
