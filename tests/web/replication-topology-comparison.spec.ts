// The specification of Replication Topology Comparison, played through on its page.

import { expect, test, type Page } from '@playwright/test';
import { advance, button, described, LIGHT, paint, simPage, tabTo, type Part } from './sim';
import { fill, sentence } from '../sentence.mjs';
import texts from '../../sims/replication_topology_comparison/texts.json';

type Topology = 'single-leader' | 'multi-leader' | 'leaderless';

interface Panel {
  nodes: { id: string; role: string; acked: boolean; version: number; up: boolean }[];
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

/** The three panels side by side, without the legend below them. */
async function panelsOf(page: Page): Promise<Part[]> {
  const { width, height } = (await page.locator('#canvas').boundingBox())!;
  const third = Math.floor(width / 3);
  return ALL.map((_, i) => [i * third, 0, third, Math.floor(height) - 30]);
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
  await expect(page.locator('.below tr').locator('th, td')).toContainText([
    texts.topology_single_leader, texts.topology_multi_leader, texts.topology_leaderless,
    texts.score_write_latency, texts.score_single_latency, texts.score_multi_latency, texts.score_leaderless_latency,
    texts.score_read_scalability, texts.score_single_reads, texts.score_multi_reads, texts.score_leaderless_reads,
    texts.score_conflict_handling, texts.score_single_conflicts, texts.score_multi_conflicts, texts.score_leaderless_conflicts,
    texts.score_geographic_distribution, texts.score_single_regions, texts.score_multi_regions, texts.score_leaderless_regions,
  ]);
  const latency = fill(texts.score_said, { word: texts.score_single_latency, about: texts.about_single_latency });
  expect(await described(page)).toContain(`${texts.score_write_latency}: ${latency}. ${texts.score_read_scalability}: ${texts.score_single_reads}.`);
});

test('side by side: gold leaders and gray replicas, then five teal nodes with the label "W=3"', async ({ page }) => {
  await open(page, '?paused=1');
  const panels = await panelsOf(page);
  const count = await paint(page);
  const teal = count(LIGHT.teal, panels[2]);
  const nodes = (colour: number) => panels.map((part) => Math.round((5 * count(colour, part)) / teal));
  expect(nodes(LIGHT.gold)).toEqual([1, 2, 0]);
  expect(nodes(LIGHT.plain)).toEqual([4, 3, 0]);
  expect(nodes(LIGHT.teal)).toEqual([0, 0, 5]);
  expect(panels.map((part) => count(LIGHT.orange, part) > 300)).toEqual([false, false, true]);
  expect(await described(page)).toMatch(sentence(texts.all_equal, { w: 3 }));
  await page.evaluate(() => microsim.set('w', 2));
  expect((await paint(page))(LIGHT.orange, panels[2])).not.toBe(count(LIGHT.orange, panels[2]));
  expect(await described(page)).toMatch(sentence(texts.all_equal, { w: 2 }));
});

test('a click highlights a panel; Simulate Write sends pulses in that one and in no other', async ({ page }) => {
  await open(page, '?paused=1&topology=leaderless');
  const panels = await panelsOf(page);
  const orange = async () => {
    const count = await paint(page);
    return panels.map((part) => count(LIGHT.orange, part));
  };
  for (const [i, topology] of ALL.entries()) {
    await page.locator('#canvas').click({ position: { x: panels[i]![0] + 60, y: 20 } });
    await expect.poll(async () => (await state(page)).topology).toBe(topology);
    const before = await orange();
    await button(page, texts.simulate_write).click();
    await advance(page, 0.35);
    expect((await orange()).map((now, at) => now > before[at]! + 50)).toEqual(ALL.map((id) => id === topology));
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

test.describe('on a phone', () => {
  test.use({ hasTouch: true, viewport: { width: 390, height: 640 } });

  test('all three panels are there, and a tap highlights one', async ({ page }) => {
    await open(page, '?paused=1');
    // The two that are not highlighted stand small at the top.
    for (const name of [texts.topology_leaderless, texts.topology_multi_leader]) {
      await page.locator('#canvas').tap({ position: { x: 290, y: 26 } });
      await expect(page.getByRole('radio', { name, exact: true })).toBeChecked();
    }
  });
});
