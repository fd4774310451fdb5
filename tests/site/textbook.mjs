// A book with the layout of "Selecting the Right Database": chapter 11 specifies five sims, and none has a folder.

import { SPECIFIED } from '../../web/package/npm/copy/select.mjs';
import { newSite } from './new-site.mjs';

export const CHAPTER = '../chapters/11-scaling/index.md';

const SETTINGS = `site_name: Choosing a Database
site_url: 'https://book.example/databases'
theme: {name: material, font: false, features: [navigation.indexes]}
markdown_extensions: [attr_list, md_in_html]
extra_css: [extra.css]
nav:
  - Home: index.md
  - 11. Scaling: chapters/11-scaling/index.md
`;

const specification = (id) => `#### Diagram: ${id}

<details markdown="1">
<summary>MicroSim Specification</summary>

**sim-id:** ${id}
**Status:** Specified

Let the reader try it.
</details>
`;

export function newTextbook() {
  const book = newSite('docs', SETTINGS);
  book.write('../index.md', '# Choosing a Database\n');
  book.write(CHAPTER, ['# Scaling\n', ...SPECIFIED.map(specification)].join('\n'));
  book.write('../extra.css', 'iframe { border: 2px solid blue }');
  book.write('bloom-filter/main.html');
  return book;
}
