// Tests Write a Node through its UI. Verdicts are covered by tests/site/programs.test.mjs.

import AxeBuilder from '@axe-core/playwright';
import { expect, test, type Page } from './shared-tab';
import { execFileSync } from 'node:child_process';
import { resolve } from 'node:path';
import { button, chooseBy, FRAME, openDialog, openHost, openPlain, openTask, QUORUM, simPage, untilReady } from './sim';
import { fill, sentence } from '../sentence.mjs';
import editorTexts from '../../web/node/texts.json';
import programTexts from '../../web/node/programs.texts.json';
import texts from '../../sims/write_a_node/texts.json';

interface State {
  running: boolean;
  program: string;
  solved: object | null;
  search: { tried: number } | null;
  verdict: { ok: boolean; kind: string; words: string; seed: number } | null;
}

const { open, state } = simPage<State>('write-a-node');
const openStory = (page: Page) => openPlain(page, '', '/sims/write-a-node/main.html');
const editor = (page: Page) => page.getByRole('textbox', { name: 'Program' });
const program = (page: Page) => page.evaluate(() => microsim.program());
const verdict = async (page: Page) => (await state(page)).verdict;
const tab = (page: Page, name: keyof typeof editorTexts) => page.getByRole('tab', { name: editorTexts[name] });
const SEARCH = { timeout: 100_000 }; // a search takes as long as the processor needs

async function typeAtEnd(page: Page, text: string): Promise<void> {
  await editor(page).press('Control+End');
  await page.keyboard.type(text);
}

const draftRows = (page: Page) => page.getByRole('dialog', { name: editorTexts.drafts }).getByRole('listitem');

async function reload(page: Page): Promise<void> {
  await page.reload();
  await untilReady(page);
}

let pageErrors: string[];
test.beforeEach(({ page }) => {
  pageErrors = [];
  page.on('pageerror', (error) => pageErrors.push(error.message));
  page.on('console', (message) => message.type() === 'error' && pageErrors.push(message.text()));
});
test.afterEach(() => expect(pageErrors).toEqual([]));

test('no pass stands beside an edited program, and a failure says that it is older', async ({ page }) => {
  const outdated = page.getByText(editorTexts.beforeYourEdit);
  await open(page, '?challenge=echo');
  await button(page, texts.find).click();
  await expect.poll(async () => (await state(page)).solved, SEARCH).not.toBeNull();
  await typeAtEnd(page, ' ');
  expect(await state(page)).toMatchObject({ solved: null, verdict: null });

  await typeAtEnd(page, '}');
  await button(page, texts.run).click();
  expect(await verdict(page)).toMatchObject({ ok: false });
  await expect(outdated).toBeHidden();
  await typeAtEnd(page, ' ');
  await expect(outdated).toBeVisible();
  await page.keyboard.press('Backspace');
  await expect(outdated).toBeHidden();
});

test('an edit and Stop each end a search and say so, and a script’s pause() doesn’t', async ({ page }) => {
  await open(page, '?challenge=raft&program=solution');
  await button(page, texts.find).click();
  await page.evaluate(() => microsim.pause());
  expect(await state(page)).toMatchObject({ running: true });
  await button(page, editorTexts.stop).click();
  await expect(page.getByText(editorTexts.searchStopped)).toBeVisible();

  await button(page, texts.find).click();
  await typeAtEnd(page, ' ');
  expect(await state(page)).toMatchObject({ running: false, solved: null });
  await expect(page.getByText(editorTexts.stoppedByEdit)).toBeVisible();
});

