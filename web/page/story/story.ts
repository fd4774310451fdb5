// Narrates a sim's own story. The engine decides what is on screen (StoryState), and this adds the page's wording.

import { language, localizedPage } from '../../common/language';
import type { Actions } from '../../controls/widgets';
import type { Engine, Page, StoryState } from '../../module/engine';
import { embedded, isTeaser } from '../api/host-page';
import { glossaryTerms } from '../help/terms';
import type { Column } from './column';
import { markTerms, nextSimActions } from './hint';
import type { Action, Narration, Recap } from './narration';
import { say } from './say';

export class StoryNarrator {
  /** Called with the story whenever it may have changed. */
  onChange: (story: StoryState) => void = () => {};

  constructor(
    private readonly engine: Engine,
    private readonly actions: Actions,
    private readonly column: Column,
  ) {}

  /** Returns undefined if the sim shows no story. */
  narrate(page: Page, displayQuery: string): Narration | undefined {
    const story = JSON.parse(this.engine.story()) as StoryState | null;
    if (!story) return undefined;
    this.onChange(story);
    const { screen, current, steps, puzzles } = story;
    const isFree = screen === 'away' || screen === 'finished';
    // A sim that has paused itself says what it is waiting for.
    const status = {
      sentence: markTerms(page.news || page.words, page),
      question: page.waits && page.news && page.words,
    };
    const narration: Narration = {
      kind: 'story',
      stops: [...steps, ...puzzles].map(({ id, title, done, solved }, i) => ({
        id,
        title,
        isPuzzle: i >= steps.length,
        isDone: i < steps.length ? done : solved,
        isCurrent: i === current && !isFree,
        open: () => this.open(id),
      })),
      eyebrow:
        current < steps.length
          ? say('early_step', { step: current + 1, steps: steps.length })
          : say('story_puzzle', { puzzle: current - steps.length + 1, puzzles: puzzles.length }),
      title: [...steps, ...puzzles][current]?.title ?? '',
      verdict: verdictOf(story),
      sentence: story.sentence || status.sentence,
      question: story.question,
      note: story.note ? { text: story.note, isBad: !!story.tone } : undefined,
      why: story.why,
      checks: story.checks,
      actions: this.actionsOf(story),
      tools: isFree ? [] : this.toolsOf(story),
      budget: story.budget,
      definitions: { ...page.terms, ...story.definitions },
      recap: recapOf(story, displayQuery),
      isOver: screen === 'finished',
      isResult: screen === 'result',
      isWon: !!story.isSolved,
      isAnnounced: true,
    };
    if (!isFree) return narration;
    return {
      ...narration,
      ...status,
      kind: 'hint',
      eyebrow: '',
      title: say('story_free_play'),
      isAnnounced: false,
    };
  }

  open(id: string): void {
    this.column.closeRecap();
    this.perform(() => this.engine.openTask(id));
  }

  /** Presses the story's button. `answer` is the index of a prediction. */
  advance(answer = -1): void {
    this.perform(() => {
      this.engine.advanceStory(answer);
      if ((JSON.parse(this.engine.story()) as StoryState).screen === 'finished') this.column.requestRecap();
    });
  }

  /** Runs a command of the story, which always plays in the Scene tab. */
  private perform(command: () => void): void {
    this.actions.run(() => {
      // A sim may lack either tab, in which case the engine just returns an error.
      for (const tab of ['diagram', 'explore']) this.engine.set(tab, false);
      command();
    });
  }

  private inTask(action: Parameters<Engine['actInTask']>[0]): () => void {
    return () => this.perform(() => this.engine.actInTask(action));
  }

  /** Leaves the front page for the sim's own page, which opens at `task` with the finished step checked off. */
  private openFullSim(task: string): void {
    const progress = this.engine.progress().replace(/^1_[^_]*/, `1_${task}`);
    open(`${location.pathname}#lang=${language()}&progress=${progress}`, '_top');
  }

