// The script for host pages. It resizes each sim's iframe, syncs the light or dark theme, handles printing, and defines
// the <micro-sim> and <micro-question> elements.
//
//   <script src="sims/shared/embed.js" defer></script>
//
//   <iframe src="sims/quorum-calculator/main.html" title="Quorum Calculator" allow="fullscreen"></iframe>
//   <micro-sim id="quorum" name="quorum-calculator" n="5" w="3" seed="7"></micro-sim>
//   <a target="quorum" href="sims/quorum-calculator/main.html#n=3">with three replicas</a>
//
// An iframe is looked up when it sends a message, so a single-page app doesn't need to call anything after navigating.

import { addStyles, adoptFrame, probeFrames, frameOf, connectedFrames, borrowFrame, sims, postToSim } from './frames';
import { replayKey } from './keys';
import { HOST_CSS, togglePrintImages } from './print';
import { fitAll, resizeFrame, sendWindowHeight } from './height';
import { syncTheme } from './theme';
import { QuestionElement, loadIfAssignment } from './micro-question';
import { SimElement } from './micro-sim';
import type { FrameMessage } from '../microsim';

function onMessage({ source, data }: MessageEvent<FrameMessage>): void {
  const [, eventName] = /^microsim-(loading|ready|resize|reply|change|guide|key)$/.exec(data?.type) ?? [];
  if (!eventName) return;
  const sim = sims().find((each) => frameOf(each).contentWindow === source) ?? adoptFrame(source);
  if (!sim) return;
  const frame = frameOf(sim);
  const isNew = !connectedFrames.has(frame);
  if (eventName === 'loading' || isNew) {
    postToSim(frame, { type: 'microsim-keys' });
    sendWindowHeight(frame);
  }
  connectedFrames.add(frame);
  if (data.type === 'microsim-key') return replayKey(frame, data);
  if (sim instanceof SimElement) sim.handleMessage(data);
  if (eventName === 'loading') return;
  if ('height' in data) resizeFrame(frame, data);
  if (eventName !== 'reply' || isNew) syncTheme(sim, eventName === 'ready');
  if (sim instanceof SimElement && eventName === 'ready') return; // the element fires "ready" once it has the state
  const isWatchReply = 'op' in data && data.op === 'watch';
  sim.dispatchEvent(new CustomEvent(isWatchReply ? 'ready' : eventName, { detail: data }));
}

/** Opens a link inside a sim if its target is the id of a <micro-sim> or the name of a sim's iframe. */
function onLinkClick(event: MouseEvent): void {
  const link = (event.target as Element).closest?.<HTMLAnchorElement>('a[target]');
  const sim = link?.target && sims().find((sim) => [sim.id, (sim as HTMLIFrameElement).name].includes(link.target));
  if (!sim || event.ctrlKey || event.metaKey) return;
  event.preventDefault();
  if (sim instanceof SimElement) sim.play(link.href);
  else borrowFrame(frameOf(sim), link.href);
  sim.scrollIntoView({ block: 'nearest' });
}

if (globalThis.customElements && !customElements.get('micro-sim')) {
  addStyles(document, HOST_CSS);
  customElements.define('micro-sim', SimElement);
  customElements.define('micro-question', QuestionElement);
  addEventListener('message', onMessage);
  addEventListener('click', onLinkClick);
  addEventListener('resize', () => sims().map(frameOf).forEach(sendWindowHeight));
  addEventListener('beforeprint', togglePrintImages);
  addEventListener('afterprint', togglePrintImages);
  const syncThemesAndLanguages = () => {
    for (const sim of sims()) {
      syncTheme(sim, false);
      if (sim instanceof SimElement) sim.followLanguage();
    }
  };
  const startWatchingPage = () => {
    const observer = new MutationObserver(syncThemesAndLanguages);
    for (const target of [document.documentElement, document.body]) observer.observe(target, { attributes: true });
    for (const sim of sims()) syncTheme(sim, true); // a sim that loaded before this script replies with its height
    syncThemesAndLanguages();
    probeFrames();
    new MutationObserver(loadIfAssignment).observe(document.body, { childList: true, subtree: true });
    loadIfAssignment();
  };
  if (document.body) startWatchingPage();
  else addEventListener('DOMContentLoaded', startWatchingPage);
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', syncThemesAndLanguages);
  addEventListener('transitionend', () => {
    syncThemesAndLanguages();
    fitAll();
  });
}
