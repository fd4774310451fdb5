// Renders a Narration: one step at a time. The HTML already contains the first (shell-html/first-screen.html).

import { contentChanged, element, requireElement, setHidden, setText } from '../../common/element';
import { announceIn, LIVE } from '../../common/live';
import { createElement, syncChildren } from '../../controls/kit/dom';
import { focusHeading } from '../../controls/kit/heading-focus';
import type { Popups } from '../../controls/overlays/popups';
import { say as sayControlText } from '../../controls/say';
import { glossaryTerms } from '../help/terms';
import { announcement } from './announcement';
import { HintList } from './hint-list';
import { richText, sentenceMarkup } from './markup';
import { isResult, isSameStep, type Action, type Narration } from './narration';
import { RecapView } from './recap';
import { Rules } from './rules';
import { say } from './say';
import { markAsStoryAction } from './story-action';
import { Stops } from './stops';
import { SuggestionList } from './suggestions';

/** How long a puzzle's buttons ignore the pointer after they appear, so that a double tap on Next can't land on one. */
const SETTLE_MS = 450;
/** How long a browser may take to tell a screen reader that the focus has moved. */
const AFTER_FOCUS_MS = 400;

/** The room that a button needs for its label, in ems per character. It allows for the padding and the arrow. */
const EMS_PER_CHARACTER = 0.66;
/** No shorter label counts, so that a narrow button has the short label for every step, not just for some. */
const TYPICAL_LABEL_LENGTH = 25;

export class Column {
  private readonly element = requireElement('.story');
  private readonly card = requireElement('.card');
  private readonly words = requireElement('.words');
  private readonly sentence = requireElement('#sentence');
  private readonly buttons = requireElement('.card .actions');
  private readonly why = element('details', { className: 'why', hidden: true });
  private readonly history = element('div', { className: 'history' });
  private readonly dismiss = element('button', { type: 'button', className: 'round dismiss', hidden: true }, '×');
  private readonly liveRegion = element('p', { id: 'narration', className: 'unseen', ...LIVE });
  private readonly stops = new Stops();
  // A figure never needs these, so addPartsFor() builds them on first use.
  private hints?: HintList;
  private rules?: Rules;
  private suggestions?: SuggestionList;
  private recap?: RecapView;
  private narration: Narration | undefined;
  private hasNewSentence = false;
  private owesOpening = true;
  private needsFit = false;
  private readonly waitingNews: string[] = [];
  private hadFocus = false;
  private needsFocus = false;
  private nounColor = '';

  /**
   * `refresh` renders the page again. A narrator calls it when something other than the sim has changed.
   * `spotlight` highlights the objects of a colored noun.
   */
  constructor(
    popups: Popups,
    readonly refresh: () => void,
    private readonly spotlight: (color: string) => void,
  ) {
    this.buttons.before(this.why, this.history);
    this.card.append(this.dismiss);
    this.card.tabIndex = -1;
    // Right after the column, its text would be read a second time.
    requireElement('.layout').append(this.liveRegion);
    this.history.addEventListener('click', ({ target }) =>
      this.narration?.history?.[[...this.history.children].indexOf((target as Element).closest('button')!)]?.run?.(),
    );
    for (const type of ['pointerover', 'focusin'])
      addEventListener(type, ({ target }) => this.pointAt((target as Element).closest?.<HTMLElement>('[data-noun]')));
    document.documentElement.addEventListener('mouseleave', () => this.pointAt(null));
    popups.attachDefinitions(this.element, (term) => this.define(term));
    // A button keeps its element from one screen to the next, so a double click or a held key would skip a screen.
    this.buttons.addEventListener(
      'keydown',
      (event) => event.repeat && event.key === 'Enter' && event.preventDefault(),
    );
    this.buttons.addEventListener('click', ({ target, detail }) => {
      if (detail > 1) return;
      const wasNext = isResult(this.narration);
      const isHint = (target as Element).matches('.key'); // after the press, Try Again has become Hint
      this.press([...this.buttons.children].indexOf((target as Element).closest('button')!));
      if (isHint) this.hints?.reveal();
      if (!detail || !wasNext) return;
      this.buttons.classList.add('settling');
      setTimeout(() => this.buttons.classList.remove('settling'), SETTLE_MS);
    });
    this.dismiss.addEventListener('click', () => {
      this.narration?.dismiss?.run();
      this.focusCard();
    });
    // The reason may lie over the scene, so it closes as a popover does.
    addEventListener('pointerdown', ({ target }) => (target as Element).closest?.('.stage') && (this.why.open = false));
    this.why.addEventListener('keydown', ({ key }) => key === 'Escape' && (this.why.open = false));
    for (const part of [this.why, this.words]) part.addEventListener('toggle', () => this.fit(), true);
    addEventListener('resize', () => this.fit());
    addEventListener('keyup', ({ key }) => key === 'Tab' && setTimeout(() => this.announceOpening(), AFTER_FOCUS_MS));
  }

