// A monkey tester that plays the sim at random for as long as the page is open, to find bugs that no test looks for.
//
//   main.html?fuzz=42      the same seed gives the same actions
//
// The sim must either perform each action or reject it with a reason. Anything else is logged as a console error, with
// the seed and the action.

import { element } from '../common/element';
import type { Control, MicroSim, Value } from '../microsim';

const INITIAL_DELAY_MS = 320;
const PRESS_MS = 30;

/**
 * These controls act on a message in flight. The sim can reject them even while they are enabled, because the message
 * may already have been lost or delivered.
 */
const MAY_REJECT = ['drop', 'delay', 'duplicate'];

const INVALID_VALUES: Value[] = [-1e9, Number.NaN, 0.123456, 'nonsense', 'x'.repeat(5000)];

export class Monkey {
  readonly element = element('p', { id: 'monkey', className: 'quiet' });
  private readonly status = element('span');
  private actionCount = 0;
  private delayMs = INITIAL_DELAY_MS;
  private rngState: number;

  constructor(
    private readonly sim: MicroSim,
    private readonly canvas: HTMLElement,
    private readonly seed: string,
  ) {
    this.rngState = Number(seed) || 0;
    const faster = element('button', { type: 'button', className: 'plain', textContent: 'Faster' });
    faster.addEventListener('click', () => (this.delayMs /= 2));
    this.element.append(faster, ' ', this.status);
    this.step();
  }

  private step(): void {
    let action = '';
    try {
      action = this.act();
      const output = JSON.stringify(this.sim.state()) + this.sim.describe();
      if (/not a number|infinity|undefined|NaN/.test(output)) throw new Error(`it says ${output}`);
    } catch (error) {
      console.error(`fuzz=${this.seed}, action ${this.actionCount}, after ${this.status.textContent}: ${error}`);
    }
    this.element.dataset.actions = String(++this.actionCount);
    this.status.textContent = `Action ${this.actionCount}: ${action}`;
    setTimeout(() => this.step(), this.delayMs);
  }

  /** Performs one random action and returns a description of it. */
  private act(): string {
    const { sim } = this;
    const roll = this.randomBelow(20);
    if (roll < 11) return this.useControl(this.pick(sim.controls().filter(({ enabled }) => enabled)));
    if (roll < 14) return this.tap();
    if (roll < 16) {
      const seconds = this.randomBelow(5000) / 1000;
      sim.advance(seconds);
      return `${seconds} s pass`;
    }
    if (roll < 18) {
      const [from, to] = [sim.controls().find(({ id }) => id === 'time')?.min ?? 0, sim.end];
      const time = Math.min(to, from + Math.round(this.randomBelow(1001) * (to - from)) / 1000);
      sim.seek(time);
      return `back to ${time} s`;
    }
    return roll < 19 ? this.sendInvalidValue(this.pick(sim.controls())) : this.resume();
  }

  private useControl(control: Control): string {
    const { id, kind, label, min, max, step, options } = control;
    const value =
      kind === 'toggle'
        ? !control.value
        : kind === 'choice'
          ? this.pick(options!)
          : Math.min(max!, min! + step! * this.randomBelow(Math.round((max! - min!) / step!) + 1));
    try {
      if (kind === 'button') this.sim.press(id);
      else this.sim.set(id, value);
    } catch (error) {
      // A command first lets a tap that is waiting for its frame take effect, which may change the control.
      const now = this.sim.controls().find((each) => each.id === id);
      const hasChanged = JSON.stringify(now) !== JSON.stringify(control);
      if (!MAY_REJECT.includes(id) && !hasChanged) throw error;
    }
    return kind === 'button' ? label : `${label}: ${value}`;
  }

  /** Taps a random point in the scene. */
  private tap(): string {
    const { left, top, width, height } = this.canvas.getBoundingClientRect();
    const [x, y] = [this.randomBelow(width), this.randomBelow(height)];
    const finger = { clientX: left + x, clientY: top + y, isPrimary: true, pointerType: 'touch' };
    const send = (type: string) =>
      this.canvas.dispatchEvent(new PointerEvent(type, { ...finger, bubbles: true, detail: 1 }));
    send('pointerdown');
    setTimeout(() => ['pointerup', 'click'].forEach(send), PRESS_MS);
    return `a tap at ${x}, ${y}`;
  }

  private sendInvalidValue({ id, kind }: Control): string {
    const value = this.pick(INVALID_VALUES);
    try {
      if (kind !== 'button') this.sim.set(id, value);
      else this.sim.press(`${id}-${value}`);
    } catch (error) {
      if (error instanceof RangeError || error instanceof TypeError) return 'nonsense';
      throw error;
    }
    throw new Error(`${id} takes nonsense: ${value}`);
  }

  private resume(): string {
    this.sim.resume();
    return 'time goes on';
  }

  private pick<T>(list: readonly T[]): T {
    return list[this.randomBelow(list.length)]!;
  }

  /** A random integer from 0 up to, but not including, `bound` (the Mulberry32 generator). */
  private randomBelow(bound: number): number {
    this.rngState = (this.rngState + 0x6d2b79f5) | 0;
    let mixed = Math.imul(this.rngState ^ (this.rngState >>> 15), this.rngState | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return Math.floor((((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32) * bound);
  }
}
