import { expect, test, type Page } from '@playwright/test';
import { FRAME, openHost, settle, state } from './sim';

const ID = 'quorum-calculator';
const message = { type: 'microsim', id: ID };
const height = 640;

// The host page records the messages from its first frame.
const LISTENING = `<script>
  heard = [];
  addEventListener('message', ({ data, source }) => {
    if (source === frames[0]) heard.push(data);
  });
</script>${FRAME}`;

const heard = (page: Page, type: string) =>
  page.evaluate(
    (type) => (window as unknown as { heard: { type: string }[] }).heard.filter((m) => m.type === type),
    type,
  );

/** Opens the host page, and waits until it has heard that the sim is ready. */
async function openReady(page: Page, more = '') {
  const frame = await openHost(page, LISTENING + more);
  await expect.poll(() => heard(page, 'microsim-ready')).toHaveLength(1);
  return frame;
}

const ask = async (page: Page, message: unknown) => {
  const before = (await heard(page, 'microsim-reply')).length;
  await page.evaluate((message) => window.frames[0]!.postMessage(message, '*'), message);
  await expect.poll(async () => (await heard(page, 'microsim-reply')).length).toBe(before + 1);
  return (await heard(page, 'microsim-reply')).at(-1);
};

test('the frame says once that it is ready, and how high it is', async ({ page }) => {
  await openHost(page, LISTENING);
  await expect.poll(() => heard(page, 'microsim-ready')).toEqual([{ type: 'microsim-ready', id: ID }]);
  await expect
    .poll(async () => (await heard(page, 'microsim-resize')).at(-1))
    .toEqual({ type: 'microsim-resize', id: ID, height, paper: expect.any(Number) });
  await ask(page, { type: 'microsim', id: ID, op: 'reset' });
  expect(await heard(page, 'microsim-ready')).toHaveLength(1);
});

test('the host page can set, press, advance, reset and ask for the state', async ({ page }) => {
  const frame = await openReady(page);
  expect(await ask(page, { ...message, op: 'set', control: 'w', value: 2, request: 7 })).toMatchObject({
    type: 'microsim-reply', id: ID, op: 'set', ok: true, request: 7, state: { w: 2 },
  });
  expect(await ask(page, { ...message, op: 'press', control: 'simulate-write' })).toMatchObject({ ok: true });
  expect(await ask(page, { ...message, op: 'advance', seconds: 60 })).toMatchObject({ ok: true });
  expect((await state(frame)).nodes.filter(({ wrote }) => wrote)).toHaveLength(2);
  expect(await ask(page, { ...message, op: 'reset' })).toMatchObject({ ok: true, state: { w: 3 } });
  const reply = await ask(page, { ...message, op: 'state' });
  expect(reply).toMatchObject({ ok: true, state: await state(frame), words: expect.any(String) });
});

test('the host page can go through the run, and ask for its history and its link', async ({ page }) => {
  const frame = await openReady(page);
  await frame.evaluate(() => microsim.pause());
  await ask(page, { ...message, op: 'press', control: 'simulate-write' });
  expect(await ask(page, { ...message, op: 'advance', seconds: 0.5 })).toMatchObject({ ok: true, now: 0.5, end: 0.5 });
  expect(await ask(page, { ...message, op: 'seek', seconds: 0.2, request: 'a' })).toMatchObject({
    ok: true, op: 'seek', request: 'a', now: 0.2, end: 0.5, state: await state(frame),
  });
  expect(await ask(page, { ...message, op: 'seek', seconds: 9 })).toMatchObject({
    ok: false, error: expect.stringContaining('RangeError'),
  });
  expect(await ask(page, { ...message, op: 'history' })).toMatchObject({
    ok: true, history: await frame.evaluate(() => microsim.history()),
  });
  expect(await ask(page, { ...message, op: 'link', what: 'moment' })).toMatchObject({
    ok: true, link: expect.stringMatching(/main\.html\?n=5&.*&seed=1&do=simulate-write@0&at=0\.2$/),
  });
  expect(await ask(page, { ...message, op: 'link', what: 'all' })).toMatchObject({
    ok: false, error: expect.stringContaining('RangeError'),
  });
});

test('a host page can ask for the height at any time, and has it in every answer', async ({ page }) => {
  await openHost(page, LISTENING);
  expect(await ask(page, { ...message, op: 'size' })).toMatchObject({ ok: true, op: 'size', height });
  expect(await ask(page, { ...message, op: 'press', control: 'launch' })).toMatchObject({ ok: false, height });
  // In a folded block a frame has no size; it reports its last height.
  await page.locator('iframe').evaluate((frame) => (frame.style.display = 'none'));
  expect(await ask(page, { ...message, op: 'size' })).toMatchObject({ height });
  await page.locator('iframe').evaluate((frame) => (frame.style.display = ''));
  await ask(page, { ...message, op: 'set', control: 'explore', text: 'true' });
  expect(await heard(page, 'microsim-resize')).toEqual(expect.not.arrayContaining([expect.not.objectContaining({ height })]));
});