  /** Presses the card's button with this index. */
  press(index: number): void {
    this.narration?.actions[index]?.run?.();
  }

  /** Whether the sim's own story is on screen or one press away, rather than a guide, a scenario or a status line. */
  showsStory(): boolean {
    return !!this.narration?.stops;
  }

  /** Makes the card tall enough for each of these narrations, so that nothing moves from one to the next. */
  reserveRoomFor(samples: Narration[]): void {
    const probes = samples.map((sample) =>
      element(
        'div',
        { className: 'words probe' },
        element('p', {}, ...sentenceMarkup(createElement, sample)),
        sample.detail ?? '',
      ),
    );
    this.words.classList.remove('tight');
    this.words.append(...probes);
    this.element.style.setProperty('--room', `${Math.max(...probes.map(({ offsetHeight }) => offsetHeight)) + 1}px`);
    for (const probe of probes) probe.remove();
    this.fit();
  }

  show(narration: Narration): void {
    const before = this.narration;
    this.narration = narration;
    const { kind, state, title, eyebrow, recap, detail, dismiss, lang } = narration;
    this.hadFocus = this.element.contains(document.activeElement);
    this.needsFocus = !!before && document.hasFocus() && this.outdatesFocus(narration, before);
    this.addPartsFor(narration);
    this.stops.show(narration.stops ?? []);
    this.rules?.show(narration.isPuzzle && narration.note ? narration.sentence : '');
    this.hints?.show(narration.hints);
    this.suggestions?.show(narration.suggestions);
    // Whether an action can run is part of the content.
    const content = JSON.stringify(narration, (_, value) => (typeof value === 'function' ? true : value));
    if (!contentChanged(this.element, content) && detail === before?.detail) return;

    this.element.dataset.kind = kind;
    this.element.classList.toggle('in-puzzle', !!narration.isPuzzle);
    this.element.ariaLabel = say(kind === 'status' ? 'early_simulation' : 'early_story');
    if (state) this.element.dataset.state = state;
    else delete this.element.dataset.state;
    if (lang) this.element.lang = lang;
    else this.element.removeAttribute('lang');
    this.card.dir = kind === 'guide' ? 'auto' : '';
    const where = requireElement('.where');
    for (const part of [this.element, where]) part.classList.remove('pending');
    setText(where, kind === 'status' ? '' : title);
    // Without the space, Chromium runs the two together for a screen reader.
    setText(this.card.querySelector('.eyebrow')!, eyebrow && `${eyebrow}\u00a0`);
    setText(this.card.querySelector('.title')!, title);
    // The heading takes the focus from a button that has gone. It shouldn't then repeat the page's title.
    this.card.querySelector('.title')!.ariaHidden = kind === 'status' ? 'true' : null;
    this.showSentence(narration, before);
    if (detail !== before?.detail) {
      before?.detail?.remove();
      if (detail) this.sentence.after(detail);
    }
    this.showWhy(narration.why);
    this.showActions(narration.actions);
    this.showHistory(narration.history ?? []);
    setHidden(this.dismiss, !dismiss);
    this.dismiss.ariaLabel = dismiss?.label ?? null;
    this.recap?.show(recap);
    // While the page is loading, leave the layout that fitting needs to the next frame.
    if (before) this.needsFit = true;
    else requestAnimationFrame(() => this.fit());
  }