test('the starter program passes a run, a search breaks it, and the hint’s change solves it', async ({ page }) => {
  test.slow();
  await open(page);
  await button(page, texts.run).click();
  expect(await verdict(page)).toMatchObject({ ok: true });
  await button(page, texts.find).click();
  await expect.poll(() => verdict(page), SEARCH).toMatchObject({ kind: 'duplicate-id' });
  const broken = (await verdict(page))!;
  await expect(page.locator('#sentence')).toContainText(broken.words, SEARCH);

  await tab(page, 'tab.hints').click();
  for (let i = 0; i < 2; i++) await button(page, editorTexts.nextHint).click();
  await expect(page.locator('#notes li').last()).toBeFocused();
  await expect(page.locator('#notes')).toContainText('node.disk.last ??= 0');
  await tab(page, 'tab.program').click();
  // Avoid fill(), which types before CodeMirror has noticed the selection. No real user is that fast.
  await editor(page).press('ControlOrMeta+a');
  await page.keyboard.insertText((await program(page)).replaceAll('node.show({ last });', '').replaceAll(/(let )?last/g, 'node.disk.last').replace(' = 0', ' ??= 0'));
  await expect(page.locator('#sentence')).toContainText(broken.words);
  await page.keyboard.press('Control+Enter');
  expect(await verdict(page)).toMatchObject({ ok: true, seed: broken.seed });
  await expect(page.locator('#canvas')).toBeVisible();
  await button(page, texts.find).click();
  await expect(page.locator('#sentence')).toContainText(sentence(texts.solved), SEARCH);
  await button(page, 'Next Challenge').click();
  await expect(editor(page)).toContainText('gossip');
  await expect(button(page, texts.run)).toBeFocused();
  await expect(button(page, 'Next Challenge')).toBeHidden();
});

test('the line of an error is marked until it is edited, and the output can be read', async ({ page }) => {
  await open(page, '?challenge=echo');
  await typeAtEnd(page, 'console.log("I am", node.id);\nnobody();');
  await page.keyboard.press('Control+Enter');
  await expect(page.locator('.cm-line.wrong')).toHaveText('nobody();');
  await expect(page.locator('#sentence')).toContainText(sentence(texts.error_in_line, { line: 8 }), SEARCH);
  await tab(page, 'tab.output').click();
  await expect(page.locator('.events li').first()).toContainText('I am n1');
  await tab(page, 'tab.program').click();
  await typeAtEnd(page, ' ');
  await expect(page.locator('.cm-line.wrong')).toHaveCount(0);
});

test('the keyboard passes through the editor, and a question mark is typed there', async ({ page }) => {
  await open(page);
  const before = await program(page);
  await tab(page, 'tab.program').focus();
  await page.keyboard.press('Tab');
  await expect(editor(page)).toBeFocused();
  await typeAtEnd(page, '// why?');
  await page.keyboard.press('Tab');
  await expect(editor(page)).not.toBeFocused();
  await expect(page.getByRole('dialog')).toBeHidden();
  expect(await program(page)).toBe(`${before}// why?`);
});

test('what was typed survives another challenge, the solution, Start Over and a reload', async ({ page }) => {
  await open(page);
  const first = await program(page);
  await typeAtEnd(page, '// mine');
  await chooseBy(page, 'mouse', 'challenge', 'counter');
  await expect(editor(page)).toContainText('delta');
  await chooseBy(page, 'mouse', 'challenge', 'unique-ids');
  await expect(editor(page)).toContainText('// mine');

  await button(page, 'Start Over').click();
  expect(await program(page)).toBe(first);
  await button(page, 'Undo').click();
  await tab(page, 'tab.hints').click();
  await expect(page.locator('#notes pre')).toHaveCount(0);
  await button(page, editorTexts.showSolution).click();
  await button(page, editorTexts.useSolution).click();
  await typeAtEnd(page, '// more');
  await reload(page);
  expect(await program(page)).toMatch(/node\.disk.*\/\/ more$/s);
  await button(page, 'Undo').click();
  expect(await program(page)).toBe(`${first}// mine`);
});

test('a link carries the program, says so, waits for Run, and keeps the reader’s own', async ({ page }) => {
  await open(page, '?restart=true');
  const theirs = `${await program(page)}// 100% + “größer” & #1?\n`;
  const link = await page.evaluate((text) => (microsim.program(text), microsim.press('run'), microsim.advance(2), microsim.link('moment')), theirs);
  const wanted = await verdict(page);
  await typeAtEnd(page, '// mine');

  await page.goto(`${link}).`);
  await untilReady(page);
  expect(await program(page)).toBe(theirs);
  expect(await state(page)).toMatchObject({ program: 'link', verdict: null });
  await expect(page.locator('#sentence')).toContainText(texts.came_with_link);
  await button(page, texts.run).click();
  expect(await verdict(page)).toEqual(wanted);
  await tab(page, 'tab.program').click();
  await button(page, 'Undo').click();
  expect(await program(page)).toBe(`${theirs}// mine`);

  await page.goto(link.replace(/(program=.{40}).*/, '$1'));
  await expect(page.locator('.notice')).toContainText(editorTexts.linkIsDamaged);
});

