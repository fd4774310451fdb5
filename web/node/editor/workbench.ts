// The editor of Write a Node, with its toolbar and help panels. No other page loads this script.
//
// The sim receives the program only when it needs it, not on every keystroke. Sending it restarts the run, which would
// clear a failure while the learner is still fixing the bug.

import { hasProgram } from '../../common/url';
import { element, requireElement, setHidden, setText } from '../../common/element';
import { LIVE } from '../../common/live';
import { loadTable, createTranslator } from '../../common/words';
import type { Control, MicroSim } from '../../microsim';
import type { ProgramEngine } from '../../module/engine';
import type { ProgramEditor } from '../../common/program-editor';
import { Drafts, type Change } from '../drafts/drafts';
import { showDraftsDialog } from '../drafts/drafts-dialog';
import { Editor } from './editor';
import { install } from '../runtime/install';
import { loadInterpreterFile } from './interpreter-files';
import { packProgramIn, unpack } from '../link';
import { button, iconButton } from './markup';
import { challengeOf, Notes } from './notes';
import { applyPiece } from '../pieces';
import { example, wrapForMaelstrom } from '../programs';
import { Search } from './search';
import { hasUnsavedData } from '../drafts/storage';
import { saveTabState, specifiesProgram, stateToResume, type TabState } from '../drafts/tab-state';
import { Tabs } from './tabs';
import { TraceView } from './trace';
import { english, say } from '../words';

type Sim = Pick<MicroSim, 'press' | 'set' | 'seek' | 'advance' | 'end'> & {
  editor?: ProgramEditor;
  forUser(commands: () => void): void;
};

/** The parts of the sim's state() that the editor uses. */
interface State {
  challenge: string;
  hunt: string;
  /** The story's example, while one is loaded. */
  example: string | null;
  /**
   * Where the program came from: the starter program, the solution, the learner, or a link that hasn't been run yet.
   */
  program: 'start' | 'solution' | 'own' | 'link';
  running: boolean;
  search: { tried: number; of: number } | null;
  solved: object | null;
  verdict: { ok: boolean; words: string; line?: number } | null;
  log: unknown[];
}

/** With one of these URL parameters, the guide or the fuzzer chooses the challenge, so we don't restore the tab's. */
const SCRIPTED_PARAMS = /(^|&)(guide|fuzz)(=|&|$)/;

/** Each challenge and each bug hunt has its own program and drafts. */
const exerciseOf = ({ challenge, hunt }: State) =>
  challenge === 'raft' && hunt !== 'none' ? `${challenge}/${hunt}` : challenge;

export async function loadWorkbench(engine: ProgramEngine): Promise<Workbench> {
  const translate = createTranslator('', english);
  await Promise.all([install(engine, loadInterpreterFile, translate), loadTable('editor')]);
  await new Promise((resolve) => setTimeout(resolve)); // Building the interpreter was enough for one task.
  return new Workbench(engine);
}

export class Workbench implements ProgramEditor {
  private editor!: Editor;
  private tabs!: Tabs;
  private notes!: Notes;
  private trace!: TraceView;
  private search!: Search;
  private drafts!: Drafts;
  private nextChallenge!: HTMLButtonElement;
  private onSimChanged = () => {};
  private query = '';
  private exercise = '';
  private storyExample: string | null = null;
  private storyPlace = '';
  private traceKey = '';
  /** The schedules before and after the learner removed a fault from a failing run. */
  private detour: { from: string; to: string } | undefined;
  /** Whether the next failure comes from a search or a link, and so deserves the Trace tab. */
  private isAwaitingFailure = true;
  private markedErrorLine = 0;
  /** Stays true until the learner has looked at the drafts. */
  private hasDraftFromOtherTab = false;
  private readonly status = element('p', { className: 'status', ...LIVE });
  private readonly outdatedLabel = element('p', { className: 'outdated', ...LIVE });
  private readonly saveWarning = element('p', { className: 'save-warning', role: 'alert' });
  private readonly undo = iconButton(say('undo'), 'undo', () => this.editor.undo());
  private readonly redo = iconButton(say('redo'), 'redo', () => this.editor.redo());
  private readonly startOver = button(say('startOver'), 'tool', () =>
    this.replaceProgram(example(this.exercise, 'start'), say('startedOver')),
  );
  private readonly draftsButton = button(say('drafts'), 'tool', () => this.showDrafts());

