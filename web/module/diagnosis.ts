// Finds out why a sim didn't start, or why a file didn't load.

import english from './texts.json';
import { fill } from '../common/fill.mjs';
import { meta } from './meta';

export type Cause = keyof typeof english;

/** Says why the sim can't run. `message` is always in English, for scripts to read. */
export class LoadingError extends Error {
  constructor(
    readonly key: Cause,
    readonly values: Record<string, string> = {},
  ) {
    super(fill(english[key], values));
  }
}

/** Between them, these names have the hash of every file that the page loads. */
const hashedNames = [document.currentScript?.getAttribute('src') ?? '', meta('microsim-module')];

/** The Content Security Policy directive that last blocked our code. Hosts and extensions add scripts of their own. */
let directive = '';
addEventListener('securitypolicyviolation', (event) => {
  if (event.disposition === 'enforce' && /eval$|\/shared\/|\.wasm$/.test(event.blockedURI))
    directive = event.effectiveDirective;
});

/** Also replaces whatever the browser has cached. */
const fetchAgain = (url: string, redirect: RequestRedirect = 'follow') =>
  fetch(url, { cache: 'reload', redirect }).catch(() => {});

async function causeFor(url: string): Promise<Cause> {
  await new Promise((next) => setTimeout(next)); // the browser reports a violation on the next turn of the event loop
  if (!url) return directive ? 'policy' : 'no_start';
  // Our policy blocks a redirect to another origin, which looks like any network error unless it isn't followed.
  const [file, page] = await Promise.all([fetchAgain(url, 'manual'), fetchAgain(location.href)]);
  const html = page?.ok && (await page.text());
  if (html && !hashedNames.every((name) => html.includes(name)))
    return html.includes('microsim-module') ? 'updated' : 'web_page';
  if (file?.type === 'opaqueredirect') return 'redirected';
  if (directive) return 'policy';
  if (!file) return origin === 'null' ? 'no_origin' : page ? 'refused' : 'no_network';
  if (!file.ok) return file.status === 404 ? 'no_file' : 'refused';
  return /html/.test(file.headers.get('content-type')!) ? 'web_page' : 'bad_file';
}

/** `url` is the file that didn't load, if there is one. */
export const diagnose = async (url = ''): Promise<LoadingError> =>
  new LoadingError(await causeFor(url), {
    file: url.split('/').pop()!,
    directive,
    scripts: "script-src 'self' 'wasm-unsafe-eval'",
    connections: "connect-src 'self'",
  });
