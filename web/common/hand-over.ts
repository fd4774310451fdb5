// Takes a learner's run and progress along when a page loads itself again, as it does for another language. They
// must not be in the URL, from where the browser's history would bring them back after an erasure. So they
// travel in the history entry's state, which works without storage too, and is cleared on arrival.

declare global {
  interface Window {
    /** Each of the page's scripts has its own copy of this file, and any of them may run first. */
    microsimHandedOver?: string;
  }
}

/** Loads `url` in place of this page. The sim then opens `query`, if there is one, instead of the URL's. */
export function reloadAs(url: string, query?: string): void {
  history.replaceState(query ? { handedOver: query } : null, '', url);
  location.reload();
}

/** The query that reloadAs() has left for this page, if any. */
export function handedOverQuery(): string | undefined {
  const query: unknown = history.state?.handedOver;
  if (typeof query === 'string') {
    window.microsimHandedOver = query;
    history.replaceState(null, '');
  }
  return window.microsimHandedOver;
}
