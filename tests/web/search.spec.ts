// The front page's search.

import AxeBuilder from '@axe-core/playwright';
import { expect, type Page, test } from '@playwright/test';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { QUERIES } from './queries';
import { untilReady } from './sim';
import { ROOT } from './site';
import site from '../../shell-html/texts.json';

/** The vocabulary of the course. Each term must be the first result or, if a sim has the same name, the second. */
const TERMS = `consistent hashing, hash ring, rebalancing, hot spot, virtual node, single-leader, multi-leader, leaderless, failover,
  write conflict, last-write-wins, CRDT, quorum, write quorum, read quorum, stale read, fault tolerance, linearizability, sloppy quorum,
  network partition, heartbeat, split brain, majority quorum, fencing, STONITH, gossip protocol, round, fanout, convergence, O(log N),
  failure detector, shard key, hash sharding, range sharding, resharding, scatter-gather, replication lag, asynchronous replication,
  read-your-writes, synchronous replication, write-ahead log, read replica, throughput, horizontal scaling, bottleneck, load balancing,
  eventual consistency, monotonic reads, causal consistency, clock skew, Lamport clock, vector clock, concurrent, happens-before,
  hinted handoff, read repair, anti-entropy, Merkle tree, tombstone, consistency, availability, CAP theorem, PACELC, latency, Raft,
  election timeout, follower, candidate, term, majority, split vote, two-phase commit, coordinator, participant, prepare, atomic,
  in doubt, blocking, distributed lock, lease, GC pause, fencing token, ZooKeeper, etcd, p99 latency, index, vertical scaling,
  connection pool, cache, denormalization, sharding, idempotent, G-Counter, federation, fan-out on write, data residency, Zab,
  isolation level, lost update, read skew, write skew, snapshot, MVCC, serializable, at-least-once, at-most-once, idempotency key, saga,
  compensating transaction, Paxos, proposer, acceptor, ballot, livelock`.split(/,\s+/);

/** The pages whose names differ from their terms. */
const PAGES: Record<string, string> = { linearizability: 'linearizable', 'majority quorum': 'majority', 'gossip protocol': 'gossip', 'CAP theorem': 'cap' };

/** Types a query and returns where the results lead. */
async function search(page: Page, query: string): Promise<(string | null)[]> {
  await page.getByRole('searchbox').fill(query);
  return page.locator('#results a').evaluateAll((links) => links.map((link) => link.getAttribute('href')));
}

test.beforeEach(({ page }) => page.goto('/'));

test('every term of the course is found', async ({ page }) => {
  test.slow();
  for (const term of TERMS) {
    const name = PAGES[term] ?? term.toLowerCase().match(/\w+/g)!.join('-');
    expect.soft((await search(page, term)).slice(0, 2), term).toContain(`concepts/${name}.html`);
  }
});

test('aliases, questions and unfinished words are understood', async ({ page }) => {
  const expected = { 'master/slave': 'single-leader', nwr: 'quorum', '2PC': 'two-phase-commit', 'What is a hotspot?': 'hot-spot', merk: 'merkle-tree' };
  for (const [query, name] of Object.entries(expected)) expect((await search(page, query)).slice(0, 2), query).toContain(`concepts/${name}.html`);
});

for (const [tag, queries] of Object.entries(QUERIES)) {
  test(`${tag}: extra words, questions, slips and unspaced text are understood`, async ({ page }) => {
    if (tag !== 'en') await page.goto(`/index.${tag}.html`);
    for (const [query, expected] of Object.entries(queries)) {
      const pages = (await search(page, query)).map((url) => url!.replace(/(\/main)?(\.\w\w)?\.html(\?(story=1&?)?(lang=\w+)?)?$/, ''));
      expect.soft(pages.slice(0, 3), query).toContain(expected);
    }
  });
}

