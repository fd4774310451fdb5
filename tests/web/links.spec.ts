// Addresses that play a run: the same link gives the same state, whatever program wrote it.

import { expect, test, type Page } from './shared-tab';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { repairedQuery } from '../../web/common/url';
import { openHelp, openHost, openLinks, openSim, QUORUM, settle, SIMS, slowFor, SITE, state } from './sim';
import { sentence } from '../sentence.mjs';
import stage from '../../sims/stage/texts.json';

const notice = (page: Page) => page.locator('.notice');
const now = (page: Page) => page.evaluate(() => microsim.now);
const link = (page: Page) => page.evaluate(() => microsim.link('moment'));
const text = (page: Page) => page.evaluate(() => JSON.stringify(microsim.state()));
const queryOf = (address: string) => new URL(address).search;
/** Without the settings before the seed. */
const runOf = (address: string) => queryOf(address).replace(/^.*&link-version=[\d.]+&/, '?');

for (const id of SIMS) {
  test(`link, run, link is the identity: ${id}`, slowFor(id), async ({ page }) => {
    const path = `/sims/${id}/main.html`;
    await openSim(page, '?seed=7&paused=1', path);
    await page.evaluate(() => {
      const buttonIn = (where: string) => microsim.controls().find(({ id, kind, enabled, place }) => id !== 'reset' && kind === 'button' && enabled && place === where);
      for (let i = 0; i < 3; ++i) {
        const { id } = buttonIn('panel') ?? buttonIn('picture') ?? {};
        if (id) microsim.press(id);
        microsim.advance(0.317);
      }
      const setting = microsim.controls().find(({ kind, enabled, place }) => kind !== 'button' && enabled && place === 'explore');
      if (setting?.kind === 'toggle') microsim.set(setting.id, !setting.value);
      microsim.advance(0.1);
    });
    const [first, shown] = [await link(page), await text(page)];
    expect(first).toContain('do=');
    await openSim(page, queryOf(first), path);
    await expect(notice(page)).toHaveCount(0);
    expect(await text(page)).toBe(shown);
    expect(await link(page)).toBe(first);
    // The clock stands still at the moment in the link.
    const stopped = await now(page);
    await settle(page);
    expect(await now(page)).toBe(stopped);
    expect(await text(page)).toBe(shown);
  });
}

test('the settings of the beginning belong to the moment', async ({ page }) => {
  await openSim(page, '?n=7&w=2&r=2&theme=dark');
  await page.evaluate(() => {
    microsim.set('r', 3);
    microsim.press('simulate-write');
    microsim.advance(60);
  });
  const [address, shown] = [await link(page), await text(page)];
  expect(queryOf(address)).toMatch(/^\?n=7&w=2&r=2&latency=.*&link-version=[\d.]+&seed=1&do=r=3@0,simulate-write@0&at=[\d.]+&theme=dark$/);
  await openSim(page, queryOf(address));
  expect(await text(page)).toBe(shown);
  await page.evaluate(() => microsim.reset());
  expect(await state(page)).toMatchObject({ n: 7, w: 2, r: 2 });
});

for (const [who, query] of [
  ['the page itself', 'do=w=2@0,simulate-write@0.1,r=1@0.4&at=0.5'],
  ['encodeURIComponent', `do=${encodeURIComponent('w=2@0,simulate-write@0.1,r=1@0.4')}&at=0.5`],
  ['URLSearchParams', String(new URLSearchParams({ do: 'w=2@0,simulate-write@0.1,r=1@0.4', at: '0.5' }))],
  ['a program that encodes only the commas', 'do=w=2@0%2Csimulate-write@0.1%2Cr=1@0.4&at=0.5'],
  ['a program that encodes only @ and =', 'do=w%3D2%400,simulate-write%400.1,r%3D1%400.4&at=0.5'],
  ['a program that encodes the values', 'do=w=%32@0,simulate-write@0.1,r=%31@0.4&at=0.5'],
] as const) {
  test(`a link is understood as written by ${who}`, async ({ page }) => {
    await openSim(page, `?${query}`);
    await expect(notice(page)).toHaveCount(0);
    expect(await state(page)).toMatchObject({ w: 2, r: 1 });
    expect(await now(page)).toBe(0.5);
    expect(runOf(await link(page))).toBe('?seed=1&do=w=2@0,simulate-write@0.1,r=1@0.4&at=0.5');
  });
}

