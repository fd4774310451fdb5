// A teacher checks hand-ins on the results page. tests/site/hand-ins.test.mjs has the many ways in which they go wrong.

import AxeBuilder from '@axe-core/playwright';
import { expect, type Page, test } from '@playwright/test';
import { buildSync } from 'esbuild';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import site from '../../shell-html/texts.json';
import type * as Code from '../../web/page/results/code';
import report from '../../web/page/results/results.texts.json';
import { EMAILS } from '../site/mail.mjs';
import { checkHandIns as check } from './hand-ins';
import { ROOT } from './site';

// Playwright loads a spec with require(), which in Node.js 18 can't load this module's Base32 library.
const { outputFiles } = buildSync({
  entryPoints: [join(ROOT, 'web/page/results/code.ts')],
  bundle: true,
  globalName: 'code',
  write: false,
});
const { writeCode } = new Function(`${outputFiles[0]!.text}; return code;`)() as typeof Code;

const recorded = (name: string) => readFileSync(join(ROOT, `tests/released/0.8.0/hand-ins/${name}.txt`), 'utf8');
const statuses = (page: Page) => page.locator('#checked li').evaluateAll((rows) => rows.map((row) => row.className));

test.beforeEach(async ({ page }) => {
  await page.goto('/sims/shared/results.html');
  await page.getByRole('link', { name: site['check.link'] }).click();
});

test('hand-ins get their verdicts from this copy alone, and their text stays text', async ({
  page,
  context,
  baseURL,
}) => {
  const origins = new Set<string>();
  context.on('request', (request) => origins.add(new URL(request.url()).origin));
  const wrapped = recorded('de')
    .replace(/.{72}(?=.)/g, '$&\n')
    .replace(/^/gm, '> ');
  await check(
    page,
    [wrapped, recorded('en').replace('n=7@', 'n=5@'), recorded('zh').replace(/,w=4@\S*/, '')].join('\n'),
  );
  await expect(page.locator('#checked li:first-child')).toHaveClass([
    'by_hand',
    'solved',
    'solved',
    'solved',
    'damaged',
    'solved',
  ]);
  await expect(page.locator('.tally .unsaved')).toHaveCount(2);
  await expect(page.locator('.work').first().locator('dd')).toHaveText([
    /./,
    site['check.script.no_answer_found'],
    /^<img src=x> &amp;/,
  ]);
  for (const origin of await page
    .locator('#checked a')
    .evaluateAll((links: HTMLAnchorElement[]) => links.map((link) => link.origin)))
    origins.add(origin);
  expect([...origins]).toEqual([baseURL]);
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
  await page.setViewportSize({ width: 320, height: 600 });
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
});

test('a code survives an export, and what is damaged or unclear gets no grade', async ({ page }) => {
  const coded = readFileSync(join(ROOT, 'tests/site/hand-in-code-01.txt'), 'utf8');
  const wrongChecksum = coded
    .slice(coded.indexOf('MSHANDIN'))
    .replace(/\w(?=(\s?\w){9}0MSEND)/, (digit) => (digit === 'A' ? 'B' : 'A'));
  const unclear = recorded('en').replace('Ada', 'Ida');
  await check(page, [coded, wrongChecksum, unclear].map((text) => text.replaceAll('\n', '   ')).join('\n'));
  const handIns = page.locator('#checked article');
  await expect(handIns).toHaveCount(3);
  await expect(handIns.first().locator('.solved')).toHaveCount(3);
  await expect(handIns.first().locator('.unanswered').first()).toHaveText(report.results_unanswered);
  await expect(handIns.locator('.unsaved strong')).toHaveText([
    site['check.script.by_hand'],
    site['check.script.damaged'],
  ]);
  await expect(handIns.nth(1).locator('li')).toHaveClass(['by_hand', 'by_hand', 'by_hand']);
  await expect(handIns.nth(1).getByText('With seven replicas')).toBeVisible();
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
});

test('a repeat counts once, and nothing that came with a hand-in is hidden', async ({ page }) => {
  const coded = readFileSync(join(ROOT, 'tests/site/hand-in-code-01.txt'), 'utf8');
  const pdf = 'From: sam@school.example\nContent-Type: application/pdf; name=work.pdf\n\n%PDF';
  const cutShort = coded.replace('Ada', 'Ida').slice(0, -120);
  await check(page, [`${coded}4. Typed later`, coded.replace(/^/gm, '> '), cutShort, pdf].join('\n'));
  const handIns = page.locator('#checked article');
  await expect(handIns).toHaveCount(3);
  await expect(handIns.first().locator('.remark')).toHaveText(/2 times/);
  await expect(handIns.first().getByText('4. Typed later')).toBeVisible();
  await expect(handIns.first().locator('.unanswered').first()).toHaveText(site['check.script.answer_elsewhere']);
  await expect(handIns.nth(1).locator('summary')).toHaveText(site['check.script.bad_code']);
  await expect(handIns.nth(1).locator('.solved')).toHaveCount(3);
  await expect(handIns.nth(2)).toContainText(site['check.script.unreadable_mail']);
  await expect(handIns.nth(2).getByText('sam@school.example')).toBeVisible();
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
});

