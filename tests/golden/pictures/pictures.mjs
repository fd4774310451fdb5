// Does with the pages' modules what pictures.cpp does natively; to be run in the folder of a build.
//   node pictures.mjs LIST

import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { root } from '../../../web/generator/common/files.mjs';
import { loadEngine, openLink } from '../../../web/generator/engine/engine.mjs';
import { hashOfPicture } from './hash.mjs';

const engines = {};
for (const line of readFileSync(process.argv[2], 'utf8').trimEnd().split('\n')) {
  const [, width, ratio, theme, id, link] = line.split(' ');
  const engine = (engines[id] ??= await loadEngine(relative(root, process.cwd()), id));
  openLink(engine, id, link);
  const picture = engine.picture(Number(width), Number(ratio), theme === 'dark', false);
  console.log(hashOfPicture(picture) + line.slice(line.indexOf(' ')));
}
