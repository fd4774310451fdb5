// What the tests share: opening a sim by itself or in a host page, and finding its controls.

import type { Frame, Locator, Page } from '@playwright/test';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PNG } from 'pngjs';
import type { Control } from '../../web/microsim';

const BUILT_SIMS = join(__dirname, '../..', process.env.DIST ?? 'dist', 'sims');

/** The ids of all sims of the build. */
export const SIMS = readdirSync(BUILT_SIMS).filter((id) => id !== 'shared');

/** The five sims of the course chapter, with the controls that each specification shows on first load. */
export const SPECIFIED = {
  'consistent-hash-ring': ['add-node', 'remove-node', 'vnodes'],
  'gossip-protocol-spread': ['fanout', 'start', 'next-round', 'reset'],
  'quorum-calculator': ['n', 'w', 'r', 'simulate-stale-read'],
  'replication-topology-comparison': ['topology', 'simulate-write'],
  'split-brain-scenario': ['partition', 'heal'],
};

/** For a slow test that every sim gets. The ci tier runs it for the specified five, and the release tier for the rest. */
export const slowFor = (id: string): { tag: string[] } => ({ tag: id in SPECIFIED ? [] : ['@thorough'] });

export const QUORUM = '/sims/quorum-calculator/main.html';

/** A sim that isn't specified, so its Simulation view has things to try and a row of links. */
export const LAG = '/sims/replication-lag/main.html';

export const SITE = `http://127.0.0.1:${process.env.PORT ?? '8321'}`;

/** The Quorum Calculator in a host page, as a course embeds it. */
export const FRAME = `<iframe src="${SITE}${QUORUM}" title="Sim" width="100%" height="686" scrolling="no"></iframe>`;

/** The state of the Quorum Calculator, with the members that the tests use. */
export interface QuorumState {
  n: number;
  w: number;
  r: number;
  sum: number;
  consistent: boolean;
  writeTolerance: number;
  readTolerance: number;
  nodes: { id: string; wrote: boolean; read: boolean; overlap: boolean; version: number }[];
  lastRead: { version: number; stale: boolean } | null;
}

/** Opens a sim with exactly this query, and waits until it can be used. */
export async function openPlain(page: Page, query = '', path = QUORUM): Promise<void> {
  await page.goto(path + query);
  await page.evaluate(() => microsim.ready);
}

const htmlIncludes = (path: string, text: string): boolean =>
  SIMS.some((id) => path.includes(`/${id}/`) && readFileSync(join(BUILT_SIMS, id, 'main.html'), 'utf8').includes(text));

const namesView = (query: string): boolean => /\b(task|guide|score|story|figure)=/.test(query);

/** Opens a sim's story, even if a plain URL opens its Simulation view. */
export function openStory(page: Page, query = '', path = QUORUM): Promise<void> {
  const opensStory = namesView(query) || !htmlIncludes(path, 'id="first-step"');
  return openPlain(page, opensStory ? query : `?story=1${query.replace(/^\?/, '&')}`, path);
}

/** Opens a sim with every control on the page. A hands-on story hides most, so that means its Simulation view. */
export function openSim(page: Page, query = '', path = QUORUM): Promise<void> {
  const keepsQuery = namesView(query) || !htmlIncludes(path, ' hands-on');
  return openPlain(page, keepsQuery ? query : `?story=0${query.replace(/^\?/, '&')}`, path);
}

/** For the spec of one sim: opens its page, and reads its state with its own type. */
export function simPage<State>(id: string) {
  // A link has seed 1 unless it names another, so a changed default seed breaks no spec.
  const asLink = (query: string) => (/[?&](link-version|do|at)=/.test(query) ? query : `${query}${query ? '&' : '?'}link-version=2`);
  return {
    open: (page: Page, query = ''): Promise<void> => openSim(page, asLink(query), `/sims/${id}/main.html`),
    state: (page: Page) => page.evaluate(() => microsim.state()) as Promise<State>,
  };
}

/** Presses something that may be folded away, after pressing the button that unfolds it. */
async function pressFolded(item: Locator, opener: Locator): Promise<void> {
  if (!(await item.isVisible())) await opener.click();
  await item.click();
}

/** Chooses from the header's menu. */
export const openDialog = (page: Page | Frame, kind: 'help' | 'share' | 'language' | 'results'): Promise<void> =>
  pressFolded(page.locator(`.opens-${kind}`), page.locator('.dots'));

/** Opens the help from the menu; the key “?” works only while the sim has the focus. */
export const openHelp = (page: Page | Frame): Promise<void> => openDialog(page, 'help');

