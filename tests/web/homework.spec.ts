// Homework without a learning platform: a student works through a student page and hands in the results page.

import AxeBuilder from '@axe-core/playwright';
import { expect, type Frame, type Page, test } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import site from '../../shell-html/texts.json';
import stage from '../../sims/stage/texts.json';
import warnings from '../../web/page/api/warnings.texts.json';
import replay from '../../web/page/guide/replay.texts.json';
import manual from '../../web/page/help/manual.texts.json';
import report from '../../web/page/results/results.texts.json';
import texts from '../../web/page/story/story.texts.json';
import { checkHandIns } from './hand-ins';
import { advance, button, FRAME, openDialog, openHost, openPlain, openRecap, settle, state, untilReady } from './sim';
import { ROOT } from './site';

const STUDENTS = '/sims/quorum-calculator/students.html';
const RESULTS = '/sims/shared/results.html';

test.use({ viewport: { width: 1280, height: 800 } });

const row = (page: Page) => page.locator('tbody tr');
const nextButton = (page: Page) => page.getByRole('button', { name: stage.story_next.replace('{title}', '').trim() });
const replays = (page: Page) => page.locator('.replays a, #tasks a');

const verdict = (page: Page | Frame) => page.locator('.verdict');

/** Returns a function that presses Copy as text, and returns what was copied. */
async function watchClipboard(page: Page): Promise<(where: Page | Frame) => Promise<string>> {
  await page.addInitScript(() => (navigator.clipboard.writeText = async (copied) => void Object.assign(window, { copied })));
  return async (where) => {
    await where.getByRole('button', { name: report.results_copy }).click();
    await expect(where.locator('[aria-live]').getByText(report.results_copied)).toBeVisible();
    return where.evaluate('copied');
  };
}

/** Solves “Survive three crashes” in the text-only view, with the keyboard. */
async function solveSurvive(sim: Page | Frame): Promise<void> {
  for (const [id, value] of Object.entries({ n: 7, w: 4, r: 4 })) await sim.locator(`[data-id=${id}] input:visible`).fill(`${value}`, { timeout: 10_000 });
  await sim.getByRole('button', { name: texts.story_attack }).press('Enter');
  await advance(sim, 60);
  await expect(verdict(sim)).toHaveText(texts.story_solved);
}

async function stepThroughReplay(page: Page): Promise<void> {
  await button(page, replay.replay_next).waitFor();
  while (await button(page, replay.replay_next).count()) await button(page, replay.replay_next).press('Enter');
  await expect(verdict(page)).toHaveText(texts.story_solved);
}

/** Follows one of the student page's links, and returns the frame in which it opens. */
async function follow(page: Page, selector: string): Promise<Frame> {
  await Promise.all([page.waitForEvent('framenavigated'), page.locator(selector).click()]);
  const sim = page.frame('sim')!;
  await sim.waitForLoadState();
  await untilReady(sim);
  return sim;
}

async function openStudentPage(page: Page): Promise<void> {
  await page.goto(STUDENTS);
  await untilReady(page.frame('sim')!);
}

/** Solves “Fool the guarantee” with other moves than the stored solution's. */
async function solveResize(sim: Page | Frame): Promise<void> {
  await sim.evaluate(() => {
    microsim.set('w', 5);
    microsim.set('r', 1);
    microsim.press('ask-5');
    microsim.advance(10);
  });
  await settle(sim);
}

