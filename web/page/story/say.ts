// Looks up the localized strings of the story column.

import {
  early_recap,
  early_simulation,
  early_step,
  early_steps,
  early_story,
  story_play,
} from '../boot/early.texts.json';
import english from './story.texts.json';
import { createTranslator } from '../../common/words';

export const say = createTranslator('page', {
  ...english,
  early_recap,
  early_simulation,
  early_step,
  early_steps,
  early_story,
  story_play,
});
