// The package of a sim on a learning platform. The platform is scorm-again, an open-source SCORM runtime, so that our
// reading of the standard isn't tested against itself.

import assert from 'node:assert/strict';
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { pageOf, simIn, SITE } from './browser.mjs';
import { emptyFolder, made, run, version } from './folders.mjs';

const folder = emptyFolder();
run('unzip', ['-q', made('scorm', `quorum-calculator-${version}-scorm.zip`), '-d', folder]);
const manifest = run('cat', ['imsmanifest.xml'], { cwd: folder });
const [, start] = /<resource [^>]*adlcp:scormtype="sco" href="([^"]+)"/.exec(manifest);

const files = run('find', ['.', '-type', 'f', '!', '-name', 'imsmanifest.xml', '-printf', '%P\n'], { cwd: folder }).trim().split('\n');
copyFileSync('node_modules/scorm-again/dist/scorm12.min.js', join(folder, 'runtime.js'));

/**
 * `cmi` is the platform's record of a student. `saved` has the record as of the last commit, and `errors` has every call
 * that the runtime rejected. The platform doesn't support the elements that it `lacks`.
 */
const platform = (cmi, lacks) => `<script src="runtime.js"></script><script>
  const runtime = new Scorm12API({ logLevel: 5 });
  runtime.loadFromJSON(${JSON.stringify({ cmi })});
  const record = () => runtime.renderCMIToJSONObject().cmi;
  var [saved, errors, calls] = [record(), [], []];
  var API = {};
  for (const method of ['LMSInitialize', 'LMSGetValue', 'LMSSetValue', 'LMSCommit', 'LMSFinish']) {
    API[method] = (...values) => {
      calls.push(method);
      if (${JSON.stringify(lacks)}.includes(values[0])) return 'false';
      const result = runtime[method](...values);
      if (runtime.LMSGetLastError() !== '0') errors.push([method, ...values, runtime.LMSGetLastError()]);
      if (method === 'LMSCommit') saved = record();
      return result;
    };
  }
</script><iframe src="${start}" width="900" height="880"></iframe>`;

/** Opens the lesson in a browser that has never seen it. */
async function launch(cmi = {}, lacks = []) {
  const page = await pageOf(folder, platform(cmi, lacks));
  await page.goto(`${SITE}/test.html`);
  const saved = () => page.evaluate('saved');
  return {
    page,
    sim: await simIn(page, 'quorum-calculator'),
    result: () => saved().then(({ core }) => [core.lesson_status, core.score.raw]),
    /** Closes the lesson, and returns the platform's record. */
    async leave() {
      await page.evaluate(() => document.querySelector('iframe').remove());
      assert.deepEqual(await page.evaluate('[errors, calls.at(-1)]'), [[], 'LMSFinish']);
      return saved();
    },
  };
}

test('the manifest names every file of the package', () => {
  const named = [...manifest.matchAll(/<file href="([^"]+)"/g)].map(([, path]) => path);
  assert.deepEqual(named.sort(), files.sort());
});

const story = (sim) => sim.evaluate(() => microsim.story());

/** Presses the story's button, or its first answer, until that many steps are done. */
async function doSteps(sim, count) {
  const action = sim.locator('[data-story-action]');
  for (let turn = 0; (await story(sim)).steps.filter(({ done }) => done).length < count; ++turn) {
    assert.ok(turn < 40, 'the story never ends');
    await action.first().click();
    if (await action.count()) continue;
    await sim.evaluate(() => microsim.advance(200));
    await action.first().waitFor({ state: 'attached' });
  }
}

/** Waits until the platform has committed the sim's progress. */
async function untilSaved(page, sim) {
  await page.waitForFunction((progress) => saved.suspend_data === progress, await sim.evaluate(() => microsim.progress()));
}

