// Lets a presenter's clicker go through the story. PageDown performs each step, and PageUp goes back.

import { requireElement } from '../../common/element';
import type { Engine } from '../../module/engine';
import type { Column } from './column';
import type { StoryNarrator } from './story';

/** Elements in which these keys already mean something. */
const PAGED = 'input[type=range], select, textarea, [contenteditable], dialog, :popover-open';

export function listenToClicker(engine: Engine, narrator: StoryNarrator, column: Column): void {
  const read = () => engine.story();
  addEventListener('keydown', (event) => {
    const { key, target, ctrlKey, metaKey, altKey, shiftKey, repeat } = event;
    if (!['PageDown', 'PageUp'].includes(key) || ctrlKey || metaKey || altKey || shiftKey) return;
    const scrolls = [requireElement('.page'), document.documentElement].some(
      ({ scrollHeight, clientHeight }) => scrollHeight > clientHeight + 1,
    );
    const story = read();
    const isInGoal = !!document.querySelector('.in-goal');
    if (!story || scrolls || isInGoal || !column.showsStory() || (target as Element).closest?.(PAGED)) return;
    event.preventDefault();
    if (repeat || story.screen === (key === 'PageUp' ? 'away' : 'finished')) return;
    const { screen, current, steps, puzzles } = story;
    const tasks = [...steps, ...puzzles];
    if (key === 'PageUp') {
      const goesBack = screen === 'finished' || screen === 'setup' || (screen === 'challenge' && !story.hasMoves);
      narrator.open(tasks[Math.max(0, current - (goesBack ? 1 : 0))]!.id);
      // A task opens as it was left.
      if (read()!.hasMoves) narrator.act('restart');
    } else if (current >= steps.length && screen !== 'away') {
      // The audience solves the puzzles.
      if (current === tasks.length - 1) narrator.openRecap();
      else narrator.open(tasks[current + 1]!.id);
    } else {
      narrator.advance();
      // After its question, a step still has to be done.
      if (screen === 'setup' && read()!.screen === 'challenge') narrator.advance();
    }
  });
}
