import { expect, test } from './shared-tab';
import { button, controls, frames, openHelp, openSim, pressAndAdvance, settle, state, target, widget } from './sim';
import texts from '../../sims/quorum_calculator/texts.json';

test.describe('window.microsim', () => {
  test.beforeEach(({ page }) => openSim(page));

  test('is ready after the first frame, and has the name and the version of the sim', async ({ page }) => {
    expect(await frames(page)).toBeGreaterThan(0);
    expect(await page.evaluate(() => microsim.id)).toBe('quorum-calculator');
    expect(await page.evaluate(() => microsim.version)).toMatch(/^\d+\.\d+\.\d+$/);
    await openHelp(page);
    await expect(page.getByRole('dialog')).toContainText(`Version ${await page.evaluate(() => microsim.version)} `);
  });

  test('lists the controls that the specification names, with their ranges', async ({ page }) => {
    const all = await controls(page);
    expect(all.map(({ id }) => id)).toEqual(
      expect.arrayContaining(['n', 'w', 'r', 'simulate-write', 'simulate-read', 'simulate-stale-read', 'reset']),
    );
    expect(all.find(({ id }) => id === 'n')).toMatchObject({
      kind: 'slider', value: 5, min: 3, max: 7, step: 1, enabled: true,
    });
    for (const control of all) expect(control.label).not.toBe('');
  });

  test('says where a control is, from the corner of the scene, also if it is outside the scene', async ({ page }) => {
    const scene = (await page.locator('#canvas').boundingBox())!;
    const { x, y, width, height } = (await button(page, texts.simulate_write).boundingBox())!;
    const { rect } = (await controls(page)).find(({ id }) => id === 'simulate-write')!;
    expect(rect).toEqual([x - scene.x, y - scene.y, width, height].map((length) => expect.closeTo(length)));
  });

  test('refuses a wrong id or value with a reason, and changes nothing', async ({ page }) => {
    const before = await state(page);
    for (const [id, value, kind] of [
      ['w', 6, 'Range'], ['w', 2.5, 'Range'], ['w', NaN, 'Range'], ['x', 1, 'Range'],
      ['w', '2', 'Type'], ['w', true, 'Type'], ['w', null, 'Type'], ['w', { valueOf: 2 }, 'Type'], [3, 3, 'Type'],
    ] as const) {
      const setting = page.evaluate(([id, value]) => microsim.set(id as string, value as number), [id, value] as const);
      await expect(setting, JSON.stringify([id, value])).rejects.toThrow(new RegExp(`: ${kind}Error: (?!.*Error:).{16}`));
    }
    expect(await state(page)).toEqual(before);
  });

  test('presses a button, and refuses one that is disabled or unknown', async ({ page }) => {
    await page.evaluate(() => microsim.press('simulate-write'));
    expect((await state(page)).nodes.filter(({ wrote }) => wrote)).toHaveLength(3);
    await expect(page.evaluate(() => microsim.press('simulate-stale-read'))).rejects.toThrow(/Error/);
    await expect(page.evaluate(() => microsim.press('launch'))).rejects.toThrow(/Error/);
    await expect(page.evaluate(() => microsim.press('n'))).rejects.toThrow(/Error/);
  });

  test('advances simulated time at once, until nothing moves', async ({ page }) => {
    await pressAndAdvance(page, 'simulate-write', 60);
    await settle(page);
    expect(await page.evaluate(() => microsim.now)).toBeGreaterThan(0);
    for (const bad of [-1, NaN, Infinity, '1']) {
      await expect(page.evaluate((s) => microsim.advance(s as number), bad)).rejects.toThrow(/Error/);
    }
  });

  test('holds the wall clock while paused', async ({ page }) => {
    await page.evaluate(() => {
      microsim.pause();
      microsim.press('simulate-write');
    });
    await settle(page);
    const still = await frames(page);
    expect(await page.evaluate(() => microsim.now)).toBe(0);
    await page.evaluate(() => microsim.resume());
    await expect(async () => {
      expect(await frames(page)).toBeGreaterThan(still + 10);
    }).toPass();
  });

  test('returns to the state after loading, and plays the same run again', async ({ page }) => {
    const play = () =>
      page.evaluate(() => {
        microsim.set('n', 7);
        microsim.press('simulate-write');
        microsim.press('simulate-read');
        microsim.advance(60);
        return JSON.stringify(microsim.state());
      });
    const loaded = await state(page);
    const first = await play();
    await page.evaluate(() => microsim.reset());
    expect(await state(page)).toEqual(loaded);
    expect(await play()).toBe(first);
  });

  test('goes back to an earlier state, and forward again', async ({ page }) => {
    const { states, seen, now, end } = await page.evaluate(() => {
      microsim.pause();
      microsim.press('simulate-write');
      const states: string[] = [];
      const times = [0.1, 0.25, 0.4];
      let before = 0;
      for (const time of times) {
        microsim.advance(time - before);
        before = time;
        if (time === 0.25) microsim.press('simulate-read');
        states.push(JSON.stringify(microsim.state()));
      }
      microsim.advance(60);
      const seen = times.map((time) => {
        microsim.seek(time);
        return JSON.stringify(microsim.state());
      });
      return { states, seen, now: microsim.now, end: microsim.end };
    });
    expect(seen).toEqual(states);
    expect(new Set(states).size).toBeGreaterThan(1);
    expect(now).toBe(0.4);
    expect(end).toBeGreaterThan(0.4);
  });

  test('refuses to seek what is no moment of the run', async ({ page }) => {
    await page.evaluate(() => (microsim.pause(), microsim.press('simulate-write'), microsim.advance(0.2)));
    for (const seconds of [-1, 1e6, NaN, Infinity, '0', null, undefined]) {
      const seeking = page.evaluate((seconds) => microsim.seek(seconds as number), seconds);
      await expect(seeking, `${seconds}`).rejects.toThrow(typeof seconds === 'number' ? 'RangeError' : 'TypeError');
    }
    expect(await page.evaluate(() => microsim.now)).toBe(0.2);
  });

  test('lists the commands in order, with their values', async ({ page }) => {
    const history = await page.evaluate(() => {
      microsim.pause();
      microsim.set('w', 2);
      microsim.press('simulate-write');
      microsim.advance(0.3);
      microsim.press('simulate-read');
      return microsim.history();
    });
    const done = history.filter(({ kind }) => kind === 'command');
    expect(done).toMatchObject([
      { at: 0, id: 'w', value: 2 },
      { at: 0, id: 'simulate-write' },
      { at: 0.3, id: 'simulate-read' },
    ]);
    for (const { at, words } of history) {
      expect(words).toMatch(/\S/);
      expect(words).not.toMatch(/\.$/);
      expect(at).toBeLessThanOrEqual(0.3);
    }
    expect(history.map(({ at }) => at)).toEqual(history.map(({ at }) => at).sort((a, b) => a - b));
  });

  test('returns whole addresses, and refuses to link to anything else', async ({ page }) => {
    const [settings, moment] = await page.evaluate(() => {
      microsim.set('w', 2);
      return [microsim.link('settings'), microsim.link('moment')];
    });
    const [here] = page.url().split('?');
    expect(settings).toMatch(new RegExp(`^${here}\\?n=5&w=2&.*seed=1$`));
    expect(moment).toMatch(new RegExp(`^${here}\\?n=5&w=3&.*&link-version=[\\d.]+&seed=1&do=w=2@0&at=0$`));
    for (const what of ['everything', '', 3, null, undefined]) {
      const error = await page.evaluate((what) => {
        try {
          return microsim.link(what as 'moment');
        } catch (error) {
          return `${(error as Error).name}: ${(error as Error).message}`;
        }
      }, what);
      expect(error).toMatch(/^RangeError: .*'settings' or 'moment'/);
    }
  });

  test('cannot be replaced by accident', async ({ page }) => {
    await page.evaluate(() => {
      try {
        (window as { microsim: unknown }).microsim = 0;
      } catch {}
    });
    expect(await page.evaluate(() => microsim.id)).toBe('quorum-calculator');
  });
});

