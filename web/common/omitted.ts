/** Whether this copy of the sims lacks a language, or its "offline" pages. The `copy` command lists what it leaves out. */
export const isOmitted = (what: string): boolean => !!document.querySelector(`[name=microsim-omits][content~=${what}]`);
