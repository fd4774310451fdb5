// The same thing answers to the same gesture in every sim that is drawn on a board. These tests find the sims, their
// solutions and the kinds of their targets by themselves, so a new sim needs no code here.

import { expect, test, type Locator, type Page } from './shared-tab';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import stage from '../../sims/stage/texts.json';
import texts from '../../web/page/story/story.texts.json';
import { centerOf, DEVICES, INTERRUPTIONS, moved, Pointer, type Point } from './pointers';
import { button, commands, controls, settle, SIMS, slowFor, slideBy, tabTo, target, widget } from './sim';
import { singleTaps } from './single-taps';
import { commandsOf, pauseAndSettle, playStory, type Move, type Player } from './solutions';

const BOARDS = SIMS.filter((id) => / has-board\b/.test(readFileSync(join(__dirname, `../../dist/sims/${id}/main.html`), 'utf8')));
const PHONE = { width: 390, height: 664 };
const LAPTOP = { width: 1366, height: 700 };
const DIRECTIONS = [[1, 0], [-1, 0], [0, 1], [0, -1]] as const;

const allOf = (page: Page, kind: string) => page.locator(`[data-kind=${kind}]:not([aria-disabled=true])`);
const idOf = async (element: Locator) => (await element.getAttribute('data-target'))!;
/** Matches the command that a target gives: "r" for "r=2", "r+" and "r-". */
const commandOf = async (element: Locator) => (await idOf(element)).replace(/(=.*|[+-])$/, '');

/** Two short strokes through a point. A line crosses at least one, and neither is steep enough to scroll. */
const strokesThrough = (at: Point, reach: number): [Point, Point][] =>
  [0.6, -0.6].map((slope) => [moved(at, -reach, -reach * slope), moved(at, reach, reach * slope)]);

/** In the page: collects what the tooltip and the live region say from now on, since neither keeps its text for long. */
function recordNotices() {
  const record = (selector: string) => {
    const said: string[] = [];
    // A live region repeats itself by adding a space.
    const note = (changes: MutationRecord[]) => said.push(...changes.flatMap(({ addedNodes }) => [...addedNodes].map((text) => text.textContent!.trim())));
    new MutationObserver(note).observe(document.querySelector(selector)!, { childList: true });
    return said;
  };
  return { shown: record('[role=tooltip]'), announced: record('#news') };
}

/** Tries gestures on the scene as it stands, and takes each one back. */
class Examiner {
  constructor(
    private readonly page: Page,
    private readonly pointer: Pointer,
  ) {}

  /** What each kind of target must do, by the selector that finds it. */
  readonly checks: Record<string, (element: Locator) => Promise<void>> = {
    // Following the next row changes only the picture, so sharding-strategies.spec.ts tests that.
    '[data-kind=tap]:not([aria-disabled=true], [data-target=next-row])': (chip) => this.checkTap(chip),
    '[data-kind=envelope]:not([aria-disabled=true])': (envelope) => this.checkEnvelope(envelope),
    '[data-kind=link]:not([aria-disabled=true])': (link) => this.checkLink(link),
    '[data-kind=drag]:not([aria-disabled=true])': (object) => this.checkMovable(object),
    '[data-target][aria-disabled=true]': (refused) => this.checkRefused(refused),
  };

  /** The commands that a gesture gives, and the reason that it is shown. One Undo must take all of it back. */
  private async outcomeOf(gesture: () => Promise<void>): Promise<{ given: string[]; why: string }> {
    const { page } = this;
    const before = await commands(page);
    const heard = await page.evaluateHandle(recordNotices);
    await gesture();
    await pauseAndSettle(page);
    const given = (await commandsOf(page)).slice(before).map(({ id }) => id);
    const { shown, announced } = await heard.jsonValue();
    const why = shown.at(-1) ?? '';
    if (why) expect(announced, 'a refusal is announced').toContain(why);
    if (given.length) {
      await button(page, texts.story_undo).dispatchEvent('click');
      await pauseAndSettle(page);
      expect(await commands(page), `one Undo takes back ${given}`).toBe(before);
    }
    return { given, why };
  }

  private swipe(start: Point, ...path: Point[]) {
    return this.outcomeOf(() => this.pointer.swipe(start, ...path));
  }