test('once a sim is ready, the parts of its scene are in their final places, even if frames are slow', async ({ page }) => {
  await page.addInitScript(() => {
    const request = requestAnimationFrame;
    window.requestAnimationFrame = (draw) => window.setTimeout(() => request(draw), 500);
  });
  // Pausing opens the timeline, which shrinks the scene after the first frame.
  await page.goto('/sims/leader-election/main.html?story=0&paused=1');
  const [whenReady, later] = await page.evaluate(async () => {
    const place = () => microsim.controls().find(({ id }) => id === 'cut-3-4')!.rect;
    await microsim.ready;
    const first = place();
    for (let frame = 0; frame < 3; ++frame) await new Promise(requestAnimationFrame);
    return [first, place()];
  });
  expect(whenReady).toHaveLength(4);
  expect(whenReady).toEqual(later);
});

for (const way of ['key', 'tap'] as const) {
  test(`a command never overtakes a ${way} in the scene, even with no frame between them`, async ({ page }) => {
    await openSim(page, '?paused=1', '/sims/replication-topology-comparison/main.html');
    const ids = await target(page, 'test-geography').evaluate((row: HTMLElement, way) => {
      const { x, y, width, height } = row.getBoundingClientRect();
      const finger = { pointerType: 'touch', isPrimary: true, bubbles: true, detail: 1, clientX: x + width / 2, clientY: y + height / 2 };
      if (way === 'key') row.click();
      else for (const type of ['pointerdown', 'pointerup', 'click']) row.dispatchEvent(new PointerEvent(type, finger));
      microsim.set('topology', 'leaderless');
      return microsim.history().filter(({ kind }) => kind === 'command').map(({ id }) => id);
    }, way);
    expect(ids).toEqual(['test-geography', 'topology']);
  });
}

test('Reset never overtakes a move in the scene, even with no frame between them', async ({ page }) => {
  await openSim(page, '?paused=1', '/sims/replication-topology-comparison/main.html');
  await pressAndAdvance(page, 'simulate-write', 30);
  await settle(page);
  const reset = await widget(page, 'reset').getByRole('button').elementHandle();
  await target(page, 'test-geography').evaluate((row: HTMLElement, reset) => {
    row.click();
    (reset as HTMLElement).click();
  }, reset);
  await settle(page);
  expect((await controls(page)).find(({ id }) => id === 'test')!.value).toBe('none');
});
