// The package of a sim on a learning platform. The platform is scorm-again, an open-source SCORM runtime, so that our
// reading of the standard isn't tested against itself.

import { expect } from '@playwright/test';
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
 *
 * It commits as Moodle does (mod/scorm/datamodels/scorm_12.js): it sends only what has changed since the last commit, even
 * if that one failed. Each entry in `outages` decides one commit, which is 'ok', 'fails' or 'throws'. While it is
 * `offline`, a commit is lost but reports success (DoRequest in mod/scorm/request.js). Closing a lesson that has no status
 * completes it, in any mode (StoreData).
 */
const platform = (cmi, lacks, offline) => `<script src="runtime.js"></script><script>
  const runtime = new Scorm12API({ logLevel: 5 });
  runtime.loadFromJSON(${JSON.stringify({ cmi })});
  const record = () => runtime.renderCMIToJSONObject().cmi;
  var [saved, sent, errors, calls, outages] = [record(), record(), [], [], []];
  var offline = ${offline};
  function copyChanges(now, before, target) {
    for (const [name, value] of Object.entries(now)) {
      if (typeof value === 'object') copyChanges(value, before[name], target[name]);
      else if (value !== before[name]) target[name] = value;
    }
  }
  function commit() {
    const [before, outcome = 'ok'] = [sent, outages.shift()];
    sent = record();
    if (outcome === 'throws') throw new DOMException('offline', 'NetworkError');
    if (outcome === 'ok' && !offline) copyChanges(sent, before, saved);
    return String(outcome === 'ok');
  }
  var API = {};
  for (const method of ['LMSInitialize', 'LMSGetValue', 'LMSSetValue', 'LMSCommit', 'LMSFinish']) {
    API[method] = (...values) => {
      calls.push(method);
      if (${JSON.stringify(lacks)}.includes(values[0])) return 'false';
      if (method === 'LMSFinish') {
        if (record().core.lesson_status === 'not attempted') runtime.LMSSetValue('cmi.core.lesson_status', 'completed');
        commit();
      }
      const result = runtime[method](...values);
      if (runtime.LMSGetLastError() !== '0') errors.push([method, ...values, runtime.LMSGetLastError()]);
      return method === 'LMSCommit' ? commit() : result;
    };
  }
</script><iframe src="${start}" width="900" height="880"></iframe>`;

/** Opens the lesson in a browser that has never seen it. */
async function launch(cmi = {}, lacks = [], offline = false) {
  const page = await pageOf(folder, platform(cmi, lacks, offline));
  // The browser still believes that it is online, as it does when only the server is out of reach.
  await page.route(`${SITE}/**`, (route) => (offline && route.request().resourceType() === 'fetch' ? route.abort() : route.fallback()));
  await page.goto(`${SITE}/test.html`);
  const saved = () => page.evaluate('saved');
  return {
    page,
    sim: await simIn(page, 'quorum-calculator'),
    wrapper: page.frameLocator('iframe'),
    result: () => saved().then(({ core }) => [core.lesson_status, core.score.raw]),
    setOffline: (value) => page.evaluate(`offline = ${(offline = value)}`),
    /** Closes the lesson, and returns the platform's record. */
    async leave() {
      await page.evaluate(() => document.querySelector('iframe').remove());
      assert.deepEqual(await page.evaluate('[errors, calls.at(-1)]'), [[], 'LMSFinish']);
      return saved();
    },
  };
}

/** Opens the lesson again. Moodle only lets a learner review a finished attempt (scorm_check_mode in mod/scorm/lib.php). */
function relaunch(cmi) {
  const isFinished = /^(completed|passed|failed)$/.test(cmi.core.lesson_status);
  return launch({ ...cmi, core: { ...cmi.core, ...(isFinished && { lesson_mode: 'review', credit: 'no-credit' }) } });
}

test('the manifest names every file of the package', () => {
  const named = [...manifest.matchAll(/<file href="([^"]+)"/g)].map(([, path]) => path);
  assert.deepEqual(named.sort(), files.sort());
});

