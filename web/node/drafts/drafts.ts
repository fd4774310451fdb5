// The programs that a learner has written for one challenge. They stay in the browser and are never sent anywhere.
//
// Typing updates one draft in place. Whenever text would be lost instead (Start Over, a solution, a link, Undo, a paste
// or a deletion, an edit in another tab), it stays as a draft of its own. Each draft has its own storage key, so two
// tabs never overwrite each other's work. One more key holds the latest text, which a new visit opens.

import type { LocalKey } from '../../common/stored';
import { example, findExampleName, EXAMPLES, storedProgramText } from '../programs';
import { keysStartingWith, load, remove, store } from './storage';

/** How the editor's text changed. */
export interface Change {
  /** 'replaced' means as a whole, as by Start Over or a piece. 'typed' includes pasting, and 'undone' includes redo. */
  kind: 'typed' | 'replaced' | 'undone';
  /** How many characters were deleted or overwritten, even if the new text has some of them again. */
  removed: number;
}

export interface Draft {
  /** The draft's key in localStorage. */
  key: LocalKey;
  text: string;
  /** Milliseconds since 1970, or 0 if unknown. */
  savedAt: number;
  /**
   * A checkpoint is a temporary draft: text that a piece or a script produced, or the text before an undo or a deletion.
   * Only the newest checkpoints are kept. All other drafts stay until the learner deletes them.
   */
  isCheckpoint: boolean;
}

/** What the editor last contained, in any tab. */
export interface Latest {
  text: string;
  /** What the learner had typed before the whole text was last replaced. Undo leads back to it, even after a reload. */
  replaced: string | undefined;
}

/** A series of undos, or of edits that shorten the text. It counts as one edit, so holding Backspace loses nothing. */
interface Series {
  kind: Change['kind'];
  /** The text before its first edit. */
  before: string;
  /** When that text was last in the editor. */
  lastSeenAt: number;
  removed: number;
}

const MAX_CHECKPOINTS = 10;
/** Removing fewer characters than this is a correction, however short the text is. */
const SMALL_DELETION = 20;
/** Removing this many characters leaves a checkpoint, however long the text is. */
const LARGE_DELETION = 80;

const removesMost = (removed: number, text: string): boolean => removed >= SMALL_DELETION && removed > text.length / 2;

const removesMuch = (removed: number, text: string): boolean =>
  removed >= SMALL_DELETION && removed >= Math.min(LARGE_DELETION, text.length / 5);

function loadDraft(key: LocalKey): Draft | undefined {
  const { text, savedAt, isCheckpoint } = load(key) ?? {};
  if (typeof text !== 'string') return undefined;
  return { key, text, savedAt: Number(savedAt) || 0, isCheckpoint: isCheckpoint === true };
}

function storeDraft(draft: Draft): Draft {
  const { key, ...fields } = draft;
  store(key, fields);
  return draft;
}

export class Drafts {
  private readonly latestKey: LocalKey;
  private readonly keyPrefix: LocalKey;
  /** The text in the editor. */
  private text = '';
  /** The draft that holds that text, as this tab last saw it. Examples and a link's unedited program have none. */
  private current: Draft | undefined;
  private series: Series | undefined;
  /** See Latest.replaced. */
  private replaced: string | undefined;
  /**
   * The texts just before and after each time the whole text was replaced. An undo or redo that arrives at one of them
   * switches drafts instead of editing the current one.
   */
  private readonly replacementTexts = new Set<string>();
  /**
   * The text under `latestKey` when this tab last opened or saved it. If it differs now, another tab has written it.
   */
  private lastSeenLatestText: string | undefined;

  constructor(private readonly challenge: string) {
    this.latestKey = `microsims-program-${challenge}`;
    this.keyPrefix = `microsims-draft-${challenge}/`;
  }

  /** What was last in the editor, in any tab. */
  latest(): Latest | undefined {
    const stored = load(this.latestKey);
    const text = stored && storedProgramText(this.challenge, stored);
    if (!stored || text === undefined) return undefined;
    const replaced = typeof stored.replaced === 'string' ? stored.replaced : undefined;
    // Older releases had no drafts and wrote only this key, without `inHistory`. One may still be open in another tab.
    // Save its texts as drafts.
    if (!stored.inHistory) {
      for (const each of [replaced, text]) if (each !== undefined) this.persist(each, 0);
      store(this.latestKey, { ...stored, inHistory: true });
    }
    return { text, replaced };
  }

  /** Lists the drafts, newest first and without duplicates. */
  list(): Draft[] {
    const all = this.all();
    return all.filter(({ text }, i) => all.findIndex((other) => other.text === text) === i);
  }

  get isEmpty(): boolean {
    return keysStartingWith(this.keyPrefix).length === 0;
  }

  /** Whether the editor's text is something that the learner typed, as opposed to an example or a link's program. */
  get isTyped(): boolean {
    return this.current?.isCheckpoint === false;
  }

