// An author's own page is the homework: Markdown with sims and <micro-question> elements, built by MkDocs Material.

import AxeBuilder from '@axe-core/playwright';
import { expect, type Page, test } from '@playwright/test';
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import site from '../../shell-html/texts.json';
import { indexPage } from '../../web/package/npm/copy/index-page.mjs';
import report from '../../web/page/results/results.texts.json';
import story from '../../web/page/story/story.texts.json';
import { checkHandIns, downloadCsv } from './hand-ins';
import { advance, openDialog, SPECIFIED, untilReady } from './sim';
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
markdown_extensions: [attr_list, md_in_html, fenced_code]
extra_javascript: [sims/shared/embed.js]
`;

const MATHML =
  '<math><mfrac><mrow><mi>N</mi><mo>+</mo><mn>1</mn></mrow><msup><mn>2</mn><mi>k</mi></msup></mfrac></math>';

const PAGES = {
  'week-5.md': `# Week 5

<micro-question id="long">
A ring has 2<sup>32</sup> positions, and x<sub>i+1</sub> is next.

1. As KaTeX has it: <span class="katex"><span class="katex-mathml">${MATHML}</span><span class="katex-html">2kN+1</span></span>
2. As MathJax has it: <mjx-container><mjx-math>N+12k</mjx-math><mjx-assistive-mml>${MATHML}</mjx-assistive-mml></mjx-container>

\`\`\`
if a > b:
  return
\`\`\`

Why?</micro-question>

Not part of it.

<micro-question id="spaced">

Blank lines?

</micro-question>

[Results](sims/shared/results.html)`,
  'puzzles.md':
    '# Only puzzles\n\n[Story](sims/quorum-calculator/main.html#story=1), [results](sims/shared/results.html)',
  'index.md': '# Databases\n\n[Week 3](week-3.md)',
  'week-3.md': `# Week 3

<micro-sim name="quorum-calculator" task="survive" figure="1"></micro-sim>

<micro-question id="why">Why must the quorums **overlap**, so that \`W + R > N\`?</micro-question>

Then [depose the leader](sims/split-brain-scenario/main.html#task=depose).

1. <micro-question id="fence">What does fencing add?</micro-question>

Hand in [your results](sims/shared/results.html), and go on to [next week](week-4.md).`,
  'week-4.md':
    '# Week 4\n\n<micro-question id="why">Why gossip?</micro-question>\n\n[Last week](week-3.md), [your results](sims/shared/results.html)',
  'mistakes.md': `# Mistakes

<micro-question>No id?</micro-question>

<micro-question id="twice">First?</micro-question>

<micro-question id="twice">Second?</micro-question>

<micro-question id="blank"></micro-question>`,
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

async function copy(page: Page, name = 'Ada'): Promise<string> {
  await page.locator('#name').fill(name);
  await page.locator('#copy').click();
  return (await page.locator('#text').textContent())!;
}

/** Hands in what the student last worked on, or all their work. */
async function handIn(page: Page, fragment: '' | '#all' = ''): Promise<string> {
  await page.goto(RESULTS + fragment);
  return copy(page);
}

async function check(page: Page, text: string): Promise<void> {
  await page.goto(`${RESULTS}#check`);
  await checkHandIns(page, text);
}

test('students do two homeworks, and the teacher gets a table and a file for each', async ({ page }) => {
  await page.goto(`${BOOK}/week-3/`);
  await link(page, 'your results').click();
  await expect(page.locator('#tasks .open')).toHaveCount(4);
  const nothing = await copy(page, 'Bo');

  await page.getByRole('link', { name: report.results_back }).click();
  await expect.poll(() => page.frames()[1]?.url()).toMatch(/quorum/);
  expect(page.frames()).toHaveLength(2);
  const sim = page.frames()[1]!;
  await untilReady(sim);
  await sim.evaluate(() => Object.entries({ n: 7, w: 4, r: 4 }).forEach(([id, value]) => microsim.set(id, value)));
  await sim.getByRole('button', { name: story.story_attack }).click();
  await advance(sim, 60);
  await expect(sim.locator('.verdict')).toHaveText(story.story_solved);
  // Material has shortcuts for "s", "f", "n", "p" and "/".
  const answer = '=so <b>no</b> read/write pair fails';
  await box(page, 'why').pressSequentially(answer);
  await expect(box(page, 'why')).toHaveAccessibleDescription(/^Why must the quorums overlap/);
  expect((await new AxeBuilder({ page }).include('micro-question').analyze()).violations).toEqual([]);

  await link(page, 'next week').click();
  await page.getByText('Why gossip?').waitFor();
  await box(page, 'why').fill('It spreads');
  await link(page, 'your results').click();
  const fourth = await copy(page);
  expect(fourth).not.toMatch(/Week 3|overlap|survive/);
  await page.getByLabel(site['results.assignment']).selectOption({ label: 'Week 3' });
  await expect(page.locator('#tasks li')).toHaveClass(['done', 'done', 'open', 'open']);
  await expect(page.locator('#tasks li').nth(2)).toHaveText(/Depose the leader \(not solved\)/);
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);

  await check(page, [nothing, fourth, await copy(page)].join('\n'));
  await expect(page.locator('.gradebook h2')).toHaveText([/^Week 3/, /^Week 4/]);
  await expect(page.locator('.flagged')).toHaveCount(0);
  await page.locator('.gradebook > details summary').first().click();
  await expect(page.locator('.gradebook > details dd')).toHaveText([answer, report.results_unanswered]);
  expect((await downloadCsv(page, 'Week 3')).replace(/\d{4}-\d\d-\d\d \d\d:\d\d/g, 'T').split('\r\n')).toEqual([
    '\ufeffStudent,Copied at,Puzzles solved (of 2),Questions answered (of 2),Quorum Calculator: Survive three crashes,' +
      '"Why must the quorums overlap, so that W + R > N?",Split-Brain Scenario: Depose the leader,What does fencing add?,Notes',
    `Ada,T,1,1,1,'${answer},0,,`,
    'Bo,T,0,0,0,,0,,',
    '',
  ]);
});

