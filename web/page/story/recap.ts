// The recap of a story or a scenario, which takes the whole stage.

import { contentChanged, element, newTabLink, requireElement, setHidden, setText } from '../../common/element';
import { createElement } from '../../controls/kit/dom';
import { watchTheme } from '../../screen/environment';
import { richText, withoutMarkup } from './markup';
import type { Action, Recap, Topic } from './narration';
import { say } from './say';
import { StillViewer } from './stills';

const rich = (text: string) => richText(createElement, text);

/** A title with more characters than this gets smaller type. */
const MAX_HEADLINE = 60;

export class RecapView {
  readonly element = element('div', { className: 'recap' });
  private readonly text = element('div', { className: 'recap-text' });
  private viewer: StillViewer | undefined;
  private recap: Recap | undefined;

  constructor(private readonly column: HTMLElement) {
    this.element.dataset.storyRecap = '';
    this.element.addEventListener(
      'toggle',
      ({ target }) => (target as HTMLDetailsElement).open && (target as Element).scrollIntoView({ block: 'nearest' }),
      true,
    );
    addEventListener('resize', () => this.fit());
    watchTheme(() => this.fit());
  }

  show(recap: Recap | undefined): void {
    this.recap = recap;
    requireElement('.page').classList.toggle('in-recap', !!recap);
    if (!recap) return this.element.remove();
    if (!this.element.parentNode) this.column.append(this.element);
    if (contentChanged(this.element, JSON.stringify(recap))) this.render(recap);
    this.fit();
  }

  focus(): void {
    this.element.querySelector('h2')!.focus({ preventScroll: true });
  }

  private render({ eyebrow, title, stills = [], topics, quiz, more = [], links, problem, actions }: Recap): void {
    const heading = element('h2', { tabIndex: -1 }, element('span', { className: 'eyebrow' }, eyebrow), ' ');
    heading.append(...rich(title));
    heading.classList.toggle('long', withoutMarkup(title).length > MAX_HEADLINE);
    const linkLines = links.map(({ label, href }) => element('p', {}, newTabLink(href, label)));
    const folded = (label: string, ...content: HTMLElement[]) =>
      element('details', {}, element('summary', { className: 'textual' }, label), ...content);
    const parts = [heading, ...topics.map(renderTopic)];
    if (quiz) {
      const topic = renderTopic({ heading: say('recap_quiz'), text: quiz.question });
      topic.classList.add('quiz');
      const answer = folded(say('recap_show_answer'), element('p', {}, ...rich(quiz.answer)));
      answer.addEventListener('toggle', () =>
        setText(answer.firstElementChild!, say(answer.open ? 'recap_hide_answer' : 'recap_show_answer')),
      );
      topic.lastElementChild!.append(answer);
      parts.push(topic);
    }
    const further = folded(say('recap_more'), ...more.map(renderTopic), ...linkLines);
    // These topics need the whole width, so they take the picture's place.
    further.addEventListener('toggle', () =>
      further.open && this.viewer ? setHidden(this.viewer.element, true) : this.fit(),
    );
    parts.push(...(more.length ? [further] : linkLines));
    const nextUp = element('div', { className: 'next-up' });
    if (problem) nextUp.append(element('p', {}, element('b', {}, say('recap_up_next')), ' ', ...rich(problem)));
    nextUp.append(element('div', { className: 'actions' }, ...actions.map(renderAction)));
    this.text.replaceChildren(...parts);
    this.viewer = stills.length ? new StillViewer(stills) : undefined;
    this.element.replaceChildren(this.text, this.viewer?.element ?? '', nextUp);
  }

  /** Keeps the text in view, first with smaller type and then by leaving out the pictures, as it does illegible ones. */
  private fit(): void {
    const { viewer, text } = this;
    if (!this.recap) return;
    const overflows = () => text.scrollHeight > text.clientHeight + 1;
    const fitType = () => {
      text.classList.remove('tight');
      text.classList.toggle('tight', overflows());
    };
    // Text that the reader has unfolded is expected to scroll.
    if (!text.querySelector('[open]')) {
      if (viewer) setHidden(viewer.element, false);
      fitType();
      if (viewer && (!viewer.isLegible() || overflows())) {
        setHidden(viewer.element, true);
        fitType();
      }
    }
    setTimeout(() => viewer?.draw());
  }
}

const renderTopic = ({ heading, text }: Topic): HTMLElement =>
  element(
    'div',
    { className: 'topic' },
    element('h3', {}, heading),
    element('div', {}, ...text.split('\n').map((line) => element('p', {}, ...rich(line)))),
  );

const renderAction = ({ label, kind, href, run }: Action): HTMLElement =>
  href
    ? element('a', { href, className: kind }, label)
    : element('button', { type: 'button', className: kind, onclick: () => run?.() }, label);
