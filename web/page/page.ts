// The main script of a sim's page. startSim() is the whole startup:
//
//   show the HTML ──► load the module ──► open the URL ──► draw ──► make the HTML interactive ──► ready
//
// The engine draws the scene. Everything else is HTML: the title, the first sentence and the controls are in the
// HTML file, and controller.ts builds the rest.

import { reloadOnQueryChange, pageQuery } from '../common/url';
import { MicroSimApi } from './api/microsim-api';
import { initFirstScreen } from './boot/early';
import { requireElement } from '../common/element';
import { locale } from '../common/language';
import { restartOnErasure } from '../common/restart';
import { shareWork } from '../common/share-work';
import type { Engine, ProgramEngine } from '../module/engine';
import { reportHeight } from './api/height';
import { keepLinksOutOfHistory, waitForHostOffer, postToHost } from '../common/host-page';
import { forwardKeysToHost } from './api/keys';
import { loadTranslations } from './boot/language';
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
import { trackVisibility, trackPreferences, startTextOnlyClock, applyTheme } from '../screen/environment';
import type { Workbench } from '../node/editor/workbench';
import { showWarnings } from './api/warnings';
import { PageController } from './controller';
import { answerPrintRequests, measurePrintedHeight, printAsPicture } from './print';
import { addStyles } from './styles';
import { loadTypeface } from './typeface';
import { WorkRunner } from './work';

/** False in the offline pages of sims without an editor, so that the bundler leaves it out. */
declare const MAY_EDIT: boolean;
/** The content of around.css, inserted by the bundler. */
declare const AROUND_CSS: string;

// When a script or a drag sends many commands, the page updates at most this often.
const UPDATE_INTERVAL_MS = 100;

restartOnErasure();
shareWork();
const root = document.documentElement;
const parameters = new Parameters(pageQuery());
const api = new MicroSimApi(meta('microsim'), parameters);
Object.defineProperty(window, 'microsim', { value: api, enumerable: true });

let onSimChanged = () => {};
let onCommand = () => {};
initFirstScreen();
followMinimumFontSize();
let isVisible = true;
const screen = new Screen(parameters.isTextOnly, parameters.scale);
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
reloadOnQueryChange();
const readyOrFailed = api.ready.catch(() => {});
(parameters.changesLayout ? readyOrFailed : Promise.resolve()).then(() => reportHeight(api, () => getPrintHeight()));
startSim().catch((error) => showFailure(error, api));

async function startSim(): Promise<void> {
  await yieldToVisibleSims();
  const engineLoading = loadEngine(
    () => onSimChanged(),
    () => screen,
  );
  const [engine, translate, workbench] = await Promise.all([
    engineLoading,
    loadTranslations(),
    loadWorkbench(engineLoading),
  ]);
  requireElement('.page').classList.add('started');
  addStyles(AROUND_CSS); // first, because Chromium forgets a font that is loading when its style sheet changes
  const typeface = loadTypeface(); // no sooner, or it would compete with the module

  const hasEnglishScene = !screen.unavailable && !screen.canSpell(locale());
  if (hasEnglishScene) await translateStoryOnly(engine);
  const wasTranslationRejected = !hasEnglishScene && translate(engine);
  const work = new WorkRunner(engine);
  await openUrl(engine, work, workbench);
  api.attach(engine, () => onCommand());

  if (screen.unavailable) startTextOnly(engine, screen.unavailable);
  else await startDrawing(engine);
  document.querySelector('.loading')?.remove();
  showWarnings(parameters);
  await showTranslationProblems(engine, wasTranslationRejected);
  noticeMissingFiles();

  workbench?.open(api, pageQuery(), () => onCommand());
  if (workbench) work.isShownBySim = () => workbench.isWorking;
  const ui = new PageController(api, engine, work, screen, parameters, simSummary(), () => onCommand());
  closeMenu = () => engine.closeMenu();
  preparePrinting(engine);
  const isGuided = root.classList.contains('guided');
  const playsScenario = parameters.playsFromStart && !parameters.guide && !parameters.isScored;
  ui.isNarratorLoading = playsScenario;
  if (!isGuided) await ui.keepProgress();
  ui.start();
  keepUpToDate(engine, ui, work, workbench, typeface);
  clearRetryState();

  if (isGuided) void startGuide(engine, ui);
  else if (playsScenario) void startScenario(engine, ui);
  if (parameters.fuzz) void startMonkey(parameters.fuzz);
  await readyOrFailed;
  postToHost({ type: 'microsim-ready', id: api.id });
}

