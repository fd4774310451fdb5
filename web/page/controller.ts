// The page's controller. It passes the reader's commands to the engine, and keeps the HTML around the scene up to date.
//
//   a button ─► Actions ─► run() ─► the engine ─► update() ─► show() ─► Engine.page()

import { ControlLayout } from '../controls/layout';
import { requireElement } from '../common/element';
import type { MicroSimApi } from './api/microsim-api';
import type { Control } from '../microsim';
import { STORY_ACTION, STORY_TASK, takeEarlyCommands, VIEW } from './boot/early';
import { embedded } from '../common/host-page';
import type { Engine, Page, QuestionState, View } from '../module/engine';
import { createHelp } from './help/help';
import { showUntilFirstMove } from './notice';
import { NextDecision } from './input/next-decision';
import { ignoreStrayRepeats } from './input/repeats';
import type { Parameters } from './api/parameters';
import { closeMenusOnClickInHost, closePopoversOnOutsideTap } from '../controls/overlays/popovers';
import { Popups } from '../controls/overlays/popups';
import { ScreenReaderView } from '../reader/reader';
import { say } from '../controls/say';
import { onFirstView } from '../screen/first-view';
import type { Screen } from '../screen/screen';
import { listenToClicker } from './story/clicker';
import { Column } from './story/column';
import { GoalCard } from './story/goals';
import { narrateStatusLine } from './story/status-line';
import { StoryMemory } from './story/memory';
import { createReplaySaver } from './story/replays';
import type { Narration, Narrator } from './story/narration';
import { StoryNarrator } from './story/story';
import { ViewSwitch } from './story/view-switch';
import { trackSidewaysPhone, trackVisiblePart } from './visible-part';
import type { WorkRunner } from './work';
import { sayWarning } from './api/warnings';
import type { Actions } from '../controls/kit/widgets';

export class PageController {
  readonly column: Column;
  /** The guide or the scenario that has taken the place of the story, if any. */
  narrator: Narrator | undefined;
  /** Keeps the column empty until a scenario's captions have loaded. */
  isNarratorLoading = false;
  private readonly story: StoryNarrator;
  private readonly goals: GoalCard | undefined;
  private readonly viewSwitch: ViewSwitch;
  private readonly actions: Actions;
  private readonly layout: ControlLayout;
  private readonly reader: ScreenReaderView;
  private readonly nextDecision = new NextDecision();
  private page: Page | undefined;
  /** The last results of Engine.page() and Engine.timeControl(), which stay the same objects until they change. */
  private lastRest: Page | undefined;
  private lastTime: Control | undefined;
  /** Why the HTML is out of date, if it is: 'commanded' after a command, or 'changed' after any other change. */
  private staleReason: 'changed' | 'commanded' | undefined;
  private inCommand = false;

  /** `onCommand` tells the rest of the page about a command that bypassed `sim`. */
  constructor(
    private readonly sim: MicroSimApi,
    private readonly engine: Engine,
    private readonly work: WorkRunner,
    private readonly screen: Screen,
    private readonly parameters: Parameters,
    summary: Promise<string>,
    private readonly onCommand: () => void,
  ) {
    ignoreStrayRepeats();
    closePopoversOnOutsideTap();
    closeMenusOnClickInHost();
    const confirmAndRun = (id: string, command: () => void) => {
      const warning = this.page?.warnings[id];
      const control = this.page?.controls.find((each) => each.id === id);
      const isButton = control?.kind === 'button';
      const run = () => this.run(command, isButton ? '' : id);
      if (warning) popups.confirm(warning, isButton ? control.label : say('go_on'), run);
      else run();
    };
    work.onStop = () => showUntilFirstMove([sayWarning('work_stopped')]);
    this.actions = {
      set: (id, value) => confirmAndRun(id, () => sim.set(id, value)),
      changeSetting: (id, value) => confirmAndRun(id, () => engine.changeSetting(id, value)),
      press: (id) => confirmAndRun(id, () => sim.press(id)),
      // After the work, the control may well be enabled.
      skipUntilEnabled: (id) => !this.page?.irrelevant[id] && (work.isBlocking || engine.skipUntilEnabled(id)),
      run: (command) => this.run(command),
      isWaiting: () => work.isBlocking,
      refresh: () => this.show(),
      explainUnavailable: (why, beside) => {
        this.reader.announce(why);
        popups.explain(why, beside);
      },
    };
    const popups = new Popups(engine, screen, this.actions);
    this.column = new Column(popups, this.actions.refresh, (color) => engine.spotlight(color));
    this.story = new StoryNarrator(engine, this.actions, parameters);
    // A single task has no header, and so no way back from a goal.
    if (this.story.isSingleTask) document.querySelector('.goals')?.remove();
    if (document.querySelector('.goals')) this.goals = new GoalCard(this.story, this.actions.refresh);
    this.viewSwitch = new ViewSwitch((view) => {
      this.narrator = undefined;
      this.story.setView(view);
    });
    this.layout = new ControlLayout(engine, screen, this.actions, popups);
    this.reader = new ScreenReaderView(summary, engine, (text) => this.layout.timeline.announces(text));
    const help = createHelp({ title: document.title, about: summary, sim, engine, parameters });
    requireElement('main').append(help);
    if (embedded) {
      trackVisiblePart();
      trackSidewaysPhone();
    }
    if (document.querySelector('.guided')) engine.showChips(true); // an author's steps may name any of them
    const watchScene = () => onFirstView(requireElement('#canvas'), () => engine.markSeen());
    if (!parameters.paused) sim.ready.then(watchScene, () => {});
    sim.rectOf = (control) => this.layout.rectOf(control);
  }

