// An author's own page is the homework: Markdown with sims and <micro-question> elements, built by MkDocs Material.

import AxeBuilder from '@axe-core/playwright';
import { expect, type Page, test } from '@playwright/test';
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import site from '../../shell-html/texts.json';
import { indexPage } from '../../web/package/npm/copy/index-page.mjs';
import report from '../../web/page/results/results.texts.json';
import story from '../../web/page/story/story.texts.json';
import { advance, button, openDialog, SPECIFIED, untilReady } from './sim';
import { ROOT } from './site';

const BOOK = 'http://book.test';
const RESULTS = `${BOOK}/sims/shared/results.html`;

// In one worker, so that the book is built once.
test.describe.configure({ mode: 'default' });
test.use({ viewport: { width: 1200, height: 900 } });

const SETTINGS = `site_name: Databases
site_url: ${BOOK}/
theme:
  name: material
  font: false
  features: [navigation.instant]
  palette: [{ scheme: slate }]
markdown_extensions: [attr_list, md_in_html]
extra_javascript: [sims/shared/embed.js]
`;

const PAGES = {
  'index.md': '# Databases\n\n[Week 3](week-3.md)',
  'week-3.md': `# Week 3

<micro-sim name="quorum-calculator" task="survive" figure="1"></micro-sim>

<micro-question id="why">Why must the quorums **overlap**, so that \`W + R > N\`?</micro-question>

Then [depose the leader](sims/split-brain-scenario/main.html#task=depose).

1. <micro-question id="fence">What does fencing add?</micro-question>

Hand in [your results](sims/shared/results.html), and go on to [next week](week-4.md).`,
  'week-4.md': '# Week 4\n\n<micro-question id="why">Why gossip?</micro-question>\n\n[Last week](week-3.md)',
  'mistakes.md': `# Mistakes

<micro-question>No id?</micro-question>

<micro-question id="twice">First?</micro-question>

<micro-question id="twice">Second?</micro-question>

<micro-question id="blank">

Blank lines?

</micro-question>`,
};

let folder: string;
test.beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'homework-'));
  mkdirSync(join(folder, 'docs'));
  const ids = Object.keys(SPECIFIED);
  // MkDocs builds each lesson's index.html from its Markdown.
  const filter = (path: string) => !/(index\.html|offline\.html|runs)$/.test(path);
  for (const id of [...ids, 'shared'])
    cpSync(join(ROOT, 'dist/sims', id), join(folder, 'docs/sims', id), { recursive: true, filter });
  const contents = JSON.parse(readFileSync(join(ROOT, 'dist/sims/shared/contents.json'), 'utf8'));
  const pages = {
    ...PAGES,
    'sims/index.md': indexPage(
      contents,
      ids.map((id) => ({ id })),
    ),
  };
  for (const [path, text] of Object.entries(pages)) writeFileSync(join(folder, 'docs', path), text);
  writeFileSync(join(folder, 'mkdocs.yml'), SETTINGS);
  execFileSync('mkdocs', ['build', '--quiet', '--strict'], { cwd: folder });
});
test.afterAll(() => rmSync(folder, { recursive: true }));

/** Changes the text of every page from now on, as an author would. */
let edit: (page: string) => string;

test.beforeEach(async ({ context }) => {
  edit = (page) => page;
  await context.route(`${BOOK}/**`, (route) => {
    const path = join(folder, 'site', new URL(route.request().url()).pathname.replace(/\/$/, '/index.html'));
    if (!existsSync(path)) return route.fulfill({ status: 404 });
    if (!path.endsWith('index.html')) return route.fulfill({ path });
    return route.fulfill({ contentType: 'text/html', body: edit(readFileSync(path, 'utf8')) });
  });
});

const box = (page: Page, id: string) => page.locator(`micro-question[id="${id}"]`).getByLabel(report.results_answer);
const link = (page: Page, name: string) => page.getByRole('article').getByRole('link', { name });

