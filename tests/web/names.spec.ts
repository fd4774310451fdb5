// The names that the manual shows keep working: files, parameters, attributes, messages, events and flags.

import { expect, test, type Page } from './shared-tab';
import { execSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { openHost, openSim, SITE } from './sim';

const ROOT = join(__dirname, '../..');
const ID = 'quorum-calculator';

const FILES = [
  ...['index.html', 'chapter.html', 'concepts/quorum.html'],
  ...['embed.js', 'anywidget.js', 'microsim.d.ts', 'results.html'].map((name) => `sims/shared/${name}`),
  ...['main.html', 'offline.html', 'index.md', 'metadata.json', `${ID}.png`].map((name) => `sims/${ID}/${name}`),
  ...['index', 'students', 'sheet', 'answers', 'students.de'].map((name) => `sims/${ID}/${name}.html`),
];

/** Each set has parameters that work together. They are attributes of <micro-sim> too. */
const PARAMETER_SETS: Record<string, string>[] = [
  { w: '2', seed: '7', theme: 'dark', paused: '1', timeline: '1', guide: '0', scale: '1.5', renderer: 'auto' },
  { do: 'simulate-write@0', at: '1', play: '0', diagram: 'true', explore: 'true' },
  { only: 'first' },
  { goals: '0', accent: '1565c0', defaults: 'n=3' },
  { 'link-version': '2', question: 'all', lang: 'en' },
  { score: 'puzzles', story: '1', task: 'read', progress: '1_read_write.d' },
  { figure: '1' },
];

const MEMBERS =
  `ready id version frames controls set press state describe advance pause resume reset now end seek history
  link only hint program story progress`.split(/\s+/);
const EVENTS = ['ready', 'resize', 'change', 'reply'];
const MESSAGES = [
  { op: 'set', control: 'w', value: 2 },
  { op: 'set', control: 'w', text: '3' },
  { op: 'set', texts: { w: '2' } },
  { op: 'press', control: 'simulate-write' },
  { op: 'advance', seconds: 1 },
  { op: 'seek', seconds: 0 },
  { op: 'link', what: 'settings' },
  { op: 'link', what: 'moment' },
  { op: 'theme', theme: 'light' },
  { op: 'set', control: 'only', value: 'first' },
  ...['reset', 'state', 'size', 'history', 'hint', 'watch'].map((op) => ({ op })),
];

const NPX = 'node web/package/npm/command.mjs';
const inNewBook = (command: string) => `book=$(mktemp -d) && ${command} && rm -r "$book"`;
const COMMANDS = [
  'node tools/serve.mjs --check --port 0 --bind 127.0.0.1',
  'tools/setup --missing --core --sims --web --tests',
  inNewBook(`${NPX} copy "$book" --sims=specified,paxos --languages=de --lessons --answers --offline`),
  inNewBook(
    `${NPX} copy "$book" --sims=${ID} --no-keep-edits --iframes && ${NPX} copy "$book" --add=paxos --remove=${ID} --downgrade --dry-run`,
  ),
  `${NPX} judge --challenge echo --seeds 2 web/node/programs/echo.solution.js`,
];

/** Collects what the page and its frames say about parameters that they don't accept. */
function refusals(page: Page): string[] {
  const said: string[] = [];
  page.on('console', (message) => {
    if (/ignored|skipped|can't be made|Unknown parameters/i.test(message.text())) said.push(message.text());
  });
  return said;
}

function openElement(page: Page, parameters: Record<string, string>) {
  const attributes = Object.entries(parameters).map(([name, value]) => `${name}="${value}"`);
  return openHost(
    page,
    `<script>
      heard = [];
      for (const event of ${JSON.stringify(EVENTS)})
        addEventListener(event, ({ detail }) => detail && heard.push([event, detail]), true);
    </script>
    <script src="${SITE}/sims/shared/embed.js" defer></script>
    <micro-sim name="${ID}" ${attributes.join(' ')}></micro-sim>`,
  );
}

test('files and flags have the names in the manual', async ({ request }) => {
  for (const file of FILES) expect((await request.get(`/${file}`, { maxRedirects: 0 })).status(), file).toBe(200);
  for (const command of COMMANDS) execSync(command, { cwd: ROOT });
});

test("each parameter in the manual's table has an example here", () => {
  const manual = readFileSync(join(ROOT, 'docs/embed.md'), 'utf8');
  const documented = [...manual.matchAll(/^\| `([\w-]+)=/gm)].map(([, name]) => name);
  expect(documented).toContain('seed');
  // monkey.spec.ts has `fuzz`, which would change the run under the other checks.
  expect([...PARAMETER_SETS.flatMap(Object.keys), 'fuzz']).toEqual(expect.arrayContaining(documented));
});

for (const parameters of PARAMETER_SETS) {
  test(`a URL and <micro-sim> take ${Object.keys(parameters).join(', ')}`, async ({ page }) => {
    const refused = refusals(page);
    await openSim(page, `?${new URLSearchParams(parameters)}`);
    const frame = await openElement(page, parameters);
    expect(Object.fromEntries(new URLSearchParams(new URL(frame.url()).hash.slice(1)))).toEqual(parameters);
    expect(refused).toEqual([]);

    // With an impossible value, the page must reject the value, not the name.
    const nonsense = Object.keys(parameters).map((name) => [name, `no-${name}`]);
    await openSim(page, `?${new URLSearchParams(nonsense)}`);
    for (const [, value] of nonsense) expect(refused.join('\n')).toContain(`${value}”`);
  });
}

test('<micro-sim> and window.microsim have their messages, events and members', async ({ page }) => {
  const frame = await openElement(page, { paused: '1' });
  expect(await frame.evaluate((members) => members.filter((name) => !(name in microsim)), MEMBERS)).toEqual([]);

  const heard = () => page.evaluate(() => (window as unknown as { heard: [string, { request?: number }][] }).heard);
  await page.locator('micro-sim').evaluate((sim: HTMLElementTagNameMap['micro-sim'], messages) => {
    messages.forEach((message, request) => sim.ask({ ...message, request } as never));
  }, MESSAGES);
  for (const [request, message] of MESSAGES.entries()) {
    const reply = async () => (await heard()).find(([, detail]) => detail.request === request)?.[1];
    await expect.poll(reply, JSON.stringify(message)).toMatchObject({ ok: true });
  }
  for (const event of EVENTS)
    await expect.poll(async () => (await heard()).some(([name]) => name === event), event).toBe(true);
});
