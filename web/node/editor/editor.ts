// The CodeMirror editor. It lives in a shadow root, where it uses adopted style sheets. Anywhere else it would insert <style>
// elements, which the Content Security Policy blocks. Tab is left to the browser, so the editor never traps the keyboard.

import { closeBrackets, closeBracketsKeymap, insertBracket } from '@codemirror/autocomplete';
import {
  defaultKeymap,
  history,
  historyKeymap,
  isolateHistory,
  redo,
  redoDepth,
  undo,
  undoDepth,
} from '@codemirror/commands';
import { javascriptLanguage } from '@codemirror/lang-javascript';
import { bracketMatching, indentOnInput, syntaxHighlighting } from '@codemirror/language';
import { EditorState, StateEffect, StateField, type Extension } from '@codemirror/state';
import {
  Decoration,
  EditorView,
  highlightSpecialChars,
  keymap,
  lineNumbers,
  type DecorationSet,
  type ViewUpdate,
} from '@codemirror/view';
import { element } from '../../common/element';
import type { Change } from '../drafts/drafts';
import { nodeCompletion } from './completion';
import { FindBar, searchQuery } from './find-bar';
import { highlighter, KINDS } from './highlight';
import { formatCodePoint } from '../runtime/syntax-errors';
import { say } from '../words';

const theme = EditorView.theme({
  '&': { height: '100%' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { flex: '1', overflow: 'auto', font: 'inherit' },
  '.cm-content': { padding: '0.5rem 0', caretColor: 'var(--text)' },
  // Indent the continuation of a wrapped line.
  '.cm-line': { padding: '0 0.25rem 0 calc(0.25rem + 6ch)', textIndent: '-6ch' },
  '.cm-gutters': { border: '0', background: 'none', color: 'var(--text-soft)' },
  '.cm-lineNumbers .cm-gutterElement': { minWidth: '1.75rem', padding: '0 0.25rem' },
  '&.cm-focused .cm-matchingBracket': { background: 'var(--code-match)' },
  '.wrong': {
    background: 'var(--code-wrong)',
    textDecoration: 'underline',
    textDecorationStyle: 'wavy',
    textDecorationColor: 'var(--code-wrong-edge)',
    textDecorationThickness: '1px',
    textUnderlineOffset: '0.25em',
  },
  '.match': { borderRadius: '2px', background: 'var(--code-found)' },
  '.match.current': { outline: '2px solid var(--code-number)' },
  '.cm-tooltip.cm-tooltip-autocomplete': {
    overflow: 'hidden',
    border: '1px solid var(--edge)',
    borderRadius: '0.5rem',
    background: 'var(--card)',
    boxShadow: '0 4px 16px rgb(0 0 0 / 14%)',
    '& > ul': { maxHeight: '14rem', font: 'inherit' },
    '& > ul > li': { padding: '0.1875rem 0.625rem', whiteSpace: 'pre' },
    '& > ul > li[aria-selected]': { background: 'var(--tint)', color: 'var(--text)' },
  },
  '.cm-completionLabel': { fontWeight: '700' },
  '.cm-completionMatchedText': { textDecoration: 'none' },
  '.cm-completionDetail': { margin: '0', color: 'var(--text-soft)', fontStyle: 'normal' },
  '.invisible': { color: 'var(--code-wrong-edge)' },
  '.new': { background: 'var(--code-new)', boxShadow: 'inset 3px 0 var(--code-string)' },
  ...Object.fromEntries(Object.keys(KINDS).map((kind) => [`.code-${kind}`, { color: `var(--code-${kind})` }])),
});

/** Marks the line with an error. The value is the position where the line starts, or null to remove the mark. */
const setErrorLine = StateEffect.define<number | null>();

const errorLine = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(marks, { effects, docChanged }) {
    const position = effects.find((effect) => effect.is(setErrorLine))?.value as number | null | undefined;
    if (position === undefined && !docChanged) return marks;
    return Decoration.set(typeof position === 'number' ? Decoration.line({ class: 'wrong' }).range(position) : []);
  },
  provide: (field) => EditorView.decorations.from(field),
});

/** Highlights the lines that a piece added, or the one that reveal() found, until the next edit. */
const markedLines = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(marks, change) {
    if (change.isUserEvent('reveal'))
      return Decoration.set(Decoration.line({ class: 'new' }).range(change.newSelection.main.from));
    if (!change.isUserEvent('replace.piece')) return change.docChanged ? Decoration.none : marks;
    const old = new Set(change.startState.doc.iterLines());
    const lines = Array.from({ length: change.newDoc.lines }, (_, i) => change.newDoc.line(i + 1));
    const isNew = lines.map(({ text }) => text && !old.has(text));
    // A line such as `}` may also occur in the old text, so count it as new if both its neighbors are.
    return Decoration.set(
      lines
        .filter((_, i) => isNew[i] || (isNew[i - 1] && isNew[i + 1]))
        .map(({ from }) => Decoration.line({ class: 'new' }).range(from)),
    );
  },
  provide: (field) => EditorView.decorations.from(field),
});

/**
 * Replaces the selection with the typed text. If we left that to Chromium, it would preserve the syntax colors by
 * adding style attributes, which the Content Security Policy blocks.
 */
const typeOverSelection = EditorView.domEventHandlers({
  beforeinput({ inputType, data, isComposing }, view) {
    if (inputType !== 'insertText' || data === null || isComposing || view.state.selection.main.empty) return false;
    const { state } = view;
    const typed = () => state.update(state.replaceSelection(data), { userEvent: 'input.type', scrollIntoView: true });
    view.dispatch(insertBracket(state, data) ?? typed());
    return true;
  },
});