export const openLinks = (page: Page | Frame): Promise<void> => openDialog(page, 'share');

/** The button that opens the stage's tabs, the timeline and Settings, where they are folded away. */
const moreOpener = (page: Page | Frame): Locator => page.locator('.more-opener, .specified .dots');

/** Asks a figure for its hidden chips, and waits for their targets to move off the nodes. */
export async function showChips(page: Page | Frame): Promise<void> {
  await pressFolded(page.locator('.chips-toggle'), moreOpener(page));
  await settle(page);
}

export const switchTo = (page: Page | Frame, view: 'story' | 'simulation'): Promise<void> =>
  page.locator(`button[data-view=${view}]`).click();

/** Goes to a step or puzzle, on the line of stations or in their list. */
export const openTask = (page: Page | Frame, id: string): Promise<void> =>
  pressFolded(page.locator(`[data-task="${id}"]`), page.locator('.route'));

export const openRecap = (page: Page | Frame): Promise<void> => pressFolded(page.locator('.stops .end'), page.locator('.route'));

/** Opens a tab of the stage, which a small page keeps under More. */
export const openTab = (page: Page | Frame, id: 'scene' | 'messages' | 'experiments'): Promise<void> =>
  pressFolded(page.locator(`#${id}-tab`), moreOpener(page));

export const openSettings = (page: Page | Frame): Promise<void> =>
  pressFolded(page.locator('.settings-opener'), moreOpener(page));

/** Opens the timeline unless it is open already, and waits for the scene to make room. */
export async function showTimeline(page: Page | Frame): Promise<void> {
  const toggle = page.locator('.timeline-toggle[aria-expanded=false]:not([hidden])');
  if (!(await toggle.count())) return;
  await toggle.dispatchEvent('click');
  await untilSceneFits(page);
}

/** If the scene's canvas has just been resized, waits for the frame that moves its parts to their new places. */
async function untilSceneFits(page: Page | Frame): Promise<void> {
  await page.waitForFunction(() => {
    const canvas = document.querySelector<HTMLCanvasElement>('#canvas')!;
    const isDrawn = canvas.clientWidth && canvas.clientHeight && canvas.checkVisibility({ visibilityProperty: true });
    return !isDrawn || Math.abs(canvas.height / canvas.width - canvas.clientHeight / canvas.clientWidth) < 0.01;
  });
}

/** Opens a page of another site with the content `html`, and waits for the sim in its first frame. */
export async function openHost(page: Page, html: string): Promise<Frame> {
  // To a browser, another name of this machine is another site.
  const address = `${SITE.replace('127.0.0.1', 'localhost')}/host.html`;
  const body = `<!doctype html><title>Host</title>${html}`;
  await page.route(address, (route) => route.fulfill({ contentType: 'text/html; charset=utf-8', body }));
  await page.goto(address);
  const frame = page.frames()[1]!;
  await frame.waitForFunction(() => window.microsim);
  await frame.evaluate(() => microsim.ready);
  return frame;
}

/** Waits until the sim can be used, even if its page is just being replaced by another. */
export async function untilReady(page: Page | Frame): Promise<void> {
  await page.waitForFunction(() => window.microsim?.ready.then(() => true));
}

export const state = (page: Page | Frame): Promise<QuorumState> =>
  page.evaluate(() => microsim.state() as QuorumState);

export const controls = (page: Page | Frame): Promise<Control[]> =>
  page.evaluate(() => microsim.controls());

export const frames = (page: Page | Frame): Promise<number> =>
  page.evaluate(() => microsim.frames);

/** How many commands the run has. */
export const commands = (page: Page | Frame): Promise<number> =>
  page.evaluate(() => microsim.history().filter(({ kind }) => kind === 'command').length);

export const described = (page: Page | Frame): Promise<string> => page.evaluate(() => microsim.describe());

export const advance = (page: Page | Frame, seconds: number): Promise<void> =>
  page.evaluate((seconds) => microsim.advance(seconds), seconds);

/** Does both in one call, so that no frame comes between them. */
export const pressAndAdvance = (page: Page, id: string, seconds: number): Promise<void> =>
  page.evaluate(([id, seconds]) => {
    microsim.press(id);
    microsim.advance(seconds);
  }, [id, seconds] as const);

/** A button by its name. The story's button may have the same label as a control, which then takes precedence. */
export const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true }).last();

export const tab = (page: Page | Frame, name: string): Locator => page.getByRole('tab', { name, exact: true });

