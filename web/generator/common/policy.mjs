// Adds a strict Content Security Policy to every page. It allows only what the page already contains. That protects
// sites whose servers send no policy, and a change that needs more permissions fails visibly.

import { createHash } from 'node:crypto';

/** Inserts the policy as a meta element, as early in the page as possible. */
export function withPolicy(html) {
  const scripts = inlineHashes(html, /<script>([\s\S]*?)<\/script>/g);
  const styles = inlineHashes(html, /<style>([\s\S]*?)<\/style>/g);
  // A formatter would change the inline code, which then wouldn't match its hash.
  const page = scripts.length || styles.length ? html.replace('<html', '<!-- prettier-ignore -->\n$&') : html;
  if (/<script src/.test(html)) scripts.push("'self'");
  const fonts = html.includes('url(data:font/') ? ['data:'] : [];
  if (/<link rel="stylesheet"/.test(html)) {
    styles.push("'self'");
    fonts.push("'self'");
  }
  const isSim = html.includes('<meta name="microsim"');
  const directives = {
    'default-src': ["'none'"],
    'script-src': isSim ? [...scripts, "'wasm-unsafe-eval'"] : scripts,
    'connect-src': isSim || html.includes('src="scorm.js"') ? ["'self'"] : [],
    'style-src': styles,
    'font-src': fonts,
    'img-src': ["'self'", 'data:'],
    'frame-src': /<iframe|<micro-sim/.test(html) ? ["'self'"] : [],
    'base-uri': ["'none'"],
    'form-action': ["'none'"],
  };
  const policy = Object.entries(directives)
    .filter(([, sources]) => sources.length)
    .map(([name, sources]) => `${name} ${sources.join(' ')}`)
    .join('; ');
  const charsetTag = '<meta charset="utf-8">';
  if (!html.includes(charsetTag)) throw new Error(`a page lacks ${charsetTag}`);
  return withoutRocketLoader(page).replace(
    charsetTag,
    () => `${charsetTag}\n    <meta http-equiv="Content-Security-Policy" content="${policy}">`,
  );
}

/**
 * Cloudflare's Rocket Loader disables a page's scripts in order to run them itself, which the policy may not allow. It
 * skips a script that has this attribute before its `src`.
 */
const withoutRocketLoader = (html) =>
  html.replace(/<script((?: src=[^>]*)?>[\s\S]*?<\/script>)/g, '<script data-cfasync="false"$1');

/** The CSP hash source for each inline script or style that matches `pattern`. */
function inlineHashes(html, pattern) {
  return [...html.matchAll(pattern)].map(
    ([, text]) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`,
  );
}