test('Redo and the list of drafts bring back what Undo replaced, by keyboard', async ({ page }) => {
  await open(page);
  const starter = await program(page);
  await typeAtEnd(page, '// Monday');
  await button(page, editorTexts.startOver).click();
  await typeAtEnd(page, '// Tuesday');
  await reload(page);
  await button(page, editorTexts.undo).click();
  await button(page, editorTexts.redo).click();
  expect(await program(page)).toBe(`${starter}// Tuesday`);
  await button(page, editorTexts.undo).click();
  await reload(page);
  expect(await program(page)).toBe(`${starter}// Monday`);

  await button(page, editorTexts.drafts).press('Enter');
  await expect(draftRows(page)).toHaveText([/Tuesday/, new RegExp(`Monday${editorTexts.draftIsOpen}`)]);
  expect((await new AxeBuilder({ page }).setLegacyMode().analyze()).violations).toEqual([]);
  for (const key of ['Tab', 'Tab', 'Enter']) await page.keyboard.press(key);
  expect(await program(page)).toBe(`${starter}// Tuesday`);
  await expect(button(page, editorTexts.drafts)).toBeFocused();

  await page.keyboard.press('Enter');
  await button(page, editorTexts.deleteDraft).press('Enter');
  await expect(button(page, editorTexts.keepDraft)).toBeFocused();
  await page.keyboard.press('Enter');
  await button(page, editorTexts.deleteDraft).dblclick();
  await expect(draftRows(page)).toHaveCount(2);
  await button(page, editorTexts.confirmDelete).press('Enter');
  await expect(draftRows(page)).toHaveText([/Tuesday/]);
});

test('pasting a similar program over a short one leaves a draft of it', async ({ page }) => {
  await open(page);
  for (const name of ['first', 'second']) {
    await editor(page).press('Control+a');
    await editor(page).evaluate((content, text) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', text);
      content.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
    }, `node.on('generate', (m) => node.reply(m, { type: 'generate_ok', id: '${name}' + Math.random() }));`);
  }
  await button(page, editorTexts.drafts).click();
  await expect(draftRows(page)).toContainText(['second', 'first']);
});

test("on the student page, the editor has the window's height", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.goto('/sims/write-a-node/students.html');
  await untilReady(page.frame('sim')!);
  await expect(page.locator('iframe')).toBeInViewport({ ratio: 1 });
  expect((await page.frame('sim')!.locator('.editor').boundingBox())!.height).toBeGreaterThan(450);
});

test('two tabs keep their own programs, and each can open the other’s', async ({ page, context }) => {
  await open(page);
  await typeAtEnd(page, '// first');
  const other = await context.newPage();
  await open(other);
  await typeAtEnd(other, ' and second');
  await other.close();
  await expect(page.locator('.status')).toHaveText(editorTexts.draftFromOtherTab);
  await reload(page);
  expect(await program(page)).toMatch(/first$/);
  await typeAtEnd(page, ' ');
  await button(page, editorTexts.drafts).click();
  await button(page, editorTexts.openDraft).click();
  expect(await program(page)).toMatch(/first and second$/);
});

test('a reload shows the same challenge and program, also after a change of language', async ({ page }) => {
  await open(page, '?program=solution');
  await chooseBy(page, 'mouse', 'challenge', 'counter');
  await typeAtEnd(page, '// before');
  await reload(page);
  expect(await state(page)).toMatchObject({ challenge: 'counter', program: 'own' });

  await openDialog(page, 'language');
  await Promise.all([page.waitForEvent('load'), page.locator('select:has([value=de])').selectOption('de')]);
  await untilReady(page);
  expect(await state(page)).toMatchObject({ challenge: 'counter', program: 'own' });
  await page.locator('.cm-content').press('Control+End');
  await page.keyboard.type(' and after');
  await reload(page);
  expect(await program(page)).toMatch(/before and after$/);
  await expect(page.locator('.status')).toBeEmpty();
});