  /** For a swipe that is known to make a move. */
  private async checkCanceling(start: Point, ...path: Point[]): Promise<void> {
    const { pointer, page } = this;
    for (const how of INTERRUPTIONS[pointer.device]) {
      const { given } = await this.outcomeOf(async () => {
        await pointer.hold(start, ...path);
        await settle(page);
        await pointer.interrupt(how);
        await pointer.release();
      });
      expect(given, `${how} cancels the gesture`).toEqual([]);
    }
    if (pointer.device !== 'finger') return;
    await pointer.zoomTo(1.1);
    const { given } = await this.swipe(start, ...path);
    expect(given, 'a swipe on a zoomed page only pans').toEqual([]);
    await pointer.zoomTo(1);
    await settle(page);
  }

  private async checkTap(element: Locator): Promise<void> {
    const [center, command] = [await centerOf(element), await commandOf(element)];
    expect((await this.swipe(center)).given).toEqual([command]);
    // The nearest target wins, so aim off center on the side that has the most room.
    const others = await this.page.locator(`[data-target]:not([data-target="${await idOf(element)}"])`).all();
    const neighbors = await Promise.all(others.map(centerOf));
    const room = (at: Point) => Math.min(1000, ...neighbors.map(({ x, y }) => Math.hypot(x - at.x, y - at.y)));
    const [aim] = DIRECTIONS.map(([x, y]) => moved(center, 18 * x, 18 * y)).sort((a, b) => room(b) - room(a));
    expect((await this.swipe(aim!)).given, 'it answers away from its center').toEqual([command]);
  }

  private async checkEnvelope(envelope: Locator): Promise<void> {
    await this.checkTap(envelope);
    const [center, deliver] = [await centerOf(envelope), await commandOf(envelope)];
    const delivering: Point[] = [];
    for (const [x, y] of DIRECTIONS) {
      const end = moved(center, 36 * x, 36 * y);
      const outcome = await this.swipe(center, end);
      if (outcome.given.length) delivering.push(end);
      expect([{ given: [deliver], why: '' }, { given: [], why: stage.touch_wrong_way }]).toContainEqual(outcome);
    }
    expect([1, 2], 'only a drag toward its destination delivers it').toContain(delivering.length);
    await this.checkCanceling(center, delivering[0]!);

    const { width } = (await envelope.boundingBox())!;
    const cuts = await Promise.all((await allOf(this.page, 'link').all()).map(commandOf));
    const { given, why } = await this.swipe(...strokesThrough(center, width / 2 + 4)[0]!);
    expect(given, 'slicing never delivers').not.toContain(deliver);
    if (cuts.length) expect(cuts, 'where there are links, slicing only cuts').toEqual(expect.arrayContaining(given));
    expect(given.length > 0 || why !== '', 'slicing does something, or says why not').toBe(true);
  }

  private async checkLink(link: Locator): Promise<void> {
    const { page, pointer } = this;
    const [handle, cut] = [await centerOf(link), await commandOf(link)];
    expect((await this.swipe(handle)).given).toEqual([cut]);
    const cutting: [Point, Point][] = [];
    for (const stroke of strokesThrough(handle, 16)) if ((await this.swipe(...stroke)).given.includes(cut)) cutting.push(stroke);
    expect(cutting.length, 'a stroke cuts it').toBeGreaterThan(0);
    await this.checkCanceling(...cutting[0]!);

    const [from, to] = cutting[0]!;
    const rest = await Promise.all((await allOf(page, 'link').all()).slice(1).map(centerOf));
    const { given } = await this.outcomeOf(async () => {
      const before = await commands(page);
      await pointer.hold(from, to, ...rest.flatMap((at) => strokesThrough(at, 16).flat()));
      await settle(page);
      expect(await commands(page), 'a stroke does nothing until it is released').toBe(before);
      await pointer.release();
    });
    expect(given.length, 'one stroke cuts several links').toBeGreaterThanOrEqual(Math.min(2, 1 + rest.length));
  }

