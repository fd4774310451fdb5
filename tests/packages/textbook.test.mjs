// A book like the textbook, with the printed iframes pasted in, built by MkDocs and read on a phone.

import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { SPECIFIED } from '../../web/package/npm/copy/select.mjs';
import { CHAPTER, newTextbook } from '../site/textbook.mjs';
import { pageOf, simIn, SITE } from './browser.mjs';
import { run } from './folders.mjs';

const book = newTextbook();
const iframes = book.copy('--sims=specified').match(/<iframe .*/g);
book.write(CHAPTER, [book.read(CHAPTER), ...iframes].join('\n\n'));
book.write('../part/one/two/deep.md', iframes[0]);
book.write('../index.md', iframes[0].replace('<iframe', '<iframe data-height="642"'));
run('mkdocs', ['build', '--quiet', '--strict', '--site-dir', 'server/databases'], { cwd: book.cwd });

const page = await pageOf(join(book.cwd, 'server'));
const open = (path) => page.goto(`${SITE}/databases/${path}index.html`);

async function scrollTo(id) {
  await page.locator(`iframe[src*="${id}"]`).scrollIntoViewIfNeeded();
  return simIn(page, id);
}

const hidesNothing = (sim) =>
  sim.waitForFunction(() => document.querySelector('.layout').getBoundingClientRect().bottom <= innerHeight + 1);

test('on a phone, each frame in the chapter grows until it hides nothing, and shrinks back in a wider window', async () => {
  await page.setViewportSize({ width: 360, height: 740 });
  await open('chapters/11-scaling/');
  for (const id of SPECIFIED) await hidesNothing(await scrollTo(id));
  await page.setViewportSize({ width: 1200, height: 800 });
  for (const id of SPECIFIED) await (await scrollTo(id)).waitForFunction(() => innerHeight === 642);
});

test('the same iframe works at other depths, and keeps its height if it has a data-height', async () => {
  await page.setViewportSize({ width: 360, height: 740 });
  await open('part/one/two/deep/');
  await hidesNothing(await scrollTo(SPECIFIED[0]));
  await open('');
  const sim = await scrollTo(SPECIFIED[0]);
  assert.equal(await sim.evaluate(() => microsim.ready.then(() => innerHeight)), 642);
});

test("a lesson is in the book's search, and its link opens an activity's experiment", async () => {
  assert.match(
    book.read('../../server/databases/search/search_index.json'),
    /"sims\/gossip-protocol-spread\/#activities"/,
  );
  const [, query] = /href="main\.html(\?[^"]*question=[^"]*)"[^>]*>Set up/.exec(
    book.read('gossip-protocol-spread/index.md'),
  );
  await page.goto(`${SITE}/databases/sims/gossip-protocol-spread/main.html${query.replaceAll('&amp;', '&')}`);
  await page.locator('.stage[data-tab=experiments]').waitFor();
});
