// The five sims of the course chapter keep their specified controls at every size, and can be played with those alone.
// tests/sims/tasks.cpp checks the scene's labels at the same sizes.

import { expect, test, type Page } from './shared-tab';
import { commands, described, openHost, openPlain, reveal, SITE, SPECIFIED, target, widget, type QuorumState } from './sim';
import { fill, sentence } from '../sentence.mjs';
import ring from '../../sims/consistent_hash_ring/texts.json';
import gossip from '../../sims/gossip_protocol_spread/texts.json';
import quorum from '../../sims/quorum_calculator/texts.json';
import topologies from '../../sims/replication_topology_comparison/texts.json';
import splitBrain from '../../sims/split_brain_scenario/texts.json';

/** What is hidden, cut off or covered once the page has been scrolled to it. */
function unreachable(ids: string[]): string[] {
  const scene = '#canvas';
  const selectors = [scene, '.card .words', ...ids.map((id) => `:not(.spots) > .control[data-id="${id}"]`)];
  return selectors.filter((selector) => {
    const element = document.querySelector(selector);
    if (!element?.checkVisibility({ visibilityProperty: true })) return true;
    element.scrollIntoView({ block: 'nearest' });
    const { left, top, right, bottom } = element.getBoundingClientRect();
    if (left < -0.5 || top < -0.5 || right > innerWidth + 0.5 || bottom > innerHeight + 0.5) return true;
    // Targets lie over the canvas on purpose.
    return selector !== scene && !element.contains(document.elementFromPoint((left + right) / 2, (top + bottom) / 2));
  });
}

for (const [id, controls] of Object.entries(SPECIFIED)) {
  test(`${id} shows its specified controls from 320 to 1,400 px wide, and down to 520 px high`, async ({ page }) => {
    test.slow();
    await openPlain(page, '', `/sims/${id}/main.html`);
    for (const height of [520, 700]) {
      for (let width = 320; width <= 1400; width += 40) {
        await page.setViewportSize({ width, height });
        await expect.poll(() => page.evaluate(unreachable, controls), `at ${width} × ${height}`).toEqual([]);
      }
    }
  });
}

for (const [id, controls] of Object.entries(SPECIFIED)) {
  test(`${id} needs no scrolling on a laptop, in a book’s column or on a phone`, async ({ page }) => {
    await openPlain(page, '', `/sims/${id}/main.html`);
    for (const [width, height] of [[1366, 700], [690, 520], [390, 664]] as const) {
      await page.setViewportSize({ width, height });
      await expect.poll(() => page.locator('.page').evaluate(({ scrollHeight }) => scrollHeight), `at ${width} px`).toBe(height);
      for (const control of controls) await expect(widget(page, control)).toBeInViewport({ ratio: 1 });
    }
  });
}

// --- Playing each specification from first load ---------------------------------------------------------------

/** The status lines that are true in a state. A line about something in progress is true only until `isSettled`. */
type Truths<State> = (state: State, isSettled: boolean) => (RegExp | false | undefined)[];

/** Opens a plain frame in a book's column. Its functions check the status line at every moment that they pass. */
async function openSpecified<State>(page: Page, id: keyof typeof SPECIFIED, truths: Truths<State>) {
  const frame = await openHost(page, `<iframe src="${SITE}/sims/${id}/main.html" width="688" height="640"></iframe>`);

  /** Lets time pass, and returns the state at every quarter of a second. */
  async function watch(seconds: number): Promise<State[]> {
    const moments = await frame.evaluate((seconds) =>
      Array.from({ length: 4 * seconds + 1 }, (_, i) => {
        if (i > 0) microsim.advance(0.25);
        return { line: microsim.hint().words, state: microsim.state() };
      }), seconds);
    for (const [i, { line, state }] of moments.entries()) {
      const unexplained = truths(state as State, i === moments.length - 1).reduce((rest, truth) => (truth ? rest.replace(truth, '') : rest), line);
      if (!line || unexplained.trim()) throw new Error(`“${line}” isn't known to be true of ${JSON.stringify(state)}`);
    }
    await frame.waitForFunction(() => document.getElementById('sentence')!.textContent === microsim.hint().words);
    return moments.map(({ state }) => state as State);
  }
  const button = (control: string) => widget(frame, control).getByRole('button');
  const settled = async (seconds = 10) => (await watch(seconds)).at(-1)!;
  return {
    frame,
    watch,
    settled,
    opening: await settled(0),
    button,
    click: (control: string) => button(control).click(),
    async press(control: string) {
      await button(control).click();
      return settled();
    },
    async slide(control: string, value: number) {
      await widget(frame, control).getByRole('slider').fill(`${value}`);
      return settled();
    },
  };
}

