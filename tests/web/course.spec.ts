// What course authors and their checkers expect from a sim's folder, and the pages around the sims.

import AxeBuilder from '@axe-core/playwright';
import { expect, test, type Page } from '@playwright/test';
import site from '../../shell-html/texts.json';
import { openSim, QUORUM, SIMS } from './sim';

test('the drawing region of every sim ends where its controls begin', async ({ page, request }) => {
  for (const id of SIMS) {
    const metadata = await (await request.get(`/sims/${id}/metadata.json`)).json();
    const { drawHeight, controlHeight } = metadata.microsim.technical.regions;
    expect(drawHeight + controlHeight, id).toBe(metadata.canvasHeight);
    await page.setViewportSize({ width: 700, height: metadata.canvasHeight });
    await openSim(page, '', `/sims/${id}/main.html`);
    const { y, height } = (await page.locator('.stage').boundingBox())!;
    const difference = Math.round(y + height - drawHeight);
    expect.soft(Math.abs(difference), `${id}: add ${difference} to drawHeight in about.json`).toBeLessThan(24);
  }
});

test('a lesson has its sim, embed code with the right URL, and answers that open', async ({ page }) => {
  await page.goto('/sims/quorum-calculator/answers.html');
  await expect(page.frameLocator('iframe[name=sim]').locator('#canvas[width]')).toBeVisible();
  await expect
    .poll(() => page.frames()[1]!.evaluate(() => document.documentElement.scrollHeight - innerHeight))
    .toBe(0);

  await page.getByText('Embed this sim').click();
  const code = page.locator('.embed pre');
  const origin = new URL(page.url()).origin;
  await expect(code).toContainText(['#theme=light"', '#story=1&theme=light"', '#figure=1'].map((end) => `src="${origin}/sims/quorum-calculator/main.html${end}`));
  await expect(code).toContainText(Array(3).fill(`src="${origin}/sims/shared/embed.js"`));

  const answers = page.locator('details.answer');
  await expect(answers.last().locator('p')).toBeHidden();
  await page.getByRole('button', { name: 'Show all answers' }).click();
  for (const answer of await answers.all()) await expect(answer.locator('p').first()).toBeVisible();
  await expectNoViolations(page);
});

test('an activity begins in a window beside its lesson, where the clock waits', async ({ page, context }) => {
  await page.goto('/sims/replication-topology-comparison/index.html');
  const opened = context.waitForEvent('page');
  const begin = page.locator('a[href*="at="]', { hasText: /\[(.+)\]/.exec(site['lesson.activity_begin'])![1]! }).first();
  const at = Number(new URLSearchParams((await begin.getAttribute('href'))!).get('at'));
  await begin.click();
  const beside = await opened;
  await beside.waitForFunction(() => window.microsim?.ready);
  await beside.evaluate(() => microsim.ready);
  await beside.waitForTimeout(300);
  expect(await beside.evaluate(() => microsim.now)).toBe(at);
  await expect(page.getByRole('heading', { name: 'Activities' })).toBeVisible();
});

test('the statement of accessibility is accessible, and narrow pages have no sideways scrollbar', async ({ page }) => {
  await page.goto('/sims/shared/conformance.html');
  await expect(page.getByRole('row')).toHaveCount(57); // 55 criteria and two headings
  await expectNoViolations(page);
  for (const path of ['/', '/chapter.html', '/concepts/quorum.html', '/sims/shared/conformance.html', `/sims/${SIMS[0]}/index.html`]) {
    await page.goto(path);
    for (const width of [400, 320]) {
      await page.setViewportSize({ width, height: 800 });
      expect(await page.evaluate(() => document.documentElement.scrollWidth), `${path} at ${width} px`).toBe(width);
    }
  }
});

async function expectNoViolations(page: Page): Promise<void> {
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme });
    const { violations } = await new AxeBuilder({ page }).exclude('iframe').exclude('micro-sim').analyze();
    expect(violations.map(({ id, nodes }) => [id, nodes.map(({ html }) => html)])).toEqual([]);
  }
}

test('the chapter is accessible, and loads its sims as the reader reaches them', async ({ page }) => {
  await page.goto('/chapter.html');
  const loaded = page.frames().filter((frame) => frame.url().includes('/sims/'));
  expect(loaded.length).toBeLessThan(await page.locator('figure > micro-sim').count());
  await expectNoViolations(page);
});

test('a link in a text plays in the small sim beside it, and keeps the looks of that sim', async ({ page }) => {
  const run = 'seed=1&do=write@0,read@0.5&at=1.4&play=1';
  const body = `<!doctype html><title>Text</title><script src="sims/shared/embed.js" defer></script>
    <micro-sim id="comment" name="replication-lag" only="write,read" timeline="0"></micro-sim>
    <a target="comment" href="sims/replication-lag/main.html?${run}">watch it happen</a>`;
  await page.route('**/text.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('/text.html');
  await page.getByRole('link', { name: 'watch it happen' }).click();
  const sim = () => page.frames().find((frame) => /replication-lag.*do=write/.test(frame.url()))!;
  await expect.poll(() => sim()?.evaluate(() => window.microsim?.frames > 0)).toBe(true);
  // The run plays by itself, from the beginning to its moment.
  await expect.poll(() => sim().evaluate(() => microsim.now), { timeout: 15_000 }).toBe(1.4);
  expect(await sim().evaluate(() => (microsim.state() as { staleReads: number }).staleReads)).toBe(1);
  const offered = await sim().evaluate(() =>
    microsim.controls().filter(({ place, offered }) => place !== 'timeline' && place !== 'explore' && offered !== false),
  );
  expect(offered.map(({ id }) => id)).toEqual(['write', 'read']);
  await expect
    .poll(() => sim().evaluate(() => document.documentElement.scrollHeight - innerHeight))
    .toBe(0);
});

test('the server serves only its folder, and sends the right headers', async ({ request }) => {
  for (const path of ['/../package.json', '/%2e%2e/package.json', '/..%2fpackage.json', '/sims/%00', '/none', '/%E0%A4%A']) {
    expect((await request.get(path)).status()).toBe(404);
  }
  expect((await request.post('/')).status()).toBe(405);
  const module = /quorum-calculator\.\w+\.wasm/.exec(await (await request.get(QUORUM)).text())![0];
  const first = await request.get(`/sims/quorum-calculator/${module}`);
  expect(first.headers()).toMatchObject({
    'content-type': 'application/wasm',
    'access-control-allow-origin': '*',
    'cache-control': expect.stringContaining('immutable'),
  });
  const again = await request.get(`/sims/quorum-calculator/${module}`, {
    headers: { 'if-none-match': first.headers().etag! },
  });
  expect(again.status()).toBe(304);
});
