// Tells whoever is waiting for a build how far it has come. A fast build prints nothing.

const QUIET_MS = 10_000;

let lastReport = Date.now();

/** Prints a line, unless the last one is recent. @type {(activity: string, done: number, total: number) => void} */
export function reportProgress(activity, done, total) {
  if (Date.now() - lastReport < QUIET_MS) return;
  lastReport = Date.now();
  console.log(`    ${activity}: ${done} of ${total} done`);
}

/** Yields the items, and reports progress between them. @type {<T>(activity: string, items: T[]) => Generator<T>} */
export function* withProgress(activity, items) {
  for (const [done, item] of items.entries()) {
    reportProgress(activity, done, items.length);
    yield item;
  }
}
