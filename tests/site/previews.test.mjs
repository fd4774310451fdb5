// Previews of links, added to a copy of the finished pages.

import assert from 'node:assert/strict';
import { cpSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { PNG } from 'pngjs';
import { addPreviews } from '../../web/generator/site/previews.mjs';
import { publicUrl } from '../../web/generator/common/public-url.mjs';
import { emptyFolder } from '../packages/folders.mjs';

const site = 'https://a.example/course/';
const PAGES = ['index.html', 'chapter.html', 'concepts/pacelc.html', ...['main', 'index', 'students', 'sheet'].map((page) => `sims/cap-theorem/${page}.html`)];
const stops = [{ id: 'cap-theorem', title: 'A & B '.repeat(9), question: 'Is "W < N" enough for everybody? '.repeat(6) }];
const tag = (file, name) => new RegExp(`<meta property="og:${name}" content="([^"]+)">`).exec(readFileSync(file, 'utf8'))?.[1];

test('pages have previews only if they were built for a public address', () => {
  for (const page of PAGES) assert.equal(Boolean(tag(`dist/${page}`, 'title')), Boolean(publicUrl()), page);
});

test('each page names its title, its description and an image of 1200 × 630, in which long words fit', async () => {
  const folder = emptyFolder();
  cpSync('dist', folder, { recursive: true, filter: (path) => !/offline|runs|shared/.test(path) });
  await addPreviews(folder, stops, { site });
  for (const page of PAGES) {
    const [title, description, image] = ['title', 'description', 'image'].map((name) => tag(join(folder, page), name));
    assert.ok(title && description && image.startsWith(site), page);
    const { width, height, data } = PNG.sync.read(readFileSync(join(folder, image.slice(site.length))));
    assert.deepEqual([width, height], [1200, 630]);
    const colorsIn = (x, top = 0, length = height) => new Set(Array.from({ length }, (_, y) => data.readUInt32BE(4 * ((top + y) * width + x)))).size;
    assert.ok(colorsIn(100, 120, 380) > 2, 'the question');
    assert.equal(colorsIn(520), 1, 'the gap beside it');
    assert.ok([700, 850, 1000].some((x) => colorsIn(x) > 9), 'the picture');
  }
  await addPreviews(folder, stops, {});
  assert.ok(!existsSync(join(folder, 'sims/cap-theorem/preview.png')));
});
