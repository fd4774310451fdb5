// The workbench's tabs. On a phone there is no room beside the stage, so an open tab covers it.

import { element, requireElement } from '../../common/element';
import { say } from '../words';
import { button } from './markup';

const TABS = ['program', 'task', 'hints', 'trace', 'output'] as const;
export type Tab = (typeof TABS)[number];

export class Tabs {
  current: Tab = 'program';
  /** Whether the learner has opened a tab since the latest run began. */
  private isChosen = false;
  private readonly workbench = requireElement('.workbench');
  private readonly buttons = new Map(TABS.map((tab) => [tab, button(say(`tab.${tab}`), '', () => this.choose(tab))]));

  /** `onOpen` is called after a different tab has been opened. */
  constructor(private readonly onOpen: () => void) {
    const list = element('div', { className: 'tabs', role: 'tablist', ariaLabel: say('workbench') });
    for (const [tab, each] of this.buttons) {
      Object.assign(each, { role: 'tab', id: `${tab}-tab` }).setAttribute('aria-controls', 'bench-body');
      list.append(each);
    }
    list.addEventListener('keydown', (event) => this.moveBetweenTabs(event));
    requireElement('.bench-tabs').replaceChildren(list);
    requireElement('#bench-body').role = 'tabpanel';
    requireElement('.strip').addEventListener('click', () => this.uncoverStage());
    this.render();
  }

  open(tab: Tab): void {
    this.workbench.classList.add('covers-stage');
    this.select(tab);
  }

  /** Switches to a tab that a run's result calls for, unless the learner has opened another one in the meantime. */
  suggest(tab: Tab): void {
    if (!this.isChosen) this.select(tab);
  }

  beginRun(): void {
    this.isChosen = false;
  }

  uncoverStage(): void {
    this.workbench.classList.remove('covers-stage');
  }

  /** Puts a dot on a tab that has something to look at. */
  mark(tab: Tab, isMarked: boolean): void {
    this.buttons.get(tab)!.classList.toggle('marked', isMarked);
  }

  private choose(tab: Tab): void {
    this.isChosen = true;
    this.open(tab);
  }

  private select(tab: Tab): void {
    if (tab === this.current) return;
    this.current = tab;
    this.render();
    this.onOpen();
  }

  private render(): void {
    this.workbench.dataset.tab = this.current;
    requireElement('#bench-body').setAttribute('aria-labelledby', `${this.current}-tab`);
    for (const [tab, each] of this.buttons)
      Object.assign(each, { ariaSelected: `${tab === this.current}`, tabIndex: tab === this.current ? 0 : -1 });
  }

  private moveBetweenTabs(event: KeyboardEvent): void {
    const visible = TABS.filter((tab) => this.buttons.get(tab)!.checkVisibility());
    const [index, forward] = [visible.indexOf(this.current), document.dir === 'rtl' ? -1 : 1];
    const target = { ArrowRight: index + forward, ArrowLeft: index - forward, Home: 0, End: -1 }[event.key];
    if (target === undefined) return;
    event.preventDefault();
    const tab = visible.at(target % visible.length)!;
    this.choose(tab);
    this.buttons.get(tab)!.focus();
  }
}
