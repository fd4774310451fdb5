import { expect, test, type Page } from './shared-tab';
import { button, controls, frames, openHelp, openLinks, openSim, settle, state } from './sim';
import { complaints } from './site';
import texts from '../../sims/quorum_calculator/texts.json';

const notice = (page: Page) => page.locator('[aria-live]').filter({ hasText: 'Ignored' });

test('controls are parameters, applied in their own order and not in that of the address', async ({ page }) => {
  await openSim(page, '?w=7&r=6&n=7');
  expect(await state(page)).toMatchObject({ n: 7, w: 7, r: 6 });
  await expect(page.getByRole('slider', { name: texts.w, exact: true })).toHaveValue('7');
  await expect(notice(page)).toHaveCount(0);
});

test('reset returns to the parameters', async ({ page }) => {
  await openSim(page, '?n=7&w=1');
  await page.evaluate(() => {
    microsim.set('n', 3);
    microsim.reset();
  });
  expect(await state(page)).toMatchObject({ n: 7, w: 1 });
});

for (const query of [
  'w=9', 'w=2.5', 'w=', 'w=%20', 'w=NaN', 'w=1e99', 'seed=-1', 'seed=4294967296', 'seed=0x10', 'seed=', `w=${'9'.repeat(9000)}`,
]) {
  test(`?${query.slice(0, 40)} is ignored, with a notice that can be closed`, async ({ page }) => {
    const warnings = complaints(page, /warning/);
    await openSim(page, `?${query}`);
    expect(await state(page)).toMatchObject({ n: 5, w: 3, r: 3 });
    const text = await notice(page).innerText();
    expect(text.length).toBeLessThan(170);
    expect(warnings.filter((text) => text.includes('Ignored'))).toHaveLength(1);
    await page.getByRole('button', { name: 'Dismiss this notice' }).click();
    await expect(notice(page)).toHaveCount(0);
  });
}

test('a warning says what is allowed, once, and moves nothing', async ({ page }) => {
  await openSim(page);
  const place = await page.locator('#canvas').boundingBox();
  const height = await page.evaluate(() => document.documentElement.scrollHeight);
  await openSim(page, `?w=9&w=9&w=10&r=0&do=${'x@1,'.repeat(300)}`);
  await expect(notice(page)).toContainText(/“w=9”.* 1 to 5.* 301 more/);
  expect((await notice(page).boundingBox())!.height).toBeLessThan(76);
  expect(await page.locator('#canvas').boundingBox()).toEqual(place);
  expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBe(height);
  await openHelp(page);
  await expect(page.getByRole('dialog')).toContainText('Ignored “r=0”');
});

test('parameters of learning platforms are reported only in the console and in the help', async ({ page }) => {
  const said = complaints(page, /./);
  const many = Array.from({ length: 1600 }, (_, i) => `x${i}=${i}`).join('&');
  await openSim(page, `?utm_source=moodle&fbclid=Iw&embed=1&forcedownload=1&v=7&time=1&%F0%9F%92%A5=%3Cimg%3E&n=7&${many}`);
  expect(await state(page)).toMatchObject({ n: 7 });
  await expect(page.locator('.notice')).toHaveCount(0);
  expect(said).toHaveLength(1);
  expect(said[0]).toContain('utm_source, fbclid');
  expect(said[0]).toContain('n, w, r');
  expect(said[0]!.length).toBeLessThan(500);
  await openHelp(page);
  await expect(page.getByRole('dialog')).toContainText(said[0]!);
});

test('the same seed gives the same run, another seed another', async ({ page }) => {
  const run = async (query: string) => {
    await openSim(page, query);
    return page.evaluate(() => {
      const versions = [];
      for (let i = 0; i < 8; ++i) {
        microsim.press('simulate-write');
        microsim.advance(60);
        versions.push(JSON.stringify(microsim.state()));
      }
      return versions.join();
    });
  };
  const first = await run('?seed=7');
  expect(await run('?seed=7')).toBe(first);
  expect(await run('?seed=4294967295')).not.toBe(first);
});