async function openUrl(engine: Engine, work: WorkRunner, workbench: Workbench | undefined): Promise<void> {
  let isWhole = true;
  work.onStop = () => (isWhole = false);
  parameters.beginOpening(engine, true, workbench);
  await work.resume('link_progress');
  parameters.finishOpening(engine, isWhole);
}

/** Only Write a Node has one. Its script downloads along with the module. */
async function loadWorkbench(engine: Promise<Engine>): Promise<Workbench | undefined> {
  if (MAY_EDIT && document.querySelector('.workbench'))
    return (await import('../node/editor/workbench')).loadWorkbench((await engine) as ProgramEngine);
  return undefined;
}

/** Resolves after the first frame, or once the page turns out to be hidden, since no frame is drawn then. */
function startDrawing(engine: Engine): Promise<void> {
  screen.open(engine);
  trackPreferences(engine);
  return new Promise((resolve) => {
    onSimChanged = resolve;
    trackVisibility(main, (visible) => {
      isVisible = visible;
      engine.setVisible(visible);
      if (!visible) onSimChanged();
    });
  });
}

function preparePrinting(engine: Engine): void {
  if (!screen.unavailable) printAsPicture(engine, main);
  answerPrintRequests(engine);
  const collapsedHeight = getPrintHeight();
  getPrintHeight = () =>
    document.querySelector('#messages:not([hidden]), #experiments:not([hidden]), .bare .specified')
      ? measurePrintedHeight(engine)
      : collapsedHeight;
}

/** Updates the HTML after every change, and resolves `microsim.ready` once the page has its final look. */
function keepUpToDate(
  engine: Engine,
  ui: PageController,
  work: WorkRunner,
  workbench: Workbench | undefined,
  typeface: Promise<void>,
): void {
  let isTypeset = false;
  let isReady = false;
  // The controls and the typeface may resize the scene, whose parts reach their new places only in the next frame.
  const markReadyOnceDrawn = () => {
    if (isVisible && screen.awaitsFrame()) return void requestAnimationFrame(markReadyOnceDrawn);
    isReady = true;
    api.markReady();
  };
  const update = () => {
    ui.update();
    workbench?.show();
    if (!isTypeset) return;
    if (!isReady && (engine.frames() > 0 || !isVisible || parameters.isTextOnly)) markReadyOnceDrawn();
    notifyWatcher(api);
  };
  update();
  // The engine doesn't call onSimChanged for commands that the page sent, so each change triggers either onSimChanged
  // or onCommand, never both.
  const updateSoon = throttle(UPDATE_INTERVAL_MS, update);
  work.onChange = () => {
    ui.invalidate(true);
    updateSoon();
  };
  onSimChanged = () => {
    void work.resume();
    ui.invalidate();
    updateSoon();
  };
  onCommand = () => {
    void work.resume();
    work.onChange();
  };
  void work.resume(); // a command from before the sim was running may have left some
  void typeface.then(() => {
    isTypeset = true;
    update();
  });
}

async function startGuide(engine: Engine, ui: PageController): Promise<void> {
  const { openGuide } = await import('./guide/guide');
  ui.narrator = await openGuide(api, engine, ui.column, ownGuide, () => giveBackPage(engine));
  root.classList.toggle('guided', !!ui.narrator);
  onCommand();
}

/** A closed guide leaves the page as it would be without one. */
function giveBackPage(engine: Engine): void {
  api.reset();
  if (!parameters.only) engine.pinStory(true);
}

async function startScenario(engine: Engine, ui: PageController): Promise<void> {
  engine.holdAt(0); // until the first caption is on screen
  try {
    const { narrateScenario } = await import('./guide/scenario');
    ui.narrator = await narrateScenario(parameters.query, api, engine, ui.column, parameters.scenarioUrl);
  } finally {
    engine.holdAt(-1);
    ui.isNarratorLoading = false;
    ui.show();
  }
}

async function startMonkey(seed: string): Promise<void> {
  const { Monkey } = await import('./monkey');
  main.append(new Monkey(api, requireElement('#canvas'), seed).element);
}

/** Runs the sim in the text-only view, with a notice unless the URL asked for that view. */
function startTextOnly(engine: Engine, why: string): void {
  startTextOnlyClock(engine);
  if (parameters.isTextOnly) return;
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
