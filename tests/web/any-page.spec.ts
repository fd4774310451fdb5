// A sim in the boxes, on the servers and after the slips that authors have.

import { expect } from '@playwright/test';
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { openHelp, openSim, QUORUM, SIMS, state } from './sim';
import { ROOT, SCRIPT, simWith, test, type SimElement } from './site';

const OWN = 'Two of five replicas.';
const sim = (attributes = '', content = '') => `<micro-sim name="quorum-calculator" ${attributes}>${content}</micro-sim>`;

test('a sim is as wide as its place allows', async ({ page, site }) => {
  const div = (style: string, content = 'SIM') => `<div style="${style}">${content}</div>`;
  // Each box with the part of the page's width that the sim does not get.
  const boxes: [html: string, less: number][] = [
    [div(''), 0],
    [div('display:flex;justify-content:center'), 0],
    [div('display:flex;flex-direction:column;align-items:center'), 0],
    [div('display:flex;flex-wrap:wrap', '<p>Text</p>SIM'), 0],
    [div('display:flex', `${div('flex:0 0 40px', '')}${div('')}`), 40],
    [div('display:grid;place-items:center'), 0],
    [div('display:grid;grid-template-columns:40px 1fr', '<p></p>SIM'), 40],
    [div('display:inline-block'), 0],
    [div('float:right;padding:10px'), 20],
    [div('position:absolute;left:30px'), 30],
    [div('width:fit-content;margin:auto'), 0],
    ['<table cellspacing="0" cellpadding="5"><tr><td>SIM</table>', 10],
    ['<figure style="display:table;margin:0">SIM</figure>', 0],
    ['<dialog open style="border:0;padding:8px">SIM</dialog>', 16],
    ['<fieldset style="border:0;margin:0;padding:0"><details open>SIM</details></fieldset>', 0],
  ];
  site.files[QUORUM] = '<meta name="microsim">'; // the width of a frame does not depend on its page
  for (const written of [sim(), `<iframe class="microsim" style="border:0" src="${QUORUM}"></iframe>`]) {
    await site.open(`${SCRIPT}<body style="margin:0 10px;position:relative">${boxes.map(([html]) => div('clear:both', html.replace('SIM', written))).join('')}`);
    for (const width of [1000, 360]) {
      await page.setViewportSize({ width: width + 20, height: 800 });
      const widths = await page.locator('iframe').evaluateAll((frames) => frames.map((frame) => frame.clientWidth));
      expect(boxes.map(([html], i) => [html, width - widths[i]!]), written).toEqual(boxes);
    }
  }
  await site.open(`${SCRIPT}${div('display:flex', sim('style="width:200px"'))}${sim('style="margin:0 20px;padding:2px"')}`);
  expect(await page.locator('iframe').evaluateAll((frames) => frames.map((frame) => frame.clientWidth))).toEqual([200, 320]);
});

for (const redirects of [true, false]) {
  for (const [what, html] of [
    ['an element', sim('id="sim" w="2"')],
    ['a plain frame', `<iframe class="microsim" name="sim" src="${QUORUM}?w=2"></iframe>`],
  ]) {
    test(`${what} keeps settings, links and its frame on a server that ${redirects ? 'drops' : 'keeps'} the query`, async ({ page, site }) => {
      site.redirects = redirects;
      await site.open(`${SCRIPT}<a target="sim" href="${QUORUM}?w=4">4</a><a target="sim" href="${QUORUM}">3</a>${html}`);
      const frame = await simWith(page, { w: 2 });
      const visits = await page.evaluate(() => history.length);
      for (const w of [4, 4, 4, 3, 3]) {
        await frame.evaluate(() => microsim.set('w', 1));
        await page.getByRole('link', { name: `${w}` }).dispatchEvent('click');
        expect((await simWith(page, { w })) === frame).toBe(true);
      }
      expect(await page.evaluate(() => history.length)).toBe(visits);
    });
  }
}

test('of new runs in quick succession the last one counts', async ({ page, site }) => {
  await site.open(SCRIPT + sim());
  await simWith(page);
  for (const [w, ms] of [[2, 8], [4, 16], [5, 45]] as const) {
    await page.locator('micro-sim').evaluate(async (sim, { w, ms }) => {
      for (const each of [3, 1, w]) {
        sim.setAttribute('settings', `seed=${each}&w=${each}`);
        await new Promise((next) => setTimeout(next, ms));
      }
    }, { w, ms });
    await simWith(page, { w });
  }
});

test('a change of the link’s version begins a new run', async ({ page, site }) => {
  await site.open(SCRIPT + sim('w="2"'));
  await (await simWith(page, { w: 2 })).evaluate(() => microsim.set('w', 1));
  await simWith(page, { w: 1 });
  await page.locator('micro-sim').evaluate((sim) => sim.setAttribute('link-version', '2'));
  await simWith(page, { w: 2 });
});