interface RingState {
  nodes: { id: string; label: string; fixed: boolean; share: number; tokens: number[] }[];
  keys: { label: string; angle: number; owner: string; moving: boolean }[];
  vnodes: number;
  migrated: number;
}

test('the ring plays as specified, and its status line stays true', async ({ page }) => {
  const largestShare = ({ nodes }: RingState) => Math.max(...nodes.map(({ share }) => share));
  const labelIn = ({ nodes }: RingState, node = '') => nodes.find(({ id }) => id === node)?.label ?? '?';
  let before: RingState | undefined;
  const sim = await openSpecified<RingState>(page, 'consistent-hash-ring', (state, isSettled) => {
    const { nodes, keys, vnodes } = state;
    const earlier = before ?? state;
    if (isSettled) before = state;
    const moved = keys.flatMap(({ owner }, i) => (owner === earlier.keys[i]!.owner ? [] : [{ from: earlier.keys[i]!.owner, to: owner }]));
    const [count, all] = [moved.length, keys.length];
    const joined = nodes.find(({ id }) => labelIn(earlier, id) === '?')?.label;
    const left = earlier.nodes.find(({ id }) => labelIn(state, id) === '?')?.label;
    if (joined) {
      return [
        !isSettled && sentence(ring.joins, { node: joined }),
        count ? sentence(ring.few_joined, { count, all, node: joined, giver: labelIn(state, moved[0]!.from) }) : sentence(ring.none_joined, { node: joined, all }),
      ];
    }
    if (left) {
      return [
        !isSettled && sentence(ring.leaves, { node: left }),
        count ? sentence(ring.all_left, { count, node: left, heir: labelIn(state, moved[0]!.to) }) : sentence(ring.none_left, { node: left, all }),
        sentence(ring.picked_at_random, { first: 'A', last: 'D' }),
      ];
    }
    return [
      sentence(ring.why_owner),
      sentence(ring.opening),
      vnodes === 1 && sentence(ring.vnodes_migrated),
      vnodes > 1 && sentence(ring.peak_load),
    ];
  });
  expect([sim.opening.nodes.length, sim.opening.keys.length]).toEqual([5, 10]);
  expect(largestShare(await sim.slide('vnodes', 50))).toBeLessThan(0.6 * largestShare(sim.opening));
  let { keys } = await sim.slide('vnodes', 1);
  for (const [control, sizes] of [['add-node', [6, 7, 8]], ['remove-node', [7, 6, 5, 4]]] as const) {
    for (const size of sizes) {
      const after = await sim.press(control);
      const moved = after.keys.filter(({ owner }, i) => owner !== keys[i]!.owner).length;
      expect([after.nodes.length, after.migrated]).toEqual([size, moved]);
      expect(await described(sim.frame)).toContain(`Keys migrated: ${moved} / Total keys: 10`);
      keys = after.keys;
    }
    await expect(sim.button(control)).toBeDisabled();
  }
});

interface TopologyState {
  topology: 'single-leader' | 'multi-leader' | 'leaderless';
  panels: Record<string, { nodes: { version: number; acked: boolean }[]; writes: number }>;
}

test('the topologies play as specified, and their status line stays true', async ({ page }) => {
  const WORDS = {
    'single-leader': [topologies.topology_single_leader, topologies.idle_single, topologies.flow_single, topologies.waited_for_none],
    'multi-leader': [topologies.topology_multi_leader, topologies.idle_multi, topologies.flow_multi, topologies.waited_locally],
    leaderless: [topologies.topology_leaderless, topologies.idle_leaderless, topologies.flow_leaderless, topologies.quorum_then_synced],
  } as const;
  const sim = await openSpecified<TopologyState>(page, 'replication-topology-comparison', ({ topology, panels }, isSettled) => {
    const { writes } = panels[topology]!;
    const [name, description, flow, waitedFor] = WORDS[topology];
    if (writes === 0) return [sentence(topologies.opening), sentence(topologies.status_idle, { topology: name, description })];
    return [
      !isSettled && sentence(flow, topology === 'leaderless' ? { count: 3 } : {}),
      !isSettled && topology === 'leaderless' && sentence(topologies.quorum_is_spreading),
      sentence(waitedFor),
    ];
  });
  for (const [i, [topology, [name]]] of Object.entries(WORDS).entries()) {
    await sim.frame.getByRole('radio', { name, exact: true }).check();
    expect(await sim.settled(0)).toMatchObject({ topology });
    await sim.click('simulate-write');
    const { panels } = await sim.settled(20);
    expect(Object.values(panels).map(({ writes }) => writes)).toEqual([0, 1, 2].map((panel) => (panel <= i ? 1 : 0)));
    expect(panels[topology]!.nodes.filter(({ acked }) => acked)).toHaveLength(topology === 'leaderless' ? 3 : 5);
  }
});

