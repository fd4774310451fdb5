// For a browser in which the scene can't draw the page's language (Screen.canSpell). The story is HTML, so it stays
// translated, and whatever else the module says is in English.

import { moduleEntries, serializeEntries } from '../../common/module-words.mjs';
import { loadTable } from '../../common/words';
import type { Engine } from '../../module/engine';
import { meta } from '../../module/meta';
import { showNotice } from '../notice';
import { say } from '../say';

/** What follows a task's id in the keys of its sentences (sims/stage/text/task_texts.hpp). */
const TASK_SUFFIX = /_(title|setup|task|result|why_question|why|question|(answer|explanation|hint)_\d)$/;

export async function translateStoryOnly(engine: Engine): Promise<void> {
  const [shared, own] = await Promise.all([loadTable('shared'), loadTable(meta('microsim'))]);
  const isHtml = (key: string) =>
    /^(@|term\.)/.test(key) || (TASK_SUFFIX.test(key) && key.replace(TASK_SUFFIX, '_setup') in own);
  engine.useTexts(serializeEntries(moduleEntries(shared, own).filter(([key]) => isHtml(key!))));
  showNotice([say('no_letters')]);
}
