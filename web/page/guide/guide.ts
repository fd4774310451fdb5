// A guide takes the place of the story. Each of its steps has an action and a condition that ends it, and some ask for a
// prediction first. The steps come from an author's file.

import { equals, isSatisfied, read } from './conditions';
import { element } from '../../common/element';
import { LIVE } from '../../common/live';
import { commandsOf } from '../../common/read-engine';
import type { Engine } from '../../module/engine';
import { fill, formatNumber } from '../../common/fill.mjs';
import { isCloseEnough, parseNumber } from './guess';
import { readGuide, type GuideFile, type Word } from './guide-file';
import { stepMigrator } from './migrate';
import type { Prediction, Step } from './step';
import { addStyles } from '../styles';
import { createTable } from '../../reader/history';
import type { Entry, MicroSim, OwnGuide } from '../../microsim';
import { showNotice } from '../notice';
import english from './guide.texts.json';
import { reportScore, restoreProgress, saveProgress } from './progress';
import type { Column } from '../story/column';
import { onlyBold, richText } from '../story/markup';
import { createElement } from '../../controls/kit/dom';
import type { Action, Narration, Narrator } from '../story/narration';
import { twinSuffix } from '../../common/twins';
import { locale, createTranslator } from '../../common/words';

// Few pages are scored, so the scorer loads with the guide.
export { createScorer } from '../story/score';

/** The content of guide.css, inserted by the bundler. */
declare const GUIDE_CSS: string;

const say = createTranslator('page', english);

/** A prediction and the actual outcome. */
interface Answer {
  question: string;
  guess: string;
  happened: string;
  right: boolean;
}

/** The learner's progress through the guide. */
interface Progress {
  /** The index of the current step. */
  at: number;
  /** Whether the step's outcome is showing. */
  done: boolean;
  /** The commands that were already in the sim's history when the step began. A reset of the sim empties this list. */
  before: Entry[];
  /** The predictions made so far, by step index. */
  answers: Record<number, Answer>;
}

/** How many warnings a notice shows. More would cover the scene. The console gets all of them. */
const MAX_WARNINGS = 2;

/** Opens the author's guide once it arrives. If it is invalid, shows a notice that says why and returns undefined. */
export async function openGuide(
  sim: MicroSim,
  engine: Engine,
  column: Column,
  ownGuide: Promise<OwnGuide>,
  onClose: () => void,
): Promise<Narrator | undefined> {
  addStyles(GUIDE_CSS);
  const noticeText = element('p', {}, say('guide_waits', { tag: '<micro-sim guide="…">' }));
  const notice = element('div', { className: 'notice' }, element('div', {}, noticeText));
  document.querySelector('.notices')!.append(notice);
  const guideMessage = await ownGuide;
  const warnings: string[] = [];
  let content: GuideFile;
  try {
    content = readGuide(guideMessage, sim, (warning) => warnings.push(warning), stepMigrator(engine, sim.id));
  } catch (error) {
    noticeText.lang = 'en'; // messages for authors are always in English
    console.error((noticeText.textContent = (error as Error).message));
    return undefined;
  }
  notice.remove();
  for (const [, id] of content.steps.flatMap(({ play }) => play)) engine.askFor(`${id}`);
  for (const warning of warnings) console.warn(warning);
  if (warnings.length) showNotice(warnings.slice(0, MAX_WARNINGS).map((each) => element('span', { lang: 'en' }, each)));
  const bookmarkKey = `${sim.id} ${guideMessage.file}${twinSuffix(sim.id)}`;
  return new Guide(sim, engine, column, content, bookmarkKey, onClose);
}

/** Looks up the guide's interface text, preferring the author's version. */
type SayWord = (word: Word, values?: Record<string, number>) => string;

/** A running guide. It starts at the first step, or where it was before a reload. */
class Guide implements Narrator {
  private readonly steps: Step[];
  private readonly lang: string | undefined;
  private readonly sayWord: SayWord;
  private progress: Progress = { at: 0, done: false, before: [], answers: {} };
  /** What the card shows below its sentence. It is kept, because it holds the user's prediction. */
  private detail: HTMLElement | undefined;
  /** Says why the step's button did nothing. */
  private readonly status = element('p', { className: 'guide-status', ...LIVE });
  /** Whether "Do it for me" has been pressed in this step. */
  private hasTried = false;
  /** Whether "Do it for me" has failed or been pressed again. A step that worked in an earlier release may never end. */
  private seemsStuck = false;
  private isClosed = false;

