// <micro-sim guide="my-steps.json">, with the example of docs/embed.md.

import AxeBuilder from '@axe-core/playwright';
import { expect } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readGuide, WORDS } from '../../web/page/guide/guide-file';
import { controls, openHelp, openLinks, openSim, SITE, state } from './sim';
import { ROOT, SCRIPT, simWith, test } from './site';
import manual from '../../web/page/help/manual.texts.json';

const MANUAL = readFileSync(join(ROOT, 'docs/embed.md'), 'utf8');
const EXAMPLE = /## A guide of your own.*?```json\n([^`]*)/s.exec(MANUAL)![1]!;
const GERMAN = { lang: 'de', words: { step: 'Schritt {step} von {steps}', doIt: 'Zeig es mir', next: 'Weiter' } };
const SIM = '<micro-sim name="quorum-calculator" w="2" r="2" guide="my-steps.json"></micro-sim>';

test('axe finds nothing in a guide that asks for a prediction', async ({ page }) => {
  await page.route('**/my-steps.json', (route) => route.fulfill({ body: EXAMPLE }));
  await page.route('**/host.html', (route) =>
    route.fulfill({ contentType: 'text/html', body: `<script src="/sims/shared/embed.js"></script>${SIM}` }),
  );
  await page.goto('/host.html'); // on the sim's own site, so that axe can look into the frame
  const frame = await simWith(page, { w: 2, r: 2 });
  await frame.getByRole('button', { name: 'Do it for me' }).click();
  await frame.evaluate(() => microsim.advance(20));
  await frame.getByRole('button', { name: 'Next step' }).click();
  await frame.locator('.guess').waitFor();
  const inGuide = { fromFrames: [{ fromShadowDom: ['micro-sim', 'iframe'] }, '.story'] };
  const { violations, passes } = await new AxeBuilder({ page }).include(inGuide as never).analyze();
  expect(violations).toEqual([]);
  expect(passes.map(({ id }) => id)).toContain('label');
});

test('a guide in German runs in a sim of another site, and reports its score', async ({ page, site }) => {
  site.files['/my-steps.json'] = JSON.stringify({ ...JSON.parse(EXAMPLE), ...GERMAN });
  await site.open(`<html data-sims="${SITE}/sims/">${SCRIPT}${SIM}<script>
    told = [];
    document.querySelector('micro-sim').addEventListener('guide', ({ detail }) => told.push(detail));
    onmessage = ({ data }) => data.subject === 'SPLICE.reportScoreAndState' && told.push(data);
  </script>`);
  for (const [guess, right] of [['4', 1], ['3', 0]] as const) {
    const frame = await simWith(page, { w: 2, r: 2 });
    const guide = frame.locator('.story');
    await expect(guide).toContainText('Schritt 1 von 2');
    await expect(guide).toHaveAttribute('lang', 'de');
    expect(await frame.evaluate(() => microsim.story().steps)).toEqual([]);
    await guide.getByRole('button', { name: 'Zeig es mir' }).click();
    await frame.evaluate(() => microsim.advance(20));
    await guide.getByRole('button', { name: 'Weiter' }).click();
    if (right) {
      await openLinks(frame);
      await frame.getByRole('link', { name: manual.without_picture }).click();
      await expect(frame.locator('.in-words .story')).toContainText('Schritt 2 von 2');
    }
    await guide.getByRole('textbox').fill(guess);
    await guide.getByRole('button', { name: 'Zeig es mir' }).click();
    await expect(guide.getByRole('definition')).toHaveText([guess, '4']);
    const end = { step: 2, steps: 2, right, predictions: 1 };
    await expect.poll(() => page.evaluate('told')).toMatchObject([{ step: 1 }, end, { score: right, state: end }]);
    await page.evaluate('told = []');
    // The help begins the author's guide again, with the author's settings.
    await openHelp(frame);
    await frame.getByRole('link', { name: manual.guide_me }).click();
  }
});

test('a file that cannot be used is named above a sim that works', async ({ page, site }) => {
  await site.open(SCRIPT + SIM);
  const frame = await simWith(page, { w: 2 });
  await expect(frame.locator('.notice')).toContainText(/my-steps\.json .*status 404/);
  site.files['/other.json'] = EXAMPLE.replace('"until"', '"untill"');
  await page.locator('micro-sim').evaluate((sim) => sim.setAttribute('guide', 'other.json'));
  await expect(frame.locator('.notice')).toContainText(/other\.json .* step 1 has .*"untill"/);
  site.files['/third.json'] = EXAMPLE.replace('lastRead', 'lastread');
  const warned = page.waitForEvent('console', (message) => message.text().includes('In the guide'));
  await page.locator('micro-sim').evaluate((sim) => sim.setAttribute('guide', 'third.json'));
  expect((await warned).text()).toMatch(/step 1, until 1, path: .*"lastread".*lastRead/);
});

