// Opens the page's URL without freezing the page. The run in a link can take seconds to play.

import { element, requireElement } from '../../common/element';
import type { Engine } from '../../module/engine';
import type { Parameters, ProgramReader } from './parameters';
import { sayWarning } from './warnings';

/** How long the page may be busy at a time, and how long a link may take before its progress is shown. */
const SLICE_MS = 50;
const QUIET_MS = 300;

/** Unlike a timer, a message isn't delayed in a background tab. */
function nextTask(): Promise<unknown> {
  const { port1, port2 } = new MessageChannel();
  port2.postMessage(0);
  return new Promise((resolve) => (port1.onmessage = resolve));
}

export async function openUrl(parameters: Parameters, engine: Engine, editor?: ProgramReader): Promise<void> {
  let isStopped = false;
  const bar = element('progress', { ariaLabel: sayWarning('link_progress') });
  const stop = element(
    'button',
    { type: 'button', className: 'plain', onclick: () => (isStopped = true) },
    sayWarning('link_stop'),
  );
  const words = element('p', {}, sayWarning('link_progress'));
  const notice = element('div', { className: 'notice' }, element('div', {}, words, bar), stop);

  parameters.beginOpening(engine, editor);
  const begun = performance.now();
  let resumed = begun;
  for (let progress = 0; progress < 1 && !isStopped; progress = engine.continueOpening()) {
    if (performance.now() - resumed < SLICE_MS) continue;
    bar.value = progress;
    if (!notice.isConnected && performance.now() - begun > QUIET_MS) {
      document.querySelector('.loading')?.remove();
      requireElement('.notices').prepend(notice);
    }
    await nextTask();
    resumed = performance.now();
  }
  notice.remove();
  parameters.finishOpening(engine, !isStopped);
}