test('sims, incidents and experiments are found too', async ({ page }) => {
  expect((await search(page, 'quorum calculator'))[0]).toBe('sims/quorum-calculator/main.html?story=1');
  expect(await search(page, 'fencing token')).toContain('sims/coordination-service/main.html?story=1');
  expect((await search(page, 'github'))[0]).toMatch(/^sims\/replication-lag\/main\.html\?.*play=1$/);
  const experiment = page.locator('#search-index [data-kind=experiment] a').first();
  const [url] = await search(page, (await experiment.locator('b').textContent())!);
  expect(url).toMatch(/main\.html\?question=[\w-]+$/);
  expect(url).toBe(await experiment.getAttribute('href'));
});

test('every puzzle is found by its title, and its result opens it', async ({ page }) => {
  test.slow();
  const puzzles = await page.locator('#search-index [data-kind=puzzle] a').evaluateAll((links) => links.map((link) => [link.querySelector('b')!.textContent!, link.getAttribute('href')!] as const));
  const bonusPuzzles = puzzles.filter(([, url]) => /hash-ring.*task=balance$|split-brain.*task=rivals$/.test(url));
  await expect(page.locator('.path .star')).toHaveCount(puzzles.length - bonusPuzzles.length);
  for (const [title, url] of puzzles) expect.soft((await search(page, title)).slice(0, 2), title).toContain(url);
  await search(page, 'turn back time');
  await page.keyboard.press('Enter');
  await untilReady(page);
  await expect(page.locator('.story .title')).toHaveText('Turn back time');
});

test('a query without a match says so and offers the closest topic', async ({ page }) => {
  const cases = [
    ['Viewstamped Replication', 'uncovered', 'raft'],
    ['3PC', 'uncovered', 'two-phase-commit'],
    ['what is three-phase commit?', 'uncovered', 'two-phase-commit'],
    ['how does Kafka work', 'uncovered', 'log'],
    ['qourum', 'nearest', 'quorum'],
    ['zzzzzz', 'nothing', undefined],
    ['what is a giraffe', 'nothing', undefined],
    ['今天天气怎么样', 'nothing', undefined],
    ['???', 'nothing', undefined],
  ] as const;
  for (const [query, key, name] of cases) {
    expect((await search(page, query))[0], query).toBe(name && `concepts/${name}.html`);
    await expect(page.getByRole('status')).toHaveText(site[`gallery.script.${key}`].replace('{query}', query));
  }
});

test('search works by keyboard', async ({ page }) => {
  const [box, results] = [page.getByRole('searchbox'), page.locator('#results a')];
  await box.pressSequentially('clock');
  expect((await new AxeBuilder({ page }).include('#search').analyze()).violations).toEqual([]);
  for (const key of ['ArrowDown', 'ArrowDown', 'ArrowDown', 'ArrowUp']) await page.keyboard.press(key);
  await expect(results.nth(1)).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(box).toBeFocused();
  await expect(results).toHaveCount(0);
  await page.keyboard.type('lease');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL('/concepts/lease.html');
});

test('search works offline, from a file, and keeps the language of the page', async ({ page, context }) => {
  await context.setOffline(true);
  await page.goto(pathToFileURL(join(ROOT, 'dist/index.de.html')).href);
  expect(await search(page, 'stale read')).toContain('concepts/stale-read.de.html');
});

for (const tag of ['de', 'es', 'zh']) {
  test(`${tag}: every term is found by its translated name and by its English one`, { tag: '@translated' }, async ({ page }) => {
    test.slow();
    const names = () => page.locator('#search-index [data-kind=term]').evaluateAll((items) => items.map((item) => [item.dataset.id!, item.querySelector('b')!.textContent!] as const));
    const english = await names();
    await page.goto(`/index.${tag}.html`);
    const translated = await names();
    expect(translated).toHaveLength(english.length);
    for (const [id, name] of [...english, ...translated]) expect.soft((await search(page, name)).slice(0, 3), name).toContain(`concepts/${id}.${tag}.html`);
  });
}
