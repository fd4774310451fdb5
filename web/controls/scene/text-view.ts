// What stands in for the scene in the text-only view. A task's board may draw any of the sim's controls, including those
// that have no widget anywhere else.

import { element, requireElement, setHidden, setText } from '../../common/element';
import { commandsOf } from '../../common/read-engine';
import type { Control } from '../../microsim';
import { type Engine, type Page, runsPrograms } from '../../module/engine';
import { focusHeading } from '../kit/heading-focus';
import { Row, type Actions } from '../kit/widgets';
import { InFlightList } from '../tabs/in-flight';

/** Returns the matching controls that have no place yet, which then appear nowhere else. */
type Take = (matches: (control: Control) => boolean) => Control[];

export class TextScene {
  private readonly view: TextView;
  private readonly promptText = element('p', { id: 'prompt' });
  private readonly prompt = element('div', { className: 'prompt', role: 'group', hidden: true }, this.promptText);
  private readonly answers: Row;
  /** The messages in a step that is about dropping them. */
  private readonly envelopes: InFlightList;

  constructor(engine: Engine, actions: Actions, scene: HTMLElement) {
    this.view = new TextView(engine);
    this.answers = new Row(this.prompt.appendChild(element('div', { className: 'row' })), actions);
    this.prompt.setAttribute('aria-labelledby', this.promptText.id);
    this.envelopes = new InFlightList(engine, actions, () => requireElement('.card'));
    this.envelopes.element.open = true;
    scene.prepend(this.prompt);
    scene.append(this.envelopes.element);
  }

  showPrompt({ prompts }: Page, take: Take): void {
    const shown = take(({ id }) => id in prompts).filter(({ id }) => prompts[id]);
    const hadFocus = this.prompt.contains(document.activeElement);
    setHidden(this.prompt, !shown.length);
    setText(this.promptText, shown[0] ? prompts[shown[0].id]! : '');
    this.answers.show(shown);
    if (hadFocus && !this.prompt.contains(document.activeElement)) focusHeading();
  }

  /** Lists the messages if the task needs them, and returns the controls that take the scene's place. */
  showScene(page: Page, take: Take): Control[] {
    const isInScene = this.view.controlsOf(page);
    this.envelopes.show(isInScene({ id: 'drop', place: 'timeline' }));
    return take(isInScene);
  }
}

/** Decides which controls take the scene's place. It needs no page. */
export class TextView {
  private readonly solutions = new Map<string, string[]>();

  constructor(private readonly engine: Engine) {}

  /** Returns a test for whether a control belongs in the scene's place. It also answers for "drop". */
  controlsOf({ inTask, locked }: Page): (control: Pick<Control, 'id' | 'place'>) => boolean {
    // A puzzle or a prediction locks everything that it isn't about, except for the page's own controls and the experiments'.
    if (Object.keys(locked).length)
      return ({ id, place }) => !(id in locked) && id !== 'explore' && place !== 'explore' && place !== 'timeline';
    // Write a Node's moves are made in its editor.
    const needed = inTask && !runsPrograms(this.engine) ? this.controlsInSolution() : [];
    return ({ id, place }) => place === 'picture' || needed.includes(id);
  }

  /** A step locks nothing, so this plays its solution offscreen to see what it takes. */
  private controlsInSolution(): string[] {
    const { engine, solutions } = this;
    const story = () => engine.story()!;
    const { steps, puzzles, current } = story();
    const { id } = [...steps, ...puzzles][current]!;
    if (!solutions.has(id)) {
      engine.beginScratchSession(1);
      engine.goToTask(id);
      if (story().answers) engine.advanceStory(0);
      // A prediction without controls plays by itself.
      const start = story().screen === 'challenge' ? commandsOf(engine).length : Infinity;
      engine.actInTask('solution');
      while (story().screen === 'playing') engine.advance(1);
      const needed = commandsOf(engine).map((command) => command.id);
      solutions.set(id, needed.slice(start));
      engine.endScratchSession();
    }
    return solutions.get(id)!;
  }
}
