// The page that tools/serve shows in place of one that isn't built yet.

import { escapeHtml } from '../web/generator/common/template.mjs';
import { englishTable, SIM_IDS } from '../web/generator/i18n/tables.mjs';

const RELOAD_SECONDS = 2;

/** @param {string} id */
const titleOf = (id) => escapeHtml(englishTable(id).title);

/**
 * It reloads itself, so the real page appears once it exists.
 * @param {string} path  of the missing page
 * @param {(path: string) => boolean} isBuilt
 */
export function waitingPage(path, isBuilt) {
  const pageOf = (/** @type {string} */ id) => `/sims/${id}/main.html`;
  const sim = SIM_IDS.find((id) => path === pageOf(id));
  const links = SIM_IDS.filter((id) => isBuilt(pageOf(id))).map(
    (id) => `<li><a href="${pageOf(id)}">${titleOf(id)}</a></li>`,
  );
  return `<!doctype html>
<html lang="en">
  <meta charset="utf-8">
  <meta name="viewport" content="width=device-width, initial-scale=1">
  <meta name="color-scheme" content="light dark">
  <title>Still building</title>
  <body style="font: 1.1rem/1.6 system-ui; max-width: 36rem; margin: 3rem auto; padding: 0 1rem">
    <h1>${sim ? titleOf(sim) : 'This page'} is still being built</h1>
    <p>It will appear here when it's ready. You can already play these sims:</p>
    <ul>${links.join('')}</ul>
    <script>
      // A refresh header would drop the URL's fragment, and take the focus away every time.
      setInterval(async () => {
        const response = await fetch(location.href, { method: 'HEAD' }).catch(() => {});
        if (response && response.status !== 503) location.reload();
      }, ${RELOAD_SECONDS * 1000});
    </script>
  </body>
</html>
`;
}
