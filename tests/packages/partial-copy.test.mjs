// Plays every sim from a copy that has nothing else, and from its offline page, and fails on any missing file.

import assert from 'node:assert/strict';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { recorded } from '../site/mail.mjs';
import { SIM_IDS } from '../../web/generator/i18n/tables.mjs';
import { pageOf, simIn, SITE } from './browser.mjs';
import { emptyFolder, run } from './folders.mjs';

/** Copies sims into a new site. `faults` collects the page's failed requests and errors. */
async function siteWith(options, html = (printed) => printed.match(/<iframe.*/g).join('')) {
  const folder = emptyFolder();
  const page = await pageOf(folder, html(run('node', ['web/package/npm/command.mjs', 'copy', folder, ...options])));
  const faults = [];
  page.on('response', (response) => response.ok() || faults.push(`${response.status()} ${response.url()}`));
  page.on('requestfailed', (request) => /ABORTED/.test(request.failure().errorText) || faults.push(request.url()));
  page.on('pageerror', ({ message }) => faults.push(message));
  const open = async (path) => {
    await page.goto(`${SITE}/sims/${path}`);
    await page.waitForFunction(() => window.microsim?.ready.then(() => true));
  };
  const checkLinks = async () => {
    for (const href of await page.locator('a[href]').evaluateAll((links) => links.map((link) => link.href))) {
      if (href.startsWith(SITE) && !existsSync(join(folder, new URL(href).pathname))) faults.push(`a link to ${href}`);
    }
  };
  return { page, faults, open, checkLinks, folder };
}

/** Follows the story to its recap, and opens each puzzle on the way. */
async function playStory(page) {
  const pressStoryButton = () =>
    page.evaluate(() => {
      document.querySelector('[data-story-action]')?.click();
      microsim.advance(200);
      return new Promise((drawn) => requestAnimationFrame(() => drawn(microsim.story())));
    });
  let story;
  for (let turn = 0; turn < 400 && !story?.steps.every(({ done }) => done); ++turn) story = await pressStoryButton();
  assert.ok(story.steps.every(({ done }) => done));
  for (const { id } of story.puzzles) {
    await page.locator(`[data-task="${id}"]`).dispatchEvent('click');
    await page.locator(`[data-task="${id}"][aria-current]`).waitFor({ state: 'attached' });
    await pressStoryButton();
  }
  await page.locator('.stops .end').dispatchEvent('click');
  await page.locator('[data-story-recap]').waitFor();
}

/** Opens every dialog of the menu, then Messages and each experiment, and prints the page. */
async function openEverything({ page, checkLinks }) {
  await page.locator('.dots').click();
  const openers = await page.locator('#menu [aria-haspopup=dialog]').all();
  assert.ok(openers.length >= 2);
  for (const opener of openers) {
    await opener.dispatchEvent('click');
    await page.locator('dialog[open]').waitFor();
    await checkLinks();
    await page.keyboard.press('Escape');
  }
  await page.evaluate(async () => {
    const questions = microsim.controls().find(({ id }) => id === 'question')?.options ?? [];
    const hasDiagram = microsim.controls().some(({ id }) => id === 'diagram');
    for (const [id, value] of [...(hasDiagram ? [['diagram', true]] : []), ...questions.map((each) => ['question', each])]) {
      microsim.set(id, value);
      await new Promise(requestAnimationFrame);
    }
    dispatchEvent(new Event('beforeprint'));
  });
  assert.equal(await page.locator('canvas.paper').count(), 1);
}

for (const id of SIM_IDS) {
  test(`${id}: alone in a copy, its story, dialogs and a scenario need no other file`, async () => {
    const site = await siteWith([`--sims=${id}`]);
    const { page, faults, open, checkLinks } = site;
    await open(`${id}/main.html#story=1`);
    await playStory(page);
    await checkLinks();
    await openEverything(site);
    assert.equal(await page.locator('.opens-language').count(), 0);
    const [{ link }] = JSON.parse(await page.locator('#scenarios').textContent());
    await open(`${id}/main.html${link}&play=1`);
    await page.waitForLoadState('networkidle');
    assert.deepEqual(faults, []);
    await page.close();
  });

  test(`${id}: its offline page does the same in another language, with no request`, async () => {
    const site = await siteWith([`--sims=${id}`, '--offline']);
    const { page, faults, open } = site;
    page.on('request', (request) => request.isNavigationRequest() || /^(data|blob):/.test(request.url()) || faults.push(request.url()));
    const tag = ['de', 'es', 'zh'][SIM_IDS.indexOf(id) % 3];
    await open(`${id}/offline.html#story=1&lang=${tag}`);
    assert.equal(await page.locator('html').getAttribute('lang'), tag);
    await playStory(page);
    await openEverything(site);
    assert.deepEqual(faults, []);
    await page.close();
  });
}

