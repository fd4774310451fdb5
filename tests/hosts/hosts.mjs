// A small book for each line of docs/hosts.md, set up as in the host's own introduction.

import { example, SCRIPT, SIM } from './table.mjs';

/** A link in the text to the lesson, and a link that plays in the sim. */
const lesson = '/sims/quorum-calculator/index.html';
const LINK = `[the lesson](${lesson})`;
const play = '<a target="here" href="/sims/quorum-calculator/main.html?n=3&w=1">Three replicas</a>';

const MARKDOWN = `# Quorums

${play}, or ${LINK}.

${SIM}
`;

const HTML = (body, script = SCRIPT) => `<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8">
    <title>Quorums</title>
    ${script}
  </head>
  <body>
    ${body}
  </body>
</html>
`;

const LINKS = `<div>${play}, or <a href="${lesson}">the lesson</a>.</div>`;
const BODY = `<h1>Quorums</h1>${LINKS}${SIM}`;

const NEXT = {
  npm: ['next', 'react', 'react-dom'],
  build: 'next build',
  publish: 'next start --hostname 127.0.0.1 --port $PORT',
  serve: 'next dev --hostname 127.0.0.1 --port $PORT',
};

const nextApp = (imports, loader) => ({
  'app/layout.jsx': `${imports};
export default function Layout({ children }) { return <html lang="en"><body>{children}${loader}</body></html>; }`,
  'app/page.jsx': `export default function Page() { return <>${BODY}</>; }`,
  'next.config.js': 'export default { turbopack: { root: import.meta.dirname } };', // not this project around it
});

/**
 * For each host:
 *   npm      its packages; `app`: the content of package.json if the app is not a module
 *   ours     whether it also installs our npm package
 *   debian   or its Debian package
 *   conda    or its packages on conda-forge
 *   files    the author's files, with the settings from the line of the table
 *   build    the command that makes the folder `site`; the sim is on the first page, or on `page`
 *   indexes  parts of the names of the search index and the sitemap in `site`, which must have no answers
 *   publish  the host's own command that serves the finished book at $PORT
 *   serve    the command that serves the book at $PORT while its author writes; the sim is on `writtenPage`
 *   slide    the element that cuts off a higher sim
 *   widget   whether the book has a copy of anywidget.js, and no links
 *   arrive   what a person does on the page before the sim is read
 */