test('“Do it for me” plays a step that only waits', async ({ page, site }) => {
  const [step] = JSON.parse(EXAMPLE).steps;
  site.files['/my-steps.json'] = JSON.stringify([{ ...step, play: [['advance', 20]] }]);
  await site.open(SCRIPT + SIM.replace('name', 'paused do="simulate-write@0" at="0" name'));
  const frame = await simWith(page);
  await frame.getByRole('button', { name: 'Do it for me' }).click();
  expect(await frame.evaluate(() => microsim.now)).toBeGreaterThan(0);
});

test('a step that waits for null in vain says so', async ({ page, site }) => {
  site.files['/my-steps.json'] = EXAMPLE.replace('"is": true', '"is": null');
  await site.open(SCRIPT + SIM);
  const frame = await simWith(page);
  await frame.getByRole('button', { name: 'Do it for me' }).press('Enter');
  await frame.evaluate(() => microsim.advance(20));
  await frame.getByRole('button', { name: 'Do it for me' }).press('Enter');
  await expect(frame.locator('.notice')).toContainText(/Step 1 .*lastRead\.stale.* the value is true/);
});

test('a step that doesn’t end can be skipped, and still counts as finished', async ({ page, site }) => {
  site.files['/my-steps.json'] = EXAMPLE.replace('lastRead.stale', 'lastRead.never');
  await site.open(`${SCRIPT}${SIM}<script>
    told = [];
    document.querySelector('micro-sim').addEventListener('guide', ({ detail }) => told.push(detail));
  </script>`);
  const frame = await simWith(page);
  const skip = frame.getByRole('button', { name: 'Skip', exact: true });
  await frame.getByRole('button', { name: 'Do it for me' }).press('Enter');
  await frame.evaluate(() => microsim.advance(20));
  await expect(skip).toHaveCount(0);
  await frame.getByRole('button', { name: 'Do it for me' }).press('Enter');
  await skip.click();
  await expect.poll(() => page.evaluate('told')).toMatchObject([{ step: 1, steps: 2 }]);
  await frame.getByRole('button', { name: 'Next step' }).click();
  await expect(frame.locator('.story')).toContainText('Step 2 of 2');
  await expect(skip).toHaveCount(0);
});

test('a step that waits for something that is gone says so, and can be skipped at once', async ({ page, site }) => {
  const [step] = JSON.parse(EXAMPLE).steps;
  const until = [{ path: 'guess.measured', atLeast: 0 }];
  site.files['/my-steps.json'] = JSON.stringify([{ ...step, play: [['press', 'compare-guess']], until }]);
  await site.open(`${SCRIPT}<micro-sim name="read-replica-load" guide="my-steps.json"></micro-sim>`);
  const frame = await simWith(page, { underLoad: false });
  await expect(frame.locator('.notice')).toContainText('step 1, until 1: this release no longer has "guess.measured"');
  await frame.getByRole('button', { name: 'Skip', exact: true }).click();
  await expect(frame.locator('.story')).toContainText(step.then);
  await expect(frame.getByRole('button', { name: 'Finish' })).toBeVisible();
});

test('an error names the step and what is allowed', async ({ page }) => {
  await openSim(page);
  const [all, now] = [await controls(page), await state(page)];
  const reading = (text: string) => () => readGuide({ file: 'a.json', text }, { controls: () => all, state: () => now });
  const [first, second] = JSON.parse(EXAMPLE).steps;
  for (const [change, words] of [
    [{ do: undefined }, /step 2 is missing "do"/],
    [{ text: 3 }, /step 2, text is 3; expected a string/],
    [{ text: '' }, /step 2, text is ""; expected a string that isn’t empty/],
    [{ play: ['press', 'reset'] }, /step 2, play 1 is "press"; expected \["press", control\]/],
    [{ play: [['press', 'write']] }, /step 2, play 1, the control is "write".*simulate-write/],
    [{ play: [['set', 'w', '2']] }, /step 2, play 1, the value is "2"; expected a number/],
    [{ play: [['advance', -1]] }, /step 2, play 1, the time is -1/],
    [{ until: [] }, /step 2, until is \[\]/],
    [{ until: [{ path: 'w' }] }, /step 2, until 1 needs one of is, /],
    [{ predict: { question: '?' } }, /step 2, predict is missing "outcome"/],
  ] as const) {
    expect(reading(JSON.stringify([first, { ...second, ...change }]))).toThrow(words);
  }
  expect(reading('<!doctype html>')).toThrow(/a\.json .* valid JSON/);
  expect(reading('null')).toThrow(/the file is null/);
  expect(reading('[null]')).toThrow(/step 1 is null/);
  for (const key of WORDS) expect(MANUAL).toContain(`\`${key}\``);
});
