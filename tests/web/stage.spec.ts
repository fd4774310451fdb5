// The stage's tabs, Settings, prompts and confirmations.

import { expect, test, type Page } from './shared-tab';
import { advance, button, controls, LAG, openSettings, openSim, openTab, pressAndAdvance, reveal, settle, showTimeline, tab, tabTo, target, widget } from './sim';
import quorum from '../../sims/quorum_calculator/texts.json';
import stage from '../../sims/stage/texts.json';
import texts from '../../web/controls/texts.json';

const places = (page: Page) =>
  page.locator('.stage, .controls, .extras').evaluateAll((all) => all.map((each) => each.getBoundingClientRect().toJSON()));
const picker = (page: Page) => page.getByRole('combobox', { name: texts.experiment, exact: true });

test('the tabs swap in place, by mouse and by arrow keys', async ({ page }) => {
  await openSim(page, '?paused=1', '/sims/paxos/main.html');
  await showTimeline(page);
  const before = await places(page);
  await tab(page, stage.diagram).click();
  for (const name of [stage.diagram, stage.explore, texts.scene]) {
    await expect(tab(page, name)).toBeFocused();
    await expect(page.getByRole('tabpanel')).toHaveAccessibleName(name);
    await expect(page.locator('canvas:visible')).toHaveAttribute('width', /\d/);
    const firstFixed = name === stage.explore ? 1 : 0; // an experiment also gets the status line's room
    expect((await places(page)).slice(firstFixed)).toEqual(before.slice(firstFixed));
    await page.keyboard.press('ArrowRight');
  }
});

test('Experiments shows one figure, headed by its finding, and reopens where it was left', async ({ page }) => {
  await openSim(page);
  await openTab(page, 'experiments');
  await expect(picker(page)).toHaveValue('stale');
  await expect(picker(page).locator('option[value=time]')).toHaveCount(0);
  const headline = page.getByRole('tabpanel').getByRole('heading');
  const finding = await headline.textContent();
  await widget(page, 'w').getByRole('slider').press('Home');
  await expect(headline).not.toHaveText(finding!);
  await page.locator('.picker button').click();
  const second = await picker(page).inputValue();
  expect(second).not.toBe('stale');
  await openTab(page, 'scene');
  await openTab(page, 'experiments');
  await expect(picker(page)).toHaveValue(second);
});

test('a URL can open a tab or an experiment', async ({ page }) => {
  for (const [query, name, question] of [
    ['', texts.scene],
    ['diagram=true', stage.diagram],
    ['diagram=true&explore=true', stage.explore, 'stale'],
    ['question=fresh', stage.explore, 'fresh'],
  ]) {
    await openSim(page, `?${query}`);
    await expect(page.locator('[role=tab][aria-selected=true]'), query).toHaveText(name!);
    if (question) await expect(picker(page)).toHaveValue(question);
  }
});

test('Settings holds the speed, and closes with Escape', async ({ page }) => {
  await openSim(page, '?timeline=0', LAG);
  const before = await places(page);
  await button(page, texts.settings).press('Enter');
  await expect(page.locator('#settings')).toBeInViewport({ ratio: 1 });
  await expect(widget(page, 'pause')).toBeVisible();
  await tabTo(page, widget(page, 'speed').locator(':checked'));
  await page.keyboard.press('ArrowRight');
  expect((await controls(page)).find(({ id }) => id === 'speed')).toMatchObject({ value: '2' });
  await page.keyboard.press('Escape');
  await expect(page.locator('#settings')).toBeHidden();
  await expect(button(page, texts.settings)).toBeFocused();
  expect(await places(page)).toEqual(before);
});

test('Reset is disabled until there is something to reset', async ({ page }) => {
  await openSim(page);
  await expect(button(page, stage.reset)).toBeDisabled();
  await button(page, quorum.simulate_write).click();
  await button(page, stage.reset).click();
  expect(await page.evaluate(() => microsim.history())).toEqual([]);
  await expect(button(page, stage.reset)).toBeDisabled();
  await expect(button(page, stage.reset)).toBeFocused();
});

