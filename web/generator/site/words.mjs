// Annotates a page's text. The first use of each glossary term gets a definition, and control labels are protected from
// browser translation so that they match what the sim shows.

import { ENGLISH, joinSentences } from '../i18n/locale.mjs';
import { escapeHtml } from '../common/template.mjs';

const escapeRegExp = (form) => form.replace(/[.*+?^${}()|[\]\\/]/g, '\\$&');
/** A pattern for a term. A lowercase first letter also matches its capital. */
const termPattern = (form) => escapeRegExp(form).replace(/^\p{Ll}/u, (letter) => `[${letter}${letter.toUpperCase()}]`);

// These writing systems don't put spaces between words, so a word can start or end anywhere.
const UNSPACED_SCRIPT = '[\\p{sc=Han}\\p{sc=Hiragana}\\p{sc=Katakana}\\p{sc=Thai}]';
const IN_WORD = `(?!${UNSPACED_SCRIPT})[\\p{L}\\d_-]`;
const WORD_BOUNDARY = `(?:(?<!${IN_WORD})|(?!${IN_WORD}))`;

/** A pattern that matches any of the phrases as a whole word, preferring the longest. */
const anyOf = (phrases, toPattern = termPattern) =>
  `${WORD_BOUNDARY}(?:${
    [...phrases]
      .sort((a, b) => b.length - a.length)
      .map(toPattern)
      .join('|') || '(?!)'
  })${WORD_BOUNDARY}`;
const termForms = ({ term, also }) => [term, ...also];
/** An everyday word, such as "round", counts as a term only where a story marks it as [[round]]. */
const usagePattern = (entry) => (entry.onlyMarked ? `\\[\\[${anyOf(termForms(entry))}\\]\\]` : anyOf(termForms(entry)));

/** Compiles each glossary entry's pattern only once, since every page tests all of them. */
function compiledOnce(patternOf) {
  const cache = new WeakMap();
  return (entry) => cache.get(entry) ?? cache.set(entry, new RegExp(patternOf(entry), 'u')).get(entry);
}
const wholeTerm = compiledOnce((entry) => `^(?:${termForms(entry).map(termPattern).join('|')})$`);
const usedTerm = compiledOnce(usagePattern);

// Skip code, links, headings, table rows and tags. Also skip <summary> text, where a click toggles the section.
const SKIPPED =
  '```[^]*?```|`[^`]*`|<(?<tag>summary|code|pre|a|h\\d|strong(?= translate))\\b[^]*?</\\k<tag>>|<[^>]*>|\\[[^\\]]*\\]\\([^)]*\\)|^[#|].*$';

/**
 * Returns a function that annotates Markdown or HTML and remembers which terms it has already defined. `controls` are
 * the controls of the sims that the text discusses.
 */
export function annotator(controls, locale = ENGLISH) {
  const glossary = locale.glossary.filter(({ onlyMarked }) => !onlyMarked);
  const labels = controls.flatMap(({ label, optionLabels = [] }) => [label, ...optionLabels]);
  // A one-word label could be an ordinary word, so it only counts when it is bold.
  const labelPattern = anyOf(new Set(labels.filter((label) => /^\p{Lu}\S* /u.test(label))), escapeRegExp);
  const isControlLabel = (text) => labels.some((label) => label.toLowerCase().includes(text.toLowerCase()));
  const pattern = new RegExp(
    `(?<skipped>${SKIPPED})|\\*\\*(?<bold>[^*]+)\\*\\*|(?<name>${labelPattern})|(?<term>${anyOf(glossary.flatMap(termForms))})`,
    'gmu',
  );
  const findEntry = (found) => glossary.find((entry) => wholeTerm(entry).test(found));
  const definitionOf = ({ term, english, means }) =>
    joinSentences([
      means,
      term.toLowerCase() !== english.toLowerCase() && locale.say('all.english_term', { term: english }),
    ]);
  const defined = new Set();
  return (text) =>
    text.replace(pattern, (whole, ...rest) => {
      const { skipped, bold, name, term } = rest.at(-1);
      if (skipped) return whole;
      if (bold) return isControlLabel(bold) ? `<strong translate="no">${bold}</strong>` : whole;
      if (name) return `<span translate="no">${name}</span>`;
      const entry = findEntry(term);
      if (defined.has(entry)) return whole;
      defined.add(entry);
      return `<dfn tabindex="0" title="${escapeHtml(definitionOf(entry))}">${term}</dfn>`;
    });
}

/** The glossary terms that a sim or its lesson uses (ignoring references), as the rows of a definition list. */
export function glossaryHtml(texts, about) {
  const source = JSON.stringify({ ...about, references: [] }) + Object.values(texts).join(' ');
  return ENGLISH.glossary
    .filter((entry) => usedTerm(entry).test(source))
    .map(({ term, means }) => `<dt>${escapeHtml(term)}</dt><dd>${escapeHtml(means)}</dd>`)
    .join('');
}