  constructor(
    private readonly sim: MicroSim,
    private readonly engine: Engine,
    private readonly column: Column,
    { steps, lang, words }: GuideFile,
    bookmarkKey: string,
    private readonly onClose: () => void,
  ) {
    this.steps = steps;
    this.lang = lang;
    this.sayWord = (word, values) =>
      words?.[word] ? fill(words[word], values, locale()) : say(`guide_${word}`, values);
    // The author may have shortened the guide since the progress was saved.
    const saved = restoreProgress<Progress>(bookmarkKey, engine, ({ at }) => at <= steps.length);
    if (saved) {
      this.progress = saved;
      engine.resume();
    }
    addEventListener('pagehide', () => this.isClosed || saveProgress(bookmarkKey, engine, this.progress));
    addEventListener('resize', () => this.reserveRoom());
    setTimeout(() => this.reserveRoom()); // once the card has the guide's styles
  }

  narrate(): Narration | undefined {
    if (this.isClosed) return undefined;
    this.checkStep();
    const { at, done, answers } = this.progress;
    const step = this.steps[at];
    this.detail ??= !step
      ? this.renderSummary()
      : done
        ? renderComparison(answers[at], this.sayWord)
        : element('div', {}, renderTask(step), this.status);
    return { ...this.describe(at, done), detail: this.detail };
  }

  private describe(at: number, done: boolean): Narration {
    const { steps, sayWord } = this;
    const step = steps[at];
    const next = { label: sayWord(at + 1 < steps.length ? 'next' : 'finish'), run: () => this.beginStep(at + 1) };
    const doIt = { label: sayWord('doIt'), run: () => this.runStepCommands(step!) };
    const close = { label: sayWord('close'), run: () => this.close() };
    const stepAction = done ? next : doIt;
    const actions: Action[] = [{ ...(step ? stepAction : close), kind: 'primary' }];
    if (step && !done && (step.isOutdated || this.seemsStuck))
      actions.push({ label: sayWord('skip'), kind: 'key', run: () => this.skipStep(step) });
    return {
      kind: 'guide',
      eyebrow: sayWord('title'),
      title: step ? sayWord('step', { step: at + 1, steps: steps.length }) : sayWord('end'),
      sentence: onlyBold(step?.[done ? 'then' : 'text'] ?? sayWord('farewell')),
      actions,
      ...(step && { dismiss: close }),
      lang: this.lang,
      isAnnounced: true,
    };
  }

  private reserveRoom(): void {
    const placeholder = { question: '', guess: '0', happened: '0', right: true };
    this.column.reserveRoomFor(
      this.steps.flatMap((step, at) => [
        { ...this.describe(at, false), detail: renderTask(step, 'sample') },
        { ...this.describe(at, true), detail: renderComparison(step.predict && placeholder, this.sayWord) },
      ]),
    );
  }

  private beginStep(at: number): void {
    this.progress = { ...this.progress, at, done: false, before: commandsOf(this.engine) };
    this.detail = undefined;
    this.status.textContent = '';
    this.hasTried = false;
    this.seemsStuck = false;
    this.column.refresh();
  }

  private close(): void {
    this.isClosed = true;
    document.documentElement.classList.remove('guided');
    this.onClose();
    this.column.refresh();
  }

  private runStepCommands({ play, until }: Step): void {
    if (this.progress.done) return;
    if (this.hasTried) this.offerSkip();
    this.hasTried = true;
    if (this.hasRunCommands(play)) {
      this.sim.resume();
      this.status.textContent = this.sayWord('doneAlready');
      this.explainWait(until);
      return;
    }
    try {
      for (const command of play) {
        if (command[0] === 'press') this.sim.press(command[1]);
        else if (command[0] === 'set') this.sim.set(command[1], command[2]);
        else this.sim.advance(command[1]);
      }
    } catch (error) {
      this.status.textContent = (error as Error).message;
      this.offerSkip();
    }
  }

  private offerSkip(): void {
    this.seemsStuck = true;
    this.column.refresh();
  }

  private skipStep(step: Step): void {
    if (this.progress.done) return;
    this.explainWait(step.until);
    this.endStep(step, this.sim.state());
    this.column.refresh();
  }

  /** Tells the author which conditions keep the step from ending. */
  private explainWait(until: Step['until']): void {
    const state = this.sim.state();
    for (const condition of until.filter((each) => !isSatisfied(state, each))) {
      const value = JSON.stringify(read(state, condition))?.replace(/^(.{60}).+/, '$1…') ?? 'missing';
      const message = `Step ${this.progress.at + 1} of the guide is waiting for ${JSON.stringify(condition)}, but the value is ${value}.`;
      console.warn(message);
      // Other conditions were checked when the guide opened, but the first state doesn't show what can become null.
      if (`${condition.is}` === 'null') showNotice([element('span', { lang: 'en' }, message)]);
    }
  }

  /** Whether the step's commands have already run, perhaps by hand, so that "Do it for me" doesn't repeat them. */
  private hasRunCommands(play: Step['play']): boolean {
    return play.some(appearsInHistory) && !this.pendingCommands(play).length;
  }

  /** The commands since the step began, or since the last reset during it. */
  private commandsInStep(): Entry[] {
    const now = commandsOf(this.engine);
    // If the history no longer starts with `before`, the sim was reset. Record that now, because the user could later
    // repeat the same commands at the same times, which would hide the reset.
    if (!this.progress.before.every(({ id, at }, i) => now[i]?.id === id && now[i].at === at))
      this.progress.before = [];
    return now.slice(this.progress.before.length);
  }