/** The story's button, or the answers to its prediction. */
export const storyAction = (page: Page | Frame): Locator => page.locator('[data-story-action]');

/** A part of the scene that the learner can touch. */
export const target = (page: Page | Frame, id: string): Locator => page.locator(`[data-target="${id}"]`);

/** A place for the object that was picked up. Until the page shows that, a chip elsewhere may have the same id. */
export const spot = (page: Page | Frame, id: string): Locator => page.locator(`[data-target="${id}"][data-kind=spot]`);

/** Presses the story's button, or its first answer, and skips to the end of whatever that starts. */
export async function takeTurn(page: Page | Frame): Promise<void> {
  await storyAction(page).first().click();
  if (await storyAction(page).count()) return;
  await page.evaluate(() => microsim.advance(200));
  await storyAction(page).or(page.locator('[data-story-recap]:visible')).first().waitFor({ state: 'attached' });
}

/** Takes this many turns, or as many as it takes to finish the story. */
export async function followStory(page: Page | Frame, turns = 50): Promise<void> {
  for (let i = 0; i < turns && !(await page.evaluate(() => microsim.story().finished)); ++i) await takeTurn(page);
}

/** Waits until the page could have drawn twelve frames, in a fifth of a second, and drew none. */
export async function settle(page: Page | Frame): Promise<void> {
  await page.evaluate(async () => {
    const end = performance.now() + 20_000;
    for (let still = 0, before = microsim.frames; still < 12; ++still) {
      await new Promise((next) => {
        requestAnimationFrame(next);
        setTimeout(next, 100); // a frame out of sight gets no others
      });
      if (microsim.frames !== before) still = 0;
      before = microsim.frames;
      if (performance.now() > end) throw new Error('the sim does not come to rest');
    }
  });
}

/** The widget of a control that is not a part of the scene. */
export const widget = (page: Page | Frame, id: string): Locator =>
  page.locator(`:not(.spots) > .control[data-id="${id}"]`).first();

/** Opens Settings, the timeline, More, an experiment or the scene, whichever has the control. */
export async function reveal(page: Page | Frame, id: string): Promise<void> {
  await page.evaluate(async (id) => {
    const find = (name: string) => microsim.controls().find((each) => each.id === name);
    const isShown = async () => {
      await new Promise((next) => setTimeout(next, 120)); // the page follows a script ten times a second
      return !!find(id)!.rect;
    };
    const settings = document.getElementById('settings')!;
    if (!settings.querySelector(`[data-id="${id}"]`)) settings.hidePopover();
    if (find(id)!.rect || (await isShown())) return;
    settings.showPopover();
    if (find(id)!.rect) return;
    settings.hidePopover();
    if (find(id)!.place === 'timeline' && id !== 'diagram')
      document.querySelector<HTMLElement>('.timeline-toggle[aria-expanded=false]')?.click();
    const opener = document.querySelector<HTMLButtonElement>('.more-opener, .specified .dots')!;
    const isInMenu = ['diagram', 'explore'].includes(id) || document.querySelector(`.reset > [data-id="${id}"]`);
    if (isInMenu && opener.checkVisibility())
      (opener.popoverTargetElement as HTMLElement).showPopover();
    if (find(id)!.rect) return;
    if (find(id)!.place === 'explore') {
      for (const question of find('question')!.options!.slice(2)) {
        microsim.set('question', question);
        if (await isShown()) return;
      }
    }
    for (const toggle of ['explore', 'diagram']) if (find(toggle)) microsim.set(toggle, false);
    if (!(await isShown())) throw new Error(`${id} is nowhere on the page`);
  }, id);
}

/** Where a control's widget or its part of the scene is in the window, after it was brought into sight. */
export async function boxOf(page: Page, id: string): Promise<{ x: number; y: number; width: number; height: number }> {
  await reveal(page, id);
  await untilSceneFits(page);
  return page.evaluate((id) => {
    const inWindow = () => {
      const { x, y } = document.getElementById('canvas')!.getBoundingClientRect();
      const [left, top, width, height] = microsim.controls().find((each) => each.id === id)!.rect!;
      return { x: x + left, y: y + top, width, height };
    };
    document.querySelector(`.figure [data-id="${id}"], #settings [data-id="${id}"]`)?.scrollIntoView({ block: 'nearest' });
    const { y, height } = inWindow();
    if (y < 0 || y + height > innerHeight) scrollBy(0, y - innerHeight / 2);
    return inWindow();
  }, id);
}

export async function middleOf(page: Page, id: string): Promise<{ x: number; y: number }> {
  const { x, y, width, height } = await boxOf(page, id);
  return { x: x + width / 2, y: y + height / 2 };
}

