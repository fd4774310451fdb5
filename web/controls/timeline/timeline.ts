// The timeline plays the run, steps between events, seeks to any time and names the run's main moments.

import { contentChanged, element, setHidden, setText } from '../../common/element';
import type { Control } from '../../microsim';
import type { Engine, Page, TimelineState } from '../../module/engine';
import { syncChildren } from '../kit/dom';
import { placeMarks, type PlacedMark } from './marks';
import type { Popups } from '../overlays/popups';
import type { Actions } from '../kit/widgets';
import { say } from '../say';

const ANNOUNCE_DELAY_MS = 500;
/** In multiples of the labels' font size. The first matches their max-width in timeline.css. */
const MAX_LABEL_WIDTH = 12;
const LABEL_OVERHANG = 0.9;

/** The control ids for step back, pause, step forward, and switching to the other run after a fork. */
const BUTTON_IDS = ['time-back', 'pause', 'time-on', 'other-run'];

const SNAP_PIXELS = 4;

export class Timeline {
  readonly element = element('div', { className: 'timeline', role: 'group', ariaLabel: say('timeline') });
  private readonly buttons = new Map(
    BUTTON_IDS.map((id) => [id, element('button', { type: 'button', className: `sign ${id}` })]),
  );
  private readonly bar = element('input', { type: 'range', step: '0.001' });
  private readonly marks = element('div', { className: 'marks' });
  private readonly timeLabel = element('span');
  private readonly speedLabel = element('small');
  private ruler?: CanvasRenderingContext2D | null;
  private page: Page | undefined;
  private state: TimelineState = { time: '', marks: [] };
  private placedMarks: PlacedMark[] = [];
  private trackLength = 0; // how far the thumb can travel, in pixels
  private fontSize = 0;
  private announceTimer = 0;
  /** The time that the last key moved the bar to. */
  private keyedTimeText: string | null = null;

  constructor(
    private readonly engine: Engine,
    private readonly actions: Actions,
    popups: Popups,
  ) {
    const { bar, buttons, marks } = this;
    const [back, pause, forward, otherRun] = buttons.values();
    const track = element('div', { className: 'track' }, bar, marks);
    const clock = element('p', { className: 'clock' }, element('span', {}, this.timeLabel, this.speedLabel));
    this.element.append(back!, pause!, forward!, track, clock, otherRun!);
    for (const [id, button] of buttons) button.addEventListener('click', () => this.activate(id));
    bar.addEventListener('input', () => this.seek(this.snapped(bar.valueAsNumber)));
    bar.addEventListener('keydown', (event) => {
      if (event.ctrlKey || event.metaKey || event.altKey || !this.handleKey(event.key)) return;
      event.preventDefault();
      this.showValue(); // so that a screen reader announces the new time
      this.keyedTimeText = event.key === ' ' ? null : bar.ariaValueText;
    });
    const markAt = ({ target }: Event) =>
      this.placedMarks[[...marks.children].indexOf((target as Element).closest('button')!)];
    marks.addEventListener('click', (event) => {
      const mark = markAt(event);
      if (mark) actions.run(() => engine.goToMark(mark.at, mark.commands));
    });
    popups.attachTooltip(marks, (event) => {
      const mark = markAt(event);
      return mark ? say('moment', { label: mark.label, time: mark.time }) : '';
    });
    popups.attachTooltip(clock, () => this.state.paceMeans ?? '');
    new ResizeObserver(() => {
      this.trackLength = marks.clientWidth;
      if (!this.trackLength) return;
      this.ruler ??= element('canvas').getContext('2d');
      const { fontSize, fontFamily } = getComputedStyle(marks);
      if (this.ruler) this.ruler.font = `${fontSize} ${fontFamily}`;
      this.fontSize = parseFloat(fontSize);
      this.showMarks();
    }).observe(marks);
  }

  /** The element for one of the timeline's controls. */
  findInput(id: string): HTMLElement | undefined {
    return id === 'time' ? this.bar : this.buttons.get(id);
  }