test('a question keeps its paragraphs, list, code and formulas, and a page needs none to be an assignment', async ({
  page,
}) => {
  await page.goto(`${BOOK}/week-5/`);
  await box(page, 'long').fill('Because');
  await box(page, 'spaced').fill('Fine');
  await expect(page.locator('micro-question#long')).toContainText('Why?');
  await link(page, 'Results').click();
  await expect(page.locator('#tasks dt')).toHaveCount(2);
  expect(await page.locator('#tasks dt').allTextContents()).toEqual([
    [
      'A ring has 2^32 positions, and x_(i+1) is next.',
      '1. As KaTeX has it: (N + 1)/(2^k)\n2. As MathJax has it: (N + 1)/(2^k)',
      '    if a > b:\n      return',
      'Why?',
    ].join('\n\n'),
    'Blank lines?',
  ]);
  await page.goto(`${BOOK}/puzzles/`, { waitUntil: 'networkidle' });
  await link(page, 'results').click();
  await expect(page.locator('#tasks li')).toHaveText([/Story \(0 of 5/]);
});

test('with full storage and two tabs, what is handed in is what is on the screen', async ({ page, context }) => {
  const other = await context.newPage();
  for (const tab of [page, other]) await tab.goto(`${BOOK}/week-4/`);
  await box(page, 'why').fill('Old');
  await expect(box(other, 'why')).toHaveValue('Old');
  await page.evaluate(() => {
    for (let size = 2 ** 22, i = 0; size >= 1; i++) {
      try {
        localStorage.setItem(`${i}`, 'x'.repeat(size));
      } catch {
        size /= 2;
      }
    }
  });
  await box(page, 'why').fill('A new and much longer answer');
  await expect(box(other, 'why')).toHaveValue('A new and much longer answer');
  await expect(page.getByText(report.results_unsaved)).toBeVisible();
  const [results] = await Promise.all([context.waitForEvent('page'), link(page, 'your results').click()]);
  await expect(results.locator('#tasks dd')).toHaveText('A new and much longer answer');
  await other.goto(RESULTS);
  await other.locator('#name').fill('Ada Augusta Lovelace');
  await expect(results.locator('#name')).toHaveValue('Ada Augusta Lovelace');
  await expect(results.getByText(report.results_unsaved)).toBeVisible();
  await results.locator('#copy').click();
  await expect(results.locator('#text')).toHaveText(/Ada Augusta Lovelace.*> A new and much longer answer/s);
});

test("from a disk where each file has its own storage, My results gets the page's work", async ({ page, context }) => {
  await context.addInitScript(() => {
    const items = new Map<string, string>();
    const value = {
      getItem: (key: string) => items.get(key) ?? null,
      setItem: (key: string, text: string) => items.set(key, text),
      key: (i: number) => [...items.keys()][i],
      get length() {
        return items.size;
      },
    };
    Object.defineProperty(window, 'localStorage', { value });
  });
  const sims = pathToFileURL(join(ROOT, 'dist/sims')).href;
  writeFileSync(
    join(folder, 'disk.html'),
    `<h1>Disk</h1><script src="${sims}/shared/embed.js"></script><a href="${sims}/shared/results.html">Results</a>
     <micro-sim name="quorum-calculator" task="resize" figure="1"></micro-sim><micro-question id="why">Why?</micro-question>`,
  );
  await page.goto(pathToFileURL(join(folder, 'disk.html')).href);
  await box(page, 'why').fill('Because');
  const sim = page.frames()[1]!;
  await untilReady(sim);
  await sim.evaluate(() => {
    microsim.set('w', 5);
    microsim.set('r', 1);
    microsim.press('ask-5');
    microsim.advance(10);
  });
  await expect(sim.locator('.verdict')).toHaveText(story.story_solved);
  const [results] = await Promise.all([context.waitForEvent('page'), page.getByRole('link').click()]);
  await expect(results.locator('#tasks li')).toHaveClass(['done', 'done']);
});

test('an assignment that 0.13.0 stored still opens', async ({ page }) => {
  await page.goto(RESULTS);
  await page.evaluate(() => {
    const questions = ['a', 'b'].map((id) => ({ id, question: `${id}?` }));
    const record = { title: 'Old', questions, puzzles: ['quorum-calculator/survive'] };
    localStorage.setItem('microsims-result-homework-%2Fold', JSON.stringify(record));
    for (const id of ['b', 'removed']) localStorage.setItem(`microsims-result-answer-%2Fold/${id}`, id);
  });
  await page.reload();
  await expect(page.locator('#tasks li')).toHaveText([/Survive three crashes/, /^a\?/, 'b?b', 'removed']);
});

test('a printed puzzle has its rules and blanks, and after Clear progress it is no longer solved', async ({
  page,
  context,
}) => {
  const other = await context.newPage();
  await other.goto('/');
  await other.evaluate(() => localStorage.setItem('microsims-solved', 'quorum-calculator/survive'));
  await page.route('**/host', (route) =>
    route.fulfill({
      contentType: 'text/html',
      body: '<iframe src="/sims/quorum-calculator/main.html#task=survive&figure=1" width="700" height="600"></iframe>',
    }),
  );
  await page.goto('/host');
  const sim = page.frames()[1]!;
  await untilReady(sim);
  await expect(sim.locator('.verdict')).toHaveText(story.story_solved);
  await sim.evaluate(() => dispatchEvent(new Event('beforeprint')));
  await expect(sim.locator('.paper')).toHaveText(/three crashes.*You choose N, W and R.*N \(.*W \(.*R \(/);
  await other.reload();
  other.once('dialog', (question) => question.accept());
  await Promise.all([sim.waitForNavigation(), other.getByRole('button', { name: site['gallery.clear'] }).click()]);
  await untilReady(sim);
  await expect(sim.locator('.verdict')).toHaveCount(0);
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
  expect(await handIn(page, '#all')).toMatch(/> Third\n.*Why gossip\?\n> Fourth\n/s);
  await page.goto(`${BOOK}/week-4/`);
  await box(page, 'why').fill('Fourth, again');
  expect(await handIn(page)).toContain('Why not broadcast?\n> Fourth, again\n');
});

test("a lesson's Markdown has the answers of its student page, and hands in its own wording", async ({ page }) => {
  await page.goto(RESULTS);
  await page.evaluate(() => {
    localStorage.setItem('microsims-result-answer-quorum-calculator/3', 'To a replaced question');
    localStorage.setItem('microsims-result-answer-quorum-calculator/4', 'From 0.12.0');
  });
  edit = (html) => html.replace('In a few sentences', 'In one word');
  await page.goto(`${BOOK}/sims/quorum-calculator/`);
  await expect(box(page, '4')).toHaveValue('From 0.12.0');
  await expect(box(page, '3-resize')).toBeEmpty();
  await expect(page.locator('a[data-own-run]')).toHaveAttribute('href', /&seed=\d+$/);
  await box(page, '3-resize').fill('Majority');
  await check(page, await handIn(page));
  await expect(page.locator('#checked dt')).toContainText([/^3\. .*In one word/, /^4\. /, /^5\. /]);
  await expect(page.locator('#checked li')).toHaveCount(3);
  await expect(page.locator('#checked dd').first()).toHaveText('Majority');
  expect(await handIn(page, '#all')).toContain('> To a replaced question');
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

test("an embedded sim's My results leads to the page's, and erasing there empties the boxes", async ({ page }) => {
  edit = (html) => html.replace(' figure="1"', '');
  await page.goto(`${BOOK}/week-3/`);
  await box(page, 'why').fill('Ada was here');
  const sim = page.frames()[1]!;
  await sim.waitForURL(/quorum/);
  await untilReady(sim);
  await openDialog(sim, 'results');
  await expect(sim.locator('.report')).toContainText('“Week 3,”');
  await expect(sim.locator('.report textarea')).toHaveCount(0);
  await sim.getByText(report.results_erase).click();
  await Promise.all([
    page.waitForEvent('load'),
    sim.getByRole('button', { name: report.results_erase_confirm }).click(),
  ]);
  await expect(box(page, 'why')).toBeEmpty();
  await box(page, 'fence').fill('Bob was here');
  await untilReady(page.frames()[1]!);
  await openDialog(page.frames()[1]!, 'results');
  await page.frames()[1]!.getByRole('button', { name: report.results_open }).click();
  const text = await copy(page);
  expect([text.includes('Ada was here'), text.includes('Bob was here')]).toEqual([false, true]);
});

test('a question that could lose its answer gets an error instead of a box', async ({ page }) => {
  await page.goto(`${BOOK}/mistakes/`);
  const errors = page.locator('micro-question p:has(b)');
  await expect(errors).toHaveText([/needs an id/, /already has the id “twice”/, /has no text/]);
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
