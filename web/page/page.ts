// The main script of a sim's page. It starts up in this order:
//
//   static HTML ──► load ──► apply the URL ──► first frame ──► load the moves ──► interactive ──► load the rest ──► ready
//
// The engine draws the scene. Everything else is HTML: the title, the first sentence and the controls are in the
// HTML file, and around.ts builds the rest.

import { reloadOnQueryChange, pageQuery } from '../common/url';
import { MicroSimApi } from './api/microsim-api';
import { initFirstScreen } from './boot/early';
import { hasBookmark } from '../common/bookmark';
import { requireElement } from '../common/element';
import { locale } from '../common/language';
import { restartOnErasure } from '../common/restart';
import type { Engine } from '../module/engine';
import { reportHeight } from './api/height';
import { keepLinksOutOfHistory, waitForHostOffer, postToHost } from '../common/host-page';
import { forwardKeysToHost } from './api/keys';
import { loadFullTables, applyFirstTable, isTranslated } from './boot/language';
import { translateStoryOnly } from './boot/story-only';
import { yieldToVisibleSims } from './boot/neighbors';
import { loadEngine } from '../module/loading';
import { clearRetryState } from '../module/module';
import { noticeMissingFiles, showFailure } from './failure';
import { listenToHost, notifyWatcher } from './api/messages';
import { meta, instanceName } from '../module/meta';
import { showNotice } from './notice';
import { Parameters } from './api/parameters';
import { simSummary } from './lesson';
import { showTranslationProblems } from './translation-problems';
import { say } from './say';
import { followMinimumFontSize } from '../screen/scale';
import { Screen } from '../screen/screen';
import {
  trackTheme,
  trackVisibility,
  trackAccessibilityPreferences,
  startTextOnlyClock,
  applyTheme,
} from '../screen/environment';
import type { Workbench } from '../node/editor/workbench';

/** False in the offline pages of sims without an editor, so that the bundler leaves it out. */
declare const MAY_EDIT: boolean;
/** Identifies this build, so that cached files from another one can be detected. */
declare const BUILD: string;

// When a script or a drag sends many commands, the page updates at most this often.
const UPDATE_INTERVAL_MS = 100;

restartOnErasure();
const root = document.documentElement;
const query = pageQuery();
const parameters = new Parameters(query);
const api = new MicroSimApi(meta('microsim'), parameters);
Object.defineProperty(window, 'microsim', { value: api, enumerable: true });

let onSimChanged = () => {};
let onCommand = () => {};
const engineLoading = yieldToVisibleSims().then(() =>
  loadEngine(
    api.id,
    () => onSimChanged(),
    () => screen,
    () => import('./around'),
  ),
);
initFirstScreen();
followMinimumFontSize();
const screen = new Screen(parameters.renderer, parameters.scale);
// The <meta> tag holds two heights: on screen, then in print.
let getPrintHeight = () => Number(meta('microsim-height').split(' ')[1]);
const main = requireElement('main');
main.setAttribute('aria-label', instanceName()); // distinguishes it from the host page's <main>
root.classList.toggle('in-words', !!screen.unavailable);
applyTheme(parameters.theme);

listenToHost(api);
let closeMenu = () => false;
forwardKeysToHost(api.id, () => closeMenu());
const ownGuide = waitForHostOffer('microsim-steps');
void ownGuide.then(({ settings }) => (parameters.ownGuideQuery = settings));
postToHost({ type: 'microsim-loading', id: api.id });
keepLinksOutOfHistory();
reloadOnQueryChange(query);
const readyOrFailed = api.ready.catch(() => {});
(parameters.changesLayout ? readyOrFailed : Promise.resolve()).then(() => reportHeight(api, () => getPrintHeight()));
startSim().catch((error) => showFailure(error, api));