test('a student hands in moves and written answers as one text, and a teacher replays the moves', async ({ page, browser }) => {
  const copy = await watchClipboard(page);
  const answer = '<img src=x> **2f + 1** &amp;\n- Survive three crashes: =1+1';
  await openStudentPage(page);
  await solveResize(await follow(page, 'a[href$="task=resize"]'));
  await expect(page.locator('[data-puzzle=resize]')).toHaveText(site['lesson.script.solved']);
  await expect(page.locator('[data-puzzle=survive]')).toBeEmpty();
  await expect(page.getByText(report.results_embedded)).toBeHidden();
  await expect(page.locator('.task textarea')).toHaveCount(3);
  await page.locator('#questions summary').click();
  await page.locator('#questions textarea').last().fill('Last');
  await page.getByLabel(report.results_answer).first().fill(answer);
  await page.reload();
  await expect(page.getByLabel(report.results_answer).first()).toHaveValue(answer);

  await page.getByRole('link', { name: site['results.title'] }).click();
  await expect(page.locator('#tasks li')).toHaveClass(['open', 'open', 'done', 'open', 'done', 'open', 'open', 'done']);
  expect(await page.locator('#tasks .done dd').allInnerTexts()).toEqual([answer, 'Last']);
  await expect(page.locator('#tasks dt').first()).toHaveText(/^3\. .*“Fool the guarantee”.*stale read\?$/);
  await expect(page.getByText(report.results_practice)).toBeVisible();
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
  await copy(page);
  await expect(page.locator('#copied')).toHaveText(report.results_copied_nameless);
  await page.getByLabel(site['sheet.name']).fill('Ada <L>');
  const text = await copy(page);
  await expect(page.locator('#copied')).toHaveText(report.results_copied);
  const url = (await replays(page).getAttribute('href'))!;
  for (const part of ['Ada <L>', `: ${url}\n`, `stale read?\n> ${answer.replace('\n', '\n> ')}\n`, report.results_practice]) expect(text).toContain(part);

  const teacher = await browser.newPage();
  await teacher.goto(url);
  await untilReady(teacher);
  await expect(verdict(teacher)).toHaveText(texts.story_solved, { timeout: 30_000 });
  expect(await state(teacher)).toMatchObject({ w: 5, r: 1, lastRead: { stale: true } });
  await teacher.goto(new URL(`${RESULTS}#check`, url).href);
  await checkHandIns(teacher, text.replaceAll('\n', '   '));
  await expect(teacher.locator('#checked .solved a')).toHaveAttribute('href', `../quorum-calculator/main.html${new URL(url).hash}`);
  await expect(teacher.locator('#checked bdi')).toHaveText('Ada <L>');
  expect(await teacher.locator('#checked dd:not(.unanswered)').allInnerTexts()).toEqual([answer, 'Last']);
  await expect(teacher.locator('#checked .unsaved')).toHaveCount(0);
  await teacher.goto(new URL(RESULTS, url).href);
  await expect(teacher.locator('#total'), 'watching and checking earn nothing').toHaveText(report.results_nothing);
  await teacher.close();
});

test('a puzzle whose solution was shown counts only once it is solved, even after a reload, and is marked', async ({ page, context }) => {
  await page.goto('/sims/quorum-calculator/main.html?task=resize');
  await untilReady(page);
  const solution = page.getByRole('button', { name: stage.task_show_solution });
  while (!(await solution.isVisible())) {
    await page.getByRole('button', { name: stage.task_hint, exact: true }).click();
    await settle(page);
  }
  await solution.click();
  await advance(page, 60);
  await settle(page);
  const results = await context.newPage();
  await results.goto(RESULTS);
  await expect(results.locator('#total')).toHaveText(report.results_nothing);

  await page.reload();
  await untilReady(page);
  await solveResize(page);
  await expect(replays(results)).toHaveText(/\*$/);
  await expect(results.locator('#footnote')).toContainText(report.results_shown);
});