  /** Completes show(). It forces a layout, so call it after the rest of the page has been updated. */
  finishShowing(): void {
    if (this.needsFit) this.fit();
    const focused = document.activeElement!;
    const hasLostFocus =
      this.hadFocus && !(this.element.contains(focused) && focused.checkVisibility({ visibilityProperty: true }));
    if (this.needsFocus || hasLostFocus) this.focusCard();
    this.needsFocus = this.hadFocus = false;
  }

  /** Whether a new step begins, or the focused button is about to turn into another one. */
  private outdatesFocus(narration: Narration, before: Narration): boolean {
    const focused = document.activeElement!;
    if (narration.recap) return !before.recap;
    if (narration.kind !== 'status' && !isSameStep(narration, before))
      return !!focused.closest('.story, .stops, .route, .views, .targets');
    const index = [...this.buttons.children].indexOf(focused);
    return narration.actions[index]?.label !== before.actions[index]?.label;
  }

  private addPartsFor({ isPuzzle, hints, suggestions, recap }: Narration): void {
    if ((isPuzzle || hints) && !this.hints) {
      this.rules = new Rules(this.element);
      this.hints = new HintList(this.element);
      this.words.append(this.rules.opener, this.rules.element, this.hints.element);
      this.buttons.before(this.hints.opener);
    }
    if (suggestions && !this.suggestions) {
      this.suggestions = new SuggestionList();
      this.dismiss.before(this.suggestions.element);
    }
    if (recap) this.recap ??= new RecapView(this.element);
  }

  private showSentence(narration: Narration, before: Narration | undefined): void {
    const { state, verdict, stars, sentence, question, note, latest, budget } = narration;
    const news = before && announcement(narration, before);
    if (news) this.owesOpening = false;
    if (!narration.isAnnounced) this.liveRegion.replaceChildren();
    else if (news) this.announce(news);
    const content = JSON.stringify([state, verdict, stars, sentence, question, note, latest, budget]);
    if (!contentChanged(this.sentence, content)) return;
    this.sentence.replaceChildren(...sentenceMarkup(createElement, narration));
    this.hasNewSentence = true;
    this.pointAt(null);
  }

  /** Tab skips the first task or question, and a sim in a book mustn't speak before the reader gets to it. */
  private announceOpening(): void {
    if (this.owesOpening && this.narration) this.announce(announcement(this.narration));
    this.owesOpening = false;
  }

  /** If the focus is about to move to the heading, the news waits, so that it is spoken second and isn't cut off. */
  private announce(news: string): void {
    if (this.waitingNews.push(news) > 1) return;
    const speak = () => announceIn(this.liveRegion, this.waitingNews.splice(0).join(' '));
    if (this.needsFocus) setTimeout(speak, AFTER_FOCUS_MS);
    else speak();
  }

  private pointAt(noun: HTMLElement | null | undefined): void {
    const color = noun?.dataset.noun ?? '';
    if (color !== this.nounColor) this.spotlight(color);
    this.nounColor = color;
  }

  private showWhy(why: Narration['why']): void {
    setHidden(this.why, !why);
    if (!contentChanged(this.why, why?.answer ?? '') || !why) return;
    this.why.open = false;
    // A small layout has no room for the question beside the tools, so there it heads the answer.
    this.why.replaceChildren(
      element(
        'summary',
        { className: 'textual' },
        element('span', { className: 'long' }, why.question),
        element('span', { className: 'short' }, say('story_why')),
      ),
      element('p', {}, element('b', {}, why.question), ...richText(createElement, why.answer)),
    );
  }