async function handIn(page: Page): Promise<string> {
  await page.goto(RESULTS);
  await page.locator('#name').fill('Ada');
  await page.locator('#copy').click();
  return (await page.locator('#text').textContent())!;
}

async function check(page: Page, text: string): Promise<void> {
  await page.goto(`${RESULTS}#check`);
  await page.getByLabel(site['check.paste']).fill(text);
  await button(page, site['check.button']).click();
  await page.locator('#checked[aria-busy=false]').waitFor({ state: 'attached' });
}

test('a student does the homework, and the teacher sees exactly what was assigned', async ({ page }) => {
  await page.goto(`${BOOK}/week-3/`);
  await expect.poll(() => page.frames().length).toBe(2);
  const sim = page.frames()[1]!;
  await sim.waitForURL(/quorum/);
  await untilReady(sim);
  await sim.evaluate(() => Object.entries({ n: 7, w: 4, r: 4 }).forEach(([id, value]) => microsim.set(id, value)));
  await sim.getByRole('button', { name: story.story_attack }).click();
  await advance(sim, 60);
  await expect(sim.locator('.verdict')).toHaveText(story.story_solved);
  // Material has shortcuts for "s", "f", "n", "p" and "/".
  const answer = 'so <b>no</b> read/write pair fails';
  await box(page, 'why').pressSequentially(answer);
  await expect(box(page, 'why')).toHaveAccessibleDescription(/^Why must the quorums overlap/);
  expect((await new AxeBuilder({ page }).include('micro-question').analyze()).violations).toEqual([]);

  const text = await handIn(page);
  await expect(page.locator('#answers h2')).toHaveText('Week 3 - Databases');
  await expect(page.locator('#answers dd')).toHaveText([answer, report.results_unanswered]);
  await check(page, text);
  await expect(page.locator('#checked h3')).toHaveText([
    'Week 3 - Databases',
    'Quorum Calculator',
    'Split-Brain Scenario',
  ]);
  await expect(page.locator('#checked dt')).toHaveText([
    'Why must the quorums overlap, so that W + R > N?',
    'What does fencing add?',
  ]);
  await expect(page.locator('#checked dd')).toHaveText([answer, report.results_unanswered]);
  await expect(page.locator('#checked li')).toHaveClass(['solved', 'unsolved']);
  await expect(page.locator('#checked .unsaved')).toHaveCount(0);
});

test('each page has its own answers, also with instant navigation, and rewording loses none', async ({ page }) => {
  await page.goto(`${BOOK}/`);
  await expect(page.locator('script[src*=questions]'), 'a page without questions').toHaveCount(0);
  await page.evaluate(() => Object.assign(window, { same: true }));
  await link(page, 'Week 3').click();
  await box(page, 'why').fill('Third');
  await link(page, 'next week').click();
  await expect(page.getByText('Why gossip?')).toBeVisible();
  await expect(box(page, 'why')).toBeEmpty();
  await box(page, 'why').fill('Fourth');
  await page.goBack();
  await expect(box(page, 'why')).toHaveValue('Third');
  expect(await page.evaluate(() => 'same' in window)).toBe(true);

  edit = (html) => html.replace('Why gossip?', 'Why not broadcast?');
  await page.goto(`${BOOK}/week-4/index.html`);
  await expect(box(page, 'why')).toHaveValue('Fourth');
  expect(await handIn(page)).toMatch(/> Third\n.*Why gossip\?\n> Fourth\n/s);
  await page.goto(`${BOOK}/week-4/`);
  await box(page, 'why').fill('Fourth, again');
  expect(await handIn(page)).toContain('Why not broadcast?\n> Fourth, again\n');
});

