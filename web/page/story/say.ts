// Looks up the localized strings of the story column.

import early from '../boot/early.texts.json';
import english from './story.texts.json';
import { createTranslator } from '../../common/words';

export const say = createTranslator('page', { ...early, ...english });
