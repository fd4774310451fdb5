// The reader's position in the chapter. It is kept in localStorage and never leaves the device.

import { readLocal, writeLocal } from '../common/browser-storage';

export interface Progress {
  /** A heading's id, and how many pixels past it the reader has scrolled. */
  place?: [heading: string, pixelsPast: number];
}

const STORAGE_KEY = 'microsims-chapter';

export function loadProgress(): Progress {
  try {
    return JSON.parse(readLocal(STORAGE_KEY)!) ?? {};
  } catch {
    return {};
  }
}

export const saveProgress = (progress: Progress): boolean => writeLocal(STORAGE_KEY, JSON.stringify(progress));