/** How a person uses a control. */
type Way = 'mouse' | 'touch';

/** Presses a button; a finger needs a page with touch. */
export async function pressBy(page: Page, way: Way, id: string): Promise<void> {
  const { x, y } = await middleOf(page, id);
  await (way === 'mouse' ? page.mouse.click(x, y) : page.touchscreen.tap(x, y));
}

/** Flips a toggle, below the scene or in it. */
export const toggleBy = pressBy;

/** Chooses an option, from a list or of those that stand side by side. */
export async function chooseBy(page: Page, way: Way, id: string, option: string): Promise<void> {
  await reveal(page, id);
  const list = widget(page, id).locator('select');
  if (await list.count()) return void (await list.selectOption(option));
  await widget(page, id).locator(`input[value="${option}"]`)[way === 'mouse' ? 'click' : 'tap']();
}

/** Sets a slider by pointing at the value's place on its track. */
export async function slideBy(page: Page, way: Way, id: string, value: number): Promise<void> {
  const box = await boxOf(page, id);
  const { min, max } = (await controls(page)).find((each) => each.id === id)!;
  // The thumb stays within the widget.
  const knob = (await page.locator(`.controls > .short[data-id="${id}"]`).count()) ? 28 : 20;
  const x = box.x + knob / 2 + ((box.width - knob) * (value - min!)) / (max! - min!);
  const y = box.y + box.height / 2;
  await (way === 'mouse' ? page.mouse.click(x, y) : page.touchscreen.tap(x, y));
}

/** The picture, as bytes that are equal when every pixel is. */
export const picture = (page: Page): Promise<Buffer> => page.locator('#canvas').screenshot();

/** The same picture as pixels: its width, and red, green, blue and opacity of each pixel. */
export const pixels = async (page: Page): Promise<PNG> => PNG.sync.read(await picture(page));

/** The share of the pixels of two PNGs that differ by more than 8 of 255 in a color. */
export function difference(one: Buffer, other: Buffer): number {
  const [a, b] = [PNG.sync.read(one).data, PNG.sync.read(other).data];
  if (a.length !== b.length) return 1;
  let differing = 0;
  for (let i = 0; i < a.length; i += 4) {
    if ([0, 1, 2].some((color) => Math.abs(a[i + color]! - b[i + color]!) > 8)) ++differing;
  }
  return differing / (a.length / 4);
}

const { light } = JSON.parse(readFileSync(join(__dirname, '../../sims/colors.json'), 'utf8'));
const rgb = (color: string): number => Number.parseInt(color.slice(1), 16);

/** The colors of the light theme that have a meaning. */
export const LIGHT = {
  plain: rgb(light.plain.fill),
  /** The cast's red. */
  bad: rgb(light.pieces[5]!.fill),
  orange: rgb(light.orange.fill),
  blue: rgb(light.blue.fill),
  green: rgb(light.green.fill),
  red: rgb(light.red.fill),
  gold: rgb(light.gold.fill),
  teal: rgb(light.teal.fill),
  purple: rgb(light.purple.fill),
  line: rgb(light.line),
  orangeText: rgb(light.orange.text),
  blueText: rgb(light.blue.text),
  greenText: rgb(light.green.text),
  purpleText: rgb(light.purple.text),
} as const;

/** A part of the picture: left, top, width and height. */
export type Part = readonly [number, number, number, number];

/**
 * Once nothing moves: counts the pixels of a color (0xRRGGBB) in the scene or another canvas, or in a part of it. Use
 * it on a paused page.
 */
export async function paint(page: Page, canvas = '#canvas'): Promise<(color: number, part?: Part) => number> {
  await settle(page);
  const { width, height, data } = PNG.sync.read(await page.locator(canvas).screenshot());
  return (color, [left, top, partWidth, partHeight] = [0, 0, width, height]) => {
    let found = 0;
    for (let y = top; y < top + partHeight; ++y) {
      for (let x = left; x < left + partWidth; ++x) {
        if (data.readUIntBE(4 * (y * width + x), 3) === color) ++found;
      }
    }
    return found;
  };
}

/** Presses Tab until the locator has the focus; fails if the focus never gets there. */
export async function tabTo(page: Page, target: Locator): Promise<void> {
  for (let presses = 0; presses < 40; ++presses) {
    await page.keyboard.press('Tab');
    if (await target.evaluate((element) => element === document.activeElement)) return;
  }
  throw new Error(`Tab never came to ${target}`);
}