for (const [whose, hostname] of [['the same', '127.0.0.1'], ['another', 'localhost']]) {
  test(`a frame keeps its challenge and program when a host page of ${whose} origin reloads`, async ({ page, baseURL }) => {
    const body = `<iframe src="${baseURL}/sims/write-a-node/main.html" width="680" height="600"></iframe>`;
    await page.route('**/host.html', (route) => route.fulfill({ contentType: 'text/html', body }));
    const frame = async () => {
      const inner = page.frames()[1]!;
      await inner.evaluate(() => microsim.ready);
      return inner;
    };
    await page.goto(`http://${hostname}:${new URL(baseURL!).port}/host.html`);
    await (await frame()).evaluate(() => (microsim.set('challenge', 'echo'), microsim.program('// framed')));
    await page.reload();
    const shown = await (await frame()).evaluate(() => [microsim.state(), microsim.program()]);
    expect(shown).toMatchObject([{ challenge: 'echo' }, '// framed']);
  });
}

test('a failed save is announced until saving works again, and leaving asks first', async ({ page }) => {
  await open(page);
  await page.evaluate(() => {
    for (let size = 1 << 22, i = 0; size >= 1; ) {
      try {
        localStorage.setItem(`filler-${i++}`, 'x'.repeat(size));
      } catch {
        size >>= 1;
      }
    }
  });
  await typeAtEnd(page, '// mine');
  await expect(page.getByRole('alert').filter({ hasText: editorTexts.notSaved })).toBeVisible();
  const asksBeforeLeaving = () => page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })));
  expect(await asksBeforeLeaving()).toBe(true);
  await page.evaluate(() => localStorage.clear());
  await page.keyboard.type('!');
  await expect(page.locator('.save-warning')).toBeEmpty();
  expect(await asksBeforeLeaving()).toBe(false);
});

test('Output formats values as Node does, and says where it was cut', async ({ page }) => {
  await open(page, '?challenge=echo');
  await page.evaluate(() => (microsim.program('for (let i = 0; i < 300; i++) console.log({ i });'), microsim.press('run')));
  await tab(page, 'tab.output').click();
  await expect(page.locator('#trace samp').last()).toHaveText('{ i: 199 }');
  await expect(page.locator('#trace')).toContainText(fill(editorTexts.outputLimit, { count: 200 }));
});

test('in another language the examples have other comments, and are still the examples', async ({ page }) => {
  await open(page, '?lang=long');
  expect(await program(page)).toMatch(/^\/\/ ⟦.*⟧\nlet last = 0;/);
  await page.locator('#hints-tab').click();
  for (let i = 0; i < 2; i++) await page.locator('#notes .solution button').click(); // Reveal the solution, then insert it.
  const link = await page.evaluate(() => (microsim.press('run'), microsim.link('moment')));
  expect(link).toContain('program=solution');

  await open(page, '?lang=en');
  expect(await program(page)).toContain(programTexts['comment.unique-ids.name']);
  expect(await state(page)).toMatchObject({ program: 'solution' });
});

test('a search shows its progress, and can be stopped', async ({ page }) => {
  await open(page, '?program=solution');
  await page.evaluate(() => microsim.program(`${microsim.program()}for (let i = 0; i < 3e5; i++);`));
  await button(page, texts.find).click();
  await expect.poll(() => page.getByRole('progressbar').evaluate((bar: HTMLProgressElement) => bar.value), SEARCH).toBeGreaterThan(1);
  await button(page, 'Stop').click();
  expect(await state(page)).toMatchObject({ running: false, solved: null });
  await expect(button(page, texts.find)).toBeFocused();
});

test('a script can read the verdict of a long run at once', async ({ page }) => {
  await open(page, '?challenge=raft&nodes=25&operations=100&program=solution');
  const after = await page.evaluate(() => {
    microsim.press('run');
    return microsim.state();
  });
  expect(after).toMatchObject({ verdict: { ok: true } });
});

