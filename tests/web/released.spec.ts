// Names from a release stay valid: each release has a list in tests/released/VERSION/names.json; that of 0.3.0 has
// only its additions. A list never changes.

import { expect, test, type Page } from './shared-tab';
import { execSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { openHost, openSim, SITE } from './sim';

interface Names {
  /** In dist/; SIM stands for any sim. */
  addresses: string[];
  /** The members of metadata.json, and those of each kind of control in it. */
  metadata: string[];
  controls: Record<string, string[]>;
  /** The parameters of an address, each with a value; they are attributes of <micro-sim> too. */
  parameters: Record<string, string>;
  /** The heights of the frames in the lessons, by sim. */
  heights: Record<string, number>;
  events: string[];
  /** The members of window.microsim. */
  members: string[];
  messages: Record<string, unknown>[];
  /** Commands with their flags, as typed. */
  commands: string[];
}

const ROOT = join(__dirname, '../..');
const FOLDER = join(ROOT, 'tests/released');
const RELEASES = readdirSync(FOLDER).filter((name) => existsSync(join(FOLDER, name, 'names.json')));
const ID = 'quorum-calculator';

/** Collects what the page and its frames say about parameters that they do not accept. */
function refusals(page: Page): string[] {
  const said: string[] = [];
  page.on('console', (message) => {
    if (/ignored|skipped|Unknown parameters/i.test(message.text())) said.push(message.text());
  });
  return said;
}

for (const release of RELEASES) {
  const names = JSON.parse(readFileSync(join(FOLDER, release, 'names.json'), 'utf8')) as Names;

  test(`files, metadata and flags of ${release} have their names`, async ({ request }) => {
    for (const address of names.addresses) {
      expect((await request.get(`/${address.replaceAll('SIM', ID)}`, { maxRedirects: 0 })).status(), address).toBe(200);
    }
    const metadata = await (await request.get(`/sims/${ID}/metadata.json`)).json();
    for (const path of names.metadata) expect(metadata).toHaveProperty(path);
    for (const [type, properties] of Object.entries(names.controls)) {
      const control = metadata.microsim.userInterface.controls.find((each: { type: string }) => each.type === type);
      for (const property of properties) expect(control, type).toHaveProperty(property);
    }
    for (const [id, height] of Object.entries(names.heights)) {
      const page = await (await request.get(`/sims/${id}/main.html`)).text();
      expect(Number(/name="microsim-height" content="(\d+)/.exec(page)![1]), id).toBeLessThanOrEqual(height);
    }
    for (const command of names.commands) execSync(command, { cwd: ROOT });
  });

  // A release that added nothing to the page has nothing to look for in it.
  if (![Object.keys(names.parameters), names.events, names.members, names.messages].flat().length) continue;

  test(`parameters of ${release} are read`, async ({ page }) => {
    const refused = refusals(page);
    await openSim(page, `?${new URLSearchParams(names.parameters)}`);
    expect(refused).toEqual([]);
    // A released name with an impossible value: the page must reject the value, not the name.
    const nonsense = Object.keys(names.parameters).map((name) => [name, `no-${name}`]);
    await openSim(page, `?${new URLSearchParams(nonsense)}`);
    for (const [, value] of nonsense) expect(refused.join('\n')).toContain(`${value}”`);
  });

  test(`<micro-sim> and window.microsim are as in ${release}`, async ({ page }) => {
    const refused = refusals(page);
    const attributes = Object.entries(names.parameters).map(([name, value]) => `${name}="${value}"`).join(' ');
    const frame = await openHost(page, `
      <script>
        heard = [];
        for (const event of ${JSON.stringify([...names.events, 'reply'])}) {
          addEventListener(event, ({ detail }) => detail && heard.push([event, detail]), true);
        }
      </script>
      <script src="${SITE}/sims/shared/embed.js" defer></script><micro-sim name="${ID}" ${attributes}></micro-sim>`);
    expect(Object.fromEntries(new URLSearchParams(new URL(frame.url()).hash.slice(1)))).toEqual(names.parameters);
    expect(refused).toEqual([]);
    expect(await frame.evaluate((members) => members.filter((name) => !(name in microsim)), names.members)).toEqual([]);

    const heard = () => page.evaluate(() => (window as unknown as { heard: [string, { request?: number }][] }).heard);
    await page.locator('micro-sim').evaluate((sim: HTMLElementTagNameMap['micro-sim'], messages) => {
      messages.forEach((message, request) => sim.ask({ ...message, request } as never));
    }, names.messages);
    for (const [request, message] of names.messages.entries()) {
      const reply = async () => (await heard()).find(([, detail]) => detail.request === request)?.[1];
      await expect.poll(reply, JSON.stringify(message)).toMatchObject({ ok: true });
    }
    for (const event of names.events) {
      await expect.poll(async () => (await heard()).some(([name]) => name === event), event).toBe(true);
    }
  });
}
