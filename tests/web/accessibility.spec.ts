// The sims for every reader, by WCAG 2.2: what people find who use a screen reader, a keyboard, larger text,
// system colours or more contrast. Native tests cover the spoken words for every control of every sim
// (tests/sims/all_sims.cpp), and the contrast of the pictures (tests/sims/stage/draw/theme.cpp).

import AxeBuilder from '@axe-core/playwright';
import { expect, test, type Locator, type Page } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { advance, button, controls, openHelp, openLinks, openSim, picture, settle, SIMS, state, tabTo, untilReady, widget } from './sim';
import { fill, sentence } from '../sentence.mjs';
import texts from '../../sims/quorum_calculator/texts.json';
import split from '../../sims/split_brain_scenario/texts.json';

const violations = async (page: Page) =>
  (await new AxeBuilder({ page }).setLegacyMode().analyze()).violations.map(({ id, nodes }) => ({
    id,
    where: nodes.map(({ html }) => html),
  }));

const SPLIT = '/sims/split-brain-scenario/main.html';
const price = (dollars: number) => fill(texts.price, { dollars });
const sentencesIn = (words: string) => words.split(/(?<=[.?!]) /);

SIMS.forEach((id, i) => {
  test(`axe finds nothing in ${id}, during its story and with all Experiments open`, async ({ page }) => {
    await page.emulateMedia({ colorScheme: i % 2 ? 'dark' : 'light' });
    await openSim(page, '?paused=1', `/sims/${id}/main.html`);
    await page.locator('.controls .button [aria-disabled=false]:enabled').first().click();
    await page.evaluate(() => {
      microsim.advance(0.3);
      if (microsim.controls().some(({ id }) => id === 'explore')) microsim.set('explore', true);
    });
    await settle(page);
    expect(await violations(page)).toEqual([]);
  });
});

test('axe finds nothing in the guide, Settings, Messages and the two dialogs', async ({ page }) => {
  await openSim(page, '?guide=1&paused=1');
  await page.getByRole('region', { name: 'Guide' }).waitFor();
  await button(page, texts.simulate_write).click();
  for (const name of ['Settings', 'Messages', 'Language, links and picture', 'Help and keys']) {
    await button(page, name).click();
    await settle(page);
    expect(await violations(page), name).toEqual([]);
    await page.keyboard.press('Escape');
  }
});

for (const colorScheme of ['light', 'dark'] as const) {
  test(`axe finds nothing in an open bet, its answer and an ending, ${colorScheme}`, async ({ page }) => {
    await page.emulateMedia({ colorScheme });
    await openSim(page, '', '/sims/sharding-strategies/main.html');
    await widget(page, await page.evaluate(() => microsim.hint().control!)).click();
    const bet = page.getByRole('group', { name: 'Your guess' });
    await expect(bet.getByRole('button', { name: 'Skip' })).toBeVisible();
    expect(await violations(page)).toEqual([]);
    await bet.getByRole('button').first().click();
    await advance(page, 60);
    await expect(bet).toContainText('It was');
    await expect(page.getByRole('link', { name: /^Next: / })).toBeVisible();
    expect(await violations(page)).toEqual([]);
  });

  test(`axe finds nothing around the sims and in one without its picture, ${colorScheme}`, async ({ page }) => {
    await page.emulateMedia({ colorScheme });
    for (const path of ['/', '/chapter.html', '/concepts/quorum.html', '/sims/shared/licences.html']) {
      await page.goto(path);
      expect(await violations(page)).toEqual([]);
    }
    await openSim(page, '?w=9&renderer=none');
    expect(await violations(page)).toEqual([]);
  });
}