  show(page: Page): void {
    this.page = page;
    setHidden(this.element, this.findControl('time')?.place !== 'timeline');
    if (this.element.hidden) return;
    for (const [id, button] of this.buttons) {
      const { label, enabled } = this.findControl(id)!;
      const name = id === 'pause' && !page.running ? say('play') : label;
      const isEnabled = id === 'pause' ? this.canPlayOrPause(page) : enabled;
      if (contentChanged(button, name)) button.title = button.ariaLabel = name;
      if (button.ariaDisabled !== `${!isEnabled}`) button.ariaDisabled = `${!isEnabled}`;
    }
    this.element.classList.toggle('running', page.running);
    const { label } = this.findControl('time')!;
    if (contentChanged(this.bar, label)) this.bar.ariaLabel = label;
    // Screen readers announce every new value of a focused slider, so wait until playback stops before updating it.
    clearTimeout(this.announceTimer);
    if (page.running && this.bar.matches(':focus-visible'))
      this.announceTimer = window.setTimeout(() => this.showValue(), ANNOUNCE_DELAY_MS);
    else this.showValue();
    this.showMarks();
  }

  /** Whether the focused bar already announces this text as its value, so that the live region needn't repeat it. */
  announces(text: string): boolean {
    const timeText = this.findControl('time')?.valueText;
    if (this.bar !== document.activeElement || timeText === undefined) return false;
    // At the end of the run, the announcement leaves out the time.
    return text.startsWith(timeText) || timeText === this.keyedTimeText;
  }

  private findControl(id: string): Control | undefined {
    return this.page?.controls.find((each) => each.id === id);
  }

  private showValue(): void {
    const { min, max, value, valueText, enabled } = this.findControl('time')!;
    Object.assign(this.bar, { min, max, value, ariaValueText: valueText, ariaDisabled: `${!enabled}` });
    this.bar.style.setProperty('--played', `${(100 * (Number(value) - min!)) / (max! - min!) || 0}%`);
  }

  private showMarks(): void {
    if (!this.trackLength || !this.page) return;
    const state = (this.state = this.engine.timeline());
    setText(this.timeLabel, state.time);
    setText(this.speedLabel, state.pace ?? '');
    const { min: from = 0, max: to = 0, value } = this.findControl('time')!;
    const now = Number(value);
    const { fontSize } = this;
    this.placedMarks = placeMarks(state.marks, {
      from,
      to,
      length: this.trackLength,
      overhang: LABEL_OVERHANG * fontSize,
      widthOf: (label) => Math.min(this.ruler?.measureText(label).width ?? Infinity, MAX_LABEL_WIDTH * fontSize),
    });
    syncChildren(
      this.marks,
      this.placedMarks,
      () => element('button', { type: 'button' }, element('span')),
      (button, { x, labelLeft, label, time, at }) => {
        const text = button.firstElementChild as HTMLElement;
        const name = say('moment', { label, time });
        if (contentChanged(button, name)) button.ariaLabel = name;
        button.className = at > now ? 'ahead' : '';
        button.style.left = `${x}px`;
        setText(text, label);
        text.style.translate = `${labelLeft - x}px`;
      },
    );
  }

  private canPlayOrPause({ running, canAdvance }: Page): boolean {
    return running || canAdvance || this.findControl('time')!.enabled || this.findControl('pause')!.value === true;
  }

  private activate(id: string): void {
    const page = this.page!;
    if (id !== 'pause') {
      if (this.findControl(id)!.enabled) this.actions.press(id);
    } else if (page.running) {
      this.actions.set(id, true);
    } else if (this.canPlayOrPause(page)) {
      // At the end of a run that has come to rest, Play starts over, as it does in a video player.
      if (!page.canAdvance && !page.told) this.seek(0);
      this.actions.set(id, false);
    }
  }

  /** A pointer can't hit an exact millisecond, so a time just short of the end means the end. */
  private snapped(seconds: number): number {
    const { min = 0, max = 0 } = this.findControl('time')!;
    return (max - seconds) * this.trackLength <= SNAP_PIXELS * (max - min) ? max : seconds;
  }

  private seek(seconds: number): void {
    const { min = 0, max = 0, enabled } = this.findControl('time')!;
    if (enabled) this.actions.set('time', Math.min(max, Math.max(min, Math.round(seconds * 1000) / 1000)));
  }

  /** Performs the action for a key pressed on the bar. Returns false if the key has none. */
  private handleKey(key: string): boolean {
    const now = Number(this.findControl('time')!.value);
    /** Each key maps to the id of a button to press, or to a time in seconds to seek to. */
    const effects: Record<string, string | number> = {
      ' ': 'pause',
      ArrowLeft: 'time-back',
      ArrowDown: 'time-back',
      ArrowRight: 'time-on',
      ArrowUp: 'time-on',
      PageUp: now + 1,
      PageDown: now - 1,
      Home: 0,
      End: Infinity,
    };
    const effect = effects[key];
    if (typeof effect === 'string') this.activate(effect);
    if (typeof effect === 'number') this.seek(effect);
    return effect !== undefined;
  }
}
