// Takes a guide's commands through the migrations of links (sims/stage/migrations).

import type { Control, Value } from '../../microsim';
import type { Engine } from '../../module/engine';
import type { Command } from './step';

export type MigratingEngine = Pick<Engine, 'controls' | 'migrate'>;

export interface MigratedCommand {
  /** What means the same today. If nothing has changed, this holds the original command itself. */
  commands: Command[];
  /** Whether its control is gone, and nothing has taken its place. */
  isRetired: boolean;
}

/** Migrates all of a guide's commands, in order. */
export function migratePlay(engine: MigratingEngine, play: Command[]): MigratedCommand[] {
  const controls = engine.controls();
  const settings = controls.flatMap(({ id, value }) => (value === undefined ? [] : `&${id}=${encode(value)}`)).join('');
  const migrate = (query: string) => engine.migrate(query);

  // A link has its question among its parameters, never among its moves.
  function migrateQuestion(command: Command): Command[] {
    const { query } = migrate(write(command));
    return query ? query.split('&').map((parameter) => parse(parameter, controls)) : [];
  }

  // What a command meant can depend on the settings and on the commands before it, so a run is one link. Migrations
  // keep each move's time, so the time says which command a move came from.
  function migrateRun(run: Command[]): MigratedCommand[] {
    const moves = run.flatMap((command, i) => (command[0] === 'advance' ? [] : `${write(command)}@${i}`));
    const { query, retiredMoves } = migrate(`do=${moves.join(',')}${settings}`);
    const replacements = run.map((): Command[] => []);
    for (const [, move, time] of /^do=([^&]*)/.exec(query)![1]!.matchAll(/([^,@]*)@(\d+)/g))
      replacements[Number(time)]!.push(parse(move!, controls));
    const retired = new Set(retiredMoves);
    return run.map((command, i) => {
      if (command[0] === 'advance') return unchanged(command);
      const commands = command[1] === 'question' ? migrateQuestion(command) : replacements[i]!;
      if (commands.some(([, id]) => retired.has(id as string))) return { commands: [], isRetired: true };
      const isSame = commands.length === 1 && write(commands[0]!) === write(command);
      return isSame ? unchanged(command) : { commands, isRetired: false };
    });
  }

  // A guide doesn't name its release, and some sequences of today's commands once meant something else. So it counts
  // as older only if it has a command that today's release wouldn't take.
  const isOlder = play.some((command) => migrateRun([command])[0]!.commands[0] !== command);
  return isOlder ? splitAtResets(play).flatMap(migrateRun) : play.map(unchanged);
}

const unchanged = (command: Command): MigratedCommand => ({ commands: [command], isRetired: false });

function splitAtResets(play: Command[]): Command[][] {
  const runs: Command[][] = [[]];
  for (const command of play) {
    if (command[1] === 'reset') runs.push([]);
    runs.at(-1)!.push(command);
  }
  return runs;
}

const encode = (part: Value): string => encodeURIComponent(`${part}`);

/** Writes a command as a link does, such as "w=2". */
const write = ([, ...parts]: Command): string => parts.map(encode).join('=');

function parse(move: string, controls: Control[]): Command {
  const [id, text] = move.split('=').map(decodeURIComponent) as [string, string?];
  if (text === undefined) return ['press', id];
  const type = typeof controls.find((control) => control.id === id)?.value;
  if (type === 'number') return ['set', id, Number(text)];
  return ['set', id, type === 'boolean' ? text === 'true' : text];
}