test('every control is there for screen readers, with its name, value and range, and only once', async ({ page }) => {
  await openSim(page, '?paused=1');
  await button(page, 'Settings').click();
  const w = page.getByRole('slider', { name: texts.w, exact: true });
  await expect(w).toHaveAttribute('min', '1');
  await expect(w).toHaveAttribute('max', '5');
  await expect(w).toHaveValue('3');
  const roles = { button: 'button', slider: 'slider', toggle: 'checkbox', choice: 'combobox' } as const;
  for (const { id, kind, label, enabled, rect } of await controls(page)) {
    if (['pause', 'explore', 'question', 'diagram'].includes(id)) continue; // buttons that say what they will do
    const name = { name: label, exact: true };
    const named = page.getByRole(roles[kind], name).or(page.getByRole('radiogroup', name));
    // What is not shown is hidden from everybody.
    await expect(named, id).toHaveCount(rect ? 1 : 0);
    if (rect && id !== 'reset') await expect(named, id).toHaveAttribute('aria-disabled', `${!enabled}`);
  }
});

test('values and ranges follow the sim, and the focused element stays the same', async ({ page }) => {
  await openSim(page);
  const w = page.getByRole('slider', { name: texts.w, exact: true });
  await w.focus();
  await w.evaluate((element) => element.setAttribute('data-same', 'yes'));
  await page.evaluate(() => microsim.set('n', 7));
  await expect(w).toHaveAttribute('max', '7');
  await page.evaluate(() => microsim.set('w', 7));
  await expect(w).toHaveValue('7');
  await page.evaluate(() => microsim.set('n', 3));
  await expect(w).toHaveValue('3');
  await expect(w).toBeFocused();
  await expect(w).toHaveAttribute('data-same', 'yes');
});

/** Returns what the page's live regions say from now on. */
async function listen(page: Page): Promise<() => Promise<string[]>> {
  await page.evaluate(() => {
    const heard: string[] = ((window as { heard?: string[] }).heard = []);
    for (const region of document.querySelectorAll('[role=status], [aria-live]')) {
      new MutationObserver(() => heard.push(region.textContent!)).observe(region, { childList: true });
    }
  });
  return () => page.evaluate(() => (window as { heard?: string[] }).heard!);
}

test('a story is announced as it happens, and the words are true at any moment', async ({ page }) => {
  await openSim(page, '?speed=0.25', SPLIT); // what follows within half a second is announced together
  const heard = await listen(page);
  await button(page, split.partition).click();
  await expect(page.locator('#words')).toContainText(sentence(split.network_split));
  await expect.poll(heard).toEqual([fill(split.no_longer_hears, { first: 'Node 2' })]);
  await advance(page, 60);
  await expect.poll(heard).toHaveLength(2);
  expect((await heard())[1]).toContain(`${fill(split.was_elected, { node: 'Node 2' })}.`);
  // The state's figures are a table, by name and value.
  const figures = page.getByRole('table', { name: 'Figures' });
  await expect(figures.getByRole('row', { name: split.most_leaders })).toContainText(`2 ${fill(split.unit_leaders, { count: 2 })}`);
});

/** What each sim must have said after its first story, from its texts and its state. */
const OUTCOMES: Record<string, (texts: any, state: any) => RegExp> = {
  'cap-theorem': (t) => sentence(t.written, { client: 'A', amount: fill(t.money, { amount: 100 }) }),
  'consistency-levels': (t, { history }) => sentence(t.event_posted, { name: t.ann, post: fill(t.post, { number: history[0].value }) }),
  'clocks-and-order': (t) => sentence(t.heard, { node: 'Node 2', headlines: fill(t.in_quotes, { headline: t.headline_1 }) }),
  'coordination-service': (t, { writes }) => sentence(t.last_write, { worker: fill(t.worker_name, { letter: 'A' }), token: writes[0].token }),
  'consistent-hash-ring': (t, { migrated }) => sentence(t.few_joined, { count: migrated, all: 10 }),
  'gossip-protocol-spread': (t, { total }) => sentence(t.went_on, { live: total }),
  'grow-a-database': (t) => sentence(t.all_kept),
  'leader-election': (t, { leader }) => sentence(t.elected_in_term, { node: leader.replace('node-', 'Node ') }),
  'quorum-calculator': (t, { latestVersion }) => // an announcement may have room for only one of the two
    new RegExp([t.write_acknowledged, t.written_some].map((each) => sentence(each, { price: price(latestVersion + 3) }).source).join('|')),
  'read-replica-load': (t, { throughput }) => sentence(t.event_measured, { rate: Math.round(throughput) }),
  'replica-repair': (t) => sentence(t.all_agree),
  'replication-lag': (t) => sentence(t.is_saved),
  'replication-topology-comparison': (t, { panels }) => sentence(t.told_waited, { ms: Math.round(panels['single-leader'].measured.clientLatencyMs * 10) / 10 }),
  'sharding-strategies': (t, { moved }) => sentence(t.rows_moved, { moved, rows: 60 }),
  'split-brain-scenario': (t, { leaders }) => sentence(t.was_elected, { node: leaders[1].replace('node-', 'Node ') }),
  'two-phase-commit': (t) => sentence(t.all_have_changed),
  'write-a-node': (t) => sentence(t.passed),
};