  constructor(private readonly engine: ProgramEngine) {}

  /** Whether a search or a long run is being computed. */
  get isWorking(): boolean {
    return this.state().running;
  }

  /** Decodes the URL's `program` parameter. */
  readProgram(packed: string): { text: string; isOwn: boolean } | { error: string } {
    const text = unpack(packed);
    if (text === undefined) return { error: say('linkIsDamaged') };
    // The sim asks the learner to review a program from a link before running it. Skip that if it's their own
    // program, which a change of language has brought along.
    const resumed = stateToResume();
    return { text, isOwn: !!resumed?.isTyped && resumed.text === text };
  }

  /**
   * Builds the editor, its toolbar and its panels. `query` has the URL's parameters. `onSimChanged` updates the rest of
   * the page.
   */
  open(sim: Sim, query: string, onSimChanged: () => void): void {
    Object.assign(this, { query, onSimChanged });
    // An old link has its program after the "?", where a reload or a copy of the URL would send it to the server again.
    if (hasProgram(location.search)) history.replaceState(history.state, '', `${location.pathname}#${query}`);
    const pressRun = () => sim.forUser(() => sim.press('run'));
    const run = () => this.tryCommand(pressRun);
    this.editor = new Editor(requireElement('.editor'), run, (change) => this.onEdit(change));
    this.search = new Search(this.engine, (wasSearching) => {
      this.showStatus(say(wasSearching ? 'searchStopped' : 'runStopped'));
      onSimChanged();
    });
    requireElement('.scene').append(this.outdatedLabel);
    this.nextChallenge = button(say('nextChallenge'), 'answer onward', () => {
      this.tryCommand(() => this.chooseExercise(sim, this.nextExercise()!));
      // This button is about to disappear.
      document.querySelector<HTMLElement>('[data-id=run] button')?.focus({ preventScroll: true });
    });
    setHidden(this.nextChallenge, true);
    requireElement('.scene').append(this.nextChallenge);
    this.tabs = new Tabs(() => this.show());
    this.notes = new Notes({
      insertPiece: (id) =>
        this.replaceProgram(applyPiece(this.editor.text, challengeOf(this.exercise), id), say('pieceIsIn'), true),
      insertSolution: () => this.replaceProgram(example(this.exercise, 'solution'), say('solutionIsIn')),
    });
    this.trace = new TraceView({
      // The timeline can only seek in the part of a run that has been played.
      seek: (seconds) =>
        this.tryCommand(() => (seconds > sim.end && sim.advance(600), sim.seek(Math.min(seconds, sim.end)))),
      showHandler: (type) => this.editor.reveal(`('${type}',`),
      runVariant: ({ schedule }) =>
        this.tryCommand(() => {
          this.detour = schedule === this.detour?.from ? undefined : { from: this.schedule(), to: schedule };
          sim.set('schedule', schedule);
          pressRun();
        }),
    });
    const download = Object.assign(
      button(say('download'), 'tool', () => this.download()),
      { title: say('downloadMeans') },
    );
    const find = iconButton(say('findInProgram'), 'find', () => this.editor.findBar.open());
    this.draftsButton.ariaHasPopup = 'dialog';
    requireElement('.tools').replaceChildren(this.undo, this.redo, find, this.startOver, this.draftsButton, download);
    requireElement('.editor').before(
      this.notes.element,
      this.trace.element,
      this.saveWarning,
      this.editor.findBar.element,
    );
    requireElement('.editor').after(this.status);
    sim.editor = this;

    this.openFirstProgram(sim);
    if (this.state().verdict) this.tabs.uncoverStage();
    addEventListener('storage', () => {
      this.updateToolbar();
      if (this.detectDraftFromOtherTab()) this.showStatus('');
    });
  }