  private showHistory(tools: Action[]): void {
    syncChildren(
      this.history,
      tools,
      () => element('button', { type: 'button', className: 'quiet' }, element('span')),
      (button, { label, run }) => {
        setText(button.firstElementChild!, label);
        button.title = button.ariaLabel = label;
        button.ariaDisabled = run ? null : 'true';
      },
    );
  }

  private showActions(actions: Action[]): void {
    syncChildren(
      this.buttons,
      actions,
      () => element('button', { type: 'button' }),
      (button, { label, kind, isMove, isRetry, run }, i) => {
        button.className = isRetry ? `${kind} retry` : kind;
        button.ariaDisabled = run ? null : 'true';
        markAsStoryAction(button, !!run && !isMove, i);
        setText(button, label);
      },
    );
  }

  private fit(): void {
    const { words, card } = this;
    const overflows = () => words.scrollHeight > words.clientHeight + 2;
    // Open hints and rules float, so measuring would leave them out.
    if (!words.querySelector(':popover-open')) {
      const fitType = () => {
        words.classList.remove('tight');
        words.classList.toggle('tight', overflows());
      };
      card.classList.remove('crowded', 'folded');
      fitType();
      if (card.classList.toggle('crowded', this.rules?.element.hidden === false && overflows())) fitType();
      if (card.classList.toggle('folded', this.hints?.element.hidden === false && overflows())) fitType();
    }
    if (this.hasNewSentence) words.scrollTop = 0;
    const hasOpenHints = this.narration?.hints?.shown.length && !card.classList.contains('folded');
    if (this.needsFit && hasOpenHints) words.scrollTop = words.scrollHeight;
    this.hasNewSentence = this.needsFit = false;
    this.fitGoal();
    this.fitTitle();
    this.fitLabel();
    this.markHintButton();
    // Words that overflow even so, as a translation may, can be scrolled by keyboard.
    if (overflows()) words.tabIndex = 0;
    else words.removeAttribute('tabindex');
  }

  /** A bare figure has its goal in a row of fixed height (bare.css), and the last words may be a condition. */
  private fitGoal(): void {
    const goal = document.querySelector('.bare .question');
    if (!goal) return;
    const { style } = requireElement('.layout');
    style.removeProperty('--long-goal');
    if (goal.scrollHeight > goal.clientHeight + 2) style.setProperty('--long-goal', `${goal.scrollHeight}px`);
  }

  private fitTitle(): void {
    const title = this.card.querySelector('h2')!;
    title.classList.remove('long');
    title.classList.toggle('long', title.scrollWidth > title.clientWidth);
  }

  private fitLabel(): void {
    const { label = '', shortLabel } = this.narration?.actions[0] ?? {};
    if (!shortLabel) return;
    const button = this.buttons.firstElementChild!;
    const ems = button.clientWidth / parseFloat(getComputedStyle(button).fontSize);
    setText(button, ems < EMS_PER_CHARACTER * Math.max(label.length, TYPICAL_LABEL_LENGTH) ? shortLabel : label);
  }

  /** Folded hints have their own button for the next one, which then stands in for the story's button. */
  private markHintButton(): void {
    if (!this.hints) return;
    const key = this.buttons.querySelector<HTMLElement>('.key:not([aria-disabled])');
    const isFolded = this.hints.opener.checkVisibility();
    markAsStoryAction(this.hints.another, !!key && isFolded);
    if (key) markAsStoryAction(key, !isFolded, [...this.buttons.children].indexOf(key));
  }

  private focusCard(): void {
    if (this.narration?.recap) this.recap?.focus();
    else focusHeading();
  }

  private define(term: string): string {
    const definitions = Object.entries(this.narration?.definitions ?? {});
    const [, means = ''] = definitions.find(([name]) => name.toLowerCase() === term.toLowerCase()) ?? [];
    const { english = '' } = glossaryTerms().find((each) => each.means === means) ?? {};
    return english ? sayControlText('term_english', { term, english, means }) : means;
  }
}