  /** The commands in `play` that the user still has to issue. */
  private pendingCommands(play: Step['play']): Step['play'] {
    const controls = this.sim.controls();
    const stepCommands = this.commandsInStep();
    const valuesSet = new Set(stepCommands.map(({ id, value }) => `${id}=${value}`));
    const lastChanges = new Map(play.map(([, id], i) => [id, i]));
    const unmatchedPresses = new Map<unknown, number>();
    for (const { id } of stepCommands) unmatchedPresses.set(id, (unmatchedPresses.get(id) ?? 0) + 1);
    return play.filter((command, i) => {
      if (!appearsInHistory(command)) return false;
      const [verb, control, value] = command;
      if (verb === 'set') {
        // If the step sets a control more than once, an earlier value counts as done once it has been set, even though
        // the control has changed since.
        const isDone = lastChanges.get(control) !== i && valuesSet.has(`${control}=${value}`);
        return !isDone && controls.find(({ id }) => id === control)?.value !== value;
      }
      const unmatched = unmatchedPresses.get(control) ?? 0;
      unmatchedPresses.set(control, unmatched - 1);
      return unmatched <= 0;
    });
  }

  private checkStep(): void {
    const { at, done } = this.progress;
    const step = this.steps[at];
    if (!step || done) return;
    this.commandsInStep(); // notices a reset
    const state = this.sim.state();
    if (step.until.every((condition) => isSatisfied(state, condition))) this.endStep(step, state);
  }

  private endStep(step: Step, state: object): void {
    const { at, answers } = this.progress;
    if (step.predict) answers[at] = this.gradePrediction(step.predict, state);
    this.progress.done = true;
    this.detail = undefined;
    reportScore(this.sim.id, {
      step: at + 1,
      steps: this.steps.length,
      right: Object.values(answers).filter(({ right }) => right).length,
      predictions: this.steps.filter(({ predict }) => predict).length,
    });
  }

  private gradePrediction({ question, answers, outcome }: Prediction, state: object): Answer {
    const value = read(state, outcome);
    const number = Math.round(Number(value) * 100) / 100;
    // A skipped step may have no outcome.
    const asNumber = Number.isNaN(number) ? '–' : formatNumber(number, locale());
    const happened = answers?.find(({ is }) => equals(value, is))?.label ?? asNumber;
    const given = this.detail?.querySelector<HTMLInputElement>('#guess, :checked')?.value.trim();
    if (!given) return { question, guess: '–', happened, right: false };
    const chosen = answers?.[Number(given)];
    return {
      question,
      guess: chosen?.label ?? given,
      happened,
      right: chosen ? equals(value, chosen.is) : isCloseEnough(parseNumber(given, locale()), number),
    };
  }

  private renderSummary(): HTMLElement {
    const rows = Object.values(this.progress.answers).map(({ question, guess, happened }) =>
      element('tr', {}, ...[question, guess, happened].map((text) => element('td', {}, text))),
    );
    const columns = [this.sayWord('question'), this.sayWord('guess'), this.sayWord('happened')];
    return rows.length ? createTable('', columns, element('tbody', {}, ...rows)) : element('div');
  }
}

/** Whether a command shows up in the history. Advancing time and resetting don't. */
const appearsInHistory = ([verb, id]: Step['play'][number]): boolean => verb !== 'advance' && id !== 'reset';

/** A step's prediction and its instruction. `name` identifies the prediction's input. */
const renderTask = (step: Step, name = 'guess'): HTMLElement =>
  element(
    'div',
    {},
    step.predict ? predictionField(step.predict, name) : '',
    element('p', {}, ...richText(createElement, onlyBold(step.do))),
  );

function predictionField({ question, answers }: Prediction, name: string): HTMLElement {
  if (!answers) {
    // type="number" would parse by the browser's locale instead of the page's.
    const input = element('input', {
      type: 'text',
      inputMode: 'decimal',
      autocomplete: 'off',
      maxLength: 16,
      id: name,
    });
    return element('p', { className: 'guess' }, element('label', { htmlFor: input.id }, question), input);
  }
  const choices = answers.map(({ label }, i) =>
    element('label', {}, element('input', { type: 'radio', name, value: `${i}` }), label),
  );
  return element('fieldset', { className: 'guess' }, element('legend', {}, question), element('div', {}, ...choices));
}

const renderComparison = (answer: Answer | undefined, sayWord: SayWord): HTMLElement =>
  answer
    ? element(
        'dl',
        { className: 'outcome' },
        element('dt', {}, sayWord('guess')),
        element('dd', { className: answer.right ? 'good' : '' }, answer.guess),
        element('dt', {}, sayWord('happened')),
        element('dd', {}, answer.happened),
      )
    : element('div');
