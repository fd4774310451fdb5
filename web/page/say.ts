// The words that the page may need before its other scripts are there.

import english from './texts.json';
import { wordsOf } from '../common/words';

export const say = wordsOf('page', english);