test('a long run is computed in the background, can be stopped, and gets its whole trace', async ({ page }) => {
  await open(page, '?challenge=raft&nodes=25&operations=100&program=solution');
  // The page itself presses Stop, so that the run can't end first.
  const progressLabel = await page.evaluate(async () => {
    document.querySelector<HTMLElement>('[data-id=run] button')!.click();
    const bar = document.querySelector<HTMLElement>('.search')!;
    while (bar.hidden) await new Promise(requestAnimationFrame);
    const label = bar.querySelector('progress')!.ariaLabel;
    bar.querySelector('button')!.click();
    return label;
  });
  expect(progressLabel).toBe(editorTexts.computing);
  expect(await state(page)).toMatchObject({ running: false, verdict: null });
  await button(page, texts.run).click();
  await expect.poll(() => verdict(page), SEARCH).toMatchObject({ ok: true });
  await tab(page, 'tab.trace').click();
  await expect(page.locator('.events > li:last-child')).toHaveClass(/is-verdict/, SEARCH);
});

test('advance() makes 100 runs of a search for each second, and leaves the rest to the page', async ({ page }) => {
  await open(page, '?challenge=echo&program=solution&seeds=80');
  const [first, second] = await page.evaluate(() => {
    microsim.press('find');
    return [1, 0.5].map((seconds) => (microsim.advance(seconds), microsim.state() as State));
  });
  expect(first).toMatchObject({ running: true, search: { tried: 100 } });
  expect(second).toMatchObject({ running: true, search: { tried: 150 } });
  await expect(page.evaluate(() => microsim.advance(-1))).rejects.toThrow(/seconds/);
  await expect(page.evaluate(() => microsim.advance(Number.POSITIVE_INFINITY))).rejects.toThrow(/seconds/);
  await expect.poll(async () => (await state(page)).search!.tried, SEARCH).toBeGreaterThan(150);
  await button(page, 'Stop').click();
  expect(await state(page)).toMatchObject({ running: false, solved: null });
});

test('an endless loop ends with a sentence, and the next program runs', async ({ page }) => {
  await open(page);
  const kinds = await page.evaluate(() => {
    const kindOf = (text: string) => (microsim.program(text), microsim.press('run'), (microsim.state() as State).verdict!.kind);
    return ['for (;;);', '(function f() { f(); })()', "eval('('.repeat(1e5))", microsim.program()].map(kindOf);
  });
  expect(kinds).toEqual(['too-many-steps', 'error', 'error', 'ok']);
});

test('microsim.program() rejects invalid programs, and other sims have none and load none', async ({ page }) => {
  const errorFor = (text: unknown) => page.evaluate((text) => microsim.program(text as string), text).catch((error: Error) => error.message);
  await open(page);
  const before = await program(page);
  expect(await errorFor(7)).toContain('TypeError: A program is a string');
  expect(await errorFor('x'.repeat(20_001))).toContain(`RangeError: ${fill(texts.too_long, { most: '20,000', bytes: '20,001' })}`);
  expect(await program(page)).toBe(before);

  const files: string[] = [];
  page.on('request', (request) => files.push(request.url()));
  await openPlain(page);
  expect(await errorFor('')).toContain('Only Write a Node');
  expect(files.join()).not.toMatch(/workbench|quickjs/);
});

test('Download saves what is in the editor as a node for Maelstrom', async ({ page }, info) => {
  await open(page);
  await typeAtEnd(page, 'last = 41;');
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Download').click()]);
  const file = info.outputPath(download.suggestedFilename());
  await download.saveAs(file);
  const input = [{ type: 'init', msg_id: 1, node_id: 'n0', node_ids: ['n0'] }, { type: 'generate', msg_id: 2 }]
    .map((body) => `${JSON.stringify({ src: 'c1', dest: 'n0', body })}\n`)
    .join('');
  expect(execFileSync(process.execPath, [file], { input, encoding: 'utf8' })).toContain('"id":"n0-42"');
});

