// Renders the templates in shell-html/. {{name}} inserts escaped text, {{{name}}} inserts raw HTML, and {{@key}}
// inserts a string from shell-html/texts.json.

import { text } from './files.mjs';

const ESCAPES = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };

export const escapeHtml = (plain) => String(plain).replace(/[&<>"]/g, (c) => ESCAPES[c]);

/** JSON that can't end the script element around it. @param {unknown} data */
export const inlineJson = (data) => JSON.stringify(data).replaceAll('<', '\\u003c');

/** An element with data for a page's script. @type {(id: string, data: unknown) => string} */
export const jsonScript = (id, data) => `<script type="application/json" id="${id}">${inlineJson(data)}</script>`;

/** Matches an id at the end of a heading. Write it with spaces, since MkDocs macros treat {# as a comment. */
export const EXPLICIT_ID = / \{ ?#([\w-]+) ?\}$/;

/** A heading's id. Keep it stable, since other sites may link to it. @param {string} text */
export const headingId = (text) => EXPLICIT_ID.exec(text)?.[1] ?? text.toLowerCase().replace(/[^a-z0-9]+/g, '-');

/**
 * Renders the named template. Throws if a value is missing.
 * @param {string} template
 * @param {Record<string, unknown>} values
 * @param {(key: string) => string} [say]  looks up the string for a {{@key}}
 */
export function fill(template, values, say) {
  const requireValue = (name) => {
    if (!(name in values)) throw new Error(`shell-html/${template}: there is no value for {{${name}}}`);
    return values[name];
  };
  return text(`shell-html/${template}`).replace(
    /\{\{\{(\w+)\}\}\}|\{\{(\w+)\}\}|\{\{@([\w.]+)\}\}/g,
    (_, raw, plain, key) => (raw ? requireValue(raw) : escapeHtml(key ? say(key) : requireValue(plain))),
  );
}
