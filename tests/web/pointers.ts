// A mouse, a finger and a pen, driven through the DevTools protocol so that the browser treats them as real input.

import type { CDPSession, Locator, Page } from '@playwright/test';

export interface Point {
  x: number;
  y: number;
}

export const DEVICES = ['mouse', 'finger', 'pen'] as const;
export type Device = (typeof DEVICES)[number];

/** The ways to cancel a gesture that is in progress. A pen's barrel button is a right click. */
export const INTERRUPTIONS = {
  mouse: ['Escape', 'a right click', 'a lost pointer'],
  finger: ['Escape', 'a second finger', 'a lost pointer'],
  pen: ['Escape', 'a right click', 'a lost pointer'],
} as const;
export type Interruption = (typeof INTERRUPTIONS)[Device][number];

const MOVES_PER_LEG = 4;
const FRAME_MS = 16;

export const moved = ({ x, y }: Point, dx: number, dy: number): Point => ({ x: x + dx, y: y + dy });

/** A straight path for Pointer.flick(). */
export const line = (start: Point, dx: number, dy: number, steps = 4): Point[] =>
  Array.from({ length: steps + 1 }, (_, i) => moved(start, (dx * i) / steps, (dy * i) / steps));

export async function centerOf(element: Locator): Promise<Point> {
  const { x, y, width, height } = (await element.boundingBox())!;
  return { x: x + width / 2, y: y + height / 2 };
}

export class Pointer {
  private at: Point = { x: 0, y: 0 };
  private isDown = false;

  private constructor(
    private readonly page: Page,
    private readonly client: CDPSession,
    readonly device: Device,
  ) {}

  /** A finger needs a page with `hasTouch`. */
  static async on(page: Page, device: Device): Promise<Pointer> {
    return new Pointer(page, await page.context().newCDPSession(page), device);
  }

  /** Presses at the first point and moves through the others, without letting go. */
  async hold(start: Point, ...path: Point[]): Promise<void> {
    this.at = start;
    this.isDown = true;
    if (this.device !== 'finger') await this.sendMouse('mouseMoved', 'none', 0);
    await (this.device === 'finger' ? this.sendTouch('touchStart', [start]) : this.sendMouse('mousePressed', 'left', 1));
    for (const end of path) {
      const from = this.at;
      for (let step = 1; step <= MOVES_PER_LEG; ++step) {
        this.at = moved(from, ((end.x - from.x) * step) / MOVES_PER_LEG, ((end.y - from.y) * step) / MOVES_PER_LEG);
        await (this.device === 'finger' ? this.sendTouch('touchMove', [this.at]) : this.sendMouse('mouseMoved', 'left', 1));
      }
    }
  }

  async release(): Promise<void> {
    if (!this.isDown) return;
    this.isDown = false;
    await (this.device === 'finger' ? this.sendTouch('touchEnd', []) : this.sendMouse('mouseReleased', 'left', 0));
  }

  /** A tap, if there is only one point. */
  async swipe(start: Point, ...path: Point[]): Promise<void> {
    await this.hold(start, ...path);
    await this.release();
  }

  /**
   * Moves a finger through the points, one per frame, after resting on the first. The events carry their own times, so
   * they don't depend on the machine's speed. A scroll goes on after the finger has lifted.
   */
  async flick([start, ...path]: Point[], restMs = 0): Promise<void> {
    let time = Date.now() - restMs - path.length * FRAME_MS;
    await this.sendTouch('touchStart', [start!], time);
    time += restMs;
    for (const point of path) await this.sendTouch('touchMove', [point], (time += FRAME_MS));
    await this.sendTouch('touchEnd', [], time);
  }

  /** Taps the same point twice, as quickly as a person does. */
  async doubleTap(at: Point): Promise<void> {
    const start = Date.now() - 300;
    for (const [i, time] of [start, start + 200].entries()) {
      if (this.device === 'finger') {
        await Promise.all([this.sendTouch('touchStart', [at], time), this.sendTouch('touchEnd', [], time + 60)]);
      } else {
        const click = { ...at, button: 'left', clickCount: i + 1, timestamp: time / 1000 } as const;
        for (const type of ['mousePressed', 'mouseReleased'] as const) await this.client.send('Input.dispatchMouseEvent', { type, ...click });
      }
    }
  }

  /** Puts a finger on each point, and moves them apart sideways. The first point is the left one. */
  async spread(left: Point, right: Point): Promise<void> {
    await this.sendTouch('touchStart', [left]);
    await this.sendTouch('touchStart', [left, right]);
    for (const gap of [12, 24, 36, 48]) await this.sendTouch('touchMove', [moved(left, -gap, 0), moved(right, gap, 0)]);
    await this.sendTouch('touchEnd', []);
  }

  async interrupt(how: Interruption): Promise<void> {
    if (how === 'Escape') return this.page.keyboard.press('Escape');
    if (how === 'a second finger') return this.sendTouch('touchStart', [this.at, { x: 5, y: 5 }]);
    if (how === 'a right click') {
      await this.sendMouse('mousePressed', 'right', 3);
      return this.sendMouse('mouseReleased', 'right', 1);
    }
    // A button that comes up outside the window is only noticed on the next move.
    if (this.device !== 'finger') return this.sendMouse('mouseMoved', 'none', 0);
    this.isDown = false;
    await this.sendTouch('touchCancel', []);
  }

  /** Zooms the page as a pinch does. It keeps the top left corner in place, so coordinates stay valid. */
  async zoomTo(scale: number): Promise<void> {
    await this.client.send('Emulation.setPageScaleFactor', { pageScaleFactor: scale });
    await this.page.waitForFunction((scale) => Math.abs(visualViewport!.scale - scale) < 0.01, scale);
  }

  private async sendTouch(type: 'touchStart' | 'touchMove' | 'touchEnd' | 'touchCancel', points: Point[], time = Date.now()): Promise<void> {
    const touchPoints = points.map((point, id) => ({ ...point, id }));
    await this.client.send('Input.dispatchTouchEvent', { type, touchPoints, timestamp: time / 1000 });
  }

  private async sendMouse(type: 'mousePressed' | 'mouseMoved' | 'mouseReleased', button: 'none' | 'left' | 'right', buttons: number): Promise<void> {
    const pointerType = this.device === 'pen' ? 'pen' : 'mouse';
    await this.client.send('Input.dispatchMouseEvent', { type, ...this.at, button, buttons, pointerType, clickCount: type === 'mouseMoved' ? 0 : 1 });
  }
}
