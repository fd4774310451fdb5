// The defaults that an author has set for a whole book. The `copy` command checks them and puts them into each page.

import { meta } from '../../module/meta';

/**
 * The book's parameters for this sim: those for all sims that this one has, overridden by its own. They are `accent`,
 * `goals` and the ids of controls. `page` is for the page of another sim, which a printout loads.
 */
export function bookSettings(page = document): URLSearchParams {
  return new URLSearchParams(meta('microsim-settings', page));
}
