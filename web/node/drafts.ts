// What a person has written, for each challenge. It is kept in the browser where that is allowed, and never sent anywhere.

export interface Draft {
  text: string;
  /** Whether the person has typed in it since it came. */
  typed: boolean;
  /** The last typed text that a solution, a piece or a link has replaced: Undo leads back to it, also on another day. */
  replaced?: string | undefined;
}

const keyOf = (challenge: string) => `microsims-program-${challenge}`;

/** For a page that may store nothing. */
const inMemory = new Map<string, Draft>();

export function draftOf(challenge: string): Draft | undefined {
  if (inMemory.has(challenge)) return inMemory.get(challenge);
  try {
    const { text, typed, replaced } = JSON.parse(localStorage.getItem(keyOf(challenge))!) as Draft;
    return typeof text === 'string' ? { text, typed, replaced: typeof replaced === 'string' ? replaced : undefined } : undefined;
  } catch {
    return undefined;
  }
}

export function keepDraft(challenge: string, draft: Draft): void {
  inMemory.set(challenge, draft);
  try {
    localStorage.setItem(keyOf(challenge), JSON.stringify(draft));
  } catch {
    // then it lasts as long as the page
  }
}
