// The files of programs/, which the build puts into the script.

/** By their names without ".js". */
declare const PROGRAMS: Record<string, string>;

export const example = (challenge: string, which: 'start' | 'solution'): string =>
  PROGRAMS[which === 'start' ? challenge : `${challenge}.${which}`] ?? '';

/** The same program as a node for the real Maelstrom. */
export const forMaelstrom = (program: string): string =>
  `#!/usr/bin/env node\nfunction program() {\n${program.trimEnd()}\n}\n\n${PROGRAMS.maelstrom}`;