test('the terminal judge passes a program that was written here and downloaded', async ({ page }, info) => {
  await open(page, '?challenge=echo');
  await typeAtEnd(page, '// Mine.');
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Download').click()]);
  const file = info.outputPath(download.suggestedFilename());
  await download.saveAs(file);
  const command = resolve(info.config.rootDir, '../../web/package/npm/command.mjs');
  expect(execFileSync(process.execPath, [command, 'judge', '--challenge', 'echo', file], { encoding: 'utf8' })).toMatch(/^PASS/);
});

test('it runs from a disk with no other file, and in a frame that may store nothing', async ({ page }) => {
  const run = () => (microsim.program(`${microsim.program()}// changed`), microsim.press('run'), microsim.state() as State);
  const files: string[] = [];
  page.on('request', (request) => files.push(request.url()));
  const file = `file://${resolve(test.info().config.rootDir, '../../dist/sims/write-a-node/offline.html')}?link-version=2`;
  await openPlain(page, '', file);
  expect(await page.evaluate(run)).toMatchObject({ program: 'own', verdict: { ok: true } });
  await expect(page.locator('.cm-scroller')).toHaveCSS('display', 'flex');
  expect(files.filter((url) => !url.startsWith('data:'))).toEqual([file]);

  const frame = await openHost(page, FRAME.replace(QUORUM, '/sims/write-a-node/main.html?link-version=2').replace('<iframe', '<iframe sandbox="allow-scripts"'));
  expect(await frame.evaluate(run)).toMatchObject({ program: 'own', verdict: { ok: true } });
  await expect(frame.locator('.save-warning')).toHaveText(editorTexts.notSaved);
});

for (const colorScheme of ['light', 'dark'] as const) {
  test(`axe finds nothing in the notes or in a marked line, ${colorScheme}`, async ({ page }) => {
    test.slow();
    await page.emulateMedia({ colorScheme });
    await open(page, '?challenge=register&paused=1');
    await page.evaluate(() => (microsim.program(`console.log(1); nobody('a', 1); // why\n${microsim.program()}`), microsim.press('run')));
    for (const name of ['tab.program', 'tab.task', 'tab.trace', 'tab.output', 'tab.hints', 'showSolution'] as const) {
      await (name === 'showSolution' ? button(page, editorTexts[name]) : tab(page, name)).click();
      expect((await new AxeBuilder({ page }).setLegacyMode().analyze()).violations.map(({ id, nodes }) => `${id}: ${nodes[0]!.html}`), name).toEqual([]);
    }
  });
}

test('the editor closes brackets, completes the members of node and finds text', async ({ page }) => {
  await open(page, '?challenge=echo');
  const before = await program(page);
  await typeAtEnd(page, 'node.sh');
  await page.getByRole('option', { name: editorTexts['complete.show'] }).click();
  await page.keyboard.type('({ a: [1');
  expect(await program(page)).toBe(`${before}node.show({ a: [1]})`);

  await page.keyboard.press('ControlOrMeta+f');
  await page.keyboard.type('NODE.');
  const count = before.split('node.').length;
  await expect(page.locator('.match')).toHaveCount(count);
  await page.keyboard.press('Shift+Enter');
  await expect(page.getByRole('search')).toContainText(fill(editorTexts.matchOf, { index: count, count }));
  await page.keyboard.press('Escape');
  await expect(editor(page)).toBeFocused();
  await expect(page.locator('.match')).toHaveCount(0);
});

test('the story puts its programs in the editor, and its challenge is solved by editing one', async ({ page }) => {
  test.slow();
  await openStory(page);
  await openTask(page, 'challenge');
  await expect(editor(page)).toContainText('total');
  await button(page, texts.find).click();
  await expect(page.locator('.report')).toContainText(texts.title_wrong_sum, SEARCH);
  await tab(page, 'tab.hints').click();
  await button(page, programTexts['counter.piece.repeat']).click();
  await button(page, texts.find).click();
  await expect(page.locator('#sentence')).toContainText('G-Counter', SEARCH);
});

