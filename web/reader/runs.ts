// Compares the current run with the one that the user abandoned by rewinding and doing something different.

import { element } from '../common/element';
import type { Engine } from '../module/engine';
import { createTable } from './history';
import { say } from './say';

/** A table with the metrics of both runs side by side. Undefined if there is no other run or there are no metrics. */
export function createRunComparison(engine: Engine): HTMLElement | undefined {
  const { now, other } = engine.metrics();
  if (!other) return undefined;
  const ids = new Set([...now, ...other].map(({ id }) => id));
  const rows = [...ids].map((id) => {
    const [current, previous] = [now, other].map((facts) => facts.find((fact) => fact.id === id));
    const name = element('th', { scope: 'row' }, (current ?? previous)!.label);
    const texts = [current?.text ?? '–', previous?.text ?? '–'];
    return element('tr', {}, name, ...texts.map((text) => element('td', {}, text)));
  });
  if (!rows.length) return undefined;
  return createTable('', [say('figure'), say('this_run'), say('other_run')], element('tbody', {}, ...rows));
}
