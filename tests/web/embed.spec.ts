// embed.js in the pages of authors: heights, themes, <micro-sim>.

import { expect, test, type Frame, type Page } from '@playwright/test';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync } from 'node:zlib';
import { openHelp, openHost, QUORUM, settle, SITE, state, untilReady } from './sim';
import { complaints, isDark, type SimElement } from './site';

// A test's own color scheme would hide the one that a host hands to its frames.
test.use({ colorScheme: null });

const SCRIPT = `<script src="${SITE}/sims/shared/embed.js" defer></script>`;
const PLAIN = `<iframe class="microsim" src="${SITE}${QUORUM}" title="Sim" width="100%" height="300"></iframe>`;

const simState = (page: Page) => page.locator('micro-sim').evaluate((sim: SimElement) => sim.state);
/** How much shorter the frame is than the Quorum Calculator asks for, at the width of a chapter. */
const lacking = (frame: Frame) => frame.evaluate(() => 640 - innerHeight);
const scrollable = (frame: Frame) => frame.locator('.page').evaluate(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight);

test('the script is small, and keeps its name', async ({ request }) => {
  const script = await (await request.get('/sims/shared/embed.js')).body();
  // It is one file: what explains a missing folder cannot be loaded from that folder.
  expect(brotliCompressSync(script).length).toBeLessThan(6100);
});

test('a message to <micro-sim> waits for the sim, and for attributes that were set before it', async ({ page }) => {
  await openHost(page, `${SCRIPT}<micro-sim name="quorum-calculator" w="2" paused="1"></micro-sim>`);
  await expect.poll(() => simState(page)).toBeDefined();
  for (const [attribute, value, commands] of [['w', '3', ['w', 'simulate-write']], ['seed', '2', ['simulate-write']]] as const) {
    const link = await page.locator('micro-sim').evaluate((sim: SimElement, [attribute, value]) => {
      sim.setAttribute(attribute!, value!); // a new seed reloads the sim
      sim.ask({ op: 'press', control: 'simulate-write' });
      sim.ask({ op: 'link', what: 'moment' });
      return new Promise<string>((resolve) => sim.addEventListener('reply', ({ detail }) => 'link' in detail && resolve(`${detail.link}`)));
    }, [attribute, value]);
    expect(decodeURIComponent(/\bdo=([^&]*)/.exec(link)![1]!).split(',').map((command) => command.split(/[=@]/)[0])).toEqual(commands);
  }
});

test('a plain frame gets its height in a book, with borders, before and after the script comes', async ({ page }) => {
  const book = '<style>* { box-sizing: border-box } iframe { border: 2px solid; padding: 3px }</style>';
  for (const html of [`${book}${SCRIPT}${PLAIN}`, `${book}${PLAIN}`]) {
    const frame = await openHost(page, html);
    if (!html.includes('script')) {
      await settle(frame);
      expect(await lacking(frame)).toBeGreaterThan(0);
      await page.addScriptTag({ url: `${SITE}/sims/shared/embed.js` });
    }
    await expect.poll(() => lacking(frame)).toBe(0);
  }
});

