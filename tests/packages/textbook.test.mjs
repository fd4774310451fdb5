// A book like the textbook, with the printed iframes pasted in, built by MkDocs and read on a phone.

import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { SPECIFIED } from '../../web/package/npm/copy/select.mjs';
import { newSite } from '../site/new-site.mjs';
import { CHAPTER, newTextbook } from '../site/textbook.mjs';
import { pageOf, simIn, SITE } from './browser.mjs';
import { run } from './folders.mjs';

const book = newTextbook();
const report = book.copy('--sims=specified');
const iframes = report.match(/<iframe .*/g);
const unpasted = [...iframes];
const chapter = book.read(CHAPTER).replace(/^#### .*/gm, (heading) => `${heading}\n\n${unpasted.shift()}`);
book.write(CHAPTER, `${chapter}\n${'More text.\n\n'.repeat(30)}`);
book.write('../../mkdocs.yml', `${book.read('../../mkdocs.yml')}${/your nav .*?\n\n(.*?\n)\n/s.exec(report)[1]}`);
book.write('../part/one/two/deep.md', iframes[0]);
const withHeight = (i, attributes) => iframes[i].replace('height="642px"', attributes);
book.write(
  '../index.md',
  [
    withHeight(0, 'height="450px"'),
    withHeight(1, 'height="700"'),
    withHeight(2, 'height="642px" data-height="642"'),
  ].join('\n\n'),
);
run('mkdocs', ['build', '--quiet', '--strict', '--site-dir', 'server/databases'], { cwd: book.cwd });

const PHONE = {
  viewport: { width: 390, height: 664 },
  screen: { width: 390, height: 844 },
  isMobile: true,
  hasTouch: true,
};
const [page, phone] = await Promise.all([{}, PHONE].map((device) => pageOf(join(book.cwd, 'server'), '', device)));

async function scrollTo(reader, id) {
  await reader.locator(`iframe[src*="${id}"]`).scrollIntoViewIfNeeded();
  return simIn(reader, id);
}

/** Waits until the whole sim fits on the screen, below the book's header. */
const fitsWindow = (sim) =>
  sim.waitForFunction(() => {
    const room = parent.innerHeight - parent.document.querySelector('.md-header').offsetHeight;
    return innerHeight <= room && document.querySelector('.layout').getBoundingClientRect().bottom <= innerHeight + 1;
  });

test("at any depth, a pasted iframe fits a phone's screen with all of its controls", async () => {
  await phone.goto(`${SITE}/databases/chapters/11-scaling/`);
  for (const id of SPECIFIED) await fitsWindow(await scrollTo(phone, id));
  await phone.goto(`${SITE}/databases/part/one/two/deep/`);
  await fitsWindow(await scrollTo(phone, SPECIFIED[0]));
});

const SMALL_PHONE = { ...PHONE, viewport: { width: 375, height: 553 }, screen: { width: 375, height: 667 } };

/** Waits until the scene and every control lie between the book's header and the bottom of the window. */
const isInView = (sim) =>
  sim.waitForFunction(() => {
    const offset = frameElement.getBoundingClientRect().top + frameElement.clientTop;
    const header = parent.document.querySelector('.md-header').offsetHeight;
    return [...document.querySelectorAll('#canvas, .controls, .dots')]
      .map((part) => part.getBoundingClientRect())
      .every(({ top, bottom }) => offset + top >= header - 1 && offset + bottom <= parent.innerHeight + 1);
  });

for (const device of [{ viewport: { width: 1366, height: 700 } }, SMALL_PHONE]) {
  test(`a jump to a figure's heading shows its scene and its buttons at ${Object.values(device.viewport).join(' × ')}`, async () => {
    const reader = await pageOf(join(book.cwd, 'server'), '', device);
    const open = (id) => reader.goto(`${SITE}/databases/chapters/11-scaling/#diagram-${id}`);
    // The first jump comes before the sims have loaded.
    for (const id of [SPECIFIED[3], ...SPECIFIED]) {
      await open(id);
      await isInView(await simIn(reader, id));
    }
    await reader.close();
  });
}

test('with navigation.indexes, the nav lists all five', async () => {
  await page.goto(`${SITE}/databases/sims/`);
  const listed = await page
    .locator('.md-nav--primary .md-nav__item > a[href]')
    .evaluateAll((all) => all.map(({ href }) => href));
  for (const id of SPECIFIED) assert.ok(listed.includes(`${SITE}/databases/sims/${id}/`), id);
});

test("a frame from the book's tools gets the sim's height and follows the window, but an author's height stays", async () => {
  await page.goto(`${SITE}/databases/`);
  const sims = [];
  for (const id of SPECIFIED.slice(0, 3)) sims.push(await scrollTo(page, id));
  await sims[0].waitForFunction(() => innerHeight === 640);
  await page.setViewportSize({ width: 1000, height: 600 });
  await fitsWindow(sims[0]);
  assert.deepEqual(await Promise.all(sims.slice(1).map((sim) => sim.evaluate(() => innerHeight))), [696, 638]); // inside the book's border
});

test("a lesson is in the book's search, and its link opens an activity's experiment", async () => {
  assert.match(
    book.read('../../server/databases/search/search_index.json'),
    /"sims\/gossip-protocol-spread\/#activities"/,
  );
  const [, query] = /\]\(main\.html(\?[^)]*question=[^)]*)\)/.exec(book.read('gossip-protocol-spread/index.md'));
  await page.goto(`${SITE}/databases/sims/gossip-protocol-spread/main.html${query}`);
  await page.locator('.stage[data-tab=experiments]').waitFor();
});

test("without site_url, a lesson's embed code gets the book's URL when it is read", async () => {
  const other = newSite('docs', 'site_name: A book\ntheme: {name: material, font: false}');
  other.copy('--sims=paxos');
  run('mkdocs', ['build', '--quiet', '--site-dir', 'server/book'], { cwd: other.cwd });
  const reader = await pageOf(join(other.cwd, 'server'));
  await reader.goto(`${SITE}/book/sims/paxos/`);
  await reader.getByText(`${SITE}/book/sims/paxos/main.html`).waitFor();
});