test('the sim fills a large frame, and leaves room for the notice', async () => {
  const { page, wrapper } = await launch();
  await page.locator('iframe').evaluate((frame) => Object.assign(frame, { width: 1400, height: 900 }));
  await wrapper.getByText('Your score is the share of puzzles').waitFor();
  const [sim, notice] = await Promise.all(['iframe', '#report'].map((part) => wrapper.locator(part).boundingBox()));
  assert.deepEqual([sim.width, sim.height + notice.height], [1400, 900]);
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

async function solveResize(sim) {
  await sim.locator('[data-task=resize]').dispatchEvent('click');
  await sim.evaluate(() => (microsim.set('w', 4), microsim.set('r', 2), microsim.press('ask-3'), microsim.press('ask-5'), microsim.advance(9)));
}

const press = (wrapper, name) => wrapper.getByRole('button', { name, exact: true }).click();

test('a learner takes breaks during the steps and after them, each time in a new browser, then solves a puzzle and finishes', async () => {
  const first = await launch();
  assert.deepEqual(await first.result(), ['incomplete', '']);
  await first.wrapper.getByText('Your score is the share of puzzles').waitFor();
  await doSteps(first.sim, 3);
  await first.sim.locator('[data-task]').nth(3).dispatchEvent('click');
  await untilSaved(first.page, first.sim);
  const place = await story(first.sim);
  assert.deepEqual(await first.result(), ['incomplete', '']);
  const record = await first.leave();
  assert.equal(record.core.exit, 'suspend');
  assert.match(record.core.session_time, /^0+:0\d:\d\d$/);

  const second = await relaunch(record);
  assert.deepEqual(await story(second.sim), place);
  await doSteps(second.sim, place.steps.length);
  await untilSaved(second.page, second.sim);
  assert.deepEqual(await second.result(), ['incomplete', '0']);

  const third = await relaunch(await second.leave());
  await press(third.wrapper, 'Finish');
  await press(third.wrapper, 'Keep Working');
  await solveResize(third.sim);
  await third.wrapper.getByText('has your result: 1 of 3').waitFor();
  assert.deepEqual(await third.result(), ['incomplete', '33']);
  await press(third.wrapper, 'Finish');
  assert.match(await third.wrapper.getByRole('dialog').innerText(), /score of 33%/);
  await press(third.wrapper, 'Finish the Lesson');
  assert.deepEqual(await third.result(), ['completed', '33']);

  const fourth = await relaunch(await third.leave());
  assert.deepEqual((await story(fourth.sim)).puzzles.flatMap(({ id, solved }) => (solved ? id : [])), ['resize']);
  await fourth.wrapper.getByText('reviewing a finished attempt').waitFor();
  assert.deepEqual(await fourth.result(), ['completed', '33']);
});

test('a puzzle counts before the steps are done, and the lesson completes once they are and no point is left to earn', async () => {
  const first = await launch();
  await solveResize(first.sim);
  await first.wrapper.getByText('has your result: 1 of 3').waitFor();
  assert.deepEqual(await first.result(), ['incomplete', '33']);

  const { steps, puzzles } = await story(first.sim);
  const [shown, last] = puzzles.map(({ id }) => id).filter((id) => id !== 'resize');
  // Showing the solution of a puzzle that has earned its point forfeits nothing.
  const suspend_data = [`1_${last}`, ...steps.map(({ id }) => `${id}.d`), 'resize.dscv', `${shown}.v`].join('_');
  const { sim, wrapper, result } = await relaunch({ ...(await first.leave()), suspend_data });
  await wrapper.getByText('come back later').waitFor();
  assert.deepEqual(await result(), ['incomplete', '33']);
  while (!(await sim.locator('.solution').isVisible())) await sim.locator('[data-story-action]').first().click();
  await sim.locator('.solution').click();
  await wrapper.getByText('The lesson is complete').waitFor();
  assert.deepEqual(await result(), ['completed', '33']);
});

test("saved data that the sim can't read starts the lesson from the beginning, still scored", async () => {
  const { page, sim } = await launch({ suspend_data: 'from another package&score=none#' });
  assert.equal((await story(sim)).current, 0);
  await doSteps(sim, 1);
  await untilSaved(page, sim);
});

test('the lesson is still scored after the text-only view, the licenses and a reload', async () => {
  const { page, sim } = await launch();
  const follow = async (dialog, link) => {
    await sim.locator('.dots').click();
    await sim.locator(`.opens-${dialog}`).click();
    await sim.locator(link).click();
  };
  await follow('share', '#help a:not([target])');
  await sim.locator('.in-words .dots').waitFor({ state: 'attached' });
  await follow('help', '#help footer a');
  await sim.waitForFunction(() => document.querySelector('#licences').checkVisibility() && location.hash.includes('score='));
  await Promise.all([page.waitForEvent('framenavigated'), sim.evaluate(() => location.reload())]);
  await sim.waitForFunction(() => window.microsim?.ready.then(() => true));
  await doSteps(sim, 1);
  await untilSaved(page, sim);
});

test('a completed lesson stays completed', async () => {
  const { leave } = await launch({ core: { lesson_status: 'completed' } });
  assert.equal((await leave()).core.lesson_status, 'completed');
});

const untilSays = (wrapper, notice) => expect(wrapper.locator('#report')).toHaveText(notice, { timeout: 20_000 });

/** Sends the message that a sim sends once its steps are done, and waits for that notice. */
async function finish(sim, solved, notice) {
  await sim.evaluate(
    (solved) =>
      new Promise((done) => {
        parent.addEventListener('message', ({ data }) => data.type === 'microsim-guide' && done());
        const score = { step: 5, steps: 5, right: 0, predictions: 2, solved, puzzles: 2, progress: 'place' };
        parent.postMessage({ type: 'microsim-guide', id: microsim.id, ...score }, '*');
      }),
    solved,
  );
  await untilSays(sim.parentFrame(), notice);
}

test('a platform may lack the range of the score, but not the score', async () => {
  await finish((await launch({}, ['cmi.core.score.min', 'cmi.core.score.max'])).sim, 1, /has your result: 1 of 2/);
  await finish((await launch({}, ['cmi.core.score.raw'])).sim, 1, /did not accept/);
});

test("a platform that can't save the learner's place still gets the score, and the learner is told", async () => {
  await finish((await launch({}, ['cmi.suspend_data'])).sim, 1, /has your result.*did not save your place/);
});

for (const failure of ['fails', 'throws']) {
  test(`after a commit that ${failure}, the warning stays until the platform really has the result`, async () => {
    const { page, sim, wrapper, result } = await launch();
    await page.evaluate((failure) => outages.push(failure, 'ok', failure), failure);
    await finish(sim, 2, /did not accept.*did not save your place/);
    assert.deepEqual(await result(), ['incomplete', '']);
    await finish(sim, 2, /did not accept/);
    await press(wrapper, 'Try Again');
    await untilSays(wrapper, /has your result: 2 of 2.*complete\.$/);
    assert.deepEqual([await result(), await page.evaluate('saved.suspend_data')], [['completed', '100'], 'place']);
  });
}

test('a commit that reports success while offline is not believed, and is sent again without a press', async () => {
  const { page, sim, wrapper, result, setOffline } = await launch();
  await setOffline(true);
  await finish(sim, 1, /did not accept/);
  assert.deepEqual(await result(), ['incomplete', '']);
  await setOffline(false);
  await untilSays(wrapper, /has your result: 1 of 2.*finish now\.$/);
  assert.deepEqual([await result(), await page.evaluate('saved.suspend_data')], [['incomplete', '50'], 'place']);
});

test('an “incomplete” that was lost is sent again', async () => {
  const { wrapper, result, setOffline } = await launch({}, [], true);
  await untilSays(wrapper, /did not save/);
  assert.deepEqual(await result(), ['not attempted', '']);
  await setOffline(false);
  await press(wrapper, 'Try Again');
  await untilSays(wrapper, /^(?!.*did not)/);
  assert.deepEqual(await result(), ['incomplete', '']);
});

test("a preview neither uses up the attempt nor changes one that has begun", async () => {
  const preview = { lesson_mode: 'browse', credit: 'no-credit' };
  const { core } = await (await launch({ core: preview })).leave();
  const entered = await relaunch({ core: { lesson_status: core.lesson_status } });
  assert.deepEqual(await entered.result(), ['incomplete', '']);
  const again = await launch({ core: { ...preview, lesson_status: 'incomplete' } });
  assert.equal((await again.leave()).core.lesson_status, 'incomplete');
});

test('the best score counts, from an earlier visit or from this one, and a passed lesson stays passed', async () => {
  const { sim, result } = await launch({ core: { lesson_status: 'passed', score: { raw: '50.0' } } });
  for (const [solved, best, said] of [[0, '50', /best result: 50%/], [2, '100', /has your result/], [1, '100', /best result: 100%/]]) {
    await finish(sim, solved, said);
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
    await finish(sim, 2, advice);
    const record = await leave();
    assert.deepEqual([record.core.lesson_status, record.core.score.raw], ['browsed', '']);
    assert.equal(record.suspend_data, core.lesson_mode === 'normal' ? 'place' : '');
  });
}

test('without a platform the sim works, and says that it reports no result', async () => {
  const page = await pageOf(folder);
  await page.goto(`${SITE}/${start}`);
  await simIn(page, 'quorum-calculator');
  await page.getByText('your result is not reported').waitFor();
});

test("erasing the browser's copy of the work leaves the platform's place alone", async () => {
  const { page, sim, leave } = await launch();
  await doSteps(sim, 2);
  await untilSaved(page, sim);
  await sim.locator('.dots').click();
  await sim.locator('.opens-results').click();
  await sim.locator('.eraser summary').click();
  await sim.locator('.eraser button').first().click();
  await expect.poll(() => sim.url()).toContain('progress=');
  const reopened = await simIn(page, 'quorum-calculator');
  assert.equal((await story(reopened)).steps.filter(({ done }) => done).length, 2);
  assert.equal((await leave()).suspend_data.match(/\.[a-z]*d/g).length, 2);
});