test('the attributes of <micro-sim> reach the running sim, and its events and state reach the page', async ({ page }) => {
  const violations = complaints(page);
  const element = '<micro-sim id="quorum" class="wide" name="quorum-calculator" n="5" w="2" seed="7" timeline="0" title="Quorum"></micro-sim>' +
    `<a target="quorum" href="${SITE}${QUORUM}?n=3">with three replicas</a>`;
  // Under the strictest policy.
  const policy = `default-src 'none'; script-src ${SITE}; frame-src ${SITE}; require-trusted-types-for 'script'; trusted-types 'none'`;
  const frame = await openHost(page, `<meta http-equiv="Content-Security-Policy" content="${policy}">${SCRIPT}${element}`);
  const sim = page.locator('micro-sim');
  expect(await state(frame)).toMatchObject({ n: 5, w: 2 });
  expect(new URL(frame.url()).hash).toBe('#n=5&w=2&seed=7&timeline=0');
  await expect.poll(() => simState(page)).toMatchObject({ w: 2 });

  await sim.evaluate((sim) => {
    sim.addEventListener('change', (event) => (sim.dataset.heard = JSON.stringify((event as CustomEvent).detail.state)));
    sim.setAttribute('w', '4');
    sim.setAttribute('explore', 'true');
  });
  await expect.poll(() => simState(page)).toMatchObject({ w: 4 });
  await expect(sim).toHaveAttribute('data-heard', /"w":4/);
  await expect.poll(() => lacking(frame)).toBe(0);
  expect(await frame.evaluate(() => microsim.history().length)).toBeGreaterThan(0); // the same run
  await sim.evaluate((sim: SimElement) => sim.ask({ op: 'press', control: 'simulate-write' }));
  await expect.poll(async () => (await state(frame)).nodes.some(({ wrote }) => wrote)).toBe(true);

  // A link in the text plays in the sim. Right after the page has scrolled, the browser may still send a
  // click to the frame that was there before.
  await expect(async () => {
    await page.getByRole('link', { name: 'three replicas' }).click();
    await expect.poll(() => frame.url(), { timeout: 2000 }).toContain('#n=3');
  }).toPass();
  await untilReady(frame);
  expect(await state(frame)).toMatchObject({ n: 3 });
  expect(page.context().pages()).toHaveLength(1);

  // Another beginning needs another run.
  await sim.evaluate((sim) => sim.setAttribute('seed', '8'));
  await expect.poll(() => frame.url()).toContain('seed=8');
  await untilReady(frame);
  expect(await frame.evaluate(() => microsim.link('settings'))).toContain('seed=8');
  expect(violations).toEqual([]);
});

test('sims follow the host’s light or dark theme, whatever its name, even when it changes', async ({ page }) => {
  const frame = await openHost(page, `${SCRIPT}${PLAIN}<micro-sim name="gossip-protocol-spread"></micro-sim>`);
  const frames = [frame, page.frames()[2]!];
  await untilReady(frames[1]!);
  const expectDark = async (dark: boolean, what: string) => {
    for (const each of frames) await expect.poll(() => isDark(each), what).toBe(dark);
  };
  await expectDark(false, 'at first');
  for (const [what, part, name, value] of [
    ['color-scheme', 'html', 'style', 'color-scheme: dark'],
    ['MkDocs Material', 'body', 'data-md-color-scheme', 'slate'],
    ['Docusaurus', 'html', 'data-theme', 'dark'],
    ['Bootstrap', 'html', 'data-bs-theme', 'dark'],
    ['Tailwind', 'html', 'class', 'h-full dark'],
    ['only the text color of the theme', 'body', 'style', 'background: #222; color: oklch(0.9 0.02 250)'],
  ] as const) {
    const element = page.locator(part);
    await element.evaluate((element, [name, value]) => element.setAttribute(name, value), [name, value] as const);
    await expectDark(true, what);
    await element.evaluate((element, name) => element.removeAttribute(name), name);
    await expectDark(false, `${what}, switched back`);
  }
  await settle(frame);
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.locator('html').evaluate((html) => (html.style.colorScheme = 'light dark'));
  await expectDark(true, 'the system');
});

test('sims follow a theme switch that only marks a box around them', async ({ page }) => {
  const frame = await openHost(page, `${SCRIPT}<style>.night { color: #eee; background: #111 }</style><div>${PLAIN}</div>`);
  for (const night of [true, false]) {
    await page.locator('div').evaluate((box, night) => box.classList.toggle('night', night), night);
    await expect.poll(() => isDark(frame)).toBe(night);
  }
});

test('in a box that cuts off the rest, the sim scrolls inside', async ({ page }) => {
  const boxes = [
    `<div style="height: 260px; overflow: hidden">${PLAIN}</div>`,
    `<div style="position: relative; padding-top: 38%">${PLAIN.replace('<iframe', '<iframe style="position: absolute; top: 0; height: 100%"')}</div>`,
    '<micro-sim name="quorum-calculator" style="height: 260px"></micro-sim>',
  ];
  for (const box of boxes) {
    const frame = await openHost(page, `${SCRIPT}${box}<p>Text below</p>`);
    await expect.poll(() => scrollable(frame)).toBeGreaterThan(50);
    const { y } = (await page.getByText('Text below').boundingBox())!;
    const sim = (await page.locator('iframe').boundingBox())!;
    expect(sim.y + sim.height).toBeLessThanOrEqual(y);
  }
});