export const HOSTS = {
  'plain HTML, GitHub Pages': {
    files: ({ said }) => ({ 'index.html': HTML(BODY.replaceAll('="/sims', '="sims'), said('<script')) }),
    site: '.',
  },

  'npx serve': {
    npm: ['serve'],
    files: () => ({ 'index.html': HTML(BODY) }),
    publish: 'serve --no-clipboard --listen tcp://127.0.0.1:$PORT',
  },

  'MkDocs 1': {
    debian: 'mkdocs',
    files: ({ said }) => ({
      'mkdocs.yml': ['site_name: A book', 'site_url: https://book.example/', 'theme: {name: material, font: false}', `${said('extra_javascript')}: [${said('sims/shared')}]`, `${said('markdown_extensions')}: [${said('attr_list')}]`].join('\n'),
      'docs/index.md': MARKDOWN,
    }),
    build: 'mkdocs build --strict',
    site: 'site',
    indexes: ['search_index', 'sitemap'],
    serve: 'mkdocs serve --dev-addr 127.0.0.1:$PORT',
  },

  Quarto: {
    conda: ['quarto'],
    files: ({ said }) => ({
      '_quarto.yml': `project:\n  type: website\n  ${said('resources')}\nwebsite:\n  site-url: https://book.example/\n${said('include-in-header')}\n`,
      'index.qmd': MARKDOWN.replace(SIM, `~~~${said('{=html}')}\n${SIM}\n~~~`),
    }),
    build: 'quarto render',
    site: '_site',
    indexes: ['search', 'sitemap'],
  },

  // MyST downloads its theme from GitHub. Here a bare page shows MyST's output with that theme's renderer of widgets.
  'MyST, Jupyter Book 2': {
    npm: ['mystmd', '@myst-theme/anywidget', 'react', 'react-dom', 'esbuild'],
    widget: true,
    files: (_, webSpace) => ({
      'myst.yml': 'version: 1\nproject: {title: A book}\nsite: {template: ./theme}\n',
      'index.md': `# Quorums\n\n${example('markdown', webSpace)}\n`,
      'theme/template.yml': 'jtex: v1\nkind: site\ntitle: Bare\nfiles: [index.html]\nbuild: {install: "true"}\n',
      'theme/index.html': HTML('<div id="app"></div>', '<script type="module" src="main.js"></script>'),
      'theme/main.jsx': `import { ANY_RENDERERS } from '@myst-theme/anywidget';
import { createRoot } from 'react-dom/client';
import page from '../_build/site/content/index.json';
createRoot(document.getElementById('app')).render(<ANY_RENDERERS.anywidget node={page.mdast.children[0].children[0]} />);`,
    }),
    build: 'myst build --site && esbuild theme/main.jsx --bundle --jsx=automatic --format=esm --outdir=_build/site/public && cp theme/index.html _build/site/public',
    site: '_build/site/public',
  },

  Docusaurus: {
    npm: ['@docusaurus/core', '@docusaurus/preset-classic', 'react', 'react-dom'],
    app: {}, // it has both kinds of modules
    files: ({ said }) => ({
      'docusaurus.config.js': `export default {
        title: 'A book',
        url: 'https://book.example',
        baseUrl: '/',
        onBrokenLinks: 'throw',
        presets: [['classic', { docs: { routeBasePath: '/' }, blog: false }]],
        ${said('scripts')},
      };`,
      'docs/index.md': MARKDOWN.replace(lesson, said('pathname')),
    }),
    build: 'docusaurus build',
    site: 'build',
    indexes: ['sitemap'],
    publish: 'docusaurus serve --no-open --host 127.0.0.1 --port $PORT',
    serve: 'docusaurus start --no-open --host 127.0.0.1 --port $PORT',
  },

  Astro: {
    npm: ['astro'],
    files: ({ said }) => ({
      'src/layouts/Book.astro': HTML('<slot />', said('<script')),
      'src/pages/index.md': `---\nlayout: ../layouts/Book.astro\n---\n${MARKDOWN}`,
    }),
    build: 'astro build',
    site: 'dist',
    serve: 'astro dev --host 127.0.0.1 --port $PORT',
  },

  Starlight: {
    npm: ['@astrojs/starlight', 'astro'],
    files: ({ said }) => ({
      'astro.config.mjs': `import { defineConfig } from 'astro/config';
import starlight from '@astrojs/starlight';
export default defineConfig({ site: 'https://book.example', integrations: [starlight({ title: 'A book', ${said('head')} })] });`,
      'src/content.config.ts': `import { defineCollection } from 'astro:content';
import { docsLoader } from '@astrojs/starlight/loaders';
import { docsSchema } from '@astrojs/starlight/schema';
export const collections = { docs: defineCollection({ loader: docsLoader(), schema: docsSchema() }) };`,
      'src/content/docs/index.md': `---\ntitle: Quorums\n---\n${MARKDOWN.replace('# Quorums', '')}`,
    }),
    build: 'astro build',
    site: 'dist',
    indexes: ['pf_fragment', 'sitemap'],
    serve: 'astro dev --host 127.0.0.1 --port $PORT',
  },

  VitePress: {
    npm: ['vitepress'],
    files: ({ said }) => ({
      'docs/.vitepress/config.mjs': `export default { title: 'A book', sitemap: { hostname: 'https://book.example' }, themeConfig: { search: { provider: 'local' } }, ${said('head')}, ${said('srcExclude')}, ${said('vue')} };`,
      'docs/index.md': MARKDOWN.replace(LINK, said('[the lesson]')),
    }),
    build: 'vitepress build docs',
    site: 'docs/.vitepress/dist',
    indexes: ['localSearchIndex', 'sitemap'],
    serve: 'vitepress dev docs --host 127.0.0.1 --port $PORT',
  },

  'Vue with Vite': {
    npm: ['vue', 'vite', '@vitejs/plugin-vue'],
    files: ({ said }) => ({
      'index.html': HTML('<div id="app"></div><script type="module" src="/main.js"></script>'),
      'main.js': `import { createApp } from 'vue';\nimport App from './App.vue';\ncreateApp(App).mount('#app');`,
      'App.vue': `<template>${BODY}</template>`,
      'vite.config.js': `import vue from '@vitejs/plugin-vue';\nexport default { plugins: [${said('vue')}] };`,
    }),
    build: 'vite build',
    site: 'dist',
    serve: 'vite --host 127.0.0.1 --port $PORT',
  },

  'React and others with Vite': {
    npm: ['react', 'react-dom', 'vite', '@vitejs/plugin-react'],
    files: () => ({
      'index.html': HTML('<div id="app"></div><script type="module" src="/main.jsx"></script>'),
      'main.jsx': `import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
createRoot(document.getElementById('app')).render(<StrictMode>${BODY}</StrictMode>);`,
      'vite.config.js': `import react from '@vitejs/plugin-react';\nexport default { plugins: [react()] };`,
    }),
    build: 'vite build',
    site: 'dist',
    serve: 'vite --host 127.0.0.1 --port $PORT',
  },

  'vite-plugin-pwa': {
    npm: ['vite-plugin-pwa', 'vite'],
    files: ({ said }) => ({
      'index.html': HTML(BODY),
      'vite.config.js': `import { VitePWA } from 'vite-plugin-pwa';\nexport default { plugins: [${said('VitePWA')}] };`,
    }),
    build: 'vite build',
    site: 'dist',
    // The service worker answers from the second visit on.
    async arrive(page) {
      await page.evaluate(() => navigator.serviceWorker.ready);
      await page.reload();
      await page.waitForFunction(() => navigator.serviceWorker.controller);
    },
  },

  'Next.js': {
    ...NEXT,
    files: ({ said }) => nextApp(said('import Script'), said('<Script')),
  },

  'Next.js with the npm package': {
    ...NEXT,
    ours: true,
    files: ({ said }) => ({ ...nextApp(said('import Sims'), said('<Sims')), [said('app/')]: said("'use client'") }),
  },

  Slidev: {
    npm: ['@slidev/cli', '@slidev/theme-default'],
    files: ({ said }) => ({
      'index.html': said('<head>'),
      'vite.config.ts': said('export default'),
      'slides.md': `---\nfonts: { provider: none }\n---\n${MARKDOWN}`.replace('n="5" w="2"', 'settings="n=5&w=2"').replace(LINK, said('<a')),
    }),
    build: 'slidev build',
    site: 'dist',
    serve: 'slidev --port $PORT',
    slide: '.slidev-slide-content',
  },

  'reveal.js': {
    npm: ['reveal.js'],
    files: ({ said }) => ({
      'index.html': HTML(
        `<div class="reveal"><div class="slides">
          ${said('<section>').replace(/<micro-sim.*<\/micro-sim>/, `${LINKS}${SIM.replace('name', 'timeline="0" name')}`)}
        </div></div>
        <script src="node_modules/reveal.js/dist/reveal.js"></script>
        ${SCRIPT}
        <script>Reveal.initialize({ hash: true });</script>`,
        ['reveal', 'theme/black'].map((name) => `<link rel="stylesheet" href="node_modules/reveal.js/dist/${name}.css">`).join('')),
    }),
    site: '.',
  },

  Hugo: {
    debian: 'hugo',
    files: ({ said }) => ({
      'hugo.toml': `title = 'A book'\n${said('markup')}`,
      'layouts/index.html': HTML('{{ .Content }}'),
      'content/_index.md': MARKDOWN,
    }),
    build: 'hugo',
    site: 'public',
    indexes: ['sitemap'],
    serve: 'hugo server --bind 127.0.0.1 --port $PORT',
  },

  Jekyll: {
    debian: 'jekyll',
    files: ({ said }) => ({
      '_config.yml': `title: A book\nurl: https://book.example\nplugins: [jekyll-sitemap]\n${said('defaults')}`,
      '_layouts/default.html': HTML('{{ content }}'),
      'index.md': `---\nlayout: default\n---\n${MARKDOWN}`,
    }),
    build: 'jekyll build',
    site: '_site',
    indexes: ['sitemap'],
    serve: 'jekyll serve --host 127.0.0.1 --port $PORT',
  },

  'Jupyter, also as a page of nbconvert': {
    debian: 'jupyter-notebook',
    files: ({ said }, webSpace) => ({ 'book.ipynb': htmlNotebook(said('HTML('), webSpace) }),
    // Without running a notebook again, Jupyter shows only trusted outputs.
    build: 'jupyter nbconvert --to notebook --inplace --execute book.ipynb && /usr/bin/python3 -m nbformat.sign book.ipynb && jupyter nbconvert --to html book.ipynb',
    site: '.',
    page: 'book.html',
    serve: "jupyter notebook --no-browser --allow-root --ip 127.0.0.1 --port $PORT --NotebookApp.token=''",
    writtenPage: 'notebooks/book.ipynb',
  },

  JupyterLab: {
    conda: ['jupyterlab', 'anywidget'],
    widget: true,
    files: (_, webSpace) => ({ 'book.ipynb': notebook(example('python', webSpace), 'Quorums') }),
    serve: [
      "jupyter lab --no-browser --allow-root --ip 127.0.0.1 --port $PORT --IdentityProvider.token='' --LabApp.workspaces_dir=workspaces",
      '--LabApp.news_url=None --LabApp.check_for_updates_class=jupyterlab.NeverCheckForUpdate --LabApp.extension_manager=readonly',
    ].join(' '),
    writtenPage: 'lab/tree/book.ipynb',
    async arrive(page) {
      await page.getByText('| Idle').waitFor({ timeout: 120_000 });
      await page.locator('.jp-CodeCell .cm-content').click();
      await page.keyboard.press('Control+Enter');
    },
  },
};

/** Shows a sim from another site as HTML. */
function htmlNotebook(code, webSpace) {
  const there = (text) => text.replaceAll('"/sims', `"${webSpace}/sims`).replaceAll('https://…', webSpace);
  const html = there(`${SIM}<p>${play}</p>`).replaceAll('\n', ' ');
  return notebook(`from IPython.display import HTML\n${there(code).replace(/<micro-sim.*<\/micro-sim>/, () => html)}`, `[the lesson](${webSpace}${lesson})`);
}

/** One cell of code, and one of text. */
function notebook(code, text) {
  const cell = { metadata: {}, id: 'sim' };
  return JSON.stringify({
    nbformat: 4,
    nbformat_minor: 5,
    metadata: { kernelspec: { name: 'python3', display_name: 'Python 3', language: 'python' } },
    cells: [
      { ...cell, cell_type: 'code', execution_count: null, outputs: [], source: code },
      { ...cell, id: 'text', cell_type: 'markdown', source: text },
    ],
  });
}
