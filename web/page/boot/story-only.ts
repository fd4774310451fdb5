// For a browser in which the scene can't draw the page's language (Screen.canSpell). The story is HTML, so it stays
// translated, and whatever else the module says is in English.

import { isOnlyInHtml, moduleEntries, serializeEntries } from '../../common/module-words.mjs';
import { loadTable } from '../../common/words';
import type { Engine } from '../../module/engine';
import { meta } from '../../module/meta';
import { showNotice } from '../notice';
import { say } from '../say';

export async function translateStoryOnly(engine: Engine): Promise<void> {
  const [shared, own] = await Promise.all([loadTable('shared'), loadTable(meta('microsim'))]);
  engine.useTexts(serializeEntries(moduleEntries(shared, own).filter(([key]) => isOnlyInHtml(key!, own))));
  showNotice([say('no_letters')]);
}