test('the Quorum Calculator plays as specified, and its status line stays true', async ({ page }) => {
  const priceOf = (version: number) => fill(quorum.price, { dollars: [4, 5, 9][version - 1]! });
  const sim = await openSpecified<QuorumState & { latestVersion: number }>(page, 'quorum-calculator', (state, isSettled) => {
    const { n, w, r, nodes, lastRead, latestVersion } = state;
    const price = priceOf(latestVersion);
    const late = nodes.filter(({ version }) => version < latestVersion).length;
    const acknowledged = nodes.filter(({ wrote }) => wrote).length;
    const both = nodes.flatMap(({ overlap }, i) => (overlap ? [i + 1] : []));
    const isFresh = lastRead?.version === latestVersion;
    return [
      ...(isSettled ? [] : [sentence(quorum.write_goes, { price, w }), sentence(quorum.new_write_first, { price }), sentence(quorum.read_goes, { r })]),
      latestVersion === 1 && sentence(quorum.opening, { n, price }),
      latestVersion === 1 && sentence(quorum.new_cluster, { n, w, r }),
      sentence(quorum.next_write, { w }),
      w + r <= n && sentence(quorum.can_miss, { sum: w + r }),
      w + r > n && sentence(quorum.must_overlap, { sum: w + r }),
      sentence(quorum.written_some, { w: acknowledged, price, late }),
      isFresh && sentence(quorum.fresh_by_rule, { price, count: both.length, numbers: new Intl.ListFormat('en-GB').format(both.map(String)) }),
      isFresh && acknowledged + r > n && sentence(quorum.fresh_among_confirmed, { price }),
      lastRead?.stale && !both.length && sentence(quorum.stale, { old: priceOf(lastRead.version), price }),
    ];
  });
  const sets = ({ nodes }: QuorumState) => (['wrote', 'read', 'overlap'] as const).map((set) => nodes.filter((node) => node[set]).length);
  expect(sets(await sim.press('simulate-write'))).toEqual([3, 0, 0]);
  expect(await sim.slide('n', 6)).toMatchObject({ sum: 6, consistent: false });
  expect(await sim.slide('w', 4)).toMatchObject({ sum: 7, consistent: true, writeTolerance: 2, readTolerance: 3 });
  await expect(sim.button('simulate-stale-read')).toBeDisabled();
  await sim.press('simulate-write');
  const fresh = await sim.press('simulate-read');
  expect([fresh.lastRead!.stale, ...sets(fresh).slice(0, 2)]).toEqual([false, 4, 3]);
  await sim.slide('w', 2);
  expect(await sim.slide('r', 4)).toMatchObject({ sum: 6, consistent: false, writeTolerance: 4, readTolerance: 2 });
  await sim.click('simulate-stale-read');
  const stale = await sim.settled(20);
  expect(sets(stale)).toEqual([2, 4, 0]);
  expect(stale.lastRead).toEqual({ stale: true, version: stale.latestVersion - 1 });
  await reveal(sim.frame, 'reset');
  expect(await sim.press('reset')).toMatchObject({ n: 6, w: 2, r: 4, lastRead: null });
});

interface SplitBrainState {
  phase: string;
  timer: number;
  split: boolean;
  leaders: string[];
  nodes: { balance: number }[];
  writes: { fate: string; lost: boolean }[];
  conflict: { a: number; b: number } | null;
  resolution: string | null;
}

