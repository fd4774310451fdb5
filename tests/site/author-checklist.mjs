// A checklist of what the tools for MicroSim books look for in a sim's folder.

import Ajv from 'ajv';
import { METADATA } from './metadata-schema.mjs';

const isMetadata = new Ajv().compile(METADATA);

/** Each item with its check. */
const PARTS = [
  ['main.html with its language, its title and the convention, for phones too, with an empty main part, only relative addresses, and a link back',
    mainIsGood,
  ],
  ['metadata.json', ({ metadata }) => Boolean(metadata)],
  ['metadata that fit their schema', ({ metadata }) => isMetadata(JSON.parse(metadata))],
  ['title, description and quality_score at the head of index.md',
    ({ head }) => has(head, /^title: ./m, /^description: ./m, /^quality_score: \d+$/m),
  ],
  ['a title', ({ body }) => /^\n*# .+\n/.test(body)],
  ['a frame with main.html', ({ body }) => /^<iframe[^>]* src="main\.html"/m.test(body)],
  ['a button for the full window',
    ({ body }) => body.includes('[Run MicroSim in Fullscreen](main.html){ .md-button .md-button--primary }'),
  ],
  ['a frame to copy',
    ({ body }) => /Copy this iframe.*:\n\n```html\n<iframe[^>]*\/main\.html#theme=light"/.test(body),
  ],
  ['a description', ({ body }) => /^## Description\n\n\S/m.test(body)],
  ['a lesson plan with all its parts',
    ({ body }) =>
      /^## Lesson Plan$/m.test(body) &&
      ['Learning Objectives', 'Target Audience', 'Prerequisites', 'Activities', 'Assessment'].every((part) =>
        new RegExp(`^### ${part}\\n\\n\\S`, 'm').test(body),
      ),
  ],
  ['references with title, address, date and relevance',
    ({ body }) => /^## References\n\n1\. \[.+\]\(https?:.+\) - .+ - .+/m.test(body),
  ],
  ['preview pictures for links from other sites',
    ({ id, head }) =>
      ['image', 'og:image', 'twitter:image'].every((name) => head.includes(`\n${name}: /sims/${id}/${id}.png\n`)),
  ],
  ['the picture itself', ({ picture }) => picture?.subarray(1, 4).toString() === 'PNG'],
  ['the requirements of its framework: none, because the framework is not in their list',
    ({ metadata }) => /"framework": "other"/.test(metadata),
  ],
];

/**
 * The items that are missing. `files` has main.html, index.md and metadata.json as `main`,
 * `index` and `metadata`, and the bytes of `picture`; missing files are undefined.
 */
export function missingItems(id, { main = '', index = '', ...others }) {
  const [, head = '', body = ''] = /^---(\n[\s\S]*?\n)---\n([\s\S]*)$/.exec(index) ?? [];
  return PARTS.filter(([, isThere]) => !isThere({ id, main, head, body, ...others })).map(([name]) => name);
}

const has = (text, ...patterns) => patterns.every((pattern) => pattern.test(text));

function mainIsGood({ main }) {
  const addresses = [...main.matchAll(/\s(?:src|href)="([^"]*)"/g)].map(([, address]) => address);
  return (
    has(main, /<html lang="en">/, /<title>[^<]+<\/title>/, /<main><\/main>/, /<a [^>]*href="\."/) &&
    main.includes('<meta name="viewport" content="width=device-width, initial-scale=1">') &&
    main.includes('https://dmccreary.github.io/intelligent-textbooks/ns/microsim/v1') &&
    !addresses.some((address) => /^(?:\/|https?:)/.test(address))
  );
}