test('the help names bad entries; the rest is played, and sharing keeps the moves', async ({ page }) => {
  await openSim(page, '?do=w=2@0,nonsense,w=99@0.1,launch@0.2,r=1@0.3,n=3@0.1,time=0@0.4,w=1@0.4567&at=0.5');
  expect(await state(page)).toMatchObject({ n: 5, w: 2, r: 1 });
  expect(runOf(await link(page))).toBe('?seed=1&do=w=2@0,w=99@0.1,launch@0.2,r=1@0.3,time=0@0.4&at=0.5');
  await expect(notice(page)).toContainText('“nonsense”');
  await expect(notice(page)).toContainText('5 more');
  await openHelp(page);
  for (const bad of ['“nonsense”', '“w=99@0.1”', '“launch@0.2”', '“n=3@0.1”', '“time=0@0.4”', '“w=1@0.4567”']) {
    await expect(page.getByRole('dialog')).toContainText(bad);
  }
});

test('a link from an earlier release is migrated, and says if its result may differ', async ({ page }) => {
  await openSim(page, '?n=3&write-anyway=true&link-version=2&seed=1&do=preset-all@0&at=0');
  expect(runOf(await link(page))).toBe('?seed=1&do=w=3@0,r=1@0&at=0');
  await expect(notice(page)).toHaveCount(0);
  await openSim(page, '?write-anyway=false&node-1-down=true&link-version=2&seed=1&do=simulate-write@0&at=1');
  await expect(notice(page)).toContainText(stage.link_may_differ);
});

test('the notice names each stored move that can’t be made, and Share keeps it', async ({ page }) => {
  const moves = 'write-anyway=false@0,node-1-down=true@0,shake@0';
  await openSim(page, `?link-version=2&seed=1&do=${moves}&at=1`);
  await expect(notice(page)).toContainText('write-anyway=false, shake');
  expect(await link(page)).toContain(moves);
});

for (const bad of ['-1', 'soon', '1.2345', '1e3', '86401', '%20']) {
  test(`a warning names at=${bad}, which is left out`, async ({ page }) => {
    await openSim(page, `?do=w=2@0&at=${bad}`);
    expect(await state(page)).toMatchObject({ w: 2 });
    await expect(notice(page)).toContainText('at=');
  });
}

test('markup in a link stays text', async ({ page }) => {
  await openSim(page, `?do=${encodeURIComponent('<img src=x onerror=alert(1)>@0,w=2@0')}&at=0`);
  await expect(notice(page)).toContainText('<img');
  await expect(notice(page).locator('img')).toHaveCount(0);
  expect(await state(page)).toMatchObject({ w: 2 });
});

const RUN = 'n=5&w=2&seed=7&do=w=3@0,simulate-write@1.5&at=1.9';
const mend = (text: string) => {
  const { search, hash } = new URL(text, 'http://127.0.0.1/');
  return decodeURIComponent(repairedQuery({ search, hash }));
};
for (const [what, text] of [
  ['a full stop', `?${RUN}.`],
  ['a bracket and a comma', `?${RUN}),`],
  ['quotation marks', `?${RUN}"`],
  ['curly ones', `?${RUN}”.`],
  ['the marks of chats', `?${RUN}_**`],
  ['an entity for a quotation mark', `?${RUN}&quot;`],
  ['entities', `?${RUN.replaceAll('&', '&amp;')}`],
  ['entities of entities', `?${RUN.replaceAll('&', '&amp;amp;')}`],
  ['entities with numbers', `?${RUN.replaceAll('&', '&#38;')}`],
  ['encoded entities', `?${RUN.replaceAll('&', '%26amp%3B')}`],
  ['an encoding', `?${encodeURIComponent(RUN)}`],
  ['two encodings', `?${encodeURIComponent(encodeURIComponent(RUN))}`],
  ['a second encoding of the run', `?${RUN.replace(/do=.*&/, (run) => `do=${encodeURIComponent(encodeURIComponent(run.slice(3, -1)))}&`)}`],
  ['line breaks', `?${RUN.replaceAll(',', ',%0D%0A')}`],
  ['spaces', `?${RUN.replaceAll(',', ', ').replaceAll('&', '& ')}`],
  ['the encoding of mail', `?${RUN.replace(/(n|w|seed|at|do)=/g, '$1=3D')}`],
  ['a run behind #', `#${RUN}.`],
  ['what a platform adds before #', `?utm_source=x#${RUN}`],
] as const) {
  test(`a link survives ${what}`, () => {
    expect(mend(text).replace('utm_source=x&', '').replace('&quot', '')).toBe(RUN);
  });
}

