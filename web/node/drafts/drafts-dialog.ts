// The dialog that lists a challenge's drafts and lets the learner open or delete them.

import { element, setHidden } from '../../common/element';
import { LIVE } from '../../common/live';
import { locale } from '../../common/words';
import type { Draft, Drafts } from './drafts';
import { code } from '../editor/highlight';
import { button } from '../editor/markup';
import { say } from '../words';

const PREVIEW_LINES = 3;

interface Options {
  drafts: Drafts;
  /** The text in the editor. */
  current: string;
  /** The challenge's starter program. */
  starter: string;
  onOpen(text: string): void;
  onDelete(): void;
}

const nonBlankLines = (text: string) => text.split('\n').flatMap((line) => line.trim() || []);

/**
 * Picks the lines that best tell a draft apart from the others: those that aren't in the starter program and occur in
 * the fewest drafts. They keep their original order.
 */
function previewText(text: string, others: Set<string>[], starter: Set<string>): string {
  const lines = [...new Set(nonBlankLines(text))];
  const addedLines = lines.filter((line) => !starter.has(line));
  // Lines without a letter or digit, such as `});`, rank last.
  const commonness = (line: string) =>
    /[\p{L}\d]/u.test(line) ? others.filter((other) => other.has(line)).length : 1e6;
  const chosen = (addedLines.length ? addedLines : [...lines])
    .sort((a, b) => commonness(a) - commonness(b))
    .slice(0, PREVIEW_LINES);
  return lines.filter((line) => chosen.includes(line)).join('\n');
}

export function showDraftsDialog(parent: HTMLElement, { drafts, current, starter, onOpen, onDelete }: Options): void {
  const all = drafts.list();
  const lineSets = all.map(({ text }) => new Set(nonBlankLines(text)));
  const starterLines = new Set(nonBlankLines(starter));
  const dateFormat = new Intl.DateTimeFormat(locale(), { dateStyle: 'medium', timeStyle: 'short' });

  function draftRow({ text, savedAt }: Draft, index: number): HTMLElement {
    const title = element(
      'h3',
      { id: `draft-${index}` },
      savedAt ? dateFormat.format(savedAt) : say('draftWithoutDate'),
      ' ',
      element('small', {}, say('draftLength', { count: text.trimEnd().split('\n').length })),
    );
    const preview = element('pre', { id: `draft-${index}-preview` }, code(previewText(text, lineSets, starterLines)));
    const actions = element('div', { className: 'actions' });
    const item = element('li', {}, title, preview, actions);
    // Every row has the same buttons, so a screen reader needs to hear which draft they belong to.
    const actionButton = (label: string, className: string, onclick: () => void) => {
      const created = button(label, className, onclick);
      // The confirmation appears under the pointer, so the second half of a double click must not count.
      created.onclick = ({ detail }) => detail < 2 && onclick();
      created.setAttribute('aria-describedby', `${title.id} ${preview.id}`);
      return created;
    };

    const open = actionButton(say('openDraft'), 'plain', () => {
      dialog.close();
      onOpen(text);
    });
    const askToDelete = actionButton(say('deleteDraft'), 'tool', () => {
      actions.replaceChildren(confirmation);
      cancel.focus();
    });
    const cancel = button(say('keepDraft'), 'plain', () => {
      actions.replaceChildren(askToDelete, open);
      askToDelete.focus();
    });
    const confirm = actionButton(say('confirmDelete'), 'plain danger', () => {
      drafts.delete(text);
      ((item.nextElementSibling ?? item.previousElementSibling)?.querySelector('button') ?? close).focus();
      item.remove();
      announcement.textContent = say('draftDeleted', { count: list.children.length });
      setHidden(empty, list.children.length > 0);
      onDelete();
    });
    const confirmation = element('div', { role: 'group', ariaLabel: say('deleteQuestion') }, confirm, cancel);

    if (text === current) actions.append(element('span', { className: 'badge' }, say('draftIsOpen')));
    else actions.append(askToDelete, open);
    return item;
  }

  const close = Object.assign(
    button('✕', 'round', () => dialog.close()),
    { ariaLabel: say('closeDrafts') },
  );
  const list = element('ul', { role: 'list' }, ...all.map(draftRow));
  const empty = element('p', { className: 'empty', hidden: all.length > 0 }, say('noDrafts'));
  const announcement = element('p', { className: 'unseen', ...LIVE });
  const dialog = element(
    'dialog',
    { className: 'drafts', ariaLabel: say('drafts') },
    element('header', {}, element('h2', {}, say('drafts')), close),
    element('p', {}, say('draftsIntro')),
    list,
    empty,
    announcement,
  );
  dialog.addEventListener('close', () => dialog.remove());
  dialog.addEventListener('click', (event) => {
    const { left, right, top, bottom } = dialog.getBoundingClientRect();
    const isOnBackdrop = event.x < left || event.x > right || event.y < top || event.y > bottom;
    // The second half of a double click on the Drafts button lands on the backdrop.
    if (event.target === dialog && isOnBackdrop && event.detail === 1) dialog.close();
  });
  dialog.addEventListener('keydown', (event) => event.key === '?' && event.stopPropagation()); // Don't open the page's help.
  parent.append(dialog);
  dialog.showModal();
}