/** Shows a red dot for an invisible character, so the learner can find and delete it. */
const invisibleCharacters = highlightSpecialChars({
  addSpecialChars: /[\u2060-\u2064]/,
  render(code) {
    const name = formatCodePoint(String.fromCodePoint(code));
    return element('span', { className: 'invisible', role: 'img', title: name, ariaLabel: name }, '•');
  },
});

function changeIn({ changes, transactions }: ViewUpdate): Change {
  let removed = 0;
  changes.iterChangedRanges((from, to) => {
    removed += to - from;
  });
  const hasEvent = (event: string) => transactions.some((each) => each.isUserEvent(event));
  if (hasEvent('replace')) return { kind: 'replaced', removed };
  return { kind: hasEvent('undo') || hasEvent('redo') ? 'undone' : 'typed', removed };
}

export class Editor {
  private readonly view: EditorView;
  private readonly extensions: Extension;
  readonly findBar: FindBar;

  /** `onChange` is called after every edit, but not after open(). */
  constructor(host: HTMLElement, run: () => void, onChange: (change: Change) => void) {
    this.extensions = [
      keymap.of([
        ...['Mod-Enter', 'Ctrl-Enter'].map((key) => ({ key, run: () => (run(), true) })),
        { key: 'Mod-f', run: () => (this.findBar.open(), true) },
        ...closeBracketsKeymap,
        ...defaultKeymap,
        ...historyKeymap,
      ]),
      [history(), javascriptLanguage, syntaxHighlighting(highlighter), indentOnInput(), bracketMatching()],
      [lineNumbers(), EditorView.lineWrapping, theme, errorLine, markedLines, typeOverSelection, invisibleCharacters],
      [closeBrackets(), nodeCompletion, searchQuery],
      // The explicit tabindex shows accessibility checkers that the keyboard can scroll the editor.
      EditorView.contentAttributes.of({
        'aria-label': say('editor'),
        'aria-description': say('editorKeys'),
        tabindex: '0',
      }),
      // Translate the phrases that CodeMirror has for screen readers.
      EditorState.phrases.of({ 'Selection deleted': say('selectionDeleted'), Completions: say('completions') }),
      EditorView.updateListener.of((update) => update.docChanged && onChange(changeIn(update))),
    ];
    host.replaceChildren();
    const root = host.attachShadow({ mode: 'open' });
    this.view = new EditorView({ root, parent: root, extensions: this.extensions });
    this.findBar = new FindBar(this.view, (position) => this.scrollTo(position));
    host.addEventListener('keydown', (event) => event.key === '?' && event.stopPropagation()); // Don't open the page's help.
  }

  get text(): string {
    return this.view.state.doc.toString();
  }

  get canUndo(): boolean {
    return undoDepth(this.view.state) > 0;
  }

  get canRedo(): boolean {
    return redoDepth(this.view.state) > 0;
  }

  /** Shows the last of these texts, with the others as its undo history. */
  open([first = '', ...later]: string[]): void {
    let state = EditorState.create({ doc: first, extensions: this.extensions });
    for (const text of later) state = state.update(replaceAllTransaction(state, text)).state;
    this.view.setState(state);
    this.view.scrollDOM.scrollTop = 0;
  }

  /** Replaces the whole text as a single undo step. */
  replace(text: string, isPiece = false): void {
    const change = replaceAllTransaction(this.view.state, text);
    this.view.dispatch(isPiece ? { ...change, userEvent: 'replace.piece' } : change);
    this.scrollTo(change.changes.from);
  }

  undo(): void {
    undo(this.view);
  }

  redo(): void {
    redo(this.view);
  }

  /** Marks a line as the location of an error and scrolls to it. Lines count from 1, and 0 removes the mark. */
  markError(line: number): void {
    const { doc } = this.view.state;
    const position = line >= 1 && line <= doc.lines ? doc.line(line).from : null;
    this.view.dispatch({ effects: setErrorLine.of(position) });
    if (position !== null) this.scrollTo(position);
  }

  /** Highlights the first line that contains this text, if there is one, and scrolls it near the top. */
  reveal(text: string): void {
    const { view } = this;
    const position = this.text.indexOf(text);
    if (position < 0) return;
    view.dispatch({ selection: { anchor: view.state.doc.lineAt(position).from }, userEvent: 'reveal' });
    const scroll = () => {
      const { scrollDOM, state } = view;
      scrollDOM.scrollTop = view.lineBlockAt(state.selection.main.from).top - scrollDOM.clientHeight / 4;
    };
    scroll();
    // The heights of wrapped lines are only estimates until they have been drawn.
    requestAnimationFrame(() => requestAnimationFrame(scroll));
  }

  /** Scrolls a position into view within the editor. CodeMirror's scrollIntoView would move the page too. */
  private scrollTo(position: number): void {
    const { scrollDOM } = this.view;
    const { top, bottom } = this.view.lineBlockAt(position);
    const { scrollTop, clientHeight } = scrollDOM;
    if (top < scrollTop || bottom > scrollTop + clientHeight - 16) scrollDOM.scrollTop = top - clientHeight / 3;
  }
}

/**
 * Builds a transaction that replaces the document with `text`. Its change starts at the first character that differs,
 * so the caller can scroll there.
 */
function replaceAllTransaction({ doc }: EditorState, text: string) {
  const old = doc.toString();
  let from = 0;
  while (from < old.length && old[from] === text[from]) from++;
  const isUnchanged = old === text;
  return {
    changes: { from, to: isUnchanged ? from : old.length, insert: text.slice(from) },
    userEvent: 'replace',
    annotations: isolateHistory.of('full'),
  };
}
