// Reports the mistakes in a page's translation files, for translators and for authors who didn't copy all the files.

import { errorExceptIn } from '../common/module-words.mjs';
import { fetchTable, loadTable, translationProblems } from '../common/words';
import type { Engine } from '../module/engine';
import { meta } from '../module/meta';
import { showNotice } from './notice';

/** `wasRejected` says whether the module rejected any sentence of the translation. */
export async function showTranslationProblems(engine: Engine, wasRejected: boolean): Promise<void> {
  const mistake = wasRejected ? await findMistake(engine) : '';
  const problems = [...translationProblems(), mistake].filter(Boolean);
  if (problems.length) showNotice(problems);
}

/** A file from an earlier release may have keys that have since been removed or changed. Those aren't mistakes. */
async function findMistake(engine: Engine): Promise<string> {
  const id = meta('microsim');
  const [shared, own, retired] = await Promise.all([loadTable('shared'), loadTable(id), fetchTable('retired')]);
  return errorExceptIn([retired?.shared, retired?.[id]].join(' ').split(' '), engine, shared, own);
}
