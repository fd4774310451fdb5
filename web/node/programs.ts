// The examples (each challenge's starter program and solution), and the code that wraps a program when the learner
// downloads it. The build inlines them from programs/.

import { HUNTS } from './hunts';
import { unwrapDownload } from './runtime/downloaded';
import { asScript } from './runtime/modules';
import { sayInOneLine, type Key } from './words';

/** The contents of programs/, keyed by file name without ".js". */
declare const PROGRAMS: Record<string, string>;

export const EXAMPLES = ['start', 'solution'] as const;
export type Example = (typeof EXAMPLES)[number];

/** Replaces each `{comment.…}` key with its text, on one line so that line numbers match in every language. */
export const fillComments = (file: string): string =>
  file.replace(/\{(comment\.[\w.-]+)\}/g, (_, key: Key) => sayInOneLine(key));

/**
 * Returns a challenge's starter program or solution. The sim recognizes an unedited example by this text, and then puts
 * only its name into a link. `exercise` is the id of a challenge, or `raft/HUNT` for a bug hunt.
 */
export function example(exercise: string, which: Example): string {
  const [challenge = '', hunt = ''] = exercise.split('/');
  const solution = PROGRAMS[`${challenge}.solution`] ?? '';
  if (which === 'solution') return fillComments(solution);
  const bug = HUNTS[hunt];
  return fillComments(bug ? solution.replace(...bug) : (PROGRAMS[challenge] ?? ''));
}

export const findExampleName = (challenge: string, text: string): Example | undefined =>
  EXAMPLES.find((name) => text === example(challenge, name));

/**
 * Returns the text of a program that was saved in the browser's storage. For an unedited example, `which` holds its
 * name, and the text is rebuilt so that its comments are in the current language.
 */
export function storedProgramText(challenge: string, { which, text }: Record<string, unknown>): string | undefined {
  const name = EXAMPLES.find((each) => each === which);
  return name ? example(challenge, name) : typeof text === 'string' ? text : undefined;
}

/**
 * Turns a program into a Node.js script for Maelstrom, the test harness that the challenges are modeled on. The
 * program's own shebang is dropped, because one is legal only on the first line. runtime/downloaded.ts undoes this.
 */
export function wrapForMaelstrom(text: string): string {
  const program = asScript(unwrapDownload(text).program).replace(/^#!.*\n?/, '');
  return `#!/usr/bin/env node\nfunction program(require) {\n${program.trimEnd()}\n}\n\n${fillComments(PROGRAMS.maelstrom!)}`;
}