test("a lesson's Markdown has the answers of its student page, and hands in its own wording", async ({ page }) => {
  await page.goto(RESULTS);
  await page.evaluate(() => localStorage.setItem('microsims-result-answer-quorum-calculator/3', 'From 0.12.0'));
  edit = (html) => html.replace('In a few sentences', 'In one word');
  await page.goto(`${BOOK}/sims/quorum-calculator/`);
  await expect(box(page, '3')).toHaveValue('From 0.12.0');
  await expect(page.locator('a[data-own-run]')).toHaveAttribute('href', /&seed=\d+$/);
  await box(page, '3').fill('Majority');
  await check(page, await handIn(page));
  await expect(page.locator('#checked dt')).toHaveText([/^3\. .*In one word/, /^4\. /, /^5\. /]);
  await expect(page.locator('#checked dd').first()).toHaveText('Majority');
});

test("the index's homework has a puzzle and a question from each of the five, and prints as a worksheet", async ({
  page,
}) => {
  await page.goto(`${BOOK}/sims/`);
  await expect(page.locator('article h2')).toHaveText([/75/, /30/]);
  const boxes = page.getByLabel(report.results_answer);
  await expect(boxes).toHaveCount(5);
  const answer = Array.from({ length: 30 }, (_, i) => `Line ${i}`).join('\n');
  await boxes.first().fill(answer);
  await page.emulateMedia({ media: 'print' });
  await expect(boxes.first()).toBeHidden();
  expect(await page.locator('.printed:visible').allInnerTexts()).toEqual([answer]);
  await expect(page.locator('.lines:visible')).toHaveCount(4);
  expect(await page.locator('h1').evaluate((title) => getComputedStyle(title, '::after').content)).toContain(
    report.results_name,
  );
  await page.emulateMedia({ media: 'screen' });
  await check(page, await handIn(page));
  await expect(page.locator('#checked dt')).toHaveCount(5);
  await expect(page.locator('#checked li')).toHaveCount(5);
});

test("an embedded sim's My results has the page's answers, and erasing there empties their boxes", async ({ page }) => {
  edit = (html) => html.replace(' figure="1"', '');
  await page.goto(`${BOOK}/week-3/`);
  await box(page, 'why').fill('Ada was here');
  const sim = page.frames()[1]!;
  await sim.waitForURL(/quorum/);
  await untilReady(sim);
  await openDialog(sim, 'results');
  await expect(sim.locator('.report dd').first()).toHaveText('Ada was here');
  await expect(sim.locator('.report textarea')).toHaveCount(0);
  await expect(sim.getByRole('link', { name: report.results_whole })).toHaveJSProperty('href', RESULTS);
  await sim.getByText(report.results_erase).click();
  await Promise.all([
    page.waitForEvent('load'),
    sim.getByRole('button', { name: report.results_erase_confirm }).click(),
  ]);
  await expect(box(page, 'why')).toBeEmpty();
  await box(page, 'fence').fill('Bob was here');
  const text = await handIn(page);
  expect([text.includes('Ada was here'), text.includes('Bob was here')]).toEqual([false, true]);
});

test('a question that could lose its answer gets an error instead of a box', async ({ page }) => {
  await page.goto(`${BOOK}/mistakes/`);
  const errors = page.locator('micro-question p:has(b)');
  await expect(errors).toHaveText([/needs an id/, /already has the id “twice”/, /without blank lines/]);
  await expect(page.getByLabel(report.results_answer)).toHaveCount(1);

  await page.route('http://elsewhere.test/**', (route) =>
    route.fulfill({ path: join(ROOT, 'dist/sims/shared/questions.js') }),
  );
  edit = (html) => html.replace('<html', '<html data-sims="http://elsewhere.test/sims/"');
  await page.goto(`${BOOK}/week-4/`);
  await expect(errors).toHaveText(/same site/);
  edit = (html) => html;
  await page.route('**/questions.js', (route) => route.abort());
  await page.reload();
  await expect(page.locator('micro-question')).toHaveText(/questions\.js didn't load/);
});