test('“ready” comes after a link, with the state at its moment', async ({ page, site }) => {
  await site.open(`${SCRIPT}${sim()}<script>ws = []; document.querySelector('micro-sim').addEventListener('ready', ({ target }) => ws.push(target.state.w))</script>`);
  await expect.poll(() => page.evaluate('ws')).toEqual([3]);
  await page.locator('micro-sim').evaluate((sim: SimElement, path) => sim.play(`${path}?do=w=2@0&at=0`), QUORUM);
  await expect.poll(() => page.evaluate('ws')).toEqual([3, 2]);
});

test('a link to a place in the page keeps a run that came from behind #', async ({ page }) => {
  await openSim(page, '#w=2', QUORUM.replace('main', 'offline'));
  await openHelp(page);
  await page.getByRole('link', { name: 'Licenses' }).click();
  await openHelp(page);
  expect(await state(page)).toMatchObject({ w: 2 });
});

test('names in capitals count', async ({ page, site }) => {
  await openSim(page, '?Seed=7&W=2#DO=r=1@0&At=0');
  expect(await state(page)).toMatchObject({ w: 2, r: 1 });
  expect(await page.evaluate(() => microsim.link('settings'))).toContain('seed=7');
  await site.open(`${SCRIPT}${sim('settings="W=2&Theme=dark"')}`);
  await expect((await simWith(page, { w: 2 })).locator('html')).toHaveAttribute('data-theme', 'dark');
  await page.locator('micro-sim').evaluate((sim) => sim.setAttribute('settings', 'W=4&Theme=dark'));
  await simWith(page, { w: 4 });
});

test('every setting survives a framework that assigns to properties, as React 19 and Vue do', async ({ page, site }) => {
  const controls = SIMS.flatMap((id) => JSON.parse(readFileSync(join(ROOT, `dist/sims/${id}/metadata.json`), 'utf8')).microsim.userInterface.controls);
  const parameters = /const PAGE_PARAMETERS = \[([^\]]*)/.exec(readFileSync(join(ROOT, 'web/page/api/parameters.ts'), 'utf8'))![1]!.match(/[\w-]+/g)!;
  const names: string[] = [...new Set([...controls.filter(({ type }) => type !== 'button').map(({ id }) => id), ...parameters])];
  expect(names).toEqual(expect.arrayContaining(['play', 'link-version', 'w']));
  await site.open(SCRIPT);
  const { address, method } = await page.evaluate((names) => {
    const sim = document.createElement('micro-sim');
    for (const [name, value] of [['name', 'quorum-calculator'], ...names.map((name) => [name, '1'])] as [string, string][]) {
      if (name in sim) Reflect.set(sim, name, value);
      else sim.setAttribute(name, value);
    }
    document.body.append(sim);
    return { address: sim.shadowRoot!.querySelector('iframe')!.src, method: typeof sim.play };
  }, names);
  expect([...new URLSearchParams(address.split('#')[1]).keys()]).toEqual(names);
  expect(method).toBe('function');
});

test.describe('the end tag', () => {
  const open = '<micro-sim name="quorum-calculator" />';
  test('without it the rest of the page is shown, and a sentence says what to write', async ({ page, site }) => {
    for (const html of [`${SCRIPT}${open}<p>${OWN}</p>`, `${SCRIPT.replace('defer', '')}<div>${open} <b>${OWN}</b></div>`, `${open}${open}<h2>${OWN}</h2>${SCRIPT}`]) {
      await site.open(html);
      await expect(page.getByText(OWN), html).toBeVisible();
      await expect(page.getByText('Write <micro-sim …></micro-sim>').first()).toBeVisible();
    }
    await simWith(page);
    await expect(page.getByText(OWN)).toBeVisible();
  });

  test('with it the same content stays hidden', async ({ page, site }) => {
    await site.open(`${SCRIPT}${sim('', `<p>${OWN}</p><p>More.</p>`)}`);
    await simWith(page);
    await expect(page.getByText(OWN)).toBeHidden();
  });
});

test.describe('the import of the package', () => {
  const APP = '<script type="module">import "/package.js"; document.title = "runs"</script>';
  test.beforeEach(({ site }) => {
    site.files['/package.js'] = readFileSync(join(ROOT, 'web/package/npm/embed.mjs'), 'utf8');
  });

  test('works under Trusted Types, and with sims on another site', async ({ page, site }) => {
    for (const head of [
      `<meta http-equiv="Content-Security-Policy" content="require-trusted-types-for 'script'; trusted-types 'none'">`,
      `<html data-sims="${site.address.replace('127.0.0.1', 'localhost')}/sims">`,
    ]) {
      await site.open(`${head}${APP}${sim('w="2"')}`);
      await expect(page).toHaveTitle('runs');
      await simWith(page, { w: 2 });
    }
  });

  test('names data-sims if it finds no sims, and does not throw', async ({ page, site }) => {
    site.files['/sims/shared/embed.js'] = '';
    for (const head of ['', '<html data-sims="/elsewhere/">', '<html data-sims="http://">']) {
      const told = page.waitForEvent('console', (message) => message.text().includes('no MicroSims'));
      await site.open(`${head}${APP}${sim('', OWN)}`);
      expect((await told).text()).toContain('data-sims');
      await expect(page).toHaveTitle('runs');
    }
  });
});

