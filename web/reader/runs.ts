// The other run: the one that was left when a person went back in time and did something else.

import { element } from '../common/element';
import type { Engine } from '../module/engine';
import { tableOf } from './happened';
import { say } from './say';

/** A figure from the engine. */
export interface FactText {
  id: string;
  label: string;
  text: string;
  law?: string;
}

/** The figures of both runs side by side; nothing without another run or without figures. */
export function comparison(engine: Engine): HTMLElement | undefined {
  const { now, other } = JSON.parse(engine.facts()) as { now: FactText[]; other?: FactText[] };
  if (!other) return undefined;
  const ids = new Set([...now, ...other].map(({ id }) => id));
  const rows = [...ids].map((id) => {
    const [mine, others] = [now, other].map((facts) => facts.find((fact) => fact.id === id));
    const name = element('th', {}, (mine ?? others)!.label);
    name.scope = 'row';
    const texts = [mine?.text ?? '–', others?.text ?? '–'];
    return element('tr', {}, name, ...texts.map((text) => element('td', {}, text)));
  });
  if (!rows.length) return undefined;
  return tableOf('', [say('figure'), say('this_run'), say('other_run')], element('tbody', {}, ...rows));
}
