// The words that a host page shows in place of a sim.

import english from './texts.json';
import { wordsOf } from '../common/words';

export const say = wordsOf('host', english);