  private async checkMovable(object: Locator): Promise<void> {
    const { page, pointer } = this;
    const start = await centerOf(object);
    await pointer.swipe(start);
    const spot = allOf(page, 'spot').first();
    const [end, command] = [await centerOf(spot), await commandOf(spot)];
    expect((await this.swipe(end)).given, 'a tap on it and a tap on a spot move it').toEqual([command]);
    expect((await this.swipe(start, end)).given, 'a drag moves it').toEqual([command]);
    await this.checkCanceling(start, end);
    const { x, y } = (await page.locator('#canvas').boundingBox())!;
    const { given, why } = await this.swipe(start, { x: x + 1, y: y + 1 });
    expect(given.length > 0 || why !== '', 'a drop in the corner moves it, or says why not').toBe(true);
  }

  private async checkRefused(element: Locator): Promise<void> {
    const { given, why } = await this.outcomeOf(async () => {
      await this.pointer.swipe(await centerOf(element));
      await expect(this.page.getByRole('tooltip')).toBeVisible();
    });
    expect(given).toEqual([]);
    expect(why).not.toBe('');
  }
}

/** Makes moves with one kind of input: through a target if there is one, and otherwise through a widget. */
function playerBy(page: Page, way: 'mouse' | 'touch' | 'keyboard'): Player {
  const hasFocus = (element: Locator) => element.evaluate((each) => each === document.activeElement);
  const focus = async (element: Locator) => {
    if (await hasFocus(element)) return;
    if (!(await element.getAttribute('data-target'))) return tabTo(page, element);
    await expect(page.locator('[data-target][tabindex="0"]'), 'the scene has one tab stop').toHaveCount(1);
    if (!(await page.locator('[data-target]:focus').count())) await tabTo(page, page.locator('[data-target][tabindex="0"]'));
    for (let left = await page.locator('[data-target]').count(); left > 0 && !(await hasFocus(element)); --left)
      await page.keyboard.press('ArrowRight');
  };
  const finger = singleTaps(page);
  const press = async (element: Locator) => {
    if (way === 'keyboard') {
      await focus(element);
      return page.keyboard.press('Enter');
    }
    // Neighboring targets overlap, so this aims at a point, as a person does.
    await expect(page.locator('.settling'), 'the page has stopped guarding against a double click').toHaveCount(0);
    await element.scrollIntoViewIfNeeded();
    const { x, y } = await centerOf(element);
    await (way === 'mouse' ? page.mouse.click(x, y) : finger.tapAt(x, y));
  };
  const settingOf = async (id: string) => (await controls(page)).find((control) => control.id === id)?.value;
  const findTarget = async ({ id, value }: Move) => {
    const step = typeof value === 'number' && `${id}${value > Number(await settingOf(id)) ? '+' : '-'}`;
    for (const name of [`${id}=${value}`, step, typeof value !== 'number' && id])
      if (name && (await target(page, name).count())) return target(page, name);
  };
  /** Picks up each movable object in turn, until one of them offers a spot for the move. */
  const findSpot = async (move: Move) => {
    for (const id of await Promise.all((await allOf(page, 'drag').all()).map(idOf))) {
      await press(target(page, id));
      await settle(page);
      const spot = await findTarget(move);
      if (spot) return spot;
      await press(target(page, id));
      await settle(page);
    }
  };
  const useWidget = async ({ id, value }: Move) => {
    const list = widget(page, id).locator('select');
    // The browser opens a list of options outside the page, where a test can't point.
    if (await list.count()) return list.selectOption(`${value}`);
    if (typeof value !== 'number') {
      const input = widget(page, id).locator(typeof value === 'string' ? `input[value="${value}"]` : 'button, input');
      if (way !== 'keyboard' || value === undefined) return press(input);
      await focus(typeof value === 'string' ? widget(page, id).locator(':checked') : input);
      return page.keyboard.press(typeof value === 'string' ? 'ArrowRight' : 'Space');
    }
    if (way !== 'keyboard') return slideBy(page, way, id, value);
    await focus(widget(page, id).getByRole('slider'));
    await page.keyboard.press(value > Number(await settingOf(id)) ? 'ArrowRight' : 'ArrowLeft');
  };
  return {
    press,
    async make(move) {
      // Dropping a message is a command with a value, but the control doesn't keep it.
      const isSetting = move.value !== undefined && move.id !== 'drop' && (await settingOf(move.id)) !== undefined;
      // A stepper, or a key on a slider, takes several presses.
      for (let presses = 0; presses < 50; ++presses) {
        const before = JSON.stringify(await commandsOf(page));
        const element = (await findTarget(move)) ?? (await findSpot(move));
        if (!element && !(await widget(page, move.id).isVisible())) return false;
        await (element ? press(element) : useWidget(move));
        await expect.poll(async () => JSON.stringify(await commandsOf(page)), `${move.id} is given`).not.toBe(before);
        await pauseAndSettle(page);
        const isWon = await page.locator('.primary[data-story-action]').isVisible();
        if (isWon || !isSetting || (await settingOf(move.id)) === move.value) return true;
      }
      return false;
    },
  };
}

