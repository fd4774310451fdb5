// Renders a sim's controls as native HTML inputs, and sends the user's input to the sim.

import { setText } from '../../common/element';
import { formatNumber } from '../../common/fill.mjs';
import { createElement, placeChildren } from './dom';
import { controlMarkup } from './markup';
import type { Control, Value } from '../../microsim';
import type { Engine } from '../../module/engine';
import { inputValue, placeKnob } from '../../common/inputs';
import { say } from '../say';
import { locale } from '../../common/words';

/** The commands that widgets send to the sim. */
export interface Actions {
  set(id: string, value: Value): void;
  /** See Engine.changeSetting(). */
  changeSetting(id: string, value: Value): void;
  press(id: string): void;
  skipUntilEnabled: Engine['skipUntilEnabled'];
  /** Runs any other command of the user's, and updates the page. */
  run(command: () => void): void;
  /** Whether the last command is still being worked on, or waiting its turn. */
  isWaiting(): boolean;
  /** Renders the page again. */
  refresh(): void;
  /** Shows the reason why a control is disabled, next to the element `beside`. */
  explainUnavailable(why: string, beside: Pick<Element, 'getBoundingClientRect'>): void;
}

let radioGroupCount = 0;

/** Connects one of the sim's controls to its HTML element. */
class Widget {
  /** The button, input, select or radio group. */
  readonly input: HTMLElement;
  private lastRenderKey = '';

  constructor(
    private control: Control,
    actions: Actions,
    readonly element: HTMLElement,
  ) {
    this.input = element.querySelector('button, [role=radiogroup], input, select')!;
    this.input.addEventListener(control.kind === 'button' ? 'click' : 'input', ({ target }) => {
      const { id, enabled, why, label } = this.control;
      const value = inputValue(target as HTMLElement);
      this.lastRenderKey = '';
      if (!enabled && !actions.skipUntilEnabled(id))
        actions.explainUnavailable(why ?? say('unavailable', { control: label }), this.input);
      else if (value === undefined) actions.press(id);
      else actions.set(id, value);
      if (!actions.isWaiting()) this.showValue(); // reverts a value that the sim rejected
    });
    this.input.addEventListener('blur', () => (this.input.title = this.control.why ?? ''));
  }

  show(control: Control): void {
    this.control = control;
    const renderKey = JSON.stringify(control);
    if (renderKey === this.lastRenderKey) return;
    this.lastRenderKey = renderKey;
    const { label, enabled, why = '', options = [], optionLabels = options } = control;
    // Avoid the `disabled` attribute, because a button that disables itself would lose focus.
    this.input.ariaDisabled = String(!enabled);
    setText(this.element.querySelector('.label')!, label);
    const optionElements = this.input.querySelectorAll('option, input + span');
    optionLabels.forEach((text, i) => optionElements[i] && setText(optionElements[i], text));
    this.showValue();
    // A screen reader would speak the new reason, as if the press that disabled this button had failed.
    if (!why || this.input !== document.activeElement) this.input.title = why;
  }

  private showValue(): void {
    const { kind, value, valueText, min, max, step } = this.control;
    const input = this.input as HTMLInputElement;
    if (kind === 'toggle') input.checked = value === true;
    if (kind === 'slider') {
      Object.assign(input, { min, max, step, value, ariaValueText: valueText ?? null });
      setText(this.element.querySelector('b')!, valueText ?? formatNumber(Number(value), locale()));
      placeKnob(input);
    }
    if (input.matches('select')) input.value = `${value}`;
    for (const radio of input.querySelectorAll('input')) radio.checked = radio.value === value;
  }
}

/** A container of widgets in the order of their controls. A widget keeps its DOM element for as long as it is shown. */
export class Row {
  readonly widgets = new Map<string, Widget>();

  constructor(
    readonly element: HTMLElement,
    private readonly actions: Actions,
    private readonly compact = false,
  ) {}

  show(controls: Control[]): void {
    for (const id of this.widgets.keys()) if (!controls.some((control) => control.id === id)) this.widgets.delete(id);
    const elements = controls.map((control) => {
      const widget = this.widgets.get(control.id) ?? this.add(control);
      widget.show(control);
      return widget.element;
    });
    placeChildren(this.element, elements);
  }

  private add(control: Control): Widget {
    // The first screen's controls are already in the HTML, so reuse them.
    const markup =
      this.element.querySelector<HTMLElement>(`:scope > [data-id="${control.id}"]`) ??
      controlMarkup(createElement, control, `options-${++radioGroupCount}`, this.compact);
    const widget = new Widget(control, this.actions, markup);
    this.widgets.set(control.id, widget);
    return widget;
  }
}
