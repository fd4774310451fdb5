// Learns a story's solutions by watching "Do it for me", and plays them again in whatever way a test chooses.

import { expect, type Browser, type Locator, type Page } from '@playwright/test';
import stage from '../../sims/stage/texts.json';
import type { Entry } from '../../web/microsim';
import texts from '../../web/page/story/story.texts.json';
import { advance, button, openStory, settle, SITE } from './sim';

/** Longer than any solution or attack, in simulated seconds. */
const LONG_ENOUGH = 200;

/** A command, and the simulated seconds between the one before it and itself. */
export type Move = Pick<Entry, 'id' | 'value'> & { wait: number };

export interface Solution {
  task: string;
  asks: boolean;
  /** They include those of the puzzle's attack, if it has one. */
  moves: Move[];
}

export interface Player {
  /** Presses one of the page's buttons. */
  press(element: Locator): Promise<void>;
  /** Makes the move. Returns false if the page offers no way to. */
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

async function watchSolution(page: Page, task: string): Promise<Solution> {
  await pauseAndSettle(page);
  const asks = (await answers(page).count()) > 0;
  const [before, start] = [(await commandsOf(page)).length, await page.evaluate(() => microsim.now)];
  if (asks) await answers(page).first().click();
  await settleAfter(page, 0);
  // A prediction without controls plays by itself, and a puzzle offers its solution after its hints.
  const hint = page.getByRole('button', { name: stage.task_hint, exact: true, disabled: false });
  const help = page.locator('[data-story-action]:not(.primary)').or(hint).filter({ visible: true }).first();
  const needsMoves = await help.isVisible();
  while (await help.isVisible()) {
    await help.click();
    await pauseAndSettle(page);
  }
  await settleAfter(page, LONG_ENOUGH);
  const given = needsMoves ? (await commandsOf(page)).slice(before) : [];
  await nextButton(page).click();
  return { task, asks, moves: given.map(({ id, value, at }, i) => ({ id, value, wait: at - (given[i - 1]?.at ?? start) })) };
}

async function settleAfter(page: Page, seconds: number): Promise<void> {
  if (seconds > 0) await advance(page, seconds);
  await pauseAndSettle(page);
}

const known = new Map<string, Solution[]>();

/** The solution of each step and puzzle. It watches them in a context of its own, which keeps its progress apart. */
export async function solutionsOf(browser: Browser, sim: string): Promise<Solution[]> {
  if (known.has(sim)) return known.get(sim)!;
  const page = await browser.newPage({ viewport: { width: 1366, height: 700 }, hasTouch: false, reducedMotion: 'reduce' });
  await open(page, sim);
  const { steps, puzzles } = await page.evaluate(() => microsim.story());
  const solutions: Solution[] = [];
  for (const { id } of [...steps, ...puzzles]) solutions.push(await watchSolution(page, id));
  await page.close();
  known.set(sim, solutions);
  return solutions;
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
export async function playStory(page: Page, sim: string, solutions: Solution[], player: Player): Promise<void> {
  const attack = button(page, texts.story_attack);
  const makeMoves = async (moves: Move[]) => {
    for (const move of moves) {
      await settleAfter(page, move.wait);
      if (await nextButton(page).isVisible()) break;
      if (!(await player.make(move))) return false;
    }
    return true;
  };
  await open(page, sim);
  for (const { task, asks, moves } of solutions) {
    await pauseAndSettle(page);
    if (asks) await player.press(answers(page).first());
    const isPlayed = await makeMoves(moves);
    await pauseAndSettle(page);
    if (await attack.isVisible()) {
      await player.press(attack);
      // Next appears in the same place, and skipping the attack would make the two taps a double tap, which is ignored.
      await page.waitForTimeout(700);
    } else if (!isPlayed) await makeMoves(await findWinningPresses(page, task));
    await settleAfter(page, LONG_ENOUGH);
    await expect(nextButton(page), `${task} is solved`).toBeVisible();
    await player.press(nextButton(page));
  }
}