test('links from the sims are not changed', () => {
  const folder = join(__dirname, '../golden/links/0.1.0');
  const links = readdirSync(folder).flatMap((name) => readFileSync(join(folder, name), 'utf8').match(/^\?\S*&at=\S+$/gm) ?? []);
  expect(links.length).toBeGreaterThan(100);
  for (const link of links) expect(repairedQuery({ search: `?${link.replace(/^\?/, '')}`, hash: '' })).toBe(link.replace(/^\?/, ''));
});

test('a sim opens a link with a full stop and entities, and stops at its moment', async ({ page }) => {
  await openSim(page, `?${RUN.replaceAll('&', '&amp;')}.`);
  await expect(notice(page)).toHaveCount(0);
  expect(await state(page)).toMatchObject({ w: 3 });
  expect(await now(page)).toBe(1.9);
  expect((await link(page)).split(/[?&]/)).toEqual(expect.arrayContaining(RUN.split('&')));
});

test('a long run is behind #, which no server gets, and a new run there is played', async ({ page }) => {
  await openSim(page, '?theme=dark');
  await page.evaluate(() => {
    for (let i = 0; i < 400; ++i) microsim.set('w', 1 + (i % 3));
  });
  const long = await link(page);
  expect(new URL(long).search).toBe('');
  expect(long).toContain('theme=dark');
  await openSim(page);
  await page.evaluate((address) => (location.href = address), long);
  const has = (w: number) => expect.poll(() => page.evaluate(() => (microsim.state() as { w: number }).w).catch(() => 0)).toBe(w);
  await has(1);
  expect(await link(page)).toBe(long);
  await page.evaluate(() => (location.hash = 'w=5'));
  await has(5);
  // In a host page, from an attribute and from a link.
  const run = new URL(long).hash.match(/do=([^&]*)/)![1]!;
  const frame = await openHost(page, `<script src="${SITE}/sims/shared/embed.js" defer></script><micro-sim id="sim" name="quorum-calculator" do="${run}" at="0"></micro-sim><a target="sim" href="${SITE}${QUORUM}#w=4">four</a>`);
  expect(new URL(frame.url()).search).toBe('');
  expect(await state(frame)).toMatchObject({ w: 1 });
  const four = () => expect.poll(() => state(page.frames()[1]!).catch(() => undefined)).toMatchObject({ w: 4 });
  for (let times = 0; times < 2; ++times) {
    await page.getByRole('link', { name: 'four' }).evaluate((link: HTMLElement) => link.click());
    await four();
    await page.frames()[1]!.evaluate(() => microsim.set('w', 2));
  }
});

test('a link has at most 500 commands and 8 kB, and a longer one is refused with that reason', async ({ page }) => {
  const most = Array.from({ length: 500 }, (_, i) => `w=${1 + (i % 3)}@0`);
  await openSim(page, `?do=${most.join()}&at=0`);
  await expect(notice(page)).toHaveCount(0);
  expect(await state(page)).toMatchObject({ w: 2 });

  await openSim(page, `?do=${[...most, 'w=1@0'].join()}&at=0`);
  await expect(notice(page)).toContainText(sentence(stage.commands_left_out, { most: 500, count: 501 }));
  expect(await state(page)).toMatchObject({ w: 3 });

  await openSim(page, `?do=w=2@0,${'x'.repeat(8200)}@0`);
  await expect(notice(page)).toContainText('8,192');
  expect(await state(page)).toMatchObject({ w: 3 });
});

test('the page says when a run is too long for a link', async ({ page }) => {
  await openSim(page);
  await page.evaluate(() => {
    for (let i = 0; i < 501; ++i) microsim.set('w', 1 + (i % 3));
  });
  const tooLong = sentence(stage.run_too_long, { most: 500, count: 501 });
  await expect(link(page)).rejects.toThrow(tooLong);
  await openLinks(page);
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByLabel('Link to these settings', { exact: true })).toHaveValue(/w=3/);
  await expect(dialog.getByLabel('Link to this moment', { exact: true })).toHaveCount(0);
  await expect(dialog).toContainText(new RegExp(`Link to this moment: ${tooLong.source}`));
});