  /** Updates the editor and its panels. Call this whenever the sim may have changed. */
  show(): void {
    const state = this.state();
    const { verdict, running, search, solved, log } = state;
    this.syncExercise(state);
    this.search.show(running, search);
    requireElement('.page').dataset.challenge = state.challenge;
    const canGoOn = solved && this.nextExercise() && document.querySelector('[data-id=challenge]:not([hidden])');
    setHidden(this.nextChallenge, !canGoOn);
    this.markIfOutdated(state);
    const line = (!this.isEdited() && verdict?.line) || 0;
    if (line !== this.markedErrorLine) {
      // During the story's challenge, the sentence above the stage shows the goal instead of the verdict.
      if (line && this.storyPlace.endsWith('challenge')) this.showStatus(verdict!.words);
      this.editor.markError(line); // The status line shrinks the editor, so scroll afterward.
    }
    this.markedErrorLine = line;

    const hasFailed = verdict?.ok === false && !state.example;
    const hasJustFailed = hasFailed && this.isAwaitingFailure;
    this.isAwaitingFailure = (running && (!!search || this.isAwaitingFailure)) || state.program === 'link';
    this.tabs.mark('trace', hasFailed);
    this.tabs.mark('output', log.length > 0);
    // An error in the program is best seen at its line, and any other failure in the trace.
    if (hasJustFailed) this.tabs.suggest(line ? 'program' : 'trace');
    this.followStory();
    this.showOpenTab(state);
  }

  program(text?: string): string {
    this.syncExercise();
    if (text === undefined) return this.editor.text;
    if (typeof text !== 'string')
      throw new TypeError(`A program is a string, not ${text === null ? 'null' : typeof text}.`);
    this.sendToSim(text.replace(/\r\n?/g, '\n')); // The editor normalizes line endings too.
    this.editor.replace(this.engine.program());
    this.onSimChanged();
    return this.editor.text;
  }

  submit(pressed?: 'run' | 'find'): void {
    this.syncExercise();
    if (this.isEdited()) this.sendToSim(this.editor.text);
    if (!pressed) return;
    // A search can end before the page's next update.
    if (pressed === 'find') this.isAwaitingFailure = true;
    this.tabs.beginRun();
    this.tabs.uncoverStage();
    this.showStatus('');
  }

  advanceSearch(seconds: number): boolean {
    return this.search.advance(seconds);
  }

  encode(query: string): string {
    // The link may be for a change of language, which resumes the most recently saved state. Make sure that it's ours
    // and not another iframe's.
    this.saveTabState();
    return packProgramIn(query);
  }

  /** Whether the editor has another program than the sim. */
  private isEdited(): boolean {
    return this.editor.text !== this.engine.program().replace(/\r\n?/g, '\n');
  }

  /** A failure stays on screen while the learner fixes it, but must not pass for a verdict on the new text. */
  private markIfOutdated({ verdict }: State): void {
    const isOutdated = !!verdict && this.isEdited();
    setText(this.outdatedLabel, isOutdated ? say('beforeYourEdit') : '');
    requireElement('.page').classList.toggle('has-outdated-run', isOutdated);
  }

  private showOpenTab(state: State): void {
    const tab = this.tabs.current;
    if (tab === 'task' || tab === 'hints') this.notes.show(this.exercise, tab);
    if (tab !== 'trace' && tab !== 'output') return;
    // A trace is large, so fetch it only when the run has changed.
    const key = JSON.stringify([
      tab,
      { ...state, judged: null, search: null },
      this.engine.program(),
      this.engine.linkQuery('settings'),
    ]);
    if (key !== this.traceKey) {
      const trace = this.engine.trace();
      if (this.detour?.to === this.schedule())
        trace?.report?.variants.unshift({ label: say('backToFailure'), schedule: this.detour.from });
      this.trace.show(trace, tab === 'output');
    }
    this.traceKey = key;
    this.trace.follow(this.engine.now());
  }

