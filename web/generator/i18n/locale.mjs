// The text of the site's pages (gallery, chapter, concepts and lessons) in one language.

import { fill as fillSentence } from '../../common/fill.mjs';
import { escapeMarkdown, inline } from '../common/markdown.mjs';
import { translateAbout, translateGlossary, LANGUAGES, mapSentences, completeTable } from './tables.mjs';
import { escapeHtml, fill, jsonScript } from '../common/template.mjs';

/**
 * @typedef {Record<string, string | number>} Values
 * @typedef {Record<string, string | ((words: string) => string)>} Links
 *   maps the name in each `[words](name)` of a sentence to a URL, or to a function that renders the link
 */

export class Locale {
  /**
   * @param {string} tag  a key of languages/languages.json, or 'long' for the pseudo-locale that tests layouts
   * @param {string} imageTag  the language whose rendered images the pages show
   */
  constructor(tag, imageTag = tag) {
    this.tag = tag;
    this.isEnglish = tag === 'en';
    /** The tag to pass to Intl, which doesn't know the pseudo-locale. */
    this.locale = tag in LANGUAGES ? tag : 'en';
    /** The site's sentences, by key. */
    this.words = completeTable('site', tag);
    /** The sentences that all sims share, by key. */
    this.shared = completeTable('shared', tag);
    this.glossary = translateGlossary(tag);
    /** The subfolder with this language's images, relative to the English ones. */
    this.folder = imageTag === 'en' ? '' : `${imageTag}/`;
  }

  /** @param {string} key */
  sentence(key) {
    if (!(key in this.words)) throw new Error(`shell-html/texts.json lacks "${key}"`);
    return this.words[key];
  }

  /**
   * Prepares a sentence for use in Markdown. English is written as Markdown, but a translation is mostly plain text.
   * @param {string} sentence
   */
  prose(sentence) {
    return this.isEnglish ? sentence : escapeMarkdown(sentence);
  }

  /** A sim's about.json with every translated sentence prepared for Markdown. */
  aboutAsMarkdown(about) {
    return mapSentences(about, (sentence) => this.prose(sentence));
  }

  /**
   * Returns plain text.
   * @type {(key: string, values?: Values) => string}
   */
  say(key, values) {
    return fillSentence(this.sentence(key), values, this.locale);
  }

  /**
   * Returns Markdown. The values must be Markdown too.
   * @type {(key: string, values?: Values, links?: Links) => string}
   */
  markdown(key, values, links) {
    return fillSentence(this.linked('site', key, this.sentence(key), links), values, this.locale);
  }

  /**
   * Returns HTML. The values are plain text.
   * @type {(key: string, values?: Values, links?: Links) => string}
   */
  html(key, values = {}, links = {}) {
    const escaped = Object.entries(values).map(([name, value]) => [
      name,
      typeof value === 'string' ? escapeHtml(value) : value,
    ]);
    return fillSentence(
      inline(this.linked('site', key, this.sentence(key), links)),
      Object.fromEntries(escaped),
      this.locale,
    );
  }

  /**
   * Returns a sentence as Markdown, with its named links resolved.
   * @type {(table: string, key: string, sentence: string, links?: Links) => string}
   */
  linked(table, key, sentence, links = {}) {
    return this.prose(sentence).replace(/\[([^\]]+)\]\(([^)]*)\)/g, (_, text, name) => {
      if (!Object.hasOwn(links, name)) {
        throw new Error(
          `languages/${this.tag}/${table}.json: "${key}" has a link (${name}); allowed: ${Object.keys(links).join(', ') || 'no link'}`,
        );
      }
      return typeof links[name] === 'string' ? `[${text}](${links[name]})` : links[name](text);
    });
  }

  /**
   * Returns the named links to the license and accessibility pages, which exist only in English. `shared` is the
   * relative URL of sims/shared/.
   * @type {(shared: string) => Links}
   */
  legalLinks(shared) {
    const linkTo = (url) =>
      this.isEnglish
        ? url
        : (text) => `<a href="${url}" hreflang="en">${this.markdown('all.link_to_english', { words: text })}</a>`;
    return { licences: linkTo(`${shared}licences.html`), accessibility: linkTo(`${shared}conformance.html`) };
  }

  /** Fills a template from shell-html/. Its sentences can use the same values as placeholders. */
  fill(template, values) {
    return fill(template, values, (key) => this.say(key, values));
  }

  /**
   * A JSON script element with the sentences that a page's script looks up through web/site/say.ts.
   * @param {string} page
   */
  scriptStrings(page) {
    const entries = Object.entries(this.words).filter(([key]) => key.startsWith(`${page}.script.`));
    return jsonScript('words', Object.fromEntries(entries));
  }

  /** A copy of a sim with its title and about.json translated. */
  translate(sim) {
    return { ...sim, title: this.shared[`title.${sim.id}`], about: translateAbout(sim.id, sim.about, this.tag) };
  }
}

export const ENGLISH = new Locale('en');

/**
 * Joins sentences with spaces, except after Chinese punctuation, which includes its own spacing.
 * @param {string[]} sentences
 */
export const joinSentences = (sentences) =>
  sentences
    .filter(Boolean)
    .join(' ')
    .replace(/(?<=[。？！]) /g, '');
