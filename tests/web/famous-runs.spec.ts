// The famous runs of each sim, as the "?" dialog offers and plays them. tests/golden/runs/*.txt has state and words
// at the end of every run; the native program and WebAssembly under Node must print them, and a page must show them.

import { expect, test } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { button, openHelp, openSim, SIMS, untilReady } from './sim';
import { complaints, ROOT } from './site';
import texts from '../../sims/quorum_calculator/texts.json';

interface Run {
  name: string;
  sentence: string;
  link: string;
}

/** Where a link leads, in seconds. */
const endOf = (link: string): number => Number(new URLSearchParams(link).get('at'));

const runsOf = (id: string): Run[] =>
  (JSON.parse(readFileSync(join(ROOT, 'sims', id.replaceAll('-', '_'), 'about.json'), 'utf8')) as { runs: Run[] }).runs;
const runWith = (id: string, part: string): Run => runsOf(id).find(({ link }) => link.includes(part))!;
const STALE = runWith('quorum-calculator', 'simulate-stale-read@0&at=4');

for (const id of SIMS) {
  const runs = runsOf(id);
  const path = `/sims/${id}/main.html`;

  test(`the famous runs of ${id} stand in its help, and the last one ends as it does natively`, async ({ page }) => {
    const warnings = complaints(page, /warning/);
    // Name, link, state and words of each run, and an empty line.
    const golden = readFileSync(join(ROOT, 'tests/golden/runs', `${id}.txt`), 'utf8');
    const parts = golden.trimEnd().split('\n\n').map((part) => part.split('\n'));
    expect(parts.map(([name, link]) => ({ name, link }))).toEqual(runs.map(({ name, link }) => ({ name, link })));
    const [name, link, state, words] = parts.at(-1)!;
    await openSim(page, link, path);
    const end = await page.evaluate(() => ({ now: microsim.now, state: microsim.state(), words: microsim.describe() }));
    expect(end.now, name).toBe(endOf(link!));
    expect(end.state, name).toEqual(JSON.parse(state!));
    // With Experiments open, its figures follow the words.
    expect(end.words.slice(0, words!.length), name).toBe(words);
    await expect(page.locator('.notice'), name).toHaveCount(0);
    expect(warnings.filter((text) => text.includes('left out') || text.includes('is ignored'))).toEqual([]);

    expect(runs.length).toBeGreaterThanOrEqual(3);
    await openHelp(page);
    for (const { name, sentence, link } of runs) {
      const item = page.getByRole('dialog').getByRole('listitem').filter({ has: page.getByRole('link', { name, exact: true }) });
      await expect(item).toContainText(sentence);
      const href = await item.getByRole('link', { name }).getAttribute('href');
      expect(href!.split(/[?&]/)).toEqual(expect.arrayContaining([...link.split(/[?&]/), 'link-version=2', 'play=1']));
    }
  });
}

test('a famous run plays as a story, and ends where its link leads', async ({ page }) => {
  const { name, sentence, link } = runsOf('quorum-calculator').at(-1)!;
  await openSim(page, link);
  const shown = () => page.evaluate(() => JSON.stringify([microsim.now, microsim.state(), microsim.describe()]));
  const moment = await shown();
  await expect(page.getByRole('region', { name: 'Story' })).toHaveCount(0);

  await openSim(page, '?theme=dark');
  await openHelp(page);
  await page.getByRole('dialog').getByRole('link', { name }).click();
  await page.waitForURL(/&link-version=2&.*&play=1&theme=dark$/);
  await untilReady(page);
  await expect(page.getByRole('region', { name: 'Story' })).toContainText(`${name}: ${sentence}`);
  await expect.poll(shown, { timeout: 30_000 }).toBe(moment);
});

test('a story is told again by Play, and its sentence can be closed', async ({ page }) => {
  await openSim(page, `${STALE.link}&play=1&theme=dark`);
  const story = page.getByRole('region', { name: 'Story' });
  await expect(story.getByRole('status')).toContainText(`${STALE.name}: `);
  const now = () => page.evaluate(() => microsim.now);
  expect(await now()).toBeLessThan(4);
  await expect.poll(now, { timeout: 15_000 }).toBe(4);
  await page.evaluate(() => microsim.set('pause', false));
  expect(await now()).toBeLessThan(4);
  await expect(story).toBeVisible();
  await story.getByRole('button', { name: 'Close the story' }).click();
  await expect(story).toHaveCount(0);
  await expect(page.getByRole('button', { name: 'Help and keys' })).toBeFocused();
});

test('a stored address of a run that now ends later still has its story', async ({ page }) => {
  await openSim(page, '?refuse=true&seed=1&do=begin@0&at=4&play=1', '/sims/two-phase-commit/main.html');
  await expect(page.getByRole('region', { name: 'Story' })).toContainText(`${runWith('two-phase-commit', 'refuse=true').name}: `);
});

test('in words the sentence of a story stands above what can be done', async ({ page }) => {
  await openSim(page, `${STALE.link}&play=1&renderer=none`);
  const words = await page.getByRole('region', { name: 'Story' }).boundingBox();
  expect(words!.y).toBeLessThan((await button(page, texts.simulate_write).boundingBox())!.y);
});

test('what only a story needs is loaded only for one', async ({ page }) => {
  const requested: string[] = [];
  page.on('request', (request) => requested.push(request.url()));
  await openSim(page, '?do=simulate-write@0&at=2');
  expect(requested.filter((url) => url.includes('story'))).toEqual([]);
  // One that is not famous has no sentence.
  await openSim(page, '?do=simulate-write@0&at=2&play=1');
  await expect.poll(() => requested.some((url) => url.includes('story'))).toBe(true);
  await expect(page.getByRole('region', { name: 'Story' })).toHaveCount(0);
});
