// What this browser remembers of the chapter: the place and the guesses. It never leaves the device.

export interface Reading {
  /** The id of a heading, and how many pixels of its part are above the window. */
  place?: [heading: string, above: number];
  /** By the id of the sim. */
  guesses?: Record<string, string>;
}

const KEY = 'microsims-chapter';

export function kept(): Reading {
  try {
    return JSON.parse(localStorage.getItem(KEY)!) ?? {};
  } catch {
    return {};
  }
}

export function keep(news: Reading): void {
  try {
    localStorage.setItem(KEY, JSON.stringify({ ...kept(), ...news }));
  } catch {
    // then the chapter opens at its beginning
  }
}
