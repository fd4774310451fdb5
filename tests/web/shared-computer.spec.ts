// A student's work in the browser: what keeps it, what erases it, and where it may travel.

import { expect, type Frame, type Page, test } from '@playwright/test';
import site from '../../shell-html/texts.json';
import { ERASED_KEY, PROGRESS, SETTINGS, TAB, WRITING } from '../../web/common/stored';
import report from '../../web/page/results/results.texts.json';
import { openDialog, openPlain, openStory, takeTurn, untilReady } from './sim';

const NODE = '/sims/write-a-node/main.html';
const STUDENTS = '/sims/quorum-calculator/students.html';
const RESULTS = '/sims/shared/results.html';

test.use({ viewport: { width: 1366, height: 700 } });

const stored = (page: Page) => page.evaluate(() => [localStorage, sessionStorage].flatMap(Object.entries));
const program = (page: Page) => page.evaluate(() => microsim.ready.then(() => microsim.program())).catch(() => 'Ada');
const answerBox = (page: Page) => page.getByLabel(report.results_answer).first();

async function writeProgram(page: Page): Promise<void> {
  await openPlain(page, '?story=0', NODE);
  await page.getByRole('textbox', { name: 'Program' }).click();
  await page.keyboard.press('Control+End');
  await page.keyboard.type('// Ada');
}

async function erase(where: Page | Frame): Promise<void> {
  await where.getByText(report.results_erase).click();
  await expect(where.getByText(report.results_erase_question)).toBeVisible();
  await where.getByRole('button', { name: report.results_erase_confirm }).click();
}

test('clearing keeps what a student wrote, and erasing leaves nothing, in any tab', async ({ page, context }) => {
  const [editor, away, lesson] = [await context.newPage(), await context.newPage(), await context.newPage()];
  await writeProgram(editor);
  await away.goto(await editor.evaluate(() => microsim.link('moment')));
  expect(await program(away)).toContain('Ada');
  await away.goto('/sims/shared/licences.html');
  await lesson.goto(STUDENTS);
  await answerBox(lesson).fill('Ada says seven');
  await lesson.evaluate(() =>
    document.body.insertAdjacentHTML('beforeend', '<micro-question id="own">Why?</micro-question>'),
  );
  await lesson.locator('#own textarea').fill('Ada has homework');
  await page.goto(RESULTS);
  await page.getByLabel(site['sheet.name']).first().fill('Ada');
  await page.evaluate(() => localStorage.setItem('microsims-finished', 'quorum-calculator/write'));
  await page.evaluate(() => localStorage.setItem('microsims-result-shown-write-a-node/echo', '1'));
  await page.evaluate(() => localStorage.setItem('microsims-of-someone-else', 'stays'));

  await page.goto('/');
  const clear = page.getByRole('button', { name: site['gallery.clear'] });
  page.once('dialog', (question) => question.dismiss());
  await clear.click();
  await expect(clear).toBeVisible();
  page.once('dialog', (question) => question.accept());
  await clear.click();
  await page.goto(`${RESULTS}#all`);
  await expect(page.locator('#answers dd')).toHaveText(['Ada has homework', 'Ada says seven', /\/\/ Ada$/]);
  await page.locator('#copy').click(); // the first hand-in stores the browser's id
  const listed = [...PROGRESS, ...WRITING, ...SETTINGS, ...TAB];
  const keys = (await stored(editor)).map(([key]) => key);
  expect(keys.filter((key) => !listed.some((start) => key.startsWith(start)))).toEqual(['microsims-of-someone-else']);
  expect(WRITING.filter((start) => !keys.some((key) => key.startsWith(start)))).toEqual([]);
  expect(keys).toContain('microsims-result-shown-write-a-node/echo');

  await erase(page);
  await expect(page.locator('#total')).toHaveText(report.results_nothing);
  await expect(page.locator('#name')).toBeEmpty();
  await expect(answerBox(lesson)).toBeEmpty();
  await away.goBack();
  for (const tab of [editor, away]) {
    await expect.poll(() => program(tab)).not.toContain('Ada');
    expect(tab.url()).not.toContain('program=');
    expect(JSON.stringify(await stored(tab))).not.toContain('Ada');
  }
  expect(await page.evaluate(() => Object.keys(localStorage).sort())).toEqual([
    ERASED_KEY,
    'microsims-of-someone-else',
  ]);

  await answerBox(lesson).fill('Bob says five');
  await expect(page.locator('#answers dd')).toHaveText('Bob says five');
});