test("work in another site's frame is handed in from there, and the replay of a design shows each move", async ({ page, browser }) => {
  const copy = await watchClipboard(page);
  const frame = await openHost(page, FRAME.replace('main.html', 'main.html#score=puzzles&task=survive&renderer=none'));
  await solveSurvive(frame);
  await openDialog(frame, 'share');
  await expect(frame.getByRole('link', { name: manual.open_full }).last()).toHaveAccessibleDescription(manual.new_tab);
  await page.keyboard.press('Escape');
  await openRecap(frame);
  await frame.getByRole('button', { name: texts.recap_results }).click();
  await frame.getByLabel(report.results_name).fill('Ada');
  await frame.getByLabel(report.results_written).fill('N = 2f + 1');
  await expect(frame.getByText(report.results_embedded)).toBeVisible();
  const text = await copy(frame);
  expect(text).toMatch(/Ada.*0 of 5 steps, 1 of 3 puzzles.*\n> N = 2f \+ 1\n.*0MSEND$/s);
  expect((await new AxeBuilder({ page }).include(['iframe', '#help']).analyze()).violations).toEqual([]);

  const teacher = await browser.newPage();
  await teacher.goto(`${/http\S+/.exec(text)![0]}&paused=1`);
  await expect(button(teacher, replay.replay_play)).toBeVisible();
  expect(await state(teacher)).not.toMatchObject({ n: 7 });
  await button(teacher, replay.replay_next).press('Enter');
  expect(await state(teacher)).toMatchObject({ n: 7 });
  expect(await state(teacher)).not.toMatchObject({ w: 4 });
  await stepThroughReplay(teacher);
  await button(teacher, replay.replay_again).press('Enter');
  await expect(button(teacher, replay.replay_pause)).toBeVisible();
  await teacher.close();

  await frame.getByText(report.results_erase).click();
  await Promise.all([page.waitForEvent('framenavigated'), frame.getByRole('button', { name: report.results_erase_confirm }).click()]);
  await frame.waitForLoadState();
  await untilReady(frame);
  await openDialog(frame, 'results');
  expect(await copy(frame)).not.toMatch(/Ada|http|2f/);
});

test('a browser that stores nothing says so, and the work can still be handed in', async ({ page }) => {
  const copy = await watchClipboard(page);
  await page.context().addInitScript(() => Object.defineProperty(window, 'localStorage', { get: () => JSON.parse('refused') }));
  await openPlain(page, '#task=survive&renderer=none');
  await solveSurvive(page);
  await openDialog(page, 'results');
  await expect(page.getByText(report.results_unsaved)).toBeVisible();
  expect(await copy(page)).toMatch(/1 of 3 puzzles\n.*task=survive/);
  await page.goto(STUDENTS);
  await page.getByLabel(report.results_answer).first().fill('Seven');
  await expect(page.getByText(report.results_unsaved)).toBeInViewport();

  // The student page and its sim hand in together, also after the sim has loaded another task.
  const task = page.locator('a[href*="task=survive"]');
  await task.evaluate((link: HTMLAnchorElement) => (link.search = '?task=survive&renderer=none'));
  const sim = await follow(page, 'a[href*="task=survive"]');
  await sim.evaluate(() => Object.entries({ n: 7, w: 4, r: 4 }).forEach(([id, value]) => microsim.set(id, value)));
  await sim.getByRole('button', { name: texts.story_attack }).click();
  await advance(sim, 60);
  await expect(sim.locator('#sentence')).toContainText(texts.story_unsaved);
  await follow(page, 'a[href$="task=resize"]');
  const [results] = await Promise.all([page.context().waitForEvent('page'), page.locator('.actions .primary').click()]);
  await expect(results.locator('#tasks .done')).toHaveText([/Survive three crashes/, /Seven$/]);
});

test('in a frame that can store nothing, work survives the worksheet, Back and a reload', async ({ page }) => {
  await page.addInitScript(() => {
    for (const name of ['localStorage', 'sessionStorage']) Object.defineProperty(window, name, { get: () => JSON.parse('refused') });
  });
  await page.goto(RESULTS);
  const src = new URL(STUDENTS, page.url()).href;
  const host = src.replace('127.0.0.1', 'localhost');
  await page.route(host, (route) => route.fulfill({ contentType: 'text/html', body: `<iframe name="course" src="${src}" width="1200" height="760"></iframe>` }));
  await page.goto(host);
  const students = page.frame('course')!;
  const box = students.getByLabel(report.results_answer).first();
  await expect(students.getByText(report.results_embedded)).toBeVisible();
  await box.fill('Seven');
  await untilReady(page.frame('sim')!);
  await page.frame('sim')!.locator('[data-task=resize]').dispatchEvent('click');
  await solveResize(page.frame('sim')!);
  const expectWork = async () => {
    await expect(students.locator('[data-puzzle=resize]')).toHaveText(site['lesson.script.solved']);
    await expect(box).toHaveValue('Seven');
    expect(await students.evaluate(() => window.name)).toBe('course');
  };
  await expectWork();
  const backLink = students.locator('.top > a');
  for (const goBack of [() => students.evaluate(() => history.back()), () => backLink.click()]) {
    await students.locator('a[href="sheet.html"]').click();
    await backLink.waitFor();
    await goBack();
    await expectWork();
  }
  await Promise.all([students.waitForNavigation(), students.evaluate(() => location.reload())]);
  await expectWork();
  await students.locator('.actions .primary').click();
  await expect(students.locator('#tasks .done')).toHaveCount(2);
  await students.evaluate(() => history.back());
  await expectWork();
});