async function startSim(): Promise<void> {
  const { engine, loadMoves, loadRest: loadModule, loadOtherSim, loadLanguage } = await engineLoading;
  requireElement('.page').classList.add('started');
  let workbench: Workbench | undefined;
  const hasEditor = !!document.querySelector('.workbench');
  const loadWorkbench = async () => {
    if (MAY_EDIT && hasEditor) workbench ??= await (await import('../node/editor/workbench')).loadWorkbench(engine);
  };
  const loadRest = async () => (await Promise.all([loadFullTables(), loadModule(), loadWorkbench()]))[0];
  const { codeNeeded } = parameters;
  // A translation, the editor and a return to a saved place all need the whole module before the first move.
  const movesSuffice = !isTranslated() && !hasEditor && !hasBookmark(api.id);
  const hasEnglishScene = !screen.unavailable && !screen.canSpell(locale());
  const canDrawEarly =
    (codeNeeded === 'first' || (codeNeeded === 'moves' && movesSuffice)) &&
    !screen.unavailable &&
    !hasEnglishScene &&
    (await applyFirstTable(engine, BUILD, loadLanguage));
  const canMoveEarly = canDrawEarly && movesSuffice;
  const applyTranslations = canDrawEarly ? undefined : await loadRest();
  if (codeNeeded === 'moves') await loadMoves();

  const startError = engine.start(api.id, parameters.seed);
  if (startError) throw new Error(startError);
  let wasTranslationRejected = !hasEnglishScene && applyTranslations?.(engine);
  if (hasEnglishScene) await translateStoryOnly(engine);
  if (!parameters.timeline) engine.leaveTimelineOut();
  parameters.beginWith(engine, workbench?.parameters);
  parameters.play(engine);
  if (!canDrawEarly) parameters.openStory(engine);
  api.attach(engine, () => onCommand());
  if (parameters.paused) engine.pause();

  if (screen.unavailable) startTextOnly(engine, screen.unavailable);
  else startDrawing(engine);
  let visible = true;
  // Load more after the first frame, or right away if the page is hidden, since no frame is drawn then.
  if (!screen.unavailable) {
    let isSuspended = false;
    const syncVisibility = () => engine.setVisible(visible && !isSuspended);
    await new Promise<void>((resolve) => {
      onSimChanged = () => {
        hideLoadingMessage();
        // Suspend the sim until it can make moves. The queued input runs after that.
        isSuspended = true;
        syncVisibility();
        resolve();
      };
      trackVisibility(main, (isVisible) => {
        visible = isVisible;
        syncVisibility();
        if (!isVisible) onSimChanged();
      });
    });
    onSimChanged = () => {};
    if (canMoveEarly) await loadMoves();
    else if (canDrawEarly) wasTranslationRejected = (await loadRest())(engine);
    isSuspended = false;
    syncVisibility();
  }
  const { PageUi, answerPrintRequests, loadTypeface, measurePrintedHeight, printAsPicture, showWarnings } =
    await import('./around');
  hideLoadingMessage();

  showWarnings(parameters);
  await showTranslationProblems(engine, !!wasTranslationRejected);

  workbench?.open(api, query, () => onCommand());
  noticeMissingFiles();
  const ui = new PageUi(api, engine, screen, parameters, simSummary(), () => onCommand());
  const playsScenario = parameters.playsFromStart && !parameters.guide && !parameters.isScored;
  ui.isNarratorLoading = playsScenario;
  closeMenu = () => engine.closeMenu();
  const parseParameters = (search: string) => new Parameters(search);
  if (!screen.unavailable) printAsPicture(engine, main, parseParameters);
  const collapsedHeight = getPrintHeight();
  getPrintHeight = () =>
    document.querySelector('#messages:not([hidden]), #experiments:not([hidden])')
      ? measurePrintedHeight(engine)
      : collapsedHeight;
  answerPrintRequests(engine, loadOtherSim, parseParameters);

  let isLoaded = !canMoveEarly;
  let isTypeset = false;
  let isReady = false;
  // The controls and the typeface may resize the scene, whose parts reach their new places only in the next frame.
  const markReadyOnceDrawn = () => {
    if (visible && screen.awaitsFrame()) return void requestAnimationFrame(markReadyOnceDrawn);
    isReady = true;
    api.markReady();
  };
  const update = () => {
    ui.update();
    workbench?.show();
    if (!isLoaded || !isTypeset) return;
    if (!isReady && (engine.frames() > 0 || !visible || parameters.renderer === 'none')) markReadyOnceDrawn();
    notifyWatcher(api);
  };
  const isGuided = root.classList.contains('guided');
  if (!isGuided) await ui.keepProgress(query);
  ui.start();
  update();
  // The engine doesn't call onSimChanged for commands that the page sent, so each change triggers either onSimChanged
  // or onCommand, never both.
  const updateSoon = throttle(UPDATE_INTERVAL_MS, update);
  onSimChanged = () => {
    ui.invalidate();
    updateSoon();
  };
  onCommand = () => {
    ui.invalidate(true);
    updateSoon();
  };
  void loadTypeface().then(() => {
    isTypeset = true;
    update();
  });
  if (!isLoaded) {
    await loadModule();
    isLoaded = true;
    update();
  }
  clearRetryState();

  if (isGuided) {
    void import('./guide/guide').then(async ({ openGuide }) => {
      ui.narrator = await openGuide(api, engine, ui.column, ownGuide);
      root.classList.toggle('guided', !!ui.narrator);
      onCommand();
    });
  } else if (playsScenario) {
    engine.holdAt(0); // until the first caption is on screen
    void import('./guide/scenario')
      .then(async ({ narrateScenario }) => {
        ui.narrator = await narrateScenario(parameters.query, api, engine, ui.column, parameters.displayQuery);
      })
      .finally(() => {
        engine.holdAt(-1);
        ui.isNarratorLoading = false;
        ui.show();
      });
  }
  if (parameters.fuzz) {
    void import('./monkey').then(({ Monkey }) =>
      main.append(new Monkey(api, requireElement('#canvas'), parameters.fuzz!).element),
    );
  }

  await readyOrFailed;
  postToHost({ type: 'microsim-ready', id: api.id });
}

function hideLoadingMessage(): void {
  document.querySelector('.loading')?.remove();
}

/** Starts drawing, and tracks the window's size, the theme and the accessibility preferences. */
function startDrawing(engine: Engine): void {
  screen.open(engine);
  trackTheme(engine);
  trackAccessibilityPreferences(engine);
}

/** Runs the sim in the text-only view, with a notice unless the URL asked for that view. */
function startTextOnly(engine: Engine, why: string): void {
  startTextOnlyClock(engine);
  if (parameters.renderer === 'none') return;
  showNotice([say('no_canvas'), say('in_words')]);
  api.markFailed(new Error(why));
}

/** Throttles `work` to once per `ms`. A call during the wait runs when the wait ends. */
function throttle(ms: number, work: () => void): () => void {
  let isWaiting = false;
  let isPending = false;
  const call = () => {
    isPending = isWaiting;
    if (isWaiting) return;
    isWaiting = true;
    work();
    setTimeout(() => {
      isWaiting = false;
      if (isPending) call();
    }, ms);
  };
  return call;
}
