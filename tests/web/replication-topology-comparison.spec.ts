// The specification of Replication Topology Comparison, played through on its page.

import { expect, test, type Page } from './shared-tab';
import { advance, button, described, openStory, paint, pressBy, settle, simPage, spot, tabTo, target, type Part } from './sim';
import { fill, sentence } from '../sentence.mjs';
import colors from '../../sims/colors.json';
import texts from '../../sims/replication_topology_comparison/texts.json';

type Topology = 'single-leader' | 'multi-leader' | 'leaderless';

interface Panel {
  nodes: { id: string; role: string; acked: boolean; version: number; up: boolean; value: string }[];
  pulses: number;
  writes: number;
  scorecard: Record<string, string>;
  measured: Record<string, number | null>;
  law: Record<string, number | null>;
}

interface ComparisonState {
  topology: Topology;
  panels: Record<Topology, Panel>;
}

const ALL: Topology[] = ['single-leader', 'multi-leader', 'leaderless'];

const { open, state } = simPage<ComparisonState>('replication-topology-comparison');
const leaders = ({ nodes }: Panel) =>
  nodes.filter(({ role }) => role === 'leader').map(({ id }) => id);

/** The colors of the cast's leaders and peers. */
const [GOLD, TEAL] = [1, 6].map((piece) => Number.parseInt(colors.light.pieces[piece]!.fill.slice(1), 16)) as [number, number];

/** The three panels' columns, within the canvas. A panel's head is its target, unless it is highlighted. */
async function panelsOf(page: Page): Promise<Part[]> {
  const canvas = (await page.locator('#canvas').boundingBox())!;
  const second = (await target(page, 'topology=multi-leader').boundingBox())!;
  const third = (await target(page, 'topology=leaderless').boundingBox())!;
  return [2 * second.x - third.x, second.x, third.x].map(
    (x): Part => [Math.round(x - canvas.x), Math.round(second.y - canvas.y), Math.round(second.width), Math.round(canvas.height / 2)],
  );
}

test('three panels of five nodes: their leaders and their scorecards', async ({ page }) => {
  await open(page);
  const { topology, panels } = await state(page);
  expect(topology).toBe('single-leader');
  expect(Object.keys(panels)).toEqual(ALL);
  for (const id of ALL) {
    expect(panels[id].nodes.map((node) => node.id)).toEqual([1, 2, 3, 4, 5].map((n) => `node-${n}`));
    expect(panels[id]).toMatchObject({ pulses: 0, writes: 0 });
  }
  expect(leaders(panels['single-leader'])).toEqual(['node-1']);
  expect(leaders(panels['multi-leader'])).toEqual(['node-1', 'node-3']);
  expect(leaders(panels.leaderless)).toEqual([]);
  expect(panels['single-leader'].scorecard).toEqual({
    writeLatency: texts.score_single_latency, readScalability: texts.score_single_reads,
    conflictHandling: texts.score_single_conflicts, geographicDistribution: texts.score_single_regions,
  });
  expect(await described(page)).toContain(`${texts.score_write_latency}: ${texts.score_single_latency}.`);
});

test('the leaders are gold and the leaderless nodes are teal', async ({ page }) => {
  await open(page, '?paused=1');
  const panels = await panelsOf(page);
  const count = await paint(page);
  expect(panels.map((part) => count(TEAL, part) > 50)).toEqual([false, false, true]);
  expect(panels.map((part) => count(GOLD, part) > 20)).toEqual([true, true, false]);
  expect(await described(page)).toMatch(sentence(texts.all_equal, { w: 3 }));
});

test('the arrows pulse on first view, and then rest without having written anything', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await open(page);
  // A frame covers at most a tenth of a second, and the pulses take four seconds.
  await page.waitForFunction(() => microsim.frames >= 40);
  await settle(page);
  expect(await page.evaluate(() => microsim.now)).toBe(0);
});

test('concurrent writes conflict everywhere but in Single-Leader', async ({ page }) => {
  await open(page, '?paused=1');
  await pressBy(page, 'mouse', 'test-conflicts');
  await expect(target(page, 'conflicts=merge')).toBeVisible();
  await advance(page, 30);
  const { panels } = await state(page);
  expect(ALL.map((id) => panels[id].nodes[0]?.value)).toEqual(['300', '200', '200']);
});

test('Compare All is on the first screen only when a URL asks for it', async ({ page }) => {
  await open(page, '?paused=1');
  await expect(button(page, texts.write_all)).toBeHidden();
  await open(page, '?paused=1&only=write-all');
  await button(page, texts.write_all).click();
  expect(Object.values((await state(page)).panels).map(({ writes }) => writes)).toEqual([1, 1, 1]);
});

test('Simulate Write animates only the selected panel', async ({ page }) => {
  await open(page, '?paused=1&topology=leaderless');
  for (const topology of ALL) {
    await target(page, `topology=${topology}`).click();
    await expect.poll(async () => (await state(page)).topology).toBe(topology);
    await button(page, texts.simulate_write).click();
    const sent = (await state(page)).panels;
    expect(ALL.filter((id) => sent[id].pulses > 0)).toEqual([topology]);
    await advance(page, 30);
    const { nodes, writes, pulses, measured, law } = (await state(page)).panels[topology];
    expect([writes, pulses]).toEqual([1, 0]);
    expect(nodes.map(({ version }) => version)).toEqual([1, 1, 1, 1, 1]);
    expect(nodes.filter(({ acked }) => acked)).toHaveLength(topology === 'leaderless' ? 3 : 5);
    expect(measured.clientLatencyMs).toBe(law.clientLatencyMs);
    expect(measured.staleShare).not.toBeNull();
  }
});