test('a page builder may set the name later, and a wrong name is reported', async ({ page }) => {
  const told = complaints(page);
  await openHost(page, `${SCRIPT}${PLAIN}`);
  await page.evaluate(() => {
    const sim = document.body.appendChild(document.createElement('micro-sim'));
    sim.setAttribute('n', '3');
    sim.setAttribute('name', 'quorum-calculator');
  });
  await expect.poll(() => simState(page)).toMatchObject({ n: 3 });
  expect(told).toEqual([]);
  await page.locator('micro-sim').evaluate((sim) => sim.setAttribute('name', 'quorum'));
  await expect.poll(() => told.join()).toMatch(/There is no sim “quorum”. There are .*quorum-calculator, /);
});

test('a site that replaces its content without loading a page needs no extra call', async ({ page }) => {
  await openHost(page, `${SCRIPT}<article>${PLAIN}</article>`);
  await page.evaluate((html) => (document.querySelector('article')!.innerHTML = html), `${PLAIN}<micro-sim name="quorum-calculator" n="7"></micro-sim>`);
  await expect.poll(() => page.frames().length).toBe(3);
  for (const frame of page.frames().slice(1)) {
    await untilReady(frame); // the frame may still show an empty page
    await expect.poll(() => frame.evaluate(() => microsim.frames > 0)).toBe(true);
    await expect.poll(() => lacking(frame)).toBe(0);
  }
  expect(await page.frames()[2]!.evaluate(() => microsim.state())).toMatchObject({ n: 7 });

  // A notebook inserts markup into a page that was loaded long ago, and runs its scripts itself.
  await openHost(page, `<div id="output">${PLAIN}</div>`);
  await page.evaluate((site) => {
    document.querySelector('#output')!.innerHTML = '<micro-sim name="quorum-calculator" n="3"></micro-sim>';
    document.body.append(Object.assign(document.createElement('script'), { src: `${site}/sims/shared/embed.js` }));
  }, SITE);
  await expect.poll(() => simState(page)).toMatchObject({ n: 3 });
});

const EMBED = join(__dirname, '../../dist/sims/shared/embed.js');

/** Opens a page without a sim to wait for; files that the host's server lacks are not found. */
async function openPage(page: Page, html: string): Promise<void> {
  await page.route('**/host.html', (route) => route.fulfill({ contentType: 'text/html; charset=utf-8', body: `<!doctype html>${html}` }));
  await page.goto('/host.html');
}

test.describe('a script that is not in the folder of the sims', () => {
  const inside = '<a href="/sims/quorum-calculator/main.html">The Quorum Calculator</a>';
  const sim = `<micro-sim name="quorum-calculator" w="2">${inside}</micro-sim>`;
  for (const [what, script] of [
    ['inlined', () => `<script type="module">${readFileSync(EMBED, 'utf8')}</script>`],
    ['a part of another file', () => '<script type="module" src="/assets/app.js"></script>'],
  ] as const) {
    test(`${what}: it says what is missing, and an attribute names the folder`, async ({ page }) => {
      await page.route('**/assets/app.js', (route) => route.fulfill({ path: EMBED }));
      await page.route('**/sims/*/main.html*', (route) => route.fulfill({ status: 404, contentType: 'text/html', body: 'Not found' }));
      await openPage(page, `${script()}${sim}`);
      await expect(page.getByText('An attribute data-sims')).toBeVisible();
      await expect(page.getByRole('link', { name: 'The Quorum Calculator' })).toBeVisible();
      await expect(page.getByRole('link', { name: '/sims/quorum-calculator/main.html' })).toBeVisible();
      await page.unroute('**/sims/*/main.html*');
      for (const place of ['', ' data-sims="/sims"', ` data-sims="${SITE}/sims/"`]) {
        await openPage(page, `<html${place}>${script()}${sim}`);
        await expect.poll(() => simState(page)).toMatchObject({ w: 2 });
        await expect(page.getByRole('link')).toHaveCount(0);
      }
    });
  }

  test('if there is no sim, the page shows its address', async ({ page }) => {
    await openPage(page, `<html data-sims="/elsewhere/">${SCRIPT}${sim}`);
    await expect(page.getByText('There is no sim at')).toBeVisible();
    await expect(page.getByRole('link', { name: '/elsewhere/quorum-calculator/main.html' })).toBeVisible();
    await expect(page.getByRole('link', { name: 'The Quorum Calculator' })).toBeVisible();
    await page.locator('micro-sim').evaluate((sim) => {
      sim.dataset.sims = '/sims/';
      sim.setAttribute('seed', '2');
    });
    await expect.poll(() => simState(page)).toMatchObject({ w: 2 });
    await expect(page.getByText('There is no sim at')).toBeHidden();
  });

  test('a server that renders pages can load the script', () => {
    execFileSync('node', ['--input-type=module', '-e', `import ${JSON.stringify(EMBED)}`]);
  });
});