test('emails are decoded by a script that loads only for them', async ({ page }) => {
  const coded = readFileSync(join(ROOT, 'tests/site/hand-in-code-01.txt'), 'utf8');
  const parser = page.locator('script[src*=check-mail]');
  await check(page, coded);
  await expect(parser).toHaveCount(0);
  const emails = Object.values(EMAILS).map((send) => send(coded));
  await check(page, emails.join('\n'));
  await expect(parser).toHaveCount(1);
  await expect(page.locator('#checked article')).toHaveCount(1);
  await expect(page.locator('#checked .remark').last()).toContainText(`${emails.length} times`);
  await expect(page.locator('#checked .unsaved')).toHaveCount(0);
  await expect(page.locator('#checked dd').nth(2)).toHaveText(/^<img src=x> &amp;/);
});

test('a renamed copy shows both names, and a code over the limit names it', async ({ page }) => {
  const coded = readFileSync(join(ROOT, 'tests/site/hand-in-code-01.txt'), 'utf8');
  const large = writeCode({ name: 'a'.repeat(1_000_000), date: '', sims: [], passages: [] });
  await check(page, `${coded.replace('Ada Lovelace', 'Bob')}\n${large}`);
  const handIns = page.locator('#checked article');
  await expect(handIns.first().locator('h3 bdi')).toHaveText('Bob');
  await expect(handIns.first().locator('.unsaved').first()).toContainText('Ada Lovelace');
  await expect(handIns.last().locator('.unsaved')).toContainText('1,000,000');
});

test('“Copied” goes away when the name changes', async ({ page }) => {
  await page.goto('/sims/shared/results.html');
  await page.locator('#copy').click();
  await expect(page.locator('#copied')).not.toBeEmpty();
  await page.locator('#name').fill('Bob');
  await expect(page.locator('#copied')).toBeEmpty();
});

test('the worker can judge every sim', async ({ page }) => {
  const text = recorded('every-puzzle');
  await check(page, text);
  await expect(page.locator('#checked li.solved')).toHaveCount(text.match(/http/g)!.length);
});

test('a replay that several students hand in is judged once, and each gets its verdict', async ({ page }) => {
  await page.evaluate(() => {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function (job: unknown) {
      document.body.dataset.jobs = String(Number(document.body.dataset.jobs ?? 0) + 1);
      postMessage.call(this, job);
    };
  });
  const ada = recorded('en');
  const bob = ada.replace('Ada Lovelace', 'Bob');
  const cyWithoutMoves = ada.replace('Ada Lovelace', 'Cy').replace(/&do=[^&]*/, '');
  await check(page, [ada, bob, cyWithoutMoves].join('\n'));
  const allSolved = ['solved', 'solved', 'solved'];
  const listed = (await statuses(page)).filter((status) => status !== 'unsolved');
  expect(listed).toEqual([...allSolved, ...allSolved, 'by_hand', 'solved', 'solved']);
  await expect(page.locator('body')).toHaveAttribute('data-jobs', '4');
  await expect(page.locator('#check progress')).toHaveJSProperty('position', 1);
});

test('a program is solved if it passes Find a Bug', { tag: '@thorough' }, async ({ page }) => {
  test.slow();
  await check(page, recorded('program'));
  expect(await statuses(page)).toEqual(['solved']);
});

test('a replay that never ends is stopped, and the next one is checked', async ({ page, context }) => {
  await page.clock.install();
  await page.addInitScript(() => Object.defineProperty(navigator, 'hardwareConcurrency', { value: 1 }));
  await page.reload();
  const body = "onmessage = () => postMessage('started')";
  const headers = { 'Content-Type': 'text/javascript', 'Cross-Origin-Embedder-Policy': 'require-corp' };
  let workers = 0;
  await context.route(/check-worker/, (route) => (workers++ ? route.continue() : route.fulfill({ headers, body })));
  await page.evaluate(() => {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function (job: unknown) {
      this.addEventListener('message', () => console.info('started'));
      postMessage.call(this, job);
    };
  });
  await Promise.all([
    check(page, recorded('en')),
    page.waitForEvent('console').then(() => page.clock.fastForward(20_000)),
  ]);
  expect((await statuses(page)).slice(0, 2)).toEqual(['unchecked', 'solved']);
  await expect(page.locator('.unchecked small')).toHaveText(site['check.script.too_slow']);
});

test('text that is too long or has no hand-in is refused', async ({ page }) => {
  await check(page, 'Hello');
  await expect(page.locator('#check-status')).toHaveText(site['check.script.none']);
  await check(page, `${' '.repeat(999)}\n`.repeat(2001));
  await expect(page.locator('#check-status')).toHaveText(/2,001,000.*2,000,000/);
});

test("a sim that doesn't load leaves only its own puzzles unchecked", async ({ page, context }) => {
  await context.route(/quorum-calculator.*wasm/, (route) => route.fulfill({ status: 404 }));
  await check(page, recorded('en'));
  expect((await statuses(page)).slice(0, 4)).toEqual(['unchecked', 'unchecked', 'unsolved', 'solved']);
});

test('a large paste stays out of the text box, and is checked with whatever is typed around it', async ({ page }) => {
  const box = page.getByLabel(site['check.paste']);
  await box.fill(`${recorded('de')}\n`);
  await page.keyboard.insertText(
    Array.from({ length: 50 }, (_, i) => recorded('en').replace('Ada', `${i}`)).join('\n'),
  );
  expect((await box.inputValue()).slice(recorded('de').length)).toMatch(/^\n\[.{10,50}\]\n$/);
  await page.locator('#check .primary').click();
  await expect(page.locator('.gradebook tbody tr')).toHaveCount(51);
});
