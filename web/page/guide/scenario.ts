// Narrates a scenario in place of the story: one caption at a time while it plays, and a summary at the end.

import { parseBoolean } from '../../common/url';
import { createTranslator } from '../../common/words';
import type { MicroSim } from '../../microsim';
import type { Engine, Page } from '../../module/engine';
import { scenarios, type Scenario } from '../lesson';
import type { Column } from '../story/column';
import type { Narration, Narrator, Recap } from '../story/narration';
import { say as sayStoryText } from '../story/say';
import { narrateReplay } from './replay';
import { ReplayPlayer, runOf } from './replay-player';
import english from './scenario.texts.json';

const say = createTranslator('page', english);

/** The boundary between two sentences. Chinese has its own sentence-ending punctuation, with no space after it. */
const BETWEEN_SENTENCES = /(?<=[.?!][”“»]?)(?= [\p{Lu}\p{Lo}\d“„«¿¡])|(?<=[。？！]”?)(?!”)/u;
/** How much the card has room for. */
const MAX_CARD_CHARACTERS = 160;

/** Starts the narration if the query ("do=write@0&at=4&play=1&theme=dark") is a scenario or an attempt at a puzzle. */
export async function narrateScenario(
  query: string,
  sim: MicroSim,
  engine: Engine,
  column: Column,
  scenarioUrl: (link: string) => string,
): Promise<Narrator | undefined> {
  const params = new URLSearchParams(query);
  const player = params.has('task') && ReplayPlayer.open(engine, Number(params.get('seed')) || 1);
  if (player) {
    return narrateReplay(player, engine, column, {
      isPaused: !!parseBoolean(params.get('paused') ?? '0'),
      isFromThisRelease: params.get('link-version') === engine.version(),
    });
  }
  const commands = runOf(engine);
  const all = await scenarios(scenarioUrl);
  // Find the most specific scenario whose parameters all match the query.
  const [found] = all
    .map((scenario) => ({ scenario, run: new URLSearchParams(scenario.parameters) }))
    .filter(({ run }) => [...run].every(([name, value]) => params.get(name) === value))
    .sort((a, b) => [...b.run].length - [...a.run].length);
  return found && scenarioNarrator(found.scenario, all[found.scenario.followUp], commands, { sim, engine, column });
}

/** `commands` identifies the run. The narration ends when the user changes it. */
function scenarioNarrator(
  { name, sentence, captions: written, captionTimes, afterward, source }: Scenario,
  followUp: Scenario | undefined,
  commands: string,
  { sim, engine, column }: { sim: MicroSim; engine: Engine; column: Column },
): Narrator {
  const captions = written.length ? written : sentence.split(BETWEEN_SENTENCES).slice(0, 1);
  captions.forEach((caption, i) => engine.addCaption(captionTimes[i] ?? 0, caption));
  let isClosed = false;
  let isRecapOpen = false;
  const close = () => {
    isClosed = true;
    column.refresh();
  };
  const openRecap = () => {
    isRecapOpen = true;
    column.refresh();
  };
  const heading = { eyebrow: say(source ? 'scenario_incident' : 'scenario'), title: name };
  const recap: Recap = {
    ...heading,
    topics: [
      { heading: say('scenario_happened'), text: sentence },
      ...(afterward ? [{ heading: say('scenario_afterward'), text: afterward }] : []),
    ],
    links: source ? [{ label: say('scenario_source', source), href: source.url }] : [],
    actions: [
      { label: say('scenario_explore'), kind: 'quiet', run: close },
      { label: say('scenario_again'), kind: 'plain', run: () => sim.resume() },
      ...(followUp
        ? [{ label: say('scenario_fix', { scenario: followUp.name }), kind: 'primary', href: followUp.href } as const]
        : []),
    ],
  };

  function narrate(page: Page): Narration | undefined {
    if (isClosed || runOf(engine) !== commands) return undefined;
    const current = page.told ? captions.length : page.caption;
    const isOver = current === captions.length;
    const resume = { label: say('scenario_continue'), kind: 'primary', run: () => sim.resume() } as const;
    const seeRecap = { label: sayStoryText('recap_open'), kind: 'primary', run: openRecap } as const;
    // The recap covers the scene, so it waits until the user has seen how the run ended.
    isRecapOpen &&= isOver;
    return {
      kind: 'scenario',
      ...heading,
      sentence: captions[current] ?? (sentence.length <= MAX_CARD_CHARACTERS ? sentence : captions.at(-1)!),
      actions: [isOver ? seeRecap : page.running ? { label: say('scenario_playing'), kind: 'plain' } : resume],
      recap: isRecapOpen ? recap : undefined,
      dismiss: { label: say('scenario_close'), run: close },
      isAnnounced: true,
    };
  }
  return { narrate };
}