test('by keyboard alone: in Leaderless the client sends to three nodes at once', async ({ page }) => {
  await open(page, '?paused=1');
  await tabTo(page, page.getByRole('radio', { name: texts.topology_single_leader, exact: true }));
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('ArrowRight');
  await tabTo(page, button(page, texts.simulate_write));
  await page.keyboard.press('Enter');
  expect((await state(page)).panels.leaderless).toMatchObject({ writes: 1, pulses: 3 });
  expect(await described(page)).toContain(fill(texts.panels, { topology: texts.topology_leaderless }));
});

test('a replica turns a deposit down, and the leader takes it', async ({ page }) => {
  await open(page, '?task=write');
  const carryTo = async (node: number) => {
    await target(page, 'deposit-1').click();
    await spot(page, `ann-to-${node}`).click();
  };
  await carryTo(3);
  await expect(page.getByText('Node 3 is a replica').first()).toBeVisible();
  await carryTo(1);
  await expect.poll(async () => (await state(page)).panels['single-leader'].writes).toBe(1);
  await advance(page, 30);
  expect(await page.evaluate(() => microsim.story().steps[0])).toMatchObject({ id: 'write', done: true });
});

test('a tap crashes a node in all three panels', async ({ page }) => {
  await open(page, '?paused=1');
  await target(page, 'node-3').click();
  await expect.poll(async () => Object.values((await state(page)).panels).map(({ nodes }) => nodes[2]?.up)).toEqual([false, false, false]);
});

test('by keyboard alone: a row and its switch each run the test', async ({ page }) => {
  await open(page, '?paused=1');
  await tabTo(page, page.locator('.targets [tabindex="0"]'));
  for (const [id, latencies] of [
    ['test-geography', [180, 20, 28]],
    ['ben-in=new-york', [20, 20, 180]],
  ] as const) {
    await expect(target(page, id)).toBeVisible();
    while (!(await target(page, id).evaluate((each) => each.matches(':focus')))) await page.keyboard.press('ArrowRight');
    await page.keyboard.press('Enter');
    const measured = async () => Object.values((await state(page)).panels).map((panel) => panel.measured.clientLatencyMs);
    await expect.poll(measured).toEqual([null, null, null]);
    await advance(page, 30);
    expect(await measured()).toEqual(latencies);
    await expect(target(page, id)).toBeFocused();
  }
});

/** Presses a target of the scene with the keyboard, and lets the run finish. */
async function pressInScene(page: Page, id: string) {
  await expect(target(page, id)).toBeVisible();
  await target(page, id).press('Enter');
  await settle(page);
  await advance(page, 60);
}

test('by keyboard: one deposit is lost, and the next survives a failover', async ({ page }) => {
  await open(page, '?task=crash&paused=1');
  for (const id of ['node-1', 'node-4']) await pressInScene(page, id);
  expect(await state(page)).toMatchObject({ failover: { newLeader: 'node-2', lostConfirmed: 1 } });
  for (const id of ['ann-to-2', 'deliver-3', 'node-4', 'node-2']) await pressInScene(page, id);
  expect(await state(page)).toMatchObject({ failover: { newLeader: 'node-3', lostConfirmed: 0 } });
  expect(await page.evaluate(() => microsim.story().steps[1])).toMatchObject({ id: 'crash', done: true });
});

test('one press makes the latency test agree with its ratings', async ({ page }) => {
  await open(page, '?paused=1');
  for (const id of ['test-latency', 'two-leaders=wait']) await pressInScene(page, id);
  expect(Object.values((await state(page)).panels).map(({ measured }) => measured.clientLatencyMs)).toEqual([20, 52, 28]);
  await expect(target(page, 'two-leaders=wait')).toHaveAccessibleName(sentence(texts.switch_selected));
});

test.describe('on a phone', () => {
  test.use({ hasTouch: true, viewport: { width: 390, height: 640 } });

  test('all three panels are there, and a tap highlights one', async ({ page }) => {
    await open(page, '?paused=1');
    for (const topology of [...ALL].reverse()) {
      await target(page, `topology=${topology}`).tap();
      await expect.poll(async () => (await state(page)).topology).toBe(topology);
    }
  });
});

test("a result's reason opens over the foot of the scene, not on the controls above it", async ({ page }) => {
  await openStory(page, '?task=conflict', '/sims/replication-topology-comparison/main.html');
  await page.locator('[data-story-action]').click();
  await advance(page, 60);
  await page.locator('.why summary').click();
  for (const width of [690, 390]) {
    await page.setViewportSize({ width, height: 664 });
    const top = async (selector: string) => (await page.locator(selector).boundingBox())!.y;
    await expect.poll(async () => (await top('.why p')) - (await top('.stage'))).toBeGreaterThan(0);
    expect(await top('.why p')).toBeLessThan(await top('.story'));
  }
});
