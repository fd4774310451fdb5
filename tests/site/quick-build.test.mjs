// A quick build plays no stories, and tools/serve shows it until the full one is ready.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { json } from '../../web/generator/common/files.mjs';
import { LAST_BUILD } from '../../web/generator/i18n/translating.mjs';
import { renderPages } from '../../web/generator/site/pages.mjs';
import { newEngines } from './play.mjs';

test('a quick build has the same homework and checker as a full one', async () => {
  const engines = await newEngines();
  const full = json(LAST_BUILD);
  const quick = { ...full, quick: true, sims: full.sims.map((sim) => ({ ...sim, story: undefined })) };
  for (const tag of ['en', 'de']) {
    const expected = new Map(await renderPages(engines, full, tag));
    const pages = (await renderPages(engines, quick, tag)).filter(([path]) =>
      /\/(results|students|sheet)\./.test(path),
    );
    assert.ok(pages.length > full.sims.length);
    for (const [path, content] of pages) assert.ok(content === expected.get(path), path);
  }
});
