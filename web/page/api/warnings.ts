// Shows warnings about invalid URL parameters.

import { MAX_LINK_LENGTH } from '../../common/limits';
import { isTooLong, repairedQuery } from '../../common/url';
import { isCutShort } from './cut-short';
import { type Parameters, truncate } from './parameters';
import { showUntilFirstMove } from '../notice';
import english from './warnings.texts.json';
import { createTranslator } from '../../common/words';

export const sayWarning = createTranslator('page', english);

const MOST_MOVES_NAMED = 8;

function listUnmade({ unmadeMoves }: Parameters): string[] {
  const named = unmadeMoves.slice(0, MOST_MOVES_NAMED).map(truncate);
  if (unmadeMoves.length > named.length) named.push('…');
  return named.length ? [sayWarning('unmade_moves', { moves: named.join(', ') })] : [];
}

export function showWarnings(parameters: Parameters): void {
  const [warnings, unknownNames] = [parameters.warnings(sayWarning), parameters.describeUnknownNames(sayWarning)];
  const [warning, ...more] = warnings;
  if (isTooLong(location)) showUntilFirstMove([sayWarning('long_link', { most: MAX_LINK_LENGTH })]);
  // The other warnings would only be about the place where it was cut.
  else if (!location.search && isCutShort(repairedQuery(location))) showUntilFirstMove([sayWarning('cut_short')]);
  else if (more.length)
    showUntilFirstMove([
      sayWarning('more_warnings', { warning: warning!, count: more.length }),
      ...listUnmade(parameters),
    ]);
  else if (warning) showUntilFirstMove([warning]);
  for (const each of warnings) console.warn(each);
  if (unknownNames) console.info(unknownNames);
}
