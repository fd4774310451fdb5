// Reads a story's solutions from the module, and plays them in whatever way a test chooses.

import { expect, type Locator, type Page } from '@playwright/test';
import { execFileSync } from 'node:child_process';
import type { Entry } from '../../web/microsim';
import texts from '../../web/page/story/story.texts.json';
import { advance, button, openStory, settle, SITE, target } from './sim';
import { ROOT } from './site';

/** Longer than any solution or attack, in simulated seconds. */
const LONG_ENOUGH = 200;

/** A command, and the simulated seconds between the one before it and itself. */
export type Move = Pick<Entry, 'id' | 'value'> & { wait: number };

export interface Solution {
  task: string;
  asks: boolean;
  isPuzzle: boolean;
  canAttack: boolean;
  /** The learner's moves, without those of an attack. */
  moves: Move[];
}

export interface Player {
  /** Presses one of the page's buttons. */
  press(element: Locator): Promise<void>;
  /** Makes the move, and waits for the paused sim to come to rest. Returns false if the page offers no way to. */
  make(move: Move): Promise<boolean>;
}

export const commandsOf = (page: Page): Promise<Entry[]> =>
  page.evaluate(() => microsim.history().filter(({ kind }) => kind === 'command'));

/** Stops the clock, so that the sim comes to rest however long a test takes, and waits for the page to catch up. */
export async function pauseAndSettle(page: Page): Promise<void> {
  await page.evaluate(() => microsim.pause());
  await settle(page);
}

const nextButton = (page: Page) => page.locator('.primary[data-story-action]');
const answers = (page: Page) => page.locator('.answer[data-story-action]');

function open(page: Page, sim: string): Promise<void> {
  page.setDefaultTimeout(20_000); // a whole story takes minutes, but no single action should
  return openStory(page, '?story=1&seed=1', `${SITE}/sims/${sim}/main.html`);
}

async function settleAfter(page: Page, seconds: number): Promise<void> {
  await advance(page, seconds);
  await pauseAndSettle(page);
}

/** The solution of each step and puzzle. It plays them under Node.js, in simulated time. */
export function solutionsOf(sim: string): Solution[] {
  const script = `import { newEngine } from './tests/site/play.mjs'; import { solutionsOf } from './tests/site/solutions.mjs';
    console.log(JSON.stringify(solutionsOf(await newEngine('${sim}'), '${sim}')));`;
  return JSON.parse(execFileSync('node', ['--input-type=module', '-e', script], { cwd: ROOT, encoding: 'utf8' }));
}

/**
 * Searches for up to three presses in the scene that win the step, and undoes them. This is for a solution that takes a
 * shortcut which the learner doesn't have, such as a button for the worst read.
 */
function findWinningPresses(page: Page, task: string): Promise<Move[]> {
  return button(page, texts.story_undo).evaluate(
    async (undo: HTMLElement, [task, longEnough]) => {
      const offered = [...document.querySelectorAll<HTMLElement>('[data-target]')].map(({ dataset }) => dataset.target);
      const buttons = () => microsim.controls().filter(({ id, kind, enabled }) => kind === 'button' && enabled && offered.includes(id));
      const search = async (depth: number): Promise<string[] | undefined> => {
        for (const { id } of depth ? buttons() : []) {
          microsim.press(id);
          microsim.advance(longEnough);
          const rest = microsim.story().steps.some(({ id, done }) => id === task && done) ? [] : await search(depth - 1);
          while (undo.ariaDisabled) await new Promise(requestAnimationFrame); // the page lags behind a script
          undo.click();
          if (rest) return [id, ...rest];
        }
      };
      const presses = (await search(1)) ?? (await search(2)) ?? (await search(3)) ?? [];
      return presses.map((id) => ({ id, wait: longEnough }));
    },
    [task, LONG_ENOUGH] as const,
  );
}

/** Plays the whole story. Only the waiting is skipped by script. */
export async function playStory(page: Page, sim: string, player: Player): Promise<void> {
  const attack = button(page, texts.story_attack);
  const makeMoves = async (moves: Move[]) => {
    for (const [i, move] of moves.entries()) {
      if (move.wait > 0) await settleAfter(page, move.wait);
      if (await nextButton(page).isVisible()) break;
      if (await player.make(move)) continue;
      // An answer that needs a value offers its stepper only once it has been chosen.
      const answer = target(page, moves[i + 1]?.id ?? '').and(page.locator('[data-answers]'));
      if (typeof move.value !== 'number' || !(await answer.count())) return false;
      await player.press(answer);
      await pauseAndSettle(page);
      if (!(await player.make(move))) return false;
    }
    return true;
  };
  await open(page, sim);
  for (const { task, asks, moves } of solutionsOf(sim)) {
    await pauseAndSettle(page);
    if (asks) {
      await player.press(answers(page).first());
      await pauseAndSettle(page);
    }
    const isPlayed = await makeMoves(moves);
    if (await attack.isVisible()) await player.press(attack);
    else if (!isPlayed) await makeMoves(await findWinningPresses(page, task));
    await settleAfter(page, LONG_ENOUGH);
    await expect(nextButton(page), `${task} is solved`).toBeVisible();
    await player.press(nextButton(page));
  }
}
