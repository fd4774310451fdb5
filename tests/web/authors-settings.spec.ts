// Whatever borrows a page gives the author's settings back, and a learner's work stays out of the URL.

import { expect, type Frame, type Page, test } from '@playwright/test';
import { openDialog, openHelp, openHost, openPlain, QUORUM, SITE, state, untilReady, widget } from './sim';

const SPLIT = '/sims/split-brain-scenario/main.html';
const SCRIPT = `<script src="${SITE}/sims/shared/embed.js"></script>`;

const setting = (page: Page | Frame, id: string) =>
  page.evaluate((id) => microsim.controls().find((control) => control.id === id)!.value, id);

test("a scenario plays with the author's amounts and its own times, and Reset gives the page back", async ({
  page,
}) => {
  await openPlain(page, '#balance=1000&timeout=3&accent=1565c0', SPLIT);
  await openHelp(page);
  await Promise.all([page.waitForEvent('load'), page.locator('#help a[href*="play=1"]').first().click()]);
  await untilReady(page);
  await expect(page.locator('.story')).toHaveAttribute('data-kind', 'scenario');
  expect([await setting(page, 'balance'), await setting(page, 'timeout')]).toEqual([1000, 10]);
  await page.locator('.story .dismiss').click();
  await widget(page, 'reset').click();
  expect([await setting(page, 'balance'), await setting(page, 'timeout')]).toEqual([1000, 3]);
});

const FRAME = `<iframe name="sim" src="${SITE}${QUORUM}#n=7&w=4&goals=0&accent=1565c0" width="688" height="642"></iframe>`;
const HOSTS = {
  'an element': `${SCRIPT}<micro-sim id="sim" name="quorum-calculator" n="7" w="4" goals="0" accent="1565c0"></micro-sim>`,
  'a frame with the script': SCRIPT + FRAME,
  'a frame without the script': FRAME,
};

for (const [name, html] of Object.entries(HOSTS)) {
  test(`a link in the prose borrows ${name}, and keeps its look`, async ({ page }) => {
    const links = [2, 1].map(
      (w) => `<a target="sim" href="${SITE}${QUORUM}#w=${w}&do=simulate-write@0&at=5">W is ${w}</a>`,
    );
    const body = `<!doctype html><title>Book</title>${html}${links.join(' ')}`;
    if (html === FRAME) {
      // Only a frame on the book's own site can see the URL that its author gave it.
      await page.route(`${SITE}/book.html`, (route) => route.fulfill({ contentType: 'text/html', body }));
      await page.goto('/book.html');
    } else {
      await openHost(page, body);
    }
    const frame = page.frames()[1]!;
    await untilReady(frame);
    for (const w of [2, 1]) {
      await page.getByText(`W is ${w}`).click();
      await expect.poll(() => state(frame).catch(() => ({}))).toMatchObject({ n: 5, w });
      await untilReady(frame);
    }
    await expect(frame.locator('.goals')).toBeHidden();
    expect(await frame.evaluate(() => microsim.link('moment'))).toMatch(/&goals=0&accent=1565c0$/);
    await frame.evaluate(() => microsim.reset());
    expect(await state(frame)).toMatchObject({ n: 7, w: 4 });
  });
}

test("changing the language keeps the learner's work out of the URL and the history", async ({ page }) => {
  await openPlain(page, '#n=7');
  await page.evaluate(() => microsim.set('w', 2));
  await widget(page, 'simulate-write').click();
  const entries = await page.evaluate(() => history.length);
  await openDialog(page, 'language');
  await Promise.all([page.waitForEvent('load'), page.locator('.language select').selectOption('de')]);
  await untilReady(page);
  expect(await state(page)).toMatchObject({ n: 7, w: 2 });
  await expect(page).toHaveURL(`${QUORUM}?0&lang=de#n=7`);
  expect(await page.evaluate(() => [history.length, history.state])).toEqual([entries, null]);
  await page.evaluate(() => microsim.reset());
  expect(await state(page)).toMatchObject({ n: 7, w: 3 });
});

test('a warning about a parameter leaves with the first move', async ({ page }) => {
  await openPlain(page, '#w=9');
  await expect(page.locator('.notice')).toBeVisible();
  await widget(page, 'simulate-write').click();
  await expect(page.locator('.notice')).toHaveCount(0);
});