test('a copy offers only its own languages, and shows English instead of the others', async () => {
  const { page, faults, open } = await siteWith(['--sims=paxos', '--languages=de', '--lessons']);
  const language = () => page.locator('html').getAttribute('lang');
  await page.addInitScript(() => Object.defineProperty(navigator, 'languages', { value: ['es', 'de'] }));
  await open('paxos/main.html?lang=zh');
  assert.equal(await language(), 'en');
  await open('paxos/main.html');
  assert.equal(await language(), 'de');
  await page.locator('.dots').click();
  await page.locator('.opens-language').click();
  await page.locator('dialog[open]').waitFor();
  assert.deepEqual(await page.locator('dialog[open] option').evaluateAll((all) => all.map(({ value }) => value)), ['en', 'de']);
  await page.goto(`${SITE}/sims/paxos/students.html`, { waitUntil: 'commit' });
  await page.waitForURL(/students\.de\.html/);
  await simIn(page, 'paxos');
  await page.goto(`${SITE}/sims/shared/results.de.html`);
  assert.deepEqual(JSON.parse(await page.locator('#outlines').textContent()).map(({ id }) => id), ['paxos']);
  assert.deepEqual(faults, []);
});

test('an English copy checks a Chinese hand-in, and names the sim that it lacks', async () => {
  const { page, faults } = await siteWith(['--sims=quorum-calculator', '--lessons']);
  await page.goto(`${SITE}/sims/shared/results.html#check`);
  await page.locator('#hand-ins').fill(recorded('zh'));
  await page.locator('#check button').click();
  await page.locator('#checked[aria-busy=false]').waitFor();
  await page.locator('.gradebook th button').click();
  assert.deepEqual(await page.locator('#checked li').evaluateAll((rows) => rows.map((row) => row.className)), ['solved', 'solved', 'unsolved', 'unchecked']);
  assert.match(await page.locator('#checked .unsaved').innerText(), /Paxos/);
  assert.deepEqual(faults, []);
});

test('a recap leads to the next sim only if the copy has it', async () => {
  const { page, open } = await siteWith(['--sims=consistent-hash-ring,sharding-strategies']);
  const linksOf = async (id) => {
    await open(`${id}/main.html#story=1`);
    await page.locator('.stops .end').dispatchEvent('click');
    await page.locator('[data-story-recap]').waitFor();
    return page.locator('.next-up a').count();
  };
  assert.deepEqual([await linksOf('consistent-hash-ring'), await linksOf('sharding-strategies')].sort(), [0, 1]);
});

test("the printed iframes work, and an offline page doesn't try to print another sim", async () => {
  const farBelow = '<div style="height: 20000px"></div><iframe class="microsim" loading="lazy" src="sims/paxos/offline.html"></iframe>';
  const { page, faults } = await siteWith(
    ['--sims=quorum-calculator,paxos', '--offline'],
    (printed) => `<script src="sims/shared/embed.js"></script>${/<iframe.*/.exec(printed)[0].replace('main.html', 'offline.html')}${farBelow}`,
  );
  await page.goto(`${SITE}/test.html`);
  const sim = await simIn(page, 'quorum-calculator');
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  await page.waitForFunction(() => document.querySelector('.sim-on-paper img').naturalWidth);
  assert.equal(await sim.evaluate(() => microsim.state().n), 5);
  assert.deepEqual(faults, []);
});

test("the manual's wording appears in its own language, online and offline", async () => {
  const { page, faults, open, folder } = await siteWith(['--sims=quorum-calculator', '--languages=es', '--offline']);
  const wording = JSON.parse(/```json\n([^`]*)/.exec(readFileSync('docs/mkdocs.md', 'utf8'))[1]);
  wording['es/quorum-calculator'] = { simulate_write: 'Guardar precio' };
  wording['quorum-calculator']['Quorum Calculator'] = 'Our Quorums';
  writeFileSync(join(folder, 'sims/wording.json'), JSON.stringify(wording));
  assert.doesNotMatch(run('node', ['web/package/npm/command.mjs', 'copy', folder]), /Skipped/);
  for (const name of ['main', 'offline']) {
    for (const [tag, label] of [['en', 'Save Price'], ['es', 'Guardar precio']]) {
      await open(`quorum-calculator/${name}.html?lang=${tag}`);
      await page.getByRole('button', { name: label }).click();
      const labels = await page.evaluate(() => microsim.controls().map((control) => control.label));
      assert.ok(labels.includes(label));
      assert.equal(labels.includes('Clear'), tag === 'en');
      assert.equal((await page.title()) === 'Our Quorums', tag === 'en');
      assert.equal(await page.locator('.notice').count(), 0);
    }
  }
  assert.deepEqual(faults, []);
});
