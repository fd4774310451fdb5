// Records the fingerprints of the lessons in dist/, so that later releases recognize them. Called by tools/release:
//
//   node web/package/record-lessons.mjs VERSION

import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { root, text } from '../generator/common/files.mjs';
import { isLesson, RELEASED_LESSONS, unreleasedFingerprintsOf } from './npm/copy/lessons.mjs';
import { readContents } from './npm/copy/select.mjs';

const lessons = Object.keys(readContents(join(root, 'dist/sims')).files).filter(isLesson);
const added = new Set(lessons.flatMap((path) => unreleasedFingerprintsOf(text(`dist/sims/${path}`))));
const lines =
  [...added]
    .sort()
    .join(' ')
    .match(/\w+( \w+){0,12}/g) ?? [];
appendFileSync(RELEASED_LESSONS, `\n${[process.argv[2], ...lines].join('\n')}\n`);
