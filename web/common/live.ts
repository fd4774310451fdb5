/** The properties of a live region. With role="status", Orca would say "statusbar" whenever it passed an empty one. */
export const LIVE = { ariaLive: 'polite', ariaAtomic: 'true' };

/** Puts text into a live region. Browsers report only a change, so a repeated text gets a trailing space. */
export function announceIn(region: Element, text: string): void {
  region.textContent = region.textContent === text ? `${text}\u00a0` : text;
}