test('a bug hunt opens a trace that can be filtered, followed and rerun without its fault', async ({ page }) => {
  test.slow();
  await open(page, '?challenge=raft&hunt=early-reply&seed=1');
  await button(page, texts.find).click();
  await expect(page.locator('.report')).toContainText(texts.title_not_linearizable, SEARCH);
  const appends = page.locator('.events b', { hasText: /^append$/ });
  await expect(appends.first()).toBeAttached();
  await button(page, 'append').click();
  await expect(appends).toHaveCount(0);

  const request = page.locator('.events .is-request.blamed').first();
  await request.click();
  const ms = Number((await request.locator('time').textContent())!.replace(/\D/g, ''));
  expect(await page.evaluate(() => microsim.now)).toBe(ms / 1000);
  await page.evaluate(() => microsim.seek(microsim.end));
  await expect(page.locator('.events .is-verdict')).toHaveAttribute('aria-selected', 'true');

  await page.locator('.variants button').first().click();
  expect(await verdict(page)).toMatchObject({ ok: true });
  await button(page, editorTexts.backToFailure).click();
  expect(await verdict(page)).toMatchObject({ kind: 'not-linearizable' });
});

test('a failure that a search finds leaves open the tab that the learner chose meanwhile', async ({ page }) => {
  await open(page, '?challenge=broadcast&cut=true');
  await page.evaluate(() => {
    microsim.press('find');
    document.querySelector<HTMLElement>('#hints-tab')!.click();
  });
  await expect(tab(page, 'tab.trace')).toHaveClass(/marked/, SEARCH);
  await expect(tab(page, 'tab.hints')).toHaveAttribute('aria-selected', 'true');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true });

  test('the whole starter program is in view, and gives way to the scene when it runs', async ({ page }) => {
    await openStory(page);
    await expect(page.locator('.cm-line', { hasText: 'generate_ok' })).toBeInViewport({ ratio: 1 });
    await button(page, texts.restart_answer_2).tap();
    await button(page, texts.run).tap();
    await expect(editor(page)).toBeHidden();
  });

  test('a quick edit fixes the program without any scrolling of the page', async ({ page }) => {
    await open(page, '?challenge=broadcast&cut=true');
    await button(page, texts.find).tap();
    await expect.poll(() => verdict(page), SEARCH).toMatchObject({ kind: 'lost-message' });
    await tab(page, 'tab.hints').tap();
    await button(page, programTexts['broadcast.piece.retry']).tap();
    await expect(page.locator('.cm-line.new', { hasText: 'async function tell' })).toHaveCount(1);
    await expect(page.locator('.cm-line.new', { hasText: 'const seen' })).toHaveCount(0);
    await button(page, texts.run).tap();
    expect(await verdict(page)).toMatchObject({ ok: true });
    expect(await page.locator('.page').evaluate((each) => each.scrollHeight)).toBe(664);
  });

  for (const language of ['en', 'de', 'es', 'zh']) {
    test(`each tab has its whole label on one line, and no menu cuts off an option: ${language}`, async ({ page }) => {
      await page.setViewportSize({ width: 320, height: 568 });
      await open(page, `?story=0&lang=${language}`);
      await expect(page.locator('#hints-tab')).toBeVisible();
      const broken = await page.getByRole('tab').evaluateAll((tabs) =>
        tabs.flatMap((each) => {
          const label = document.createRange();
          label.selectNodeContents(each);
          return label.getClientRects().length > 1 || each.scrollWidth > each.clientWidth ? [each.textContent] : [];
        }),
      );
      expect(broken).toEqual([]);

      await page.setViewportSize({ width: 360, height: 640 });
      for (const challenge of ['unique-ids', 'raft']) {
        await page.evaluate((id) => microsim.set('challenge', id), challenge);
        await expect(page.locator('.controls select:visible')).toHaveCount(challenge === 'raft' ? 2 : 1);
        const cutOff = await page.locator('.controls select:visible').evaluateAll((menus) =>
          menus.flatMap((menu) => {
            const { offsetWidth, style } = menu as HTMLSelectElement;
            style.cssText = 'position: fixed; width: max-content; max-width: none';
            const needed = (menu as HTMLElement).offsetWidth;
            style.cssText = '';
            return needed > offsetWidth ? [`${menu.textContent}: ${offsetWidth} of ${needed} px`] : [];
          }),
        );
        expect(cutOff).toEqual([]);
      }
    });
  }
});