test('attributes that change before the sim is ready reach it, in the order that it needs', async ({ page }) => {
  await openPage(page, `${SCRIPT}<div></div><micro-sim name="quorum-calculator" w="3" n="5"></micro-sim>`);
  await page.waitForFunction(() => customElements.get('micro-sim'));
  await page.locator('micro-sim').evaluate((sim) => {
    sim.setAttribute('w', '7');
    sim.setAttribute('n', '7');
  });
  await expect.poll(() => simState(page)).toMatchObject({ n: 7, w: 7 });
  await page.locator('micro-sim').evaluate((sim) => {
    sim.setAttribute('w', '4');
    document.querySelector('div')!.append(sim);
  });
  await expect.poll(async () => page.frames().length).toBe(2);
  await expect.poll(() => page.frames()[1]!.url()).toContain('w=4');
  await untilReady(page.frames()[1]!);
  expect(await state(page.frames()[1]!)).toMatchObject({ n: 7, w: 4 });
});

test('settings can be in one attribute, and an attribute without a value means true', async ({ page }) => {
  const frame = await openHost(page, `<style>[w~="2"] { width: 8px }</style>${SCRIPT}<micro-sim name="quorum-calculator" settings="w=2&r=1" paused explore></micro-sim>`);
  expect(await state(frame)).toMatchObject({ w: 2, r: 1 });
  expect((await page.locator('micro-sim').boundingBox())!.width).toBeGreaterThan(600);
  const values = () => frame.evaluate(() => Object.fromEntries(microsim.controls().map(({ id, value }) => [id, value])));
  expect(await values()).toMatchObject({ pause: true, explore: true });
  await expect(frame.locator('.notice')).toHaveCount(0);
  await page.locator('micro-sim').evaluate((sim) => {
    sim.setAttribute('settings', 'w=4&r=1');
    sim.removeAttribute('explore');
  });
  await expect.poll(values).toMatchObject({ pause: true, explore: false, w: 4 });
});

test('setting the present value changes nothing', async ({ page }) => {
  const frame = await openHost(page, `${SCRIPT}${PLAIN}`);
  await frame.evaluate(() => (microsim.set('w', 3), microsim.set('n', 5)));
  expect(await frame.evaluate(() => microsim.history())).toEqual([]);
});

test('Back leaves the page after one press, whatever was played in it', async ({ page }) => {
  const links = ['quorum', 'plain'].flatMap((id) => [3, 4].map((n) => `<a target="${id}" href="${SITE}${QUORUM}?n=${n}">${id} ${n}</a> `));
  await openHost(page, `${SCRIPT}${links.join('')}<micro-sim id="quorum" name="quorum-calculator"></micro-sim>${PLAIN.replace('<iframe', '<iframe name="plain"')}`);
  const plain = page.frame({ name: 'plain' })!;
  const quorum = page.frames().find((frame) => frame.parentFrame() && frame !== plain)!;
  for (const frame of [plain, quorum]) await untilReady(frame);
  const before = await page.evaluate(() => history.length);
  for (const [id, frame] of [['quorum', quorum], ['plain', plain]] as const) {
    for (const n of [3, 4]) {
      await page.getByRole('link', { name: `${id} ${n}` }).evaluate((link: HTMLElement) => link.click());
      await expect.poll(() => frame.url()).toContain(`n=${n}`);
      await untilReady(frame);
    }
  }
  // A link in the help of the sim itself.
  await openHelp(quorum);
  await quorum.getByRole('dialog').getByRole('listitem').getByRole('link').first().click();
  await expect.poll(() => quorum.url()).toContain('play=1');
  await untilReady(quorum);
  expect(await page.evaluate(() => history.length)).toBe(before);
});