  /** Whether another tab has saved a different draft since this one last did. */
  get changedElsewhere(): boolean {
    const text = this.latest()?.text;
    return text !== undefined && text !== this.lastSeenLatestText && text !== this.text && !!this.find(text);
  }

  /** Starts tracking an editor that shows `text`. Returns the texts that Undo should lead through, oldest first. */
  open(text: string, isTyped = false): string[] {
    const latest = this.latest();
    const earlier = [latest?.replaced, latest?.text].filter((each) => each !== undefined);
    this.text = text;
    this.current = isTyped ? this.persist(text) : this.find(text);
    this.lastSeenLatestText = latest?.text;
    this.replaced = latest && latest.text !== text && this.find(latest.text) ? latest.text : latest?.replaced;
    for (const each of [...earlier, text]) this.replacementTexts.add(each);
    return earlier;
  }

  /** Saves the editor's text after a change. */
  record(text: string, change: Change): void {
    this.latest(); // Saves any text from an older release as a draft before we overwrite it below.
    if (this.isReplacement(text, change)) this.replaceWith(text, change);
    else this.editTo(text, change);
    this.text = this.lastSeenLatestText = text;
    const which = findExampleName(this.challenge, text);
    store(this.latestKey, { text, typed: this.isTyped, replaced: this.replaced, which, inHistory: true });
  }

  delete(text: string): void {
    for (const draft of this.all()) if (draft.text === text) remove(draft.key);
  }

  private isReplacement(text: string, { kind, removed }: Change): boolean {
    if (kind === 'typed') return removesMost(removed, this.text);
    return kind === 'replaced' || this.replacementTexts.has(text);
  }

  /** Switches to another draft for `text`, and keeps what the learner had typed or has just typed over. */
  private replaceWith(text: string, { kind }: Change): void {
    if (this.isTyped || (kind === 'typed' && this.isWorthKeeping(this.text))) {
      this.persist(this.text); // Another tab may have changed or deleted it.
      this.replaced = this.text;
    }
    this.replacementTexts.add(this.text).add(text);
    this.series = undefined;
    this.current = kind === 'typed' ? this.persist(text) : (this.find(text) ?? this.add(text, true));
  }

  /** Updates the current draft in place, and keeps the earlier text if the edit loses much of it. */
  private editTo(text: string, { kind, removed }: Change): void {
    // The earlier text must be listed as older than the edit, which happens in the same millisecond.
    const series: Series =
      this.series?.kind === kind ? this.series : { kind, before: this.text, lastSeenAt: Date.now() - 1, removed: 0 };
    series.removed += removed;
    const stored = this.current && loadDraft(this.current.key);
    const ownDraft = stored?.text === this.text ? stored : undefined; // If it differs, another tab edited it.
    const isInPlace = ownDraft && this.isWorthKeeping(text);
    if (isInPlace) {
      this.current = storeDraft({ ...ownDraft, text, savedAt: Date.now(), isCheckpoint: false });
    } else {
      this.current = this.persist(text);
      if (ownDraft && removed === 1) remove(ownDraft.key); // The learner has backspaced all the way to the example.
    }
    this.keepTextBefore(series);
    const continues = isInPlace && (kind === 'undone' || text.length < this.text.length);
    this.series = continues ? series : undefined;
  }

  private keepTextBefore({ kind, before, lastSeenAt, removed }: Series): void {
    if (removesMost(removed, before)) this.persist(before, lastSeenAt);
    else if ((kind === 'undone' || removesMuch(removed, before)) && !this.find(before))
      this.add(before, true, lastSeenAt);
  }

  /** Makes sure that a permanent draft has this text. */
  private persist(text: string, savedAt = Date.now()): Draft | undefined {
    const found = this.find(text);
    if (!found) return this.add(text, false, savedAt);
    return found.isCheckpoint ? storeDraft({ ...found, isCheckpoint: false }) : found;
  }

  private add(text: string, isCheckpoint: boolean, savedAt = Date.now()): Draft | undefined {
    if (!this.isWorthKeeping(text)) return undefined;
    const key: LocalKey = `${this.keyPrefix}${Math.random().toString(36).slice(2)}`;
    const draft = storeDraft({ key, text, savedAt, isCheckpoint });
    if (isCheckpoint) this.dropOldCheckpoints();
    return draft;
  }

  private dropOldCheckpoints(): void {
    const checkpoints = this.all().filter(({ isCheckpoint }) => isCheckpoint);
    for (const { key } of checkpoints.slice(MAX_CHECKPOINTS)) remove(key);
  }

  /** Blank text and unedited examples aren't worth a draft. */
  private isWorthKeeping(text: string): boolean {
    return !['', ...EXAMPLES.map((name) => example(this.challenge, name).trim())].includes(text.trim());
  }

  private find(text: string): Draft | undefined {
    return this.all().find((draft) => draft.text === text);
  }

  private all(): Draft[] {
    return keysStartingWith(this.keyPrefix)
      .flatMap((key) => loadDraft(key) ?? [])
      .sort((a, b) => b.savedAt - a.savedAt);
  }
}