test.describe('instead of a sim that cannot come, the author’s content and the cause:', () => {
  const element = `${sim('w="2"', `<p>${OWN}</p>`)}\n`;
  for (const [header, value, words] of [
    ['X-Frame-Options', 'DENY', 'X-Frame-Options: DENY'],
    ['Content-Security-Policy', "frame-ancestors 'none'", "frame-ancestors 'none'"],
    ['Content-Type', 'text/plain', 'text/plain, not text/html'],
  ] as const) {
    test(words, async ({ page, site }) => {
      site.headers[header] = value;
      await site.open(SCRIPT + element);
      await expect(page.getByText(words)).toBeVisible();
      await expect(page.getByText(OWN)).toBeVisible();
      await expect(page.locator('iframe')).toBeHidden();
    });
  }

  test('another site refuses', async ({ page, site }) => {
    site.headers['X-Frame-Options'] = 'SAMEORIGIN';
    await site.open(`<html data-sims="${site.address.replace('127.0.0.1', 'localhost')}/sims/">${SCRIPT}${element}`);
    await expect(page.getByText('No sim answered')).toBeVisible({ timeout: 30_000 });
    await expect(page.getByText(OWN)).toBeVisible();
  });

  test('a server is slow: the sim replaces the message, and one that is out of sight gets none', async ({ page, site }) => {
    let answer = () => {};
    const late = new Promise<void>((resolve) => (answer = resolve));
    await page.route('**/main.html', (route) => late.then(() => route.continue()));
    await page.clock.install();
    await site.open(`<html data-sims="${site.address.replace('127.0.0.1', 'localhost')}/sims/">${SCRIPT}`);
    await page.evaluate((html) => (document.body.innerHTML = html), `${element}<div style="height:20000px"></div>${sim()}`);
    await expect.poll(() => page.clock.fastForward(20_000).then(() => page.getByText('No sim answered').count())).toBe(1);
    answer();
    await expect(page.getByText(OWN)).toBeHidden();
    await expect(page.locator('iframe').first()).toBeVisible();
  });

  test('a service worker answers with the app', async ({ page, site }) => {
    site.files['/sw.js'] = `onfetch = (event) => { if (event.request.mode === 'navigate') event.respondWith(fetch('/')) }`;
    await site.open('');
    await page.evaluate(() => navigator.serviceWorker.register('/sw.js').then(() => navigator.serviceWorker.ready));
    await site.open(SCRIPT + element);
    await expect(page.getByText(/The sim is at .* service worker .*sw\.js/)).toBeVisible();
    await expect(page.getByText('data-sims')).toHaveCount(0);
    await expect(page.getByText(OWN)).toBeVisible();
  });
});

test('from a disk the element and main.html show the offline page', async ({ page }, info) => {
  const folder = info.outputPath();
  for (const part of ['shared', 'quorum-calculator']) cpSync(join(ROOT, 'dist/sims', part), join(folder, 'sims', part), { recursive: true });
  writeFileSync(join(folder, 'page.html'), `<meta charset="utf-8">${SCRIPT.replace('/sims', 'sims')}${sim('w="2"', `<p>${OWN}</p>`)}\n`);
  await page.goto(`file://${folder}/page.html`);
  await simWith(page, { w: 2 });

  await page.goto(`file://${folder}${QUORUM}?w=4`);
  await expect.poll(() => state(page).catch(() => ({}))).toMatchObject({ w: 4 });

  rmSync(join(folder, 'sims/quorum-calculator/offline.html'));
  await page.goto(`file://${folder}/page.html`);
  await expect(page.getByText(/offline\.html.*needs that file/)).toBeVisible({ timeout: 30_000 });
  await expect(page.getByText(OWN)).toBeVisible();
});

test('a frame tells its height as Canvas expects it', async ({ page, site }) => {
  await site.open(`<script>onmessage = ({ data }) => { if (data.subject === 'lti.frameResize') sim.height = data.height }</script>
    <iframe id="sim" width="680" src="/sims/paxos/main.html"></iframe>`);
  const frame = await simWith(page, {});
  for (const [width, height] of [[680, 520], [380, 640]]) {
    await page.locator('iframe').evaluate((element, width) => element.setAttribute('width', `${width}`), width);
    await expect.poll(() => frame.evaluate(() => innerHeight)).toBe(height);
  }
});
