// The lesson text that a sim's page uses, in the reader's language. The HTML has most of it in English.

import { fetchTable, loadTable, type Table } from '../common/words';
import { meta } from '../module/meta';

/** What the HTML has of a scenario. Its text is in the lesson's table, which the page fetches when it needs it. */
export interface ScenarioOutline {
  link: string;
  /** The query string that identifies a URL as this scenario. */
  parameters: string;
  /** The index of the scenario that shows how to fix the problem in this one, or -1 if there is none. */
  followUp: number;
  /** The run time of each caption, in seconds. */
  captionTimes: number[];
  source?: { title: string; url: string };
}

export interface Scenario extends ScenarioOutline {
  name: string;
  /** The summary, which may be several sentences long. */
  sentence: string;
  captions: string[];
  /** What the company changed after an incident. */
  afterward: string | undefined;
  href: string;
}

/** The lesson's translations, keyed by their path in about.json. Empty in English. */
const lessonTable = (): Promise<Table> => loadTable(`lessons/${meta('microsim')}`);

/** The sim's one-sentence summary. */
export const simSummary = async (): Promise<string> => (await lessonTable()).sentence ?? meta('description');

/** The sim's scenarios. `scenarioUrl` fits a link to this page. */
export async function scenarios(scenarioUrl: (link: string) => string): Promise<Scenario[]> {
  const [translated, english] = await Promise.all([lessonTable(), fetchTable(`en/lessons/${meta('microsim')}`)]);
  const words = { ...english, ...translated };
  const outlines = JSON.parse(document.getElementById('scenarios')!.textContent!) as ScenarioOutline[];
  return outlines
    .map((outline, i) => ({
      ...outline,
      name: words[`runs.${i}.name`]!,
      sentence: words[`runs.${i}.sentence`]!,
      captions: outline.captionTimes.map((_, j) => words[`runs.${i}.captions.${j}.text`]!),
      afterward: words[`runs.${i}.afterward`],
      href: scenarioUrl(outline.link),
    }))
    .filter(({ name }) => name); // the tables may have failed to load
}
