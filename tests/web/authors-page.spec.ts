// What an author's page may do around its sims: navigate without a reload, set a height, and show one sim twice.

import { expect } from '@playwright/test';
import { QUORUM, SITE, untilReady } from './sim';
import { SCRIPT, simWith, test } from './site';

const ELEMENT = '<micro-sim name="quorum-calculator"></micro-sim>';

for (const head of ['<script src="sims/shared/embed.js"></script>', `<html data-sims="sims">${SCRIPT}`]) {
  test(`the element finds its sim after instant navigation to another depth: ${head}`, async ({ page, site }) => {
    await site.open(head);
    await page.evaluate((html) => {
      history.pushState(null, '', '/chapters/11/');
      document.body.innerHTML = html;
    }, ELEMENT);
    expect((await simWith(page)).url()).toContain(site.address + QUORUM);
  });
}

test('data-height wins over the height that a sim asks for', async ({ page, site }) => {
  await site.open(
    `${SCRIPT}<iframe src="${QUORUM}" data-height="300"></iframe>${ELEMENT.replace('>', ' data-height="50vh">')}`,
  );
  const resized = page.locator('iframe[style*="--paper"]');
  await expect(resized).toHaveCount(2);
  expect(await resized.evaluateAll((frames) => frames.map((frame) => frame.clientHeight))).toEqual([300, 400]);
});

for (const [kind, html] of Object.entries({
  iframes: `<iframe src="${QUORUM}#story=1"></iframe>`,
  'iframes on another origin': `<iframe src="${SITE}${QUORUM}#story=1"></iframe>`,
  'elements on another origin': ELEMENT.replace('>', ` story="1" data-sims="${SITE}/sims/">`),
})) {
  test(`after a reload, two identical ${kind} each return to their own step`, async ({ page, site }) => {
    await page.setViewportSize({ width: 700, height: 1400 });
    await site.open(SCRIPT + html + html);
    const simAt = async (index: number) => {
      const frame = (await (await page.locator('iframe').nth(index).elementHandle())!.contentFrame())!;
      await frame.waitForURL(/main\.html/);
      await untilReady(frame);
      return frame;
    };
    const stop = async (index: number) => (await simAt(index)).locator('[data-task]').nth(index + 1);
    for (const index of [0, 1]) await (await stop(index)).dispatchEvent('click');
    await page.reload();
    for (const index of [0, 1]) await expect(await stop(index)).toHaveAttribute('aria-current');
  });
}
