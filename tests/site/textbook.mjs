// A book with the layout of "Selecting the Right Database": chapter 11 specifies five sims, and each has placeholders.

import { SPECIFIED } from '../../web/package/npm/copy/select.mjs';
import { newSite } from './new-site.mjs';

export const CHAPTER = '../chapters/11-scaling/index.md';

const SETTINGS = `site_name: Choosing a Database
site_url: 'https://book.example/databases'
theme: {name: material, font: false}
markdown_extensions: [attr_list, md_in_html]
nav:
  - Home: index.md
  - 11. Scaling: chapters/11-scaling/index.md
  - MicroSims:
${SPECIFIED.map((id) => `    - sims/${id}/index.md`).join('\n')}
`;

const specification = (id) => `#### Diagram: ${id}

<details markdown="1">
<summary>MicroSim Specification</summary>

**sim-id:** ${id}
**Status:** Specified

Let the reader try it.
</details>
`;

const placeholders = (id) => ({
  'main.html': `<!DOCTYPE html><title>${id}</title><h2>MicroSim Not Yet Implemented</h2>`,
  'index.md': `---\ntitle: ${id}\nstatus: scaffold\n---\n\n# ${id}\n\nNobody has built this yet.\n\n## Specification\n\nSee chapter 11.\n`,
  'metadata.json': JSON.stringify({ identifier: id, completion_status: 'scaffold' }, null, 2),
});

export function newTextbook() {
  const book = newSite('docs', SETTINGS);
  book.write('../index.md', '# Choosing a Database\n');
  book.write(CHAPTER, ['# Scaling\n', ...SPECIFIED.map(specification)].join('\n'));
  for (const id of [...SPECIFIED, 'bloom-filter'])
    for (const [name, content] of Object.entries(placeholders(id))) book.write(`${id}/${name}`, content);
  return book;
}
