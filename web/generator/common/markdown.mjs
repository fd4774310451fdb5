// Builds and renders Markdown that works the same in every renderer.

import { Marked, Renderer } from 'marked';
import { BOLD, EMPHASIS } from '../../common/emphasis.mjs';
import { EXPLICIT_ID, headingId } from './template.mjs';

export const bullets = (lines) => lines.map((line) => `- ${line}`).join('\n');
export const numbered = (lines) => lines.map((line, i) => `${i + 1}. ${line}`).join('\n');

/** Markdown for authors, who couldn't see, type or search for nonbreaking and invisible spaces. @param {string} text */
export const asTyped = (text) => text.replace(/[\u00a0\u202f]/g, ' ').replace(/[\u00ad\u200b\u2060]/g, '');

/** A Markdown table. Any `|` in a cell is escaped. */
export function table(headings, rows) {
  const line = (cells) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
  return [line(headings), line(headings.map(() => '---')), ...rows.map(line)].join('\n');
}

/** Renders Markdown. A heading's id comes from its text, unless it is given as in "## Aufgaben { #activities }". */
export const html = (text) => MARKDOWN.parse(text);

/** Renders Markdown without wrapping it in a paragraph. */
export const inline = (text) => MARKDOWN.parseInline(text);

/** Matches the markup that translators may use, and any other character that Markdown or HTML would interpret. */
const TRANSLATOR_MARKUP = new RegExp(
  [
    '(`[^`]+`|\\]\\([^)]*\\))', // code, and the target of a link
    BOLD,
    EMPHASIS,
    // What Markdown or HTML would act on: first anywhere, then at the start of a line.
    '[*~\\\\`]|<(?=[A-Za-z/!?])|&(?=#?\\w+;)|!(?=\\[)|(?<![\\p{L}\\p{N}])_|(?<=\\]):',
    '(?<=^ *)(?:[#>=]|[-+](?![\\p{L}\\p{N}]))|(?<=^ *\\d+)[.)](?= |$)',
  ].join('|'),
  'gmu',
);

/**
 * Escapes a translated sentence for Markdown. Translators may use **bold**, *emphasis*, `code` and [links](name). Any
 * other markup is escaped as a character reference, such as &#42;, which also works inside raw HTML and in MkDocs.
 * @param {string} sentence
 * @returns {string}
 */
export const escapeMarkdown = (sentence) =>
  sentence.replace(/^[ \t]{2,}|^\t/gm, '').replace(TRANSLATOR_MARKUP, (match, verbatim, bold, emphasis) => {
    if (bold) return `**${escapeMarkdown(bold.trimEnd())}**${bold.slice(bold.trimEnd().length)}`;
    if (emphasis) return `*${escapeMarkdown(emphasis)}*`;
    return verbatim ?? `&#${match.charCodeAt(0)};`;
  });

const MARKDOWN = new Marked({
  renderer: {
    heading({ tokens, text, depth }) {
      return `<h${depth} id="${headingId(text)}">${this.parser.parseInline(tokens).replace(EXPLICIT_ID, '')}</h${depth}>\n`;
    },
    table(token) {
      // Let a wide table scroll by itself instead of widening the page.
      return `<div class="table">${Renderer.prototype.table.call(this, token)}</div>\n`;
    },
  },
  tokenizer: {
    // Accept bold and emphasis with no space around them. CommonMark needs one if the marked text starts or ends with
    // punctuation, but Chinese has no spaces.
    emStrong(source) {
      const [raw, stars, text] = /^(\*\*?)([^*\s](?:[^*]*[^*\s])?)\1(?!\*)/.exec(source) ?? [];
      return raw ? { type: stars === '*' ? 'em' : 'strong', raw, text, tokens: this.lexer.inlineTokens(text) } : false;
    },
  },
});