test('a prompted control appears only with its question, and never over a board', async ({ page }) => {
  const path = '/sims/split-brain-scenario/main.html';
  await openSim(page, '?renderer=none', path);
  await expect(widget(page, 'resolve-lww')).toHaveCount(0);
  for (const id of ['partition', 'heal']) await pressAndAdvance(page, id, 60);
  await page.locator('.prompt [data-id=resolve-lww] button').click();
  await advance(page, 60);
  await expect(page.locator('.prompt')).toBeHidden();
  await expect(page.locator('.card h2')).toBeFocused();

  await openSim(page, '', path);
  for (const id of ['partition', 'heal']) await pressAndAdvance(page, id, 60);
  await expect(target(page, 'resolve-lww')).toBeVisible();
  await expect(page.locator('.prompt')).toBeHidden();
});

test("a figure's Settings shows a refusal in front of itself", async ({ page }) => {
  // With all these settings, the panel fills a low window, so the refusal has to overlap it.
  await page.setViewportSize({ width: 800, height: 520 });
  const settings = '?replication=asynchronous&conflicts=merge&w=3&r=3&write-to-all=false&link=40&hold-copies=false&regions=true&between=120&client-in-b=false';
  await openSim(page, settings, '/sims/replication-topology-comparison/main.html');
  await openSettings(page);
  await page.locator('#settings button[aria-disabled=true]').first().click({ force: true });
  const isInFront = (tip: HTMLElement) => {
    const { x, y, width, height } = tip.getBoundingClientRect();
    tip.style.pointerEvents = 'auto';
    const stack = document.elementsFromPoint(x + width / 2, y + height / 2);
    tip.style.pointerEvents = '';
    return stack[0] === tip && stack.some(({ id }) => id === 'settings');
  };
  expect(await page.getByRole('tooltip').evaluate(isInFront)).toBe(true);
});

test('a low frame keeps the tabs, the timeline and Settings under More', async ({ page }) => {
  await page.setViewportSize({ width: 690, height: 520 });
  await openSim(page, '', LAG);
  const more = button(page, texts.more_options);
  await expect(tab(page, stage.diagram)).toBeHidden();
  await more.click();
  await expect(page.locator('#more').getByRole('button')).toHaveText([texts.timeline, texts.settings, texts.undo]);
  await button(page, texts.settings).click();
  await expect(page.locator(':popover-open')).toHaveId('settings');
  await expect(page.locator('#settings')).toBeInViewport({ ratio: 1 });
  await page.keyboard.press('Escape');
  await expect(more).toBeFocused();
  await openTab(page, 'experiments');
  await expect(picker(page)).toBeVisible();
  await button(page, texts.back_to_scene).click();
  await expect(page.locator('#canvas')).toBeVisible();
  await expect(more).toBeFocused();
});

test('a sim can put its controls above the stage', async ({ page }) => {
  await openSim(page, '', '/sims/replication-topology-comparison/main.html');
  const [above, below] = await Promise.all(['.controls', '.stage'].map((part) => page.locator(part).boundingBox()));
  expect(above!.y + above!.height).toBeLessThanOrEqual(below!.y);
});

test('a command that would discard work asks first, and Cancel keeps the work', async ({ page }) => {
  await openSim(page, '?paused=1&only=next-challenge', '/sims/grow-a-database/main.html');
  const shop = () => page.evaluate(() => microsim.state());
  await pressAndAdvance(page, 'grow', 60);
  await settle(page); // the page lags behind a script, and doesn't know yet that there is work to lose
  const built = await shop();
  await reveal(page, 'next-challenge');
  const next = widget(page, 'next-challenge').getByRole('button');
  await next.click();
  await expect(button(page, texts.cancel)).toBeFocused();
  await button(page, texts.cancel).click();
  expect(await shop()).toEqual(built);
  await reveal(page, 'next-challenge');
  await next.click();
  await page.getByRole('alertdialog').getByRole('button').first().click();
  expect(await shop()).not.toEqual(built);
});