  /** A step's question is about the program, and its answer plays in the scene. A phone has room for only one. */
  private followStory(): void {
    const story = this.engine.story();
    const place = `${story?.current} ${story?.screen}`;
    if (place === this.storyPlace) return;
    const wasPlaying = this.storyPlace.endsWith('playing');
    this.storyPlace = place;
    const isAsking = story?.screen === 'setup' || (story?.screen === 'challenge' && !wasPlaying);
    const { running, verdict, example } = this.state();
    if (isAsking && !running && (example || !verdict)) this.tabs.open('program');
    else if (story?.screen === 'playing' || story?.screen === 'result') this.tabs.uncoverStage();
  }

  private control(id: string): Control | undefined {
    return this.engine.controls().find((control) => control.id === id);
  }

  private schedule(): string {
    return `${this.control('schedule')?.value}`;
  }

  private nextExercise(): string | undefined {
    const optionsOf = (id: string) => this.control(id)?.options ?? [];
    // The bug hunts lead up to writing Raft from scratch.
    const hunts = optionsOf('hunt').flatMap((hunt) => (hunt === 'none' ? [] : `raft/${hunt}`));
    const exercises = optionsOf('challenge').flatMap((id) => (id === 'raft' ? [...hunts, id] : id));
    return exercises[exercises.indexOf(this.exercise) + 1];
  }

  private chooseExercise(sim: Sim, exercise: string): void {
    const [challenge = '', hunt = 'none'] = exercise.split('/');
    sim.set('challenge', challenge);
    if (challenge === 'raft') sim.set('hunt', hunt);
  }

  private state(): State {
    return this.engine.state() as State;
  }

  private openFirstProgram(sim: Sim): void {
    const previous = stateToResume();
    if (previous && previous.challenge !== exerciseOf(this.state()) && !SCRIPTED_PARAMS.test(this.query))
      this.tryCommand(() => this.chooseExercise(sim, previous.challenge));
    const exercise = exerciseOf(this.state());
    const resumed = previous?.challenge === exercise ? previous : undefined;
    const urlSpecifiesProgram = specifiesProgram(this.query);
    this.storyExample = this.state().example;
    this.openExercise(exercise, urlSpecifiesProgram, resumed);
    if (resumed || !urlSpecifiesProgram) this.tryCommand(() => this.submit());
  }

  /** Switches the editor to the sim's exercise, or to the program of the story's example. */
  private syncExercise(state = this.state()): void {
    const isNewExample = !!state.example && state.example !== this.storyExample;
    this.storyExample = state.example;
    if (isNewExample || exerciseOf(state) !== this.exercise) this.openExercise(exerciseOf(state), isNewExample);
  }

  private sendToSim(text: string): void {
    try {
      this.engine.setProgram(text || '\n'); // The sim takes an empty string to mean the starter program.
    } catch (error) {
      this.showStatus((error as Error).message);
      throw error;
    }
  }

  /** Opens the learner's latest draft, unless a link or the story gives the program. Undo then leads to the draft. */
  private openExercise(exercise: string, isProgramGiven = false, resumed?: TabState): void {
    this.exercise = exercise;
    this.drafts = new Drafts(exercise);
    const latest = this.drafts.latest()?.text;
    const linked = isProgramGiven || this.state().program === 'link' ? this.engine.program() : undefined;
    const text = resumed?.text ?? linked ?? latest ?? this.engine.program();
    this.editor.open([...this.drafts.open(text, resumed?.isTyped), text]);
    // This step asks about the line that stores a number, which is in the second half of a long program.
    if (this.storyExample === 'retry') this.editor.reveal('seen.add');
    this.markedErrorLine = 0;
    const differsFromLatest = latest !== undefined && latest !== text;
    const isFromLink = text === linked && !resumed?.isTyped;
    this.hasDraftFromOtherTab =
      differsFromLatest && !isFromLink && this.drafts.list().some((draft) => draft.text === latest);
    this.showStatus(
      differsFromLatest && isFromLink ? say(this.storyExample ? 'exampleHidesDraft' : 'linkHidesDraft') : '',
    );
    this.updateToolbar();
    // A reload starts the story over, so don't return to one of its examples.
    if (!this.storyExample) this.saveTabState();
  }

