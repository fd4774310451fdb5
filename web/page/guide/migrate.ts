// Takes a guide's commands through the migrations of links (sims/stage/migrations), since a guide outlives its release.

import type { Control, Value } from '../../microsim';
import type { Engine, MigratedLink } from '../../module/engine';
import type { Step } from './step';

type Play = Step['play'];

/** `retired` has the ids of the commands whose controls are gone. They stay in `play`. */
export type MigratePlay = (play: Play) => { play: Play; retired: string[] };

export function playMigrator(engine: Pick<Engine, 'controls' | 'migrate'>): MigratePlay {
  const controls = JSON.parse(engine.controls()) as Control[];
  // What a command meant can depend on the settings.
  const settings = controls.flatMap(({ id, value }) => (value === undefined ? [] : `&${id}=${encode(value)}`)).join('');
  return (play) => {
    const retired = new Set<string>();
    const migrated = play.flatMap((command): Play => {
      if (command[0] === 'advance') return [command];
      const stored = `do=${command.slice(1).map(encode).join('=')}@0`;
      const { query, retiredMoves } = JSON.parse(engine.migrate(stored + settings)) as MigratedLink;
      for (const id of retiredMoves) retired.add(id);
      const moves = /^do=([^&]*)/.exec(query)![1]!;
      if (`do=${moves}` === stored) return [command];
      return moves ? moves.split(',').map((move) => commandOf(move, controls)) : [];
    });
    return { play: migrated, retired: [...retired] };
  };
}

const encode = (part: Value): string => encodeURIComponent(`${part}`);

/** Reads a move such as "w=2@0". */
function commandOf(move: string, controls: Control[]): Play[number] {
  const [id, text] = move.replace(/@0$/, '').split('=').map(decodeURIComponent) as [string, string?];
  if (text === undefined) return ['press', id];
  const type = typeof controls.find((control) => control.id === id)?.value;
  if (type === 'number') return ['set', id, Number(text)];
  return ['set', id, type === 'boolean' ? text === 'true' : text];
}
