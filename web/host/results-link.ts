// Recognizes a page's links to My results.

/** The results page can only read what was stored on its own site. Its other parts belong to no assignment. */
export const isResultsLink = (link: HTMLAnchorElement): boolean =>
  link.origin === location.origin &&
  /\/shared\/results(\.[\w-]+)*$/.test(link.pathname) &&
  !['#check', '#all'].includes(link.hash);

export const findResultsLink = (): HTMLAnchorElement | undefined =>
  [...document.querySelectorAll<HTMLAnchorElement>('a[href*="shared/results"]')].find(isResultsLink);
