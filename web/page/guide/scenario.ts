// Narrates a scenario in place of the story: one caption at a time while it plays, and a summary at the end.

import { parseBoolean } from '../../common/url';
import { createTranslator } from '../../common/words';
import type { MicroSim } from '../../microsim';
import type { Engine, Page } from '../../module/engine';
import { scenarios, type Scenario } from '../lesson';
import type { Column } from '../story/column';
import type { Action, Narration, Narrator, Recap } from '../story/narration';
import { say as sayStoryText } from '../story/say';
import { ReplayNarrator } from './replay';
import { ReplayPlayer, runOf } from './replay-player';
import english from './scenario.texts.json';

const say = createTranslator('page', english);

/** The boundary between two sentences. Chinese has its own sentence-ending punctuation, with no space after it. */
const BETWEEN_SENTENCES = /(?<=[.?!][”“»]?)(?= [\p{Lu}\p{Lo}\d“„«¿¡])|(?<=[。？！]”?)(?!”)/u;
/** How much the card has room for. See max_story_characters in sims/stage/model/story.hpp. */
const MAX_CARD_CHARACTERS = 160;

/** Starts the narration if the query ("do=write@0&at=4&play=1&theme=dark") is a scenario or an attempt at a puzzle. */
export async function narrateScenario(
  query: string,
  sim: MicroSim,
  engine: Engine,
  column: Column,
  displayQuery: string,
): Promise<Narrator | undefined> {
  const params = new URLSearchParams(query);
  const player = params.has('task') && ReplayPlayer.open(engine, Number(params.get('seed')) || 1);
  if (player) {
    return new ReplayNarrator(player, engine, column, {
      isPaused: !!parseBoolean(params.get('paused') ?? '0'),
      isFromThisRelease: params.get('link-version') === engine.version(),
    });
  }
  const commands = runOf(engine);
  const all = await scenarios(displayQuery);
  // Find the most specific scenario whose parameters all match the query.
  const [found] = all
    .map((scenario) => ({ scenario, run: new URLSearchParams(scenario.parameters) }))
    .filter(({ run }) => [...run].every(([name, value]) => params.get(name) === value))
    .sort((a, b) => [...b.run].length - [...a.run].length);
  return found && new ScenarioNarrator(found.scenario, all[found.scenario.followUp], commands, sim, engine, column);
}

class ScenarioNarrator implements Narrator {
  private readonly captions: string[];
  private isClosed = false;
  private isRecapOpen = false;

  /** `commands` identifies the run. The narration ends when the user changes it. */
  constructor(
    private readonly scenario: Scenario,
    private readonly followUp: Scenario | undefined,
    private readonly commands: string,
    private readonly sim: MicroSim,
    private readonly engine: Engine,
    private readonly column: Column,
  ) {
    const hasCaptions = scenario.captions.length > 0;
    this.captions = hasCaptions ? scenario.captions : scenario.sentence.split(BETWEEN_SENTENCES).slice(0, 1);
    this.captions.forEach((caption, i) => engine.addCaption(scenario.captionTimes[i] ?? 0, caption));
  }

  narrate(page: Page): Narration | undefined {
    if (this.isClosed || runOf(this.engine) !== this.commands) return undefined;
    const { scenario, captions } = this;
    const current = page.told ? captions.length : page.caption;
    const isOver = current === captions.length;
    const fitsCard = scenario.sentence.length <= MAX_CARD_CHARACTERS;
    const resume = { label: say('scenario_continue'), kind: 'primary', run: () => this.sim.resume() } as const;
    const seeRecap = { label: sayStoryText('recap_open'), kind: 'primary', run: () => this.openRecap() } as const;
    // The recap covers the scene, so it waits until the user has seen how the run ended.
    this.isRecapOpen &&= isOver;
    return {
      kind: 'scenario',
      eyebrow: say(scenario.source ? 'scenario_incident' : 'scenario'),
      title: scenario.name,
      sentence: captions[current] ?? (fitsCard ? scenario.sentence : captions.at(-1)!),
      actions: [isOver ? seeRecap : page.running ? { label: say('scenario_playing'), kind: 'plain' } : resume],
      recap: this.isRecapOpen ? this.recap() : undefined,
      dismiss: { label: say('scenario_close'), run: () => this.close() },
      isAnnounced: true,
    };
  }

  private openRecap(): void {
    this.isRecapOpen = true;
    this.column.refresh();
  }

  private close(): void {
    this.isClosed = true;
    this.column.refresh();
  }

  private recap(): Recap {
    const { name, sentence, afterward, source } = this.scenario;
    const { followUp } = this;
    const again: Action = { label: say('scenario_again'), kind: 'plain', run: () => this.sim.resume() };
    return {
      eyebrow: say(source ? 'scenario_incident' : 'scenario'),
      title: name,
      topics: [
        { heading: say('scenario_happened'), text: sentence },
        ...(afterward ? [{ heading: say('scenario_afterward'), text: afterward }] : []),
      ],
      links: source ? [{ label: say('scenario_source', source), href: source.url }] : [],
      actions: [
        { label: say('scenario_explore'), kind: 'quiet', run: () => this.close() },
        again,
        ...(followUp
          ? [{ label: say('scenario_fix', { scenario: followUp.name }), kind: 'primary', href: followUp.href } as const]
          : []),
      ],
    };
  }
}