test('every sim announces each action and its result: once, briefly and correctly', async ({ context }) => {
  test.slow(); // seventeen pages
  await Promise.all(
    SIMS.map(async (id) => {
      const page = await context.newPage();
      await openSim(page, '?renderer=none', `/sims/${id}/main.html`);
      const heard = await listen(page);
      const { label } = (await controls(page)).find(({ kind, place, enabled }) => kind === 'button' && enabled && ['panel', 'picture'].includes(place))!;
      if (!(await button(page, label).count())) await button(page, 'Settings').press('Enter');
      await button(page, label).press('Enter');
      await expect.poll(async () => (await heard()).length, id).toBeGreaterThan(0);
      await page.evaluate(() => microsim.advance(100));
      const own = JSON.parse(readFileSync(`${__dirname}/../../sims/${id.replaceAll('-', '_')}/texts.json`, 'utf8'));
      const outcome = OUTCOMES[id]?.(own, await page.evaluate(() => microsim.state())) ?? /./;
      await expect.poll(async () => (await heard()).join(' '), id).toMatch(outcome);
      await page.waitForTimeout(1000); // nothing more follows
      const all = await heard();
      expect(all.length, all.join('\n')).toBeLessThanOrEqual(3);
      for (const words of all) expect(words.length, words).toBeLessThanOrEqual(200);
      // The next step may be the same one again, after other announcements.
      const step = sentencesIn(await page.evaluate(() => microsim.hint().words)).at(-1)!;
      const sentences = sentencesIn(all.map((words) => words.replace(` ${step}`, '')).join(' '));
      expect(new Set(sentences).size, `${id} repeats itself: ${all.join(' ')}`).toBe(sentences.length);
      await page.close();
    }),
  );
});

test('a dragged slider is announced once, and so are the findings of a study', async ({ page }) => {
  await openSim(page);
  const heard = await listen(page);
  await page.evaluate(async () => {
    for (const w of [1, 2, 4]) {
      microsim.set('w', w);
      await new Promise(requestAnimationFrame);
    }
  });
  await expect.poll(heard).toHaveLength(1);
  const changed = sentencesIn(texts.told_more).find((each) => each.includes('{sum}'))!;
  expect((await heard())[0]).toContain(fill(changed, { n: 5, sum: 7 }));
  await page.waitForTimeout(700);
  expect(await heard()).toHaveLength(1);

  await openSim(page, '?explore=true', SPLIT);
  const found = await listen(page);
  await button(page, split.compare_rules).click();
  const rules = [split.promotion_timeout, split.promotion_majority, split.promotion_bully, split.promotion_fencing];
  const losses = [1, 0, 1, 0].map((count, i) => fill(split.losses_in_list, { rule: rules[i]!, count })).join(', ');
  const safe = fill(split.rules_safe, { rules: `${rules[1]} and ${rules[3]}`, count: 2 });
  await expect.poll(found).toEqual([`${fill(split.compared, { losses })}. ${safe} ${split.choose_raft}`]);
});

