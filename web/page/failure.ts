// Tells the reader about a file that the main script can't load. A sim that can't run becomes a still figure, and a running sim
// that misses a file shows a notice.

import { element } from '../common/element';
import { MISSING_FILE, missingFile } from '../common/missing-file';
import { createTranslator, loadTable } from '../common/words';
import { diagnose, LoadingError } from '../module/diagnosis';
import { retryLoad } from '../module/module';
import english from '../module/texts.json';
import { isDark } from '../screen/environment';
import type { MicroSimApi } from './api/microsim-api';
import { simSummary } from './lesson';
import { showNotice } from './notice';
import { say } from './say';

const sayCause = ({ key, values }: LoadingError) => createTranslator('module', english)(key, values);

const reloadButton = () =>
  element('button', { type: 'button', className: 'plain', onclick: () => location.reload() }, say('reload'));

const scripts = new Map<string, Promise<unknown>>();
let failedImports = 0;

/** The bundler turns every import() of a shared script into a call of this (web/generator/common/bundle.mjs). */
function microsimImport(name: string): Promise<unknown> {
  // In a sandboxed iframe, import() has no base URL.
  const { href } = new URL(`../shared/${name}`, document.baseURI);
  // Chromium remembers that an import failed, so another try needs another URL.
  const script =
    scripts.get(name) ??
    import(failedImports ? `${href}#${failedImports}` : href).catch(() => {
      scripts.delete(name);
      failedImports++;
      throw missingFile(href);
    });
  scripts.set(name, script);
  return script;
}
Object.assign(window, { microsimImport });

/** From now on, shows a notice when a file doesn't load. The sim keeps running. */
export function noticeMissingFiles(): void {
  addEventListener(MISSING_FILE, async ({ detail }: CustomEventInit<string>) => {
    const cause = sayCause(await diagnose(detail!));
    showNotice([`${say('part_failed')} ${cause}`], reloadButton());
  });
}

/** Replaces the sim with its picture and description, the cause of the `error`, and what would work instead. */
export async function showFailure(error: Error & { url?: string }, api: MicroSimApi): Promise<void> {
  console.error(error);
  const failure = error instanceof LoadingError ? error : await diagnose(error.url);
  const { key } = failure;
  // The HTML has this link only if the offline page was shipped. The browser's Save Page command changes its URL.
  const hasOfflinePage = document.querySelector('.still a[href="offline.html"]');
  const href = `offline.html${location.search}${location.hash}`;
  if (key === 'no_origin' && location.protocol === 'file:' && hasOfflinePage) return location.replace(href);
  const mayBeCached = ['updated', 'no_file', 'web_page', 'bad_file'].includes(key);
  if (mayBeCached && retryLoad()) return;
  const [summary] = await Promise.all([simSummary(), loadTable('shared')]);

  const isOfflineBetter = hasOfflinePage && !['no_wasm', 'no_start', 'policy', 'no_network'].includes(key);
  const remedy = isOfflineBetter ? element('a', { href, className: 'plain' }, say('offline')) : reloadButton();
  const cause = element(
    'div',
    { className: 'cause' },
    element('p', {}, element('b', {}, say('cannot_run')), ' ', sayCause(failure)),
    remedy,
  );
  const picture = element('img', { alt: '', src: `${api.id}${isDark() ? '-dark' : ''}.png` });
  picture.onerror = () => picture.remove();
  const caption = element('figcaption', {}, element('p', { id: 'words' }, summary), cause);
  for (const part of document.querySelectorAll('.still, .loading, #words')) part.remove();
  document.querySelector('main')!.append(element('figure', { className: 'still instead' }, picture, caption));
  document.documentElement.classList.add('failed');
  api.markFailed(failure);
}
