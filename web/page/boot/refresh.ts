// Reloads a page whose scripts or styles didn't arrive, since it may be a cached page from before an upgrade. Reloading
// the book around it doesn't help, because a browser then takes its frames from the cache again.
//
// This script's name has no hash, so it outlives those files. The pages of every release load it, so it may rely on
// nothing in them but `window.microsim`.

import { hasStyles, retryLoad } from '../../module/module';

addEventListener('load', () => {
  if (!window.microsim || !hasStyles()) retryLoad();
});