test('paused=1 stops the clock until a person starts it', async ({ page }) => {
  await openSim(page, '?paused=1');
  await page.evaluate(() => microsim.press('simulate-write'));
  await settle(page);
  const still = await frames(page);
  await settle(page);
  expect(await frames(page)).toBe(still);
  expect(await page.evaluate(() => microsim.now)).toBe(0);
  const pause = (await controls(page)).find(({ id }) => id === 'pause');
  expect(pause).toMatchObject({ value: true, enabled: true, place: 'timeline' });
  await button(page, 'Play').click();
  await expect(button(page, 'Pause')).toBeVisible();
  await expect.poll(() => page.evaluate(() => microsim.now)).toBeGreaterThan(0.2);
});

test('timeline=0 hides the timeline, and links from the page keep it hidden', async ({ page }) => {
  for (const [query, bars] of [['?paused=1', 1], ['?paused=1&timeline=0', 0]] as const) {
    await openSim(page, query);
    await expect(page.getByRole('slider', { name: 'Time', exact: true })).toHaveCount(bars);
  }
  for (const what of ['settings', 'moment'] as const) {
    expect(await page.evaluate((what) => microsim.link(what), what)).toMatch(/&timeline=0$/);
  }
});

test('the page has a link to its present settings', async ({ page }) => {
  await openSim(page, '?seed=42&theme=dark');
  await page.evaluate(() => {
    microsim.set('n', 7);
    microsim.set('w', 6);
  });
  await openLinks(page);
  const link = await page.getByLabel('Link to these settings', { exact: true }).inputValue();
  expect(link).toBe(await page.evaluate(() => microsim.link('settings')));
  expect(new URL(link).searchParams.get('theme')).toBe('dark');
  await page.goto(link);
  await page.evaluate(() => microsim.ready);
  expect(await state(page)).toMatchObject({ n: 7, w: 6, r: 3 });
  await expect(notice(page)).toHaveCount(0);
});

test('the link can be copied', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await openSim(page, '?n=4');
  await openLinks(page);
  await page.getByRole('button', { name: 'Copy the link to these settings' }).click();
  await expect(page.getByText('Copied.')).toBeVisible();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toContain('n=4');
  await page.getByRole('button', { name: 'Copy the link to this moment' }).click();
  await expect(page.getByText('Copied.')).toHaveCount(2);
  expect(await page.evaluate(() => navigator.clipboard.readText())).toContain('&at=0');
});

test('a notice appears in a region that already existed, or no screen reader would announce it', async ({ page }) => {
  await page.addInitScript(() => {
    const seen: string[] = [];
    Object.assign(window, { seen });
    new MutationObserver(() => {
      const region = document.querySelector('main .notices[aria-live]');
      const text = region && (region.textContent ? 'told' : 'empty');
      if (text && text !== seen.at(-1)) seen.push(text);
    }).observe(document, { childList: true, subtree: true });
  });
  await openSim(page, '?w=9');
  await expect(page.locator('.notice')).toBeVisible();
  expect(await page.evaluate(() => (window as unknown as { seen: string[] }).seen)).toEqual(['empty', 'told']);
});

test('a browser without light-dark() has readable colors', async ({ page }) => {
  await page.route('**/page.*.css', async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: (await response.text()).replaceAll('light-dark(', 'later(') });
  });
  await openSim(page);
  await openHelp(page);
  const colors = await page.getByRole('dialog').evaluate((dialog) => {
    const { backgroundColor, color } = getComputedStyle(dialog);
    return [backgroundColor, color, getComputedStyle(document.body).backgroundColor];
  });
  expect(colors).toEqual(['rgb(255, 255, 255)', 'rgb(0, 0, 0)', 'rgb(255, 255, 255)']);
});