test('a host page can set light or dark, send a value in the form of the address, and watch', async ({ page }) => {
  const frame = await openReady(page);
  const background = () => frame.evaluate(() => getComputedStyle(document.body).backgroundColor);
  const light = await background();
  await ask(page, { ...message, op: 'theme', theme: 'dark' });
  expect(await background()).not.toBe(light);
  await settle(frame);
  const dark = await frame.locator('#canvas').screenshot();
  await ask(page, { ...message, op: 'theme', theme: 'auto' });
  expect(await background()).toBe(light);
  await settle(frame);
  expect((await frame.locator('#canvas').screenshot()).equals(dark)).toBe(false);

  expect(await ask(page, { ...message, op: 'set', control: 'w', text: '2' })).toMatchObject({ ok: true, state: { w: 2 } });
  expect(await ask(page, { ...message, op: 'set', control: 'w', text: 'two' })).toMatchObject({ ok: false });
  expect(await heard(page, 'microsim-change')).toEqual([]);
  await ask(page, { ...message, op: 'watch' });
  await frame.evaluate(() => microsim.set('w', 4));
  await expect
    .poll(async () => (await heard(page, 'microsim-change')).at(-1))
    .toMatchObject({ id: ID, state: { w: 4 }, height: expect.any(Number), words: expect.any(String) });
});

test('a request that cannot be copied into the reply is refused, and nothing else happens', async ({ page }) => {
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(error.message));
  await openReady(page);
  await page.evaluate((id) => {
    const { port1, port2 } = new MessageChannel();
    const message = { type: 'microsim', id, op: 'set', control: 'w', value: 1 };
    window.frames[0]!.postMessage({ ...message, request: port1 }, '*', [port1]);
    window.frames[0]!.postMessage({ ...message, value: 'x'.repeat(9000), request: 2 }, '*');
    void port2;
  }, ID);
  await expect.poll(async () => (await heard(page, 'microsim-reply')).length).toBe(2);
  const [port, long] = (await heard(page, 'microsim-reply')) as unknown as { ok: boolean; error: string }[];
  expect(port).toMatchObject({ ok: false, error: expect.stringContaining('clone') });
  expect(port).not.toHaveProperty('request');
  expect(long).toMatchObject({ ok: false, request: 2 });
  expect(long!.error.length).toBeLessThan(200);
  expect(await ask(page, { type: 'microsim', id: ID, op: 'state' })).toMatchObject({ state: { w: 3 } });
  expect(errors).toEqual([]);
});

test('a refusal is answered with the reason', async ({ page }) => {
  await openReady(page);
  const message = { type: 'microsim', id: ID, op: 'set', control: 'w' };
  expect(await ask(page, { ...message, value: 99 })).toMatchObject({
    ok: false, op: 'set', error: expect.stringContaining('RangeError'),
  });
  expect(await ask(page, { ...message, value: 'two' })).toMatchObject({
    ok: false, error: expect.stringContaining('TypeError'),
  });
});

/** Messages are answered in their order, so the answer to one more must be the first. */
async function expectNoEffect(page: Page, before: object): Promise<void> {
  await ask(page, { type: 'microsim', id: ID, op: 'state' });
  expect(await heard(page, 'microsim-reply')).toMatchObject([{ op: 'state', state: before }]);
}

test('malformed messages are ignored', async ({ page }) => {
  const frame = await openReady(page);
  const before = await state(frame);
  const good = { type: 'microsim', id: ID, op: 'set', control: 'w', value: 1 };
  for (const bad of [
    null, undefined, 0, '', 'microsim', [], {}, { type: 'microsim' }, { ...good, type: 'other' },
    { ...good, id: 'other-sim' }, { ...good, id: undefined }, { ...good, op: 'eval' },
    { ...good, op: 'constructor' }, { ...good, op: {} }, { ...good, control: 5 }, { ...good, control: undefined },
    { ...good, value: {} }, { ...good, value: null }, { ...good, op: 'advance', seconds: '1' },
    { ...good, op: 'press', control: ['reset'] }, { ...good, op: 'seek' }, { ...good, op: 'seek', seconds: '1' },
    { ...good, op: 'theme' }, { ...good, op: 'theme', theme: 'pink' }, { ...good, value: undefined, text: 2 },
    { ...good, op: 'link' }, { ...good, op: 'link', what: ['moment'] }, { ...good, op: 'History' }, JSON.stringify(good),
  ]) {
    await page.evaluate((bad) => window.frames[0]!.postMessage(bad, '*'), bad);
  }
  await expectNoEffect(page, before);
});

test('only messages from the parent window count', async ({ page }) => {
  const frame = await openReady(page, '<iframe id="stranger"></iframe>');
  const before = await state(frame);
  const message = { type: 'microsim', id: ID, op: 'set', control: 'w', value: 1 };
  await page.frames()[2]!.evaluate((message) => {
    const script = document.createElement('script');
    script.textContent = `parent.frames[0].postMessage(${JSON.stringify(message)}, '*')`;
    document.body.append(script);
  }, message);
  await frame.evaluate((message) => window.postMessage(message, '*'), message);
  await expectNoEffect(page, before);
});

test('a message that is too large is refused with the limit', async ({ page }) => {
  await openReady(page);
  const texts = Object.fromEntries(Array.from({ length: 1001 }, (_, i) => [`x${i}`, '1']));
  for (const content of [{ texts }, { control: 'w', text: '1'.repeat(100_000) }])
    expect(await ask(page, { ...message, op: 'set', ...content })).toMatchObject({ ok: false, error: expect.stringMatching(/100000 characters and 1000 settings/) });
});
