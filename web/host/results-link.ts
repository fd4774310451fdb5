// Recognizes a page's links to My results.

/** The results page can only read what was stored on its own site. A link to the checker is for teachers. */
export const isResultsLink = (link: HTMLAnchorElement): boolean =>
  link.origin === location.origin && /\/shared\/results(\.[\w-]+)*$/.test(link.pathname) && link.hash !== '#check';

export const findResultsLink = (): HTMLAnchorElement | undefined =>
  [...document.querySelectorAll<HTMLAnchorElement>('a[href*="shared/results"]')].find(isResultsLink);
