// Opens a sim's My Results dialog from outside its menu.

export const RESULTS_REQUEST = 'open-results';

/** Returns false if the sim in that document isn't interactive yet. */
export const requestResults = (sim: Document): boolean =>
  !!sim.getElementById('help')?.dispatchEvent(new Event(RESULTS_REQUEST));