test('a plain frame is as wide as the text, unless its author sets a width', async ({ page }) => {
  const frame = `<iframe class="microsim" src="${SITE}${QUORUM}"`;
  await openHost(page, `${SCRIPT}${frame}></iframe>${frame} width="400"></iframe><style>.wide { width: 500px }</style><div>${frame.replace('microsim', 'microsim wide')}></iframe></div>`);
  const widths = () => page.locator('iframe').evaluateAll((frames) => frames.map((frame) => frame.clientWidth));
  await expect.poll(widths).toEqual([684, 400, 500]);
});

test('on a slide that is lower than the sim, the board shrinks only while it is legible, and the rest can be scrolled to', async ({ page }) => {
  await page.setViewportSize({ width: 630, height: 800 }); // any wider, and the words would move beside the scene
  const slide = '<div id="slide" style="height: 440px; overflow: hidden"><section style="transform: scale(0.8); transform-origin: 0 0"><h2>Quorums</h2>';
  const frame = await openHost(page, `${SCRIPT}${slide}<p><micro-sim name="isolation-levels"></micro-sim></p></section></div>`);
  const { y, height } = (await page.locator('#slide').boundingBox())!;
  await expect
    .poll(async () => {
      const sim = (await page.locator('micro-sim').boundingBox())!;
      return Math.abs(sim.y + sim.height - y - height);
    })
    .toBeLessThan(2);
  expect(await frame.evaluate(() => innerHeight)).toBeLessThan(500);
  // At this height, the wide board's smallest text is 12 px.
  await expect.poll(() => frame.locator('.stage').evaluate((stage) => stage.clientHeight)).toBe(336);
  expect(await scrollable(frame)).toBeGreaterThan(0);
  const last = frame.locator('.page button:visible').last();
  await last.scrollIntoViewIfNeeded();
  expect(await last.evaluate((button) => button.getBoundingClientRect().bottom - innerHeight)).toBeLessThanOrEqual(0);
  await page.locator('#slide').evaluate((slide) => (slide.style.height = '1200px'));
  await expect.poll(() => frame.evaluate(() => innerHeight)).toBe(520);
});

test('a card with hidden overflow grows with its sim', async ({ page }) => {
  const frame = await openHost(page, `${SCRIPT}<div style="overflow: hidden; padding: 0.3px 5px; border-radius: 8px"><micro-sim name="quorum-calculator"></micro-sim></div>`);
  await page.setViewportSize({ width: 400, height: 800 });
  await expect.poll(() => frame.evaluate(() => innerHeight)).toBe(640);
  await page.setViewportSize({ width: 700, height: 800 });
  await expect.poll(() => lacking(frame)).toBe(0);
});

test('a sim in the shadow tree of another element works like the others', async ({ page }) => {
  await openHost(page, `${SCRIPT}${PLAIN}<my-card></my-card>`);
  await page.locator('my-card').evaluate((card) => {
    card.attachShadow({ mode: 'open' }).innerHTML = '<micro-sim name="quorum-calculator" settings="w=2"></micro-sim>';
  });
  await expect.poll(() => simState(page)).toMatchObject({ w: 2 });
  await expect.poll(() => lacking(page.frames()[2]!)).toBe(0);
});

test('an older browser shows the sims too', async ({ page }) => {
  await page.addInitScript(() => {
    for (const type of [Document, ShadowRoot]) Reflect.deleteProperty(type.prototype, 'adoptedStyleSheets');
    Object.assign(window, { CSSStyleSheet: undefined });
  });
  expect(readFileSync(EMBED, 'utf8')).not.toMatch(/\(\?</); // no lookbehind: Safari 16.4 is the first to know it
  const frame = await openHost(page, `${SCRIPT}<micro-sim name="quorum-calculator"></micro-sim>`);
  await expect.poll(() => lacking(frame)).toBe(0);
  expect((await page.locator('micro-sim').boundingBox())!.width).toBeGreaterThan(600);
});