test('Split-Brain plays as specified, and its status line stays true', async ({ page }) => {
  const sim = await openSpecified<SplitBrainState>(page, 'split-brain-scenario', (state, isSettled) => {
    const { split, leaders, nodes, writes, conflict, resolution } = state;
    const hasTwoLeaders = leaders.join() === 'node-1,node-2';
    return [
      !split && leaders.join() === 'node-1' && sentence(splitBrain.one_account, { balance: `$${nodes[0]!.balance}` }),
      split && !hasTwoLeaders && sentence(splitBrain.no_longer_hears, { first: 'Node 2' }),
      split && writes.length === 0 && sentence(splitBrain.writes_follow),
      hasTwoLeaders && sentence(splitBrain.two_lead, { leader: 'Node 2' }),
      hasTwoLeaders && writes.filter(({ fate }) => fate === 'confirmed').length === 2 && sentence(splitBrain.both_confirmed),
      hasTwoLeaders && !split && !isSettled && sentence(splitBrain.leaders_sync),
      !!conflict && sentence(splitBrain.conflict_totals, { balance: '$600', ann: splitBrain.ann, out: '$100', ben: splitBrain.ben, in: '$150' }),
      !!conflict && sentence(splitBrain.ben_wrote_last, { client: splitBrain.ben }),
      writes[0]?.lost && sentence(splitBrain.one_is_gone, { client: splitBrain.ann, count: 1 }),
      !!resolution && sentence(splitBrain.bank_is_out, { amount: `$${nodes[0]!.balance - 650}` }),
      resolution === 'manual' && sentence(splitBrain.added_by_hand, { balance: '$650' }),
    ];
  });
  for (const [choices, balance] of [[['resolve-lww'], 750], [['manual-balance+', 'manual-balance+', 'resolve-manual'], 650]] as const) {
    await sim.click('partition');
    const moments = await sim.watch(20);
    for (const { timer, leaders } of moments) if (timer < 10) expect(leaders).toEqual(['node-1']);
    expect(moments.at(-1)).toMatchObject({ leaders: ['node-1', 'node-2'], nodes: [{ balance: 500 }, { balance: 750 }, {}] });
    expect(await sim.press('heal')).toMatchObject({ conflict: { a: 500, b: 750 } });
    if (balance === 650) await target(sim.frame, 'resolve-manual').click(); // it asks for the amount first
    for (const choice of choices) {
      const before = await commands(sim.frame);
      await target(sim.frame, choice).click();
      await expect.poll(() => commands(sim.frame)).toBe(before + 1); // the scene handles a click in a later frame
      await sim.watch(10);
    }
    expect(await sim.settled(0)).toMatchObject({ phase: 'resolved', nodes: Array(3).fill({ balance }) });
    expect(await sim.press('reset')).toEqual(sim.opening);
  }
});

interface GossipState {
  round: number;
  informed: number;
  fanout: number;
  running: boolean;
  nodes: { status: string }[];
  history: number[];
  messages: number;
}

test('Gossip plays as specified, and its status line stays true', async ({ page }) => {
  const convergedIn = ({ history }: GossipState) => history.indexOf(11);
  let earlier: GossipState | undefined;
  const sim = await openSpecified<GossipState>(page, 'gossip-protocol-spread', (state) => {
    const { round, informed, fanout, running, history } = state;
    const senders = history[round - 1] ?? 0;
    const rounds = convergedIn(state);
    const isOver = informed === 11 && !running;
    return [
      informed === 0 && sentence(gossip.nobody_knows, { down: 4 }),
      informed > 0 && sentence(gossip.tell, { count: fanout }),
      round > 0 && sentence(gossip.round_summary, { round, senders, count: informed - senders }),
      earlier && sentence(gossip.try_fanout, { before: earlier.fanout, earlier: convergedIn(earlier), now: fanout }),
      informed === 11 && running && sentence(gossip.newest_tell, { live: 11 }),
      isOver && sentence(gossip.converged, { live: 11, rounds, peak: (history[rounds - 1] ?? 0) * fanout }),
      isOver && earlier && sentence(gossip.fanouts_compared, { own: fanout, rounds, before: earlier.fanout, earlier: convergedIn(earlier) }),
    ];
  });
  expect(sim.opening).toMatchObject({ informed: 0, fanout: 2 });
  await expect(sim.button('next-round')).toBeEnabled();

  await sim.click('start');
  await sim.click('next-round');
  let state = await sim.settled(3);
  while (state.running) {
    const before = state;
    await sim.click('next-round');
    state = await sim.settled(3);
    expect(state.history).toEqual([...before.history, state.informed]);
    expect(state.messages - before.messages).toBe(2 * before.informed);
    expect(state.nodes.filter(({ status }) => status === 'spread')).toHaveLength(before.informed);
    const counted = state.informed === 11 ? convergedIn(state) : state.round;
    expect(await described(sim.frame)).toContain(`Round ${counted} — Nodes informed: ${state.informed} / 11`);
  }

  earlier = state;
  expect(await sim.press('reset')).toEqual(sim.opening);
  for (const fanout of [1, 4]) {
    await sim.slide('fanout', fanout);
    await sim.click('start');
    const moments = await sim.watch(20);
    expect(moments.filter(({ round }) => round === 2), 'a round takes 1.5 seconds').toHaveLength(6);
    earlier = moments.at(-1)!;
    expect(earlier).toMatchObject({ informed: 11, running: false });
    expect(Math.sign(convergedIn(state) - convergedIn(earlier)), 'a larger fanout converges sooner').toBe(Math.sign(fanout - 2));
  }
});
