// Lists the messages in flight while the sim is paused, with buttons to drop, delay or duplicate each one. Focusing or
// hovering over a row highlights its message in the scene and the diagram.

import { element, setHidden, setText } from '../../common/element';
import type { Engine, Message } from '../../module/engine';
import { placeChildren } from '../kit/dom';
import type { Actions } from '../kit/widgets';
import { say } from '../say';

const MAX_ROWS = 100;

const NONE = { messages: [] as Message[], count: 0 };

const COMMANDS = ['drop', 'delay', 'duplicate'] as const;

export class InFlightList {
  private readonly list = element('ul');
  private readonly omittedNote = element('p');
  private readonly summary = element('summary');
  readonly element = element(
    'details',
    { className: 'in-flight', hidden: true },
    this.summary,
    element('div', {}, this.list, this.omittedNote),
  );
  private shown = NONE;

  /** `fallbackFocus` returns the element to focus when the last message is removed. */
  constructor(
    private readonly engine: Engine,
    private readonly actions: Actions,
    private readonly fallbackFocus: () => HTMLElement | undefined,
  ) {
    for (const type of ['focusin', 'mouseover']) {
      this.list.addEventListener(type, ({ target }) =>
        engine.highlight((target as Element).closest('li')?.dataset.message ?? ''),
      );
    }
    for (const type of ['focusout', 'mouseleave']) this.list.addEventListener(type, () => engine.highlight(''));
  }

  show(isShown: boolean): void {
    const current = isShown ? this.engine.messagesInFlight(MAX_ROWS) : NONE;
    if (current === this.shown) return;
    this.shown = current;
    const { messages, count } = current;
    this.preserveFocus(() => {
      const rows = new Map([...this.list.children].map((row) => [(row as HTMLElement).dataset.message, row]));
      const newRows = messages.map((message) =>
        updateRow(rows.get(message.id) ?? createRow('li', message.id, this.actions), message),
      );
      placeChildren(this.list, newRows);
      setText(this.omittedNote, count > messages.length ? say('more', { count: count - messages.length }) : '');
      setText(this.summary, say('in_flight', { count }));
      setHidden(this.element, count === 0);
    });
  }

  /** If `change` removes the focused row, focuses the same button in the row that takes its position. */
  private preserveFocus(change: () => void): void {
    const focused = document.activeElement;
    const index = [...this.list.children].findIndex((row) => row.contains(focused));
    change();
    if (index < 0 || document.activeElement === focused) return;
    const row = this.list.children[Math.min(index, this.list.children.length - 1)];
    const next = row?.querySelector<HTMLElement>(`.${focused!.className}`) ?? this.fallbackFocus();
    next?.focus({ preventScroll: true });
  }
}

function createRow(tag: 'li' | 'div', id: string, actions: Actions): HTMLElement {
  const buttons = COMMANDS.map((command) => {
    const button = element(
      'button',
      { type: 'button', className: command, ariaLabel: say(`${command}_it`, { message: id }) },
      say(command),
    );
    button.addEventListener('click', () => button.ariaDisabled === 'true' || actions.set(command, id));
    return button;
  });
  const row = element(
    tag,
    { className: 'message' },
    element('span', { id: `${tag}-words-${id}` }),
    ...buttons,
    element('small', { id: `${tag}-why-${id}` }),
  );
  row.dataset.message = id;
  return row;
}

function updateRow(row: Element, message: Message): Element {
  const [text, disabledReason] = [row.querySelector('span')!, row.querySelector('small')!];
  for (const command of COMMANDS) {
    const button = row.querySelector(`.${command}`)!;
    button.ariaDisabled = String(message[command] !== '');
    button.setAttribute('aria-describedby', message[command] ? `${text.id} ${disabledReason.id}` : text.id);
  }
  setText(text, message.words);
  setText(disabledReason, [...new Set(COMMANDS.map((command) => message[command]))].join(' ').trim());
  return row;
}

/** Creates the popup menu for a message that was clicked on a canvas. It has the same buttons as a row of the list. */
export const createMessageMenu = (message: Message, actions: Actions): Element =>
  updateRow(createRow('div', message.id, actions), message);