test('a new user learns what the sim is, what it shows, what can be done and what to try', async ({ page }) => {
  await openSim(page);
  const summary = page.getByRole('region', { name: 'Summary' });
  const words = await page.evaluate(() => microsim.describe());
  const about = (await page.locator('meta[name=description]').getAttribute('content'))!;
  await expect(summary.getByRole('paragraph')).toHaveText([about, words]);
  await expect(page.locator('#sentence')).toContainText(sentence(texts.press_write));
  await expect(page.getByRole('img', { name: texts.title, exact: true })).toHaveAccessibleDescription(words);
  await expect(page.getByRole('main')).toHaveCount(1);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(texts.title);
  await expect(page.getByRole('group', { name: 'Controls' }).getByRole('slider')).toHaveCount(3);
});

const centreOf = async (locator: Locator) => {
  const { x, y, width, height } = (await locator.boundingBox())!;
  return { x: x + width / 2, y: y + height / 2 };
};

const downBox = (page: Page, number: number) => page.getByRole('checkbox', { name: fill(texts.node_is_down, { node: `Node ${number}` }) });
const tip = (number: number) => fill(texts.take_down, { node: `Node ${number}`, version: 1, price: price(4) });

test('the keyboard can stop the nodes that a mouse can stop, and show their tooltips', async ({ page }) => {
  await openSim(page);
  const node = downBox(page, 3);
  const { x, y } = await centreOf(node);
  await tabTo(page, node);
  await expect(node).toHaveAccessibleDescription(tip(3));
  await page.keyboard.press('Space');
  expect((await state(page)).nodes[2]).toMatchObject({ down: true });
  await page.mouse.click(x, y); // the native control lies over the node
  await expect.poll(async () => (await state(page)).nodes[2]).toMatchObject({ down: false });
  await page.mouse.move(0, 0);

  const details = page.getByRole('slider', { name: 'Details of the picture' });
  await details.focus();
  await expect(details).toHaveAttribute('aria-valuetext', tip(1));
  await page.keyboard.press('ArrowRight');
  await expect(details).toHaveAttribute('aria-valuetext', tip(2));
  const there = await centreOf(details);
  expect(Math.abs(there.x - (await centreOf(downBox(page, 2))).x)).toBeLessThan(12);
  await expect(page.getByRole('tooltip')).toHaveText(tip(2));
  await page.keyboard.press('Escape');
  await expect(page.getByRole('tooltip')).toBeHidden();
  await page.keyboard.press('ArrowRight');
  await expect(page.getByRole('tooltip')).toHaveText(tip(3));
  await widget(page, 'w').getByRole('slider').focus();
  await expect(page.getByRole('tooltip')).toBeHidden();
});

test('a notice does not hide the part of the scene that has the focus', async ({ page }) => {
  await openSim(page, '?w=9');
  await expect(page.locator('.notice')).toBeVisible();
  await tabTo(page, downBox(page, 1));
  await expect(page.locator('.notices')).toHaveCSS('opacity', '0');
  await tabTo(page, button(page, texts.simulate_write));
  await expect(page.locator('.notices')).toHaveCSS('opacity', '1');
});

for (const query of ['?paused=1', '?paused=1&renderer=none']) {
  test(`a screen reader user can restart the clock that ${query} has stopped`, async ({ page }) => {
    await openSim(page, query, SPLIT);
    const heard = await listen(page);
    await button(page, split.partition).focus();
    await page.keyboard.press('Enter');
    await expect.poll(heard).toEqual([expect.stringContaining('Play')]);
    expect(await page.evaluate(() => microsim.now)).toBe(0);
    await button(page, 'Play').press('Space');
    await expect(button(page, 'Pause')).toBeFocused();
    await expect.poll(() => page.evaluate(() => microsim.now)).toBeGreaterThan(0.5);
  });
}

