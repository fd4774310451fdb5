// Each sim's scenarios, as the help lists them and the story column narrates them. tests/golden/runs/*.txt has the state
// and the description at the end of each, which the native program, Node and the page must all reproduce.

import { expect, test } from './shared-tab';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { advance, button, openHelp, openSim, SIMS, slowFor, untilReady } from './sim';
import { complaints, ROOT } from './site';
import lag from '../../sims/replication_lag/about.json';
import texts from '../../web/page/guide/scenario.texts.json';
import storyTexts from '../../web/page/story/story.texts.json';

interface Run {
  name: string;
  sentence: string;
  link: string;
  captions?: { at: number; text: string }[];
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

  test(`the scenarios of ${id} are in its help, and the last one ends as it does natively`, slowFor(id), async ({ page }) => {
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
    expect(warnings.filter((text) => /skipped|ignored|can't be made|may differ/i.test(text))).toEqual([]);

    expect(runs.length).toBeGreaterThanOrEqual(3);
    await openHelp(page);
    for (const { name, sentence, link } of runs) {
      const item = page.getByRole('dialog').getByRole('listitem').filter({ has: page.getByRole('link', { name, exact: true }) });
      await expect(item).toContainText(sentence);
      const href = await item.getByRole('link', { name }).getAttribute('href');
      expect(href!.split(/[?&]/)).toEqual(expect.arrayContaining([...link.split(/[?&]/), expect.stringMatching(/^link-version=/), 'play=1']));
    }
  });
}

const plain = (text: string) => text.replace(/\*\*|\[\[|\]\]/g, '');

test('a scenario shows each caption before its events, and ends where its link leads', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 700 });
  await page.clock.install(); // to skip the time that the page allows for reading
  await openSim(page, '?theme=dark');
  await openHelp(page);
  await page.getByRole('dialog').getByRole('link', { name: STALE.name }).click();
  await page.waitForURL(/&link-version=[\d.]+&.*&play=1&theme=dark&defaults=/);
  await untilReady(page);
  const now = () => page.evaluate(() => microsim.now);
  for (const [i, { text }] of STALE.captions!.entries()) {
    await expect(page.locator('#sentence')).toHaveText(plain(text));
    expect(await now()).toBeLessThan((STALE.captions![i + 1]?.at ?? endOf(STALE.link)) + 0.1);
    await page.clock.fastForward(10_000);
  }
  await expect(page.locator('#canvas')).toBeVisible();
  await button(page, storyTexts.recap_open).click();
  await expect(page.locator('[data-story-recap]')).toContainText(plain(STALE.sentence));
  expect(await now()).toBe(endOf(STALE.link));
  await button(page, texts.scenario_again).click();
  await expect(page.locator('#sentence')).toHaveText(plain(STALE.captions![0]!.text));
  await button(page, texts.scenario_close).click();
  await expect(page.locator('.story')).not.toHaveAttribute('data-kind', 'scenario');
});

test('an incident ends with what the company changed, its source and the fix', async ({ page }) => {
  const incident = lag.runs.find(({ source }) => source)!;
  await openSim(page, `${incident.link}&play=1`, '/sims/replication-lag/main.html');
  await expect(page.locator('.story')).toHaveAttribute('data-kind', 'scenario');
  await advance(page, endOf(incident.link));
  await button(page, storyTexts.recap_open).click();
  const recap = page.locator('[data-story-recap]');
  await expect(recap).toContainText(plain(incident.afterward!));
  await expect(recap.getByRole('link', { name: incident.source!.title })).toHaveAttribute('href', incident.source!.url);
  await recap.locator('a.primary').click();
  await expect(page.locator('.card .title')).toHaveText(lag.runs.find(({ id }) => id === incident.then)!.name);
});

test('a command ends the narration', async ({ page }) => {
  await openSim(page, `${STALE.link}&play=1&renderer=none`);
  await expect(page.locator('.story')).toHaveAttribute('data-kind', 'scenario');
  await page.evaluate(() => microsim.set('r', 5));
  await expect(page.locator('.story')).not.toHaveAttribute('data-kind', 'scenario');
});

test('a stored link to a scenario that now ends later still has its narration', async ({ page }) => {
  await openSim(page, '?refuse=true&seed=1&do=begin@0&at=4&play=1', '/sims/two-phase-commit/main.html');
  await expect(page.locator('.card .title')).toHaveText(runWith('two-phase-commit', 'refuse=true').name);
});

test('a replay that is not a scenario plays without narration, whose script loads only for a replay', async ({ page }) => {
  const requested: string[] = [];
  page.on('request', (request) => requested.push(request.url()));
  await openSim(page, '?do=r=1@0,simulate-write@0&at=1');
  expect(requested.filter((url) => url.includes('scenario'))).toEqual([]);
  await openSim(page, '?do=r=1@0,simulate-write@0&at=1&play=1');
  await expect(page.locator('.story')).toHaveAttribute('data-kind', 'status');
  await expect.poll(() => page.evaluate(() => microsim.now)).toBeGreaterThan(0.1);
});