test('clearing and erasing reach the other tabs when storage is full', async ({ page, context }) => {
  await context.addInitScript(() => {
    const { setItem } = Storage.prototype;
    Storage.prototype.setItem = function (...entry) {
      if (this === localStorage) throw new DOMException('', 'QuotaExceededError');
      setItem.apply(this, entry);
    };
  });
  const [editor, sim, home] = [await context.newPage(), await context.newPage(), await context.newPage()];
  await writeProgram(editor);
  await openStory(sim);
  await takeTurn(sim);
  await page.goto(RESULTS);
  await expect(page.locator('#total')).toContainText('1');
  await home.goto('/');
  home.once('dialog', (question) => question.accept());
  await home.getByRole('button', { name: site['gallery.clear'] }).click();
  await expect(page.locator('#total')).toHaveText(report.results_nothing);
  const isDone = () => sim.evaluate(() => microsim.ready.then(() => microsim.story().steps[0]!.done)).catch(() => true);
  await expect.poll(isDone).toBe(false);

  expect(await program(editor)).toContain('Ada');
  await erase(page);
  await expect.poll(() => program(editor)).not.toContain('Ada');
});

test("a sim's open results follow the progress in other tabs", async ({ page, context }) => {
  await openPlain(page);
  await openDialog(page, 'results');
  await expect(page.locator('.report li')).not.toHaveCount(0);
  const home = await context.newPage();
  await home.goto('/');
  await home.evaluate(() => localStorage.setItem('microsims-solved', 'quorum-calculator/resize'));
  await expect(page.locator('.report .earned')).toHaveCount(1);
  home.once('dialog', (question) => question.accept());
  await home.reload();
  await home.getByRole('button', { name: site['gallery.clear'] }).click();
  await expect(page.locator('.report .earned')).toHaveCount(0);
});

test('a link has its program after the "#", an old one still opens, and erasing takes it out of the URL', async ({
  page,
}) => {
  await writeProgram(page);
  await openDialog(page, 'share');
  const link = new URL(await page.locator('#link-to-settings').inputValue());
  expect([link.search, link.hash]).toEqual(['', expect.stringContaining('program=')]);
  await page.goto(link.href.replace('#', '?'));
  expect(await program(page)).toContain('Ada');
  expect(await page.evaluate(() => location.search)).toBe('');
  await openDialog(page, 'results');
  await erase(page);
  await expect.poll(() => program(page)).not.toContain('Ada');
  expect(page.url()).not.toContain('program=');
});

test('a double click erases nothing, and neither does Cancel', async ({ page }) => {
  await page.goto(RESULTS);
  await page.locator('#name').fill('Ada');
  await page.getByText(report.results_erase).click();
  await page.getByRole('button', { name: report.results_erase_confirm }).dispatchEvent('click', { detail: 2 });
  await page.getByRole('button', { name: report.results_erase_cancel }).click();
  await expect(page.getByText(report.results_erase_question)).toBeHidden();
  expect(await stored(page)).toEqual([['microsims-result-name', 'Ada']]);
});

test("a program's text is not markup", async ({ page }) => {
  await openPlain(page, '?story=0&challenge=echo', NODE);
  await page.evaluate(() => {
    microsim.program("node.on('echo', () => { throw new Error('[[1,2],[3,4]] **a** <<b:c>>'); });");
    microsim.press('run');
    microsim.advance(60);
  });
  await expect(page.locator('#sentence')).toContainText('[[1,2],[3,4]] **a** <<b:c>>');
});

test('a student page shows its first instruction, keeps its task after a reload, and refuses too long an answer', async ({
  page,
}) => {
  await page.goto(STUDENTS);
  await untilReady(page.frame('sim')!);
  await expect(page.locator('iframe')).toBeInViewport({ ratio: 1 });
  const place = () =>
    page
      .frame('sim')!
      .evaluate(() => microsim.ready.then(() => microsim.progress()))
      .catch(() => '');
  await page.locator('a[href$="task=resize"]').click();
  await expect.poll(place).toMatch(/^1_resize/);
  await page.reload();
  await expect.poll(place).toMatch(/^1_resize/);

  await answerBox(page).fill('Seven');
  await page.keyboard.insertText('x'.repeat(20_000));
  await expect(answerBox(page)).toHaveValue('Seven');
  await expect(answerBox(page)).toHaveJSProperty(
    'validationMessage',
    report.results_too_long.replace('{most}', '20,000'),
  );
});

test('a link that is too long is refused with the limit', async ({ page }) => {
  await openPlain(page, `#w=2&r=${'.'.repeat(200_000)}2`);
  await expect(page.locator('.notice')).toContainText('200000');
});

test('erasing takes a copied hand-in off the clipboard', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto(RESULTS);
  await page.evaluate(() => navigator.clipboard.writeText("Ada's hand-in"));
  // Safari skips a copy without a selection, unless the page cancels "beforecopy".
  await page.evaluate(() => {
    const copy = document.execCommand.bind(document);
    document.execCommand = (command) =>
      !document.body.dispatchEvent(new Event('beforecopy', { bubbles: true, cancelable: true })) && copy(command);
  });
  await Promise.all([page.waitForEvent('load'), erase(page)]);
  expect(await page.evaluate(() => navigator.clipboard.readText())).not.toContain('Ada');
});
