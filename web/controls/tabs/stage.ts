// The stage's tabs: Scene, Messages and Experiments. They swap in place. The sim tracks which one is open, through the
// controls 'diagram' and 'explore'.

import { closeButton, element, requireElement, setHidden, setText } from '../../common/element';
import type { Control } from '../../microsim';
import { Pane, type Engine, type Page, type QuestionState } from '../../module/engine';
import type { Screen } from '../../screen/screen';
import { createChart } from './chart';
import { Experiments } from './experiments';
import { InFlightList } from './in-flight';
import { say } from '../say';
import type { Actions } from '../kit/widgets';

const TABS = ['scene', 'messages', 'experiments'] as const;
type Tab = (typeof TABS)[number];

export class Stage {
  readonly experiments: Experiments;
  private readonly element = requireElement('.stage');
  readonly tabList = element('div', { className: 'tabs', role: 'tablist', ariaLabel: say('views') });
  private readonly tabs = Object.fromEntries(TABS.map((tab) => [tab, this.createTab(tab)])) as Record<Tab, HTMLElement>;
  /** Says that the sim has paused itself. */
  private readonly pauseNote = element('p', { className: 'waits' });
  private readonly messages = element('div', { id: 'messages', hidden: true });
  private readonly inFlight: InFlightList;
  private openTab: Tab = 'scene';

  constructor(
    private readonly engine: Engine,
    private readonly screen: Screen,
    private readonly actions: Actions,
  ) {
    this.experiments = new Experiments(engine, screen, actions);
    this.inFlight = new InFlightList(engine, actions, () => this.tabs.messages);
    this.messages.append(this.inFlight.element);
    requireElement('.foot').append(this.pauseNote);
    // The way back to the scene when the tabs are folded away.
    const back = closeButton(say('back_to_scene'), () => {
      this.open('scene');
      [this.tabs.scene, ...document.querySelectorAll<HTMLElement>('.more-opener, .specified .dots')]
        .find((each) => each.checkVisibility())
        ?.focus();
    });
    back.classList.add('back');
    requireElement('.strip').append(back);
    this.element.append(this.messages, this.experiments.element);
    for (const tab of TABS) {
      const panel = requireElement(`#${tab}`);
      panel.role = 'tabpanel';
      panel.setAttribute('aria-labelledby', this.tabs[tab].id);
    }
    this.tabList.addEventListener('keydown', (event) => this.moveBetweenTabs(event));
  }

  /** The tab for a control that opens one. */
  findInput(id: string): HTMLElement | undefined {
    return id === 'diagram' ? this.tabs.messages : id === 'explore' ? this.tabs.experiments : undefined;
  }

  /** `takeControls` returns a question's controls, which then appear nowhere else. */
  show(page: Page, listsAll: boolean, takeControls: (question: QuestionState) => Control[]): void {
    const find = (id: string) => page.controls.find((control) => control.id === id);
    const [diagram, explore] = [find('diagram'), find('explore')];
    const open: Tab = explore?.value ? 'experiments' : diagram?.value ? 'messages' : 'scene';
    const questions = page.panes.slice(Pane.firstQuestion) as QuestionState[];
    const hasMessages = diagram?.place === 'timeline' && (listsAll || !page.unlisted.includes('diagram'));
    const hasExperiments = explore?.offered !== false && questions.length > 0;
    const labels = {
      scene: say('scene'),
      messages: (open === 'messages' || hasMessages) && diagram!.label,
      experiments: (open === 'experiments' || hasExperiments) && explore!.label,
    };
    for (const tab of TABS) {
      const button = this.tabs[tab];
      setText(button, labels[tab] || '');
      setHidden(button, !labels[tab]);
      if (button.ariaSelected !== `${tab === open}`)
        Object.assign(button, { ariaSelected: `${tab === open}`, tabIndex: tab === open ? 0 : -1 });
    }
    setHidden(this.tabList, !labels.messages && !labels.experiments);
    setText(this.pauseNote, open === 'scene' ? page.waits : '');

    setHidden(this.messages, open !== 'messages');
    if (open === 'messages' && !this.screen.unavailable && !this.messages.querySelector('canvas'))
      createChart(this.messages, Pane.messages, say('space_time'), this.engine, this.screen);
    this.inFlight.show(open === 'messages' && !page.running);
    this.experiments.show(open === 'experiments' ? questions : undefined, takeControls);
    if (open === this.openTab) return;
    this.openTab = this.element.dataset.tab = open;
    this.screen.isSceneCovered = open !== 'scene';
    this.engine.resized();
  }

  private createTab(tab: Tab): HTMLElement {
    const button = element('button', { type: 'button', role: 'tab', id: `${tab}-tab`, onclick: () => this.open(tab) });
    button.setAttribute('aria-controls', tab);
    return this.tabList.appendChild(button);
  }

  private open(tab: Tab): void {
    if (tab === this.openTab) return;
    if (tab === 'experiments') this.experiments.open();
    else if (tab === 'messages') this.actions.set('diagram', true);
    else this.actions.set(this.openTab === 'messages' ? 'diagram' : 'explore', false);
    // A figure's menu is at the top of its frame, where the rest may be off screen.
    if (this.tabList.closest('#menu')) this.element.scrollIntoView({ block: 'nearest' });
  }

  private moveBetweenTabs(event: KeyboardEvent): void {
    const visible = TABS.filter((tab) => !this.tabs[tab].hidden);
    const [index, forward] = [visible.indexOf(this.openTab), document.dir === 'rtl' ? -1 : 1];
    const target = { ArrowRight: index + forward, ArrowLeft: index - forward, Home: 0, End: -1 }[event.key];
    if (target === undefined) return;
    event.preventDefault();
    const tab = visible.at(target % visible.length)!;
    this.open(tab);
    this.tabs[tab].focus();
  }
}