test("a sim's My results in two tabs has one name and one answer", async ({ page, context }) => {
  const tabs = [page, await context.newPage()];
  for (const tab of tabs) {
    await openPlain(tab, '#renderer=none');
    await openDialog(tab, 'results');
  }
  for (const label of [report.results_name, report.results_written]) {
    await tabs[0]!.getByLabel(label).fill('First');
    await expect(tabs[1]!.getByLabel(label)).toHaveValue('First');
  }
});

test('a replay link that is cut short says so', async ({ page }) => {
  await openPlain(page, '#play=1&n=3&w=2&r=2&write-anyway=tr');
  await expect(page.locator('.notice p')).toHaveText(warnings.cut_short);
});

test('a puzzle that was solved in another browser looks solved on a scored page, and in its results', async ({ page }) => {
  await openPlain(page, '?score=puzzles&progress=1_resize.o_write.d_resize.dsc');
  await expect(page.getByText(texts.story_name_solved.replace('{name}', '')).filter({ visible: true })).toHaveCount(1);
  await openDialog(page, 'results');
  await expect(page.locator('.report .earned')).toHaveCount(1);
});

test('the student page leaves out the Why of the puzzle that it asks about', async ({ page }) => {
  await page.goto(STUDENTS);
  const query = '?task=resize&renderer=none';
  await page.locator('a[href$="task=resize"]').evaluate((link: HTMLAnchorElement, query) => (link.search = query), query);
  const solve = async (sim: Page | Frame) => {
    await solveResize(sim);
    await expect(verdict(sim)).toHaveText(texts.story_solved);
    return sim.locator('.why').isVisible();
  };
  expect(await solve(await follow(page, `a[href$="${query}"]`))).toBe(false);
  await openPlain(page, query);
  expect(await solve(page)).toBe(true);
});

test("finishing a link's attempt says that it earns nothing", async ({ page }) => {
  await openPlain(page, '?task=resize');
  await page.goto(await page.evaluate(() => (microsim.set('w', 5), microsim.link('moment'))));
  await untilReady(page);
  await solveResize(page);
  await expect(page.locator('#sentence')).toContainText(texts.story_from_link);
});

test("the replay of Write a Node's challenge opens the student's program for the teacher to test", { tag: '@thorough' }, async ({ page, browser }) => {
  await openPlain(page, '?task=challenge', '/sims/write-a-node/main.html');
  const program = `${readFileSync(join(ROOT, 'web/node/programs/counter.solution.js'), 'utf8')}// mine`;
  await page.evaluate((program) => (microsim.program(program), microsim.press('find'), microsim.advance(200)), program);
  await expect(verdict(page)).toHaveText(texts.story_solved);
  await page.goto(RESULTS);
  await expect(page.locator('#answers dd'), 'the replay has the program').toHaveCount(0);
  const teacher = await browser.newPage();
  await teacher.goto((await replays(page).getAttribute('href'))!);
  await untilReady(teacher);
  expect(await teacher.evaluate(() => [microsim.program(), microsim.story().steps.at(-1)!.done])).toEqual([program, false]);
  await teacher.evaluate(() => (microsim.press('run'), microsim.advance(200), microsim.press('find'), microsim.advance(200)));
  await expect(teacher.locator('#sentence')).toContainText(/^Solved! No bug turned up/); // in the Simulation view
  await teacher.close();
});