  /** Restores the learner's progress in the story, and from then on remembers and reports it. */
  async keepProgress(): Promise<void> {
    const { sim, engine, parameters } = this;
    const memory = new StoryMemory(sim.id, engine, parameters);
    const saveReplay = createReplaySaver(sim.id, engine, (link) => sim.editor?.encode(link) ?? link);
    const score = parameters.isScored
      ? (await import('./guide/guide')).createScorer(sim.id, engine, parameters.scoresPuzzles)
      : undefined;
    this.story.onChange = (story, goals) => {
      memory.note(story, goals);
      saveReplay(story);
      score?.(story);
    };
    if (!embedded && !score && !parameters.isSingleTask) listenToClicker(engine, this.story, this.column);
  }

  /** Renders the page, and runs the commands that the user gave while it was loading. */
  start(): void {
    this.invalidate(true);
    this.show();
    for (const [id, value] of takeEarlyCommands()) {
      if (id === STORY_ACTION) this.column.press(value as number);
      else if (id === STORY_TASK) this.story.open(value as string);
      else if (id === VIEW) this.story.setView(value as View);
      else if (value === undefined) this.actions.press(id);
      else this.layout.sceneActions.set(id, value);
    }
  }

  /** Marks the HTML as out of date. Pass `byCommand` if the cause was a command rather than time passing. */
  invalidate(byCommand = false): void {
    this.staleReason = byCommand ? 'commanded' : (this.staleReason ?? 'changed');
  }

  /** Calls show() if the HTML is out of date, but not before a user's command and its work are finished. */
  update(): void {
    if (this.staleReason && !this.inCommand && !this.work.isBlocking) this.show();
  }

  /** Rebuilds the HTML from what the engine reports. */
  show(): void {
    const reason = this.staleReason;
    this.staleReason = undefined;
    const rest = this.engine.page();
    const [time] = this.engine.timeControl();
    const isOnlyTimeNew = rest === this.lastRest && time !== this.lastTime;
    const page = { ...rest, controls: [...rest.controls.filter(({ id }) => id !== time.id), time] };
    this.lastRest = rest;
    this.lastTime = time;
    this.page = page;
    // While a run plays, most updates bring nothing new but the time.
    if (reason === 'changed' && isOnlyTimeNew && this.showsOnlyPage(page)) {
      this.layout.timeline.show(page);
      this.reader.changed(false);
      return;
    }
    if (!this.isNarratorLoading) {
      const narration = this.narrate(page);
      this.column.show(narration);
      this.nextDecision.show(page, narration);
    }
    const { classList } = requireElement('.page');
    classList.toggle('in-task', page.inTask && !this.narrator);
    classList.toggle('paused', page.paused);
    const isBorrowed = !!this.narrator || this.isNarratorLoading || !!document.querySelector('.guided');
    this.viewSwitch.show(page.view, page.hasSwitch && !this.parameters.isSingleTask, isBorrowed);
    this.goals?.show(isBorrowed || classList.contains('in-experiment') ? undefined : page.goals);
    this.layout.show(page, isBorrowed || !!document.querySelector('.status-only, .has-editor'));
    this.reader.changed(reason === 'commanded');
    this.column.finishShowing();
  }

  /**
   * Runs a user's command in its turn, and announces any error. The page can lag slightly behind the sim, so the sim
   * may reject a command even though its control looks enabled. `control` is the one that it sets, if any.
   */
  private run(command: () => void, control = ''): void {
    this.inCommand = true;
    this.engine.handleQueuedInput();
    this.inCommand = false;
    this.work.inTurn(() => {
      this.inCommand = true;
      try {
        this.sim.forUser(command);
      } catch (error) {
        this.reader.announce((error as Error).message);
      }
      this.onCommand();
      this.inCommand = false;
      this.invalidate(true);
      this.update();
    }, control);
  }

  /** Whether the HTML depends on nothing else in the engine, such as a story, a list of messages or an experiment. */
  private showsOnlyPage(page: Page): boolean {
    return page.view === 'simulation' && !this.narrator && !this.screen.unavailable && !this.screen.isSceneCovered;
  }

  private narrate(page: Page): Narration {
    const { only } = this.parameters;
    const borrowed = this.narrator?.narrate(page);
    if (!borrowed) this.narrator = undefined;
    // With `only`, the author's prose is the story, so the page shows just the status line.
    const told = borrowed ?? this.story.narrate(page);
    requireElement('.page').classList.toggle('status-only', !!only && !told);
    const narration = told ?? narrateStatusLine(page, only ? undefined : this.layout.sceneActions);
    // The status line and the suggestions are about the scene, which an experiment hides.
    const experiment =
      narration.kind === 'status' &&
      !document.querySelector('.in-words') &&
      (page.panes as QuestionState[]).find(({ open }) => open);
    requireElement('.page').classList.toggle('in-experiment', !!experiment);
    if (!experiment) return narration;
    const { detail, suggestions, question, ...rest } = narration;
    return { ...rest, sentence: experiment.words, actions: [] };
  }
}