test('the figures of Experiments are there in words while it is open', async ({ page }) => {
  await openSim(page);
  const figures = page.locator('#explored');
  const closed = await page.evaluate(() => microsim.describe());
  await page.evaluate(() => microsim.set('explore', true));
  await expect(figures).toHaveText(/./);
  expect(await page.evaluate(() => microsim.describe())).toBe(`${closed} ${await figures.textContent()}`);
  await button(page, 'Experiments').click();
  await expect(figures).toBeHidden();
});

test('without a canvas the sim works in words', async ({ page }) => {
  await page.addInitScript(() => {
    HTMLCanvasElement.prototype.getContext = () => null;
  });
  await page.goto('/sims/quorum-calculator/main.html');
  await expect(page.evaluate(() => microsim.ready)).rejects.toThrow(/no canvas/);
  await expect(page.locator('#words')).toBeVisible();
});

test('a person can switch from the picture to words, keeps the chosen speed, and can switch back', async ({ page }) => {
  await openSim(page, '?w=1');
  await openLinks(page);
  await page.getByRole('link', { name: 'The same in words' }).click();
  await page.waitForURL(/renderer=none/);
  await page.evaluate(() => microsim.ready);
  await expect(page.locator('#canvas')).toBeHidden();
  await button(page, 'Experiments').click();
  await page.locator('#experiments').getByRole('button').first().click();
  await expect(page.locator('#experiments .control').first()).toBeVisible();
  await button(page, texts.simulate_write).click();
  await button(page, texts.simulate_stale_read).click();
  await expect(page.locator('#words')).toContainText(sentence(texts.told_read_stale));
  await downBox(page, 2).check();
  await expect(page.locator('#words')).toContainText(fill(texts.replicas_down, { down: 1 }));
  await openLinks(page);
  await page.getByRole('link', { name: 'The same with its picture' }).click();
  await expect(page.locator('#canvas')).toBeVisible();
  await untilReady(page);
  expect((await state(page)).nodes[1]).toMatchObject({ down: true });

  await openSim(page, '?speed=5&renderer=none', SPLIT);
  // Time passes in steps of a quarter of a second.
  const firstStep = await page.evaluate(async () => {
    microsim.press('partition');
    while (!microsim.now) await new Promise((next) => setTimeout(next));
    return microsim.now;
  });
  expect(firstStep).toBeGreaterThan(1);
});

/** The text of a page that is cut off or runs out of its box. */
const cutTexts = (page: Page) =>
  page.evaluate(() =>
    [...document.querySelectorAll('button, a, p, h2, h3, td, th, dt, dd, label, .label, .slot .control')]
      .filter((box) => box.checkVisibility() && !box.closest(':root:not(.in-words) :is(.summary, .spots, #happened, #explored), .unseen'))
      .filter((box) => getComputedStyle(box).clipPath === 'none' && box.scrollWidth > box.clientWidth + 1 && getComputedStyle(box).display !== 'inline')
      .map((box) => box.textContent),
  );

test('the pages work with wider text spacing, and at 200 % and 400 %', async ({ page }) => {
  const spaced = () =>
    page.evaluate(() => {
      // WCAG 1.4.12
      const sheet = new CSSStyleSheet();
      sheet.replaceSync('* { line-height: 1.5 !important; letter-spacing: 0.12em !important; word-spacing: 0.16em !important } p { margin-bottom: 2em !important }');
      document.adoptedStyleSheets = [sheet];
    });
  // 1280 x 1024 at 200 % and at 400 %.
  for (const [width, height] of [[640, 512], [320, 256]] as const) {
    await page.setViewportSize({ width, height });
    for (const query of ['', '?renderer=none']) {
      await openSim(page, query);
      await spaced();
      await openHelp(page);
      await page.getByRole('dialog').waitFor();
      expect(await cutTexts(page), `${query} at ${width} px`).toEqual([]);
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width);
      expect(await page.locator('dialog').evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0);
    }
  }
});

test('the picture follows the setting for more contrast', async ({ page }) => {
  await openSim(page);
  await settle(page);
  const usual = await picture(page);
  await page.emulateMedia({ contrast: 'more' });
  await expect.poll(async () => (await picture(page)).equals(usual)).toBe(false);
});
