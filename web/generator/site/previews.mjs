// Adds the Open Graph tags and images that chat apps and social sites show for a link. They need absolute URLs, so
// pages get previews only if the public URL is known.

import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { conceptData } from './concept-data.mjs';
import { localizedPath } from '../i18n/page-language.mjs';
import { LANGUAGES } from '../i18n/tables.mjs';
import { escapeHtml } from '../common/template.mjs';

/** The pages of the terms that a sim teaches, or of those that no sim does. */
const conceptPagesOf = (simId) =>
  conceptData().flatMap(({ id, sim }) => (sim === simId ? [`concepts/${id}.html`] : []));

/**
 * Each preview image with its text, the sim it shows and the pages that use it.
 * @param {{ id: string, title: string, question: string }[]} sims
 */
const listPreviews = (sims) => [
  {
    image: 'preview.png',
    id: 'consistent-hash-ring',
    title: 'Interactive simulations',
    question: 'How do distributed databases work?',
    pages: ['index.html', ...conceptPagesOf(undefined)],
  },
  {
    image: 'chapter-preview.png',
    id: 'replication-topology-comparison',
    title: 'An interactive chapter',
    question: 'From one server to many: what does each step cost?',
    pages: ['chapter.html'],
  },
  ...sims.map((sim) => ({
    ...sim,
    image: `sims/${sim.id}/preview.png`,
    pages: [
      ...['main', 'index', 'students', 'sheet'].map((page) => `sims/${sim.id}/${page}.html`),
      ...conceptPagesOf(sim.id),
    ],
  })),
];

/** Lists a page's file in every language. Each has its own title and description, but all share the English image. */
const localizedPaths = (page) =>
  page.endsWith('/main.html') ? [page] : Object.keys(LANGUAGES).map((tag) => localizedPath(page, tag));

/**
 * Adds previews to the finished pages in `folder`. `site` is the public URL. Without one, it only removes the preview
 * images left by an earlier build.
 * @param {string} folder
 * @param {{ id: string, title: string, question: string }[]} sims
 * @param {{ site?: string }} settings
 */
export async function addPreviews(folder, sims, { site }) {
  if (!site) {
    for (const { image } of listPreviews(sims)) rmSync(join(folder, image), { force: true });
    return;
  }
  const { HEIGHT, previewRenderer, WIDTH } = await import('../images/preview-image.mjs'); // slow to load, so only on demand
  const render = previewRenderer();
  for (const { image, id, title, question, pages } of listPreviews(sims)) {
    // A build for tools/copy has only some of the pages.
    const builtPages = pages.flatMap(localizedPaths).filter((page) => existsSync(join(folder, page)));
    if (!builtPages.length) continue;
    writeFileSync(
      join(folder, image),
      render({ title, question, picture: readFileSync(join(folder, `sims/${id}/${id}.png`)) }),
    );
    for (const page of builtPages) {
      const html = readFileSync(join(folder, page), 'utf8');
      // Leave out og:url. Sites would link to it instead, and drop the parameters of a shared link.
      const tags = Object.entries({
        type: 'website',
        title: /<title>(.*?)<\/title>/.exec(html)[1],
        description: /<meta name="description" content="(.*?)">/.exec(html)[1],
        image: escapeHtml(site + image),
        'image:width': WIDTH,
        'image:height': HEIGHT,
        'image:alt': escapeHtml(question),
      }).map(([name, content]) => `<meta property="og:${name}" content="${content}">`);
      tags.push('<meta name="twitter:card" content="summary_large_image">');
      writeFileSync(
        join(folder, page),
        html.replace('</title>', (end) => [end, ...tags].join('\n    ')),
      );
    }
  }
}