test('a lesson is finished across two visits, each in a new browser, and a third finds its puzzle solved', async () => {
  const first = await launch();
  assert.deepEqual(await first.result(), ['incomplete', '']);
  await doSteps(first.sim, 3);
  await first.sim.locator('[data-task]').nth(3).dispatchEvent('click');
  await untilSaved(first.page, first.sim);
  const place = await story(first.sim);
  assert.deepEqual(await first.result(), ['incomplete', '']);
  const record = await first.leave();
  assert.equal(record.core.exit, 'suspend');
  assert.match(record.core.session_time, /^0+:0\d:\d\d$/);

  const second = await launch(record);
  assert.deepEqual(await story(second.sim), place);
  await doSteps(second.sim, place.steps.length);
  await untilSaved(second.page, second.sim);
  assert.deepEqual(await second.result(), ['completed', '0']);
  await second.sim.locator('[data-task=resize]').dispatchEvent('click');
  await second.sim.evaluate(() => (microsim.set('w', 4), microsim.set('r', 2), microsim.press('ask-3'), microsim.press('ask-5'), microsim.advance(9)));
  await second.page.frameLocator('iframe').getByText('has your result: 1 of 3').waitFor();
  assert.deepEqual(await second.result(), ['completed', '33']);

  const third = await launch(await second.leave());
  assert.deepEqual((await story(third.sim)).puzzles.flatMap(({ id, solved }) => (solved ? id : [])), ['resize']);
  assert.deepEqual(await third.result(), ['completed', '33']);
});

test("saved data that the sim can't read starts the lesson from the beginning, still scored", async () => {
  const { page, sim } = await launch({ suspend_data: 'from another package&score=none#' });
  assert.equal((await story(sim)).current, 0);
  await doSteps(sim, 1);
  await untilSaved(page, sim);
});

test('a completed lesson stays completed', async () => {
  const { leave } = await launch({ core: { lesson_status: 'completed' } });
  assert.equal((await leave()).core.lesson_status, 'completed');
});

/** Sends the message that a sim sends once its steps are done, and returns the page's notice. */
async function finish(sim, solved) {
  await sim.evaluate(
    (solved) =>
      new Promise((done) => {
        parent.addEventListener('message', ({ data }) => data.type === 'microsim-guide' && done());
        const score = { step: 5, steps: 5, right: 0, predictions: 2, solved, puzzles: 2, progress: 'place' };
        parent.postMessage({ type: 'microsim-guide', id: microsim.id, ...score }, '*');
      }),
    solved,
  );
  return sim.parentFrame().locator('#report').innerText();
}

test('a platform may lack the range of the score, but not the score', async () => {
  assert.match(await finish((await launch({}, ['cmi.core.score.min', 'cmi.core.score.max'])).sim, 1), /has your result: 1 of 2/);
  assert.match(await finish((await launch({}, ['cmi.core.score.raw'])).sim, 1), /did not accept/);
});

test("a platform that can't save the learner's place still gets the score, and the learner is told", async () => {
  assert.match(await finish((await launch({}, ['cmi.suspend_data'])).sim, 1), /has your result.*did not save your place/);
});

test('the best score counts, from an earlier visit or from this one, and a passed lesson stays passed', async () => {
  const { sim, result } = await launch({ core: { lesson_status: 'passed', score: { raw: '50.0' } } });
  for (const [solved, best, said] of [[0, '50', /best result: 50%/], [2, '100', /has your result/], [1, '100', /best result: 100%/]]) {
    assert.match(await finish(sim, solved), said);
    assert.deepEqual(await result(), ['passed', best]);
  }
});

for (const [core, advice] of [
  [{ lesson_mode: 'review', credit: 'no-credit' }, /not reported.*start a new attempt/],
  [{ lesson_mode: 'browse', credit: 'no-credit' }, /not reported.*enter the lesson/],
  [{ lesson_mode: 'review', credit: 'credit' }, /not reported.*start a new attempt/],
  [{ lesson_mode: 'normal', credit: 'no-credit' }, /not for credit/],
]) {
  test(`no result is reported in ${core.lesson_mode} mode with ${core.credit}`, async () => {
    const { sim, leave } = await launch({ core });
    assert.match(await finish(sim, 2), advice);
    const record = await leave();
    assert.deepEqual([record.core.lesson_status, record.core.score.raw], ['not attempted', '']);
    assert.equal(record.suspend_data, core.lesson_mode === 'normal' ? 'place' : '');
  });
}

test('without a platform the sim works, and says that it reports no result', async () => {
  const page = await pageOf(folder);
  await page.goto(`${SITE}/${start}`);
  await simIn(page, 'quorum-calculator');
  await page.getByText('your result is not reported').waitFor();
});
