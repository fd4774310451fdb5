// What a person has written, for each challenge. It is kept in the browser where that is allowed, and never sent anywhere.

export interface Draft {
  text: string;
  /** The last text that the person typed, if something else has replaced it since: Undo leads back to it. */
  typed?: string | undefined;
}

const keyOf = (challenge: string) => `microsims-program-${challenge}`;

/** For a page that may store nothing. */
const inMemory = new Map<string, Draft>();

export function draftOf(challenge: string): Draft | undefined {
  if (inMemory.has(challenge)) return inMemory.get(challenge);
  try {
    const { text, typed } = JSON.parse(localStorage.getItem(keyOf(challenge))!) as Draft;
    return typeof text === 'string' ? { text, typed: typeof typed === 'string' ? typed : undefined } : undefined;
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