  private actionsOf({ screen, action, answers, predicted, canAttack, tone, steps }: StoryState): Action[] {
    if (isTeaser && screen === 'result')
      return [{ label: say('story_full_sim'), kind: 'primary', run: () => this.openFullSim(steps[1]!.id) }];
    if (answers) return answers.map((label, i) => ({ label, kind: 'answer', run: () => this.advance(i) }));
    if (!action) {
      const label = predicted ? say('story_predicted', { answer: predicted }) : say('story_playing');
      return [{ label, kind: 'plain' }];
    }
    const next: Action = { label: action, kind: 'primary', run: () => this.advance() };
    if (screen !== 'challenge') return [next];
    // The learner's own move is the next thing to do, so help looks quiet.
    const help: Action = { ...next, kind: 'quiet' };
    if (canAttack)
      return [{ label: say('story_attack'), kind: 'primary', isMove: true, run: this.inTask('attack') }, help];
    if (tone === 'lost')
      return [{ label: say('story_try_again'), kind: 'primary', isMove: true, run: this.inTask('restart') }, help];
    return [help];
  }

  private toolsOf({ isHandsOn, hasMoves, predicted }: StoryState): Action[] {
    const tool = (label: string, run: (() => void) | false): Action => ({ label, kind: 'quiet', ...(run && { run }) });
    const freePlay = tool(say('story_free_play'), () => this.actions.run(() => this.engine.playFreely()));
    if (!isHandsOn) return [freePlay];
    return [
      tool(say('story_undo'), !!hasMoves && this.inTask('undo')),
      tool(say('story_restart'), !!(hasMoves || predicted) && this.inTask('restart')),
      ...(isTeaser ? [] : [freePlay]),
    ];
  }
}

function verdictOf({ correct, isSolved, isHandsOn, explanation }: StoryState): Narration['verdict'] {
  if (isSolved) return { text: say('story_solved'), correct: true };
  if (correct === undefined) return undefined;
  // In a hands-on step the learner has also just done something, which "Not quite" would seem to be about.
  const wrong = say(isHandsOn ? 'story_mispredicted' : 'story_incorrect');
  return { text: correct ? say('story_correct') : wrong, correct, explanation };
}

/** Undoes the capital letter of a term that began a sentence. */
const withGlossaryCase = (term: string): string =>
  glossaryTerms().find((each) => each.term.toLowerCase() === term.toLowerCase())?.term ?? term;

function recapOf({ steps, puzzles, recap, definitions }: StoryState, displayQuery: string): Recap {
  // "Quorum" and "quorums" are the same term.
  const terms = [...steps, ...puzzles]
    .flatMap((step) => step.terms)
    .filter((term, i, all) => all.findIndex((other) => definitions[other] === definitions[term]) === i)
    .map(withGlossaryCase);
  const count = steps.filter(({ answered }) => answered).length;
  const right = steps.filter(({ correct }) => correct).length;
  const lab = { label: say('recap_lab'), href: `${localizedPage('index.html')}#on-a-real-database` };
  return {
    eyebrow: count ? say('recap_score', { right, count }) : say('recap'),
    title: recap.rule,
    sections: [
      { heading: say('recap_terms'), text: terms.map((term) => `[[${term}]]`).join(' ') },
      { heading: say('recap_trade_off'), text: recap.tradeOff },
      { heading: say('recap_fine_print'), text: recap.finePrint },
      { heading: say('recap_real_systems'), text: recap.realSystems },
      { heading: say('recap_found'), text: [...steps, ...puzzles].flatMap(({ result }) => result || []).join('\n') },
    ].filter(({ text }) => text),
    quiz: { question: recap.question, answer: recap.answer },
    // The lab is part of the lesson plan, whose answers a student's page must not lead to.
    links: !embedded && document.querySelector('#next-sim[data-lab]') ? [lab] : [],
    actions: nextSimActions(displayQuery),
    closeLabel: say('recap_close'),
  };
}
