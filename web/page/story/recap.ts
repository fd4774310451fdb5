// The recap of a story or a scenario, which takes the whole stage.

import { contentChanged, element, requireElement } from '../../common/element';
import { createElement } from '../../controls/dom';
import { isDark } from '../screen/environment';
import { richText, withoutMarkup } from './markup';
import type { Action, Recap, Still, Topic } from './narration';
import { say } from './say';

const rich = (text: string) => richText(createElement, text);

/** A title with more characters than this gets smaller type. */
const MAX_HEADLINE = 60;
/** The sizes that a scene is composed at before it is shrunk to a still. */
const [WIDE_SCENE, NARROW_SCENE] = [
  { width: 640, height: 360 },
  { width: 390, height: 410 },
];

export class RecapView {
  readonly element = element('div', { className: 'recap', role: 'group', tabIndex: -1 });
  private recap: Recap | undefined;

  constructor(private readonly column: HTMLElement) {
    this.element.dataset.storyRecap = '';
    this.element.setAttribute('aria-labelledby', 'recap-title');
    this.element.addEventListener(
      'toggle',
      ({ target }) => (target as HTMLDetailsElement).open && (target as Element).scrollIntoView({ block: 'nearest' }),
      true,
    );
    const redraw = () => this.drawStills();
    addEventListener('resize', redraw);
    matchMedia('(prefers-color-scheme: dark)').addEventListener('change', redraw);
    new MutationObserver(redraw).observe(document.documentElement, { attributeFilter: ['data-theme'] });
  }

  show(recap: Recap | undefined): void {
    this.recap = recap;
    requireElement('.page').classList.toggle('in-recap', !!recap);
    if (!recap) return this.element.remove();
    if (!this.element.parentNode) this.column.append(this.element);
    if (contentChanged(this.element, JSON.stringify(recap))) this.render(recap);
    this.drawStills();
  }

  private render({ eyebrow, title, stills = [], topics, quiz, more = [], links, problem, actions }: Recap): void {
    const heading = element('h2', { id: 'recap-title' }, element('span', { className: 'eyebrow' }, eyebrow), ' ');
    heading.append(...rich(title));
    heading.classList.toggle('long', withoutMarkup(title).length > MAX_HEADLINE);
    const linkLines = links.map(({ label, href }) =>
      element('p', {}, element('a', { href, target: '_blank', rel: 'noopener' }, label)),
    );
    const folded = (label: string, ...content: HTMLElement[]) =>
      element('details', {}, element('summary', { className: 'textual' }, label), ...content);
    const parts = [heading, ...topics.map(renderTopic)];
    if (stills.length) parts.splice(1, 0, element('div', { className: 'stills' }, ...stills.map(renderStill)));
    if (quiz) {
      const topic = renderTopic({ heading: say('recap_quiz'), text: quiz.question });
      topic.classList.add('quiz');
      topic.lastElementChild!.append(folded(say('recap_show_answer'), element('p', {}, ...rich(quiz.answer))));
      parts.push(topic);
    }
    parts.push(...(more.length ? [folded(say('recap_more'), ...more.map(renderTopic), ...linkLines)] : linkLines));
    const nextUp = element('div', { className: 'next-up' }, problem ? element('p', {}, ...rich(problem)) : '');
    nextUp.append(element('div', { className: 'actions' }, ...actions.map(renderAction)));
    this.element.replaceChildren(...parts, nextUp);
  }

  /** Each still plays a task's solution, so they are drawn one at a time, and only when their look has changed. */
  private drawStills(): void {
    if (!this.recap) return;
    this.element.querySelectorAll('canvas').forEach((canvas, i) =>
      setTimeout(() => {
        const { clientWidth, clientHeight } = canvas;
        const { width, height } = clientWidth > 1.2 * clientHeight ? WIDE_SCENE : NARROW_SCENE;
        const pixelRatio = Math.ceil((devicePixelRatio * clientWidth) / width);
        if (!clientWidth || !contentChanged(canvas, `${width} ${pixelRatio} ${isDark()}`)) return;
        const picture = this.recap?.stills?.[i]?.draw(width, height, pixelRatio, isDark());
        if (!picture) return;
        Object.assign(canvas, { width: picture.width, height: picture.height });
        canvas.getContext('2d')!.putImageData(new ImageData(picture.data, picture.width, picture.height), 0, 0);
      }),
    );
  }
}

const renderTopic = ({ heading, text }: Topic): HTMLElement =>
  element(
    'div',
    { className: 'topic' },
    element('h3', {}, heading),
    element('div', {}, ...text.split('\n').map((line) => element('p', {}, ...rich(line)))),
  );

const renderStill = ({ caption }: Still): HTMLElement =>
  element(
    'figure',
    {},
    element('div', {}, element('canvas', { ariaHidden: 'true' })),
    element('figcaption', {}, withoutMarkup(caption)),
  );

const renderAction = ({ label, kind, href, run }: Action): HTMLElement =>
  href
    ? element('a', { href, className: kind }, label)
    : element('button', { type: 'button', className: kind, onclick: () => run?.() }, label);
