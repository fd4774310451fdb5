// The HTML for a control. The generator uses it to prerender the first screen in main.html, and the page uses it for
// all other controls.

import type { Control } from '../../microsim';

/** Creates an element: an HTML string in the generator, a DOM node in the page. False attributes are omitted. */
export type ElementFactory<Result> = (
  tag: string,
  attributes: Record<string, string | number | boolean>,
  ...children: (Result | string)[]
) => Result;

/** A slider whose label has more characters than this needs more room. */
const LONG_LABEL = 20;

/**
 * Whether the options fit side by side on a phone, which has room for about 48 letters. An East Asian character counts
 * as two letters, and each option's padding as four.
 */
const fitsOneRow = (labels: string[]): boolean =>
  labels.join('').replace(/[\u2e80-\uffef]/g, '..').length + 4 * labels.length <= 48;

/**
 * Builds a control's markup with the element factory `h`. `groupName` is a unique name for a choice's radio group.
 * `compact` forces a dropdown, even for short options.
 */
export function controlMarkup<Result>(
  h: ElementFactory<Result>,
  control: Control,
  groupName: string,
  compact = false,
): Result {
  const {
    id,
    kind,
    label,
    value,
    valueText,
    min = 0,
    max = 0,
    step = 1,
    options = [],
    optionLabels = options,
  } = control;
  // A slider's knob carries its value if that is a small, plain number.
  const isShort = kind === 'slider' && max < 100 && Number.isInteger(step) && (valueText ?? `${value}`) === `${value}`;
  const wrapperAttributes = {
    class: `control ${kind}${label.length > LONG_LABEL ? ' long' : ''}${isShort ? ' short' : ''}`,
    'data-id': id,
  };
  const stateAttributes = { 'aria-disabled': `${!control.enabled}` };
  const labelElement = h('span', { class: 'label' }, label);
  if (kind === 'button')
    return h('div', wrapperAttributes, h('button', { type: 'button', class: 'label', ...stateAttributes }, label));
  if (kind === 'toggle')
    return h(
      'label',
      wrapperAttributes,
      h('input', { type: 'checkbox', checked: value === true, ...stateAttributes }),
      labelElement,
    );
  if (kind === 'slider') {
    // Hidden from screen readers, which get the same text from the input.
    const valueElement = h('b', { 'aria-hidden': 'true' }, valueText ?? `${value}`);
    return h(
      'label',
      wrapperAttributes,
      labelElement,
      valueElement,
      h('input', { type: 'range', min, max, step, value: `${value}`, ...stateAttributes }),
    );
  }
  if (compact || !fitsOneRow(optionLabels)) {
    const optionElements = options.map((option, i) =>
      h('option', { value: option, selected: option === value }, optionLabels[i]!),
    );
    return h('label', wrapperAttributes, labelElement, h('select', stateAttributes, ...optionElements));
  }
  const radios = options.map((option, i) =>
    h(
      'label',
      {},
      h('input', { type: 'radio', name: groupName, value: option, checked: option === value }),
      h('span', {}, optionLabels[i]!),
    ),
  );
  return h(
    'div',
    wrapperAttributes,
    h('span', { class: 'label', id: groupName }, label),
    h('div', { role: 'radiogroup', 'aria-labelledby': groupName, ...stateAttributes }, ...radios),
  );
}