test('some sims are drawn on a board', () => {
  expect(BOARDS).toEqual(expect.arrayContaining(['quorum-calculator', 'split-brain-scenario']));
});

const WAYS = ['mouse', 'touch', 'keyboard'] as const;

function testBoard(sim: string, turn: number): void {
  // All sims share the code for gestures, so the ci tier examines a sim with at most one device, in turn.
  const tierOf = (index: number) => (index === turn % 3 ? slowFor(sim) : { tag: ['@thorough'] });

  for (const [index, device] of DEVICES.entries()) {
    test.describe(() => {
      test.use({ hasTouch: device === 'finger', viewport: device === 'finger' ? PHONE : LAPTOP });
      test(`${sim}: each kind of target answers to a ${device} in the usual way`, tierOf(index), async ({ page }) => {
        test.setTimeout(300_000);
        const unchecked = new Map(Object.entries(new Examiner(page, await Pointer.on(page, device)).checks));
        const kinds = unchecked.size;
        await playStory(page, sim, {
          press: (element) => element.dispatchEvent('click'),
          async make({ id, value }) {
            for (const [selector, check] of unchecked) {
              // By id, because the first of its kind changes as moves are made.
              const first = page.locator(selector).first();
              if (!(await first.count())) continue;
              const element = target(page, await idOf(first));
              await test.step(`${selector}, before ${id}`, () => check(element));
              unchecked.delete(selector);
            }
            // Moving an object never flips a switch.
            const isOffered = await page.evaluate(([id, canMove]) => {
              const targets = [...document.querySelectorAll<HTMLElement>('[data-target]')];
              return targets.some(({ dataset }) => (canMove && dataset.kind === 'drag') || dataset.target!.replace(/(=.*|[+-])$/, '') === id);
            }, [id, typeof value !== 'boolean'] as const);
            if (!isOffered && !(await widget(page, id).isVisible())) return false;
            await page.evaluate(([id, value]) => (value === undefined ? microsim.press(id) : microsim.set(id, value)), [id, value] as const);
            await pauseAndSettle(page);
            return true;
          },
        });
        expect(unchecked.size, 'the story has targets').toBeLessThan(kinds);
      });
    });
  }

  for (const way of WAYS) {
    test.describe(() => {
      test.use({ hasTouch: way === 'touch', viewport: way === 'touch' ? PHONE : LAPTOP, contextOptions: { reducedMotion: 'reduce' } });
      test(`${sim}: the story can be finished by ${way} alone`, slowFor(sim), async ({ page }) => {
        test.setTimeout(300_000);
        await playStory(page, sim, playerBy(page, way));
        const { finished, puzzles } = await page.evaluate(() => microsim.story());
        expect({ finished, unsolved: puzzles.filter(({ solved }) => !solved) }).toEqual({ finished: true, unsolved: [] });
      });
    });
  }

  test(`${sim}: nothing opens or pulses unasked over the board`, slowFor(sim), async ({ page }) => {
    for (const view of ['1', '0']) {
      await page.goto(`/sims/${sim}/main.html?story=${view}`);
      await page.evaluate(() => microsim.ready);
      await pauseAndSettle(page);
      for (const element of await page.locator('[data-target]').all()) {
        const { x, y } = await centerOf(element);
        await page.mouse.move(x, y);
        await settle(page);
        await expect(page.getByRole('tooltip')).toBeHidden();
      }
    }
  });
}

for (const [turn, sim] of BOARDS.entries()) test.describe(() => testBoard(sim, turn));