test("watching a replay doesn't solve the puzzle, even one that starts from an empty run", async ({ page }) => {
  const solve = () =>
    page.evaluate(() => {
      for (const transaction of [1, 2, 2, 2, 1, 1]) {
        microsim.press(`step-${transaction}`);
        microsim.advance(1);
      }
    });
  await page.goto('/sims/isolation-levels/main.html?task=quiet');
  await untilReady(page);
  await solve();
  await expect(nextButton(page)).toBeVisible();
  await page.goto(RESULTS);
  const url = (await replays(page).getAttribute('href'))!;
  await page.evaluate(() => localStorage.clear());
  await page.goto(url);
  await stepThroughReplay(page);
  await button(page, replay.replay_close).click();
  await expect(nextButton(page)).toBeVisible();
  await page.goto(RESULTS);
  await expect(page.locator('#total')).toHaveText(report.results_nothing);
});

test('progress from before replays were saved is listed without links', async ({ page }) => {
  await page.addInitScript(() => {
    localStorage.setItem('microsims-finished', 'quorum-calculator/write quorum-calculator/read quorum-calculator/gone');
    localStorage.setItem('microsims-solved', 'quorum-calculator/survive');
  });
  await page.goto(RESULTS);
  await expect(row(page).locator('td')).toHaveText(['2 of 5', '1 of 3', /no replay/]);
  await expect(replays(page)).toHaveCount(0);
});

test('a finished course prints on one page in every language, with its links', async ({ page }) => {
  await page.goto(RESULTS);
  await page.evaluate(() => {
    for (const { id, puzzles } of JSON.parse(document.getElementById('outlines')!.textContent!))
      for (const puzzle of puzzles)
        for (const kind of ['replay', 'shown']) localStorage.setItem(`microsims-result-${kind}-${id}/${puzzle.id}`, `task=${puzzle.id}`);
  });
  for (const suffix of ['', '.de', '.es', '.zh']) {
    await page.goto(RESULTS.replace('.html', `${suffix}.html`));
    expect(await replays(page).count()).toBeGreaterThan(40);
    for (const format of ['A4', 'Letter']) {
      const pdf = (await page.pdf({ format })).toString('latin1');
      expect(pdf.match(/\/Type \/Page\b/g), `${suffix} ${format}`).toHaveLength(1);
      expect(pdf).toContain('quorum-calculator/main.html#play=1&task=resize');
    }
  }
  await page.setViewportSize({ width: 320, height: 600 });
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
});

test('an activity that pools results gives each student different reads', async ({ page }) => {
  const reads = async () => {
    await openStudentPage(page);
    const sim = await follow(page, 'a[data-own-run]');
    return sim.evaluate(() =>
      Array.from({ length: 10 }, () => {
        microsim.press('simulate-read');
        microsim.advance(4);
        return (microsim.state().nodes as { read: boolean }[]).map(({ read }) => read);
      }),
    );
  };
  expect(await reads()).not.toEqual(await reads());
});

test('a student who comes back continues the story', async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem('microsims-finished', 'quorum-calculator/write'));
  await page.goto(STUDENTS);
  await expect(page.locator('a[target=sim]').first()).toHaveAttribute('href', /\?task=read$/);
  await page.goto(STUDENTS.replace('.html', '.es.html'));
  await expect(page.locator('a[target=sim]').first()).toHaveAttribute('href', /\?task=read&lang=es$/);
});

test('the front page and the results page count the same puzzles', async ({ page }) => {
  await page.goto(RESULTS);
  const total = await page.evaluate(
    () => JSON.parse(document.getElementById('outlines')!.textContent!).flatMap(({ puzzles }: { puzzles: { isBonus?: true }[] }) => puzzles.filter(({ isBonus }) => !isBonus)).length,
  );
  await page.goto('/');
  await expect(page.locator('#tally')).toHaveText(new RegExp(`^0 of ${total} `));
});

test("the results page keeps the student's name, even when the progress is cleared", async ({ page }) => {
  const name = page.getByLabel(site['sheet.name']);
  await page.goto(RESULTS);
  await name.fill('Sam');
  await page.evaluate(() => localStorage.setItem('microsims-finished', 'quorum-calculator/write'));
  await page.goto(RESULTS);
  await expect(name).toHaveValue('Sam');
  await page.goto('/');
  page.once('dialog', (question) => question.accept());
  await page.locator('#played button').click();
  await page.goto(RESULTS);
  await expect(name).toHaveValue('Sam');
});