  private onEdit(change: Change): void {
    this.detectDraftFromOtherTab();
    this.drafts.record(this.editor.text, change);
    this.saveTabState();
    this.markedErrorLine = 0;
    this.showStatus('');
    this.updateToolbar();
    const { program, running, verdict, example } = this.state();
    const hasPassed = verdict?.ok && !example;
    // None of these is true of the new text, so the sim gets that now, and starts over.
    if (program === 'link' || running || hasPassed) {
      this.engine.stopWork(); // even if the sim rejects the text
      this.tryCommand(() => this.submit());
    }
    if (running) this.showStatus(say('stoppedByEdit'));
    this.markIfOutdated(this.state());
  }

  /** Checks whether another tab has just saved a draft, and remembers that for the status line. */
  private detectDraftFromOtherTab(): boolean {
    const { changedElsewhere } = this.drafts;
    this.hasDraftFromOtherTab ||= changedElsewhere;
    return changedElsewhere;
  }

  private saveTabState(): void {
    saveTabState({ challenge: this.exercise, text: this.editor.text, isTyped: this.drafts.isTyped });
  }

  private showStatus(message: string): void {
    setText(this.status, message || (this.hasDraftFromOtherTab ? say('draftFromOtherTab') : ''));
  }

  /**
   * Updates the toolbar and the warning about unsaved work. It uses aria-disabled because a button that sets `disabled`
   * on itself loses the focus.
   */
  private updateToolbar(): void {
    this.undo.ariaDisabled = String(!this.editor.canUndo);
    this.redo.ariaDisabled = String(!this.editor.canRedo);
    this.startOver.ariaDisabled = String(this.editor.text === example(this.exercise, 'start'));
    this.draftsButton.ariaDisabled = String(this.drafts.isEmpty);
    setText(this.saveWarning, hasUnsavedData() ? say('notSaved') : '');
    // Ask before leaving if typed text would be lost. The handler is set only then, because it keeps some browsers from
    // caching the page for the Back button.
    if (!hasUnsavedData()) window.onbeforeunload = null;
    else if (this.drafts.isTyped) window.onbeforeunload = (event) => event.preventDefault();
  }

  private showDrafts(): void {
    if (this.drafts.isEmpty) return;
    this.hasDraftFromOtherTab = false;
    this.showStatus('');
    showDraftsDialog(requireElement('main'), {
      drafts: this.drafts,
      current: this.editor.text,
      starter: example(this.exercise, 'start'),
      onOpen: (text) => this.replaceProgram(text, say('draftOpened')),
      onDelete: () => this.updateToolbar(),
    });
  }

  private replaceProgram(text: string, message: string, isPiece = false): void {
    if (text === this.editor.text) return;
    this.tabs.open('program');
    this.editor.replace(text, isPiece);
    this.showStatus(message);
  }

  /** Runs a command on the sim, shows any error in the status line, and updates the page. */
  private tryCommand(command: () => void): void {
    try {
      command();
    } catch (error) {
      this.showStatus((error as Error).message);
    }
    this.onSimChanged();
  }

  private download(): void {
    const href = URL.createObjectURL(new Blob([wrapForMaelstrom(this.editor.text)], { type: 'text/javascript' }));
    element('a', { href, download: `${challengeOf(this.exercise)}.js` }).click();
    setTimeout(() => URL.revokeObjectURL(href), 60_000);
  }
}
