// The editor's find bar. It ignores case, highlights every match and selects the current one.

import { StateEffect, StateField, type Text } from '@codemirror/state';
import { Decoration, EditorView, type DecorationSet } from '@codemirror/view';
import { element, setHidden, setText } from '../../common/element';
import { LIVE } from '../../common/live';
import { say } from '../words';
import { iconButton } from './markup';

interface Match {
  from: number;
  to: number;
}

function findAll(doc: Text, query: string): Match[] {
  if (!query) return [];
  const pattern = new RegExp(query.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'), 'gi');
  return Array.from(doc.toString().matchAll(pattern), ({ index }) => ({ from: index, to: index + query.length }));
}

const setQuery = StateEffect.define<string>();

export const searchQuery = StateField.define<string>({
  create: () => '',
  update: (query, { effects }) => effects.find((effect) => effect.is(setQuery))?.value ?? query,
  provide: (field) =>
    EditorView.decorations.compute([field, 'doc', 'selection'], (state): DecorationSet => {
      const { main } = state.selection;
      return Decoration.set(
        findAll(state.doc, state.field(field)).map(({ from, to }) =>
          Decoration.mark({ class: from === main.from && to === main.to ? 'match current' : 'match' }).range(from, to),
        ),
      );
    }),
});

export class FindBar {
  private readonly input = element('input', {
    type: 'text',
    ariaLabel: say('findInProgram'),
    placeholder: say('findInProgram'),
    spellcheck: false,
    autocapitalize: 'off',
  });
  private readonly count = element('span', { ...LIVE });
  readonly element = element(
    'div',
    { className: 'find-bar', role: 'search', hidden: true },
    this.input,
    this.count,
    iconButton(say('previousMatch'), 'previous', () => this.select(-1)),
    iconButton(say('nextMatch'), 'next', () => this.select(1)),
    iconButton(say('closeFind'), 'close', () => this.close()),
  );

  constructor(
    private readonly view: EditorView,
    private readonly scrollTo: (position: number) => void,
  ) {
    this.input.addEventListener('input', () => this.select(0));
    this.element.addEventListener('keydown', (event) => {
      if (event.key === 'Escape') this.close();
      else if (event.key === 'Enter' && event.target === this.input) this.select(event.shiftKey ? -1 : 1);
      else if (event.key !== '?') return; // A question mark is text here, not the key for the page's help.
      event.stopPropagation();
    });
  }

  /** Opens the bar, and searches for the selected text if there is any. */
  open(): void {
    const { from, to } = this.view.state.selection.main;
    const selected = this.view.state.sliceDoc(from, to);
    if (selected && !selected.includes('\n')) this.input.value = selected;
    setHidden(this.element, false);
    this.input.focus();
    this.input.select();
    this.select(0);
  }

  private close(): void {
    setHidden(this.element, true);
    this.view.dispatch({ effects: setQuery.of('') });
    this.view.focus();
  }

  /** Selects the next match (1), the previous one (-1), or the first one at or after the selection (0). */
  private select(direction: -1 | 0 | 1): void {
    const query = this.input.value;
    const matches = findAll(this.view.state.doc, query);
    const { from } = this.view.state.selection.main;
    const earlier = matches.filter((match) => match.from < from + Math.max(0, direction)).length;
    const index = (earlier + Math.min(0, direction) + matches.length) % matches.length;
    const match = matches[index];
    this.view.dispatch({
      effects: setQuery.of(query),
      ...(match && { selection: { anchor: match.from, head: match.to } }),
    });
    if (match) this.scrollTo(match.from);
    setText(
      this.count,
      match ? say('matchOf', { index: index + 1, count: matches.length }) : query && say('noMatches'),
    );
  }
}
