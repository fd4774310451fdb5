// Carries a new name for a person, a kind of node or a label into every sentence that mentions it.

/**
 * @typedef {import('./wording-texts.mjs').Text} Text
 * @typedef {(text: string, encode?: (name: string) => string) => string} Rename
 */

const PEOPLE = ['Ann', 'Ben', 'Cleo', 'Dev'];

/** What the sims call their nodes. Unlike a label, such a word also appears in lower case and in the plural. */
export const NOUNS = ['Node', 'Replica', 'Server', 'Shard', 'Client', 'Worker', 'Proposer', 'Acceptor', 'ATM'];

/** German plurals follow no rule, and Chinese has none. @type {Record<string, (word: string) => string>} */
const PLURALS = {
  en: (word) => (/(s|x|z|ch|sh)$/.test(word) ? `${word}es` : `${word.replace(/(?<=[^aeiou])y$/, 'ie')}s`),
  es: (word) => (/[aeiouáé]$/.test(word) ? `${word}s` : `${word.replace(/z$/, 'c')}es`),
};

/** Markup, code, URLs and the titles of other people's pages, in our tables and in lessons. */
const NOT_PROSE = [
  /\{\w+|<<\w+:|\{ [^{}\n]* \}/,
  /```.*?```|`[^`\n]*`|<code\b.*?<\/code>/,
  /\[[^[\]\n]*\]\(http[^)]*\)|\]\([^)]*\)|<a href="http.*?<\/a>/,
  /\s(?:href|src|srcset|id|class|name|for|task|data-[\w-]+)="[^"]*"/,
].map(({ source }) => source);

const WORD_START = String.raw`(?<![\p{sc=Latin}_])`;
const WORD_END = String.raw`(?![\p{sc=Latin}_])`;

/** Matches a text literally, with either kind of space. @param {string} text */
const literal = (text) => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&').replace(/\s/g, '\\s');

/** @param {string} word */
const capitalized = (word) => word.replace(/^./u, (letter) => letter.toUpperCase());

/** Keeps the capitals of a name such as "VM". @param {string} words */
const lowerCased = (words) => words.replace(/(?<!\p{L})\p{Lu}\p{Ll}+(?!\p{L})/gu, (word) => word.toLowerCase());

/** "Server" for "Server {number}". @param {string} text */
const withoutNumber = (text) => text.replace(/\s\{\w+\}$/, '');

/** Whether a sentence can use it as a noun, which "N" or "cache-{number}" isn't. @param {string} text */
export const isNoun = (text) => /^\p{L}[\p{L}\d -]*\p{L}$/u.test(text);

/**
 * A label's pattern, or '' if the text isn't a label. A word such as "Write" or "All" also starts sentences that have
 * nothing to do with it, so it counts only where it stands out, unless a sentence tells the reader to press it.
 * @type {(label: Text, texts: Text[], language: string) => string}
 */
function labelPattern({ english, current }, texts, language) {
  if (!/^\p{L}[^{}*.?!:]{0,40}$/u.test(english)) return '';
  const name = literal(current);
  const whole = `${name}(?![\\p{sc=Latin}_-])`;
  const pressIt = new RegExp(`[Pp]ress (\\*\\*)?${literal(english)}(?!\\w| [A-Z])`);
  const isInTitleCase = /^[A-Z].* [A-Z][\w-]+$/.test(english);
  if (isInTitleCase || texts.some((text) => pressIt.test(text.english))) return `(?<![\\p{sc=Latin}_-])${whole}`;
  const marked = `(?<=\\*\\*|[“„«])${name}(?=\\*\\*|[“”»])`;
  const isMidSentenceName = language === 'en' && /^[A-Z]./.test(english);
  return isMidSentenceName ? `${marked}|(?<=\\b[a-z]+,? )${whole}(?! [A-Z])` : marked;
}

/**
 * Returns a function that replaces these nouns in plain prose.
 * @type {(nouns: Map<string, string>, language: string) => Rename}
 */
function nounRenamer(nouns, language) {
  const plural = PLURALS[language] ?? ((word) => word);
  /** @type {Map<string, string>} */
  const forms = new Map();
  for (const [from, to] of nouns) forms.set(plural(from).toLowerCase(), plural(to)).set(from.toLowerCase(), to);
  if (!forms.size) return (text) => text;
  const article = language === 'en' ? String.raw`(?:(an?)(\s[*[]*))?` : '()()';
  const words = [...forms.keys()].map(literal).join('|');
  // A dot or a parenthesis makes it code, as in "Node.js".
  const pattern = new RegExp(`${WORD_START}${article}(${words})${WORD_END}(?!\\.\\w|\\()`, 'giu');
  return (text, encode = (name) => name) =>
    text.replace(pattern, (_, oldArticle, gap, word) => {
      const to = forms.get(word.toLowerCase()) ?? word;
      const noun = encode(/^\p{Lu}/u.test(word) ? capitalized(to) : lowerCased(to));
      if (!oldArticle) return noun;
      const startsWithVowel = /^([aeio]|u(?!s|ni))/i.test(to) || /^[FHLMNRSX]\p{Lu}/u.test(to);
      return `${oldArticle[0]}${startsWithVowel ? 'n' : ''}${gap}${noun}`;
    });
}

/** The standard terms and the titles that have several words, such as "virtual node". @param {Text[]} texts */
const fixedPhrases = (texts) =>
  texts
    .filter(({ key }) => /^(term\.\w+|title(\..*)?)$/.test(key))
    .flatMap(({ current }) => current.split(', '))
    .filter((phrase) => phrase.includes(' '));

/**
 * Finds the new names among one sim's reworded texts. All are replaced in one pass, so two can be swapped.
 * @param {Text[]} texts
 * @param {string} language
 * @returns {{ rename: Rename, oldNames: string[] }}
 */
export function findNames(texts, language) {
  /** @type {Map<string, string>} */
  const nouns = new Map();
  /** @type {{ from: string, pattern: string, replace: (match: string) => string }[]} */
  const rules = [];
  for (const text of texts) {
    const { english, current: from, reworded } = text;
    if (!reworded) continue;
    if (PEOPLE.includes(english)) {
      // German adds an s for the genitive.
      rules.push({ from, pattern: `${WORD_START}${literal(from)}(?=s?${WORD_END})`, replace: () => reworded });
    } else if (!NOUNS.includes(withoutNumber(english))) {
      const pattern = labelPattern(text, texts, language);
      if (pattern) rules.push({ from, pattern, replace: () => reworded });
    } else if (isNoun(withoutNumber(reworded))) {
      nouns.set(withoutNumber(from), withoutNumber(reworded));
    } else if (from !== withoutNumber(from)) {
      const noun = literal(withoutNumber(from));
      const pattern = `${WORD_START}(?:${noun}|${noun.toLowerCase()})\\s(?:\\d+|\\{(?!numbers)\\w+\\})`;
      rules.push({ from, pattern, replace: (match) => reworded.replace(/\{\w+\}/, match.replace(/^.*\s/, '')) });
    }
  }
  const oldNames = [...rules.map(({ from }) => from), ...nouns.keys()];
  if (!oldNames.length) return { rename: (text) => text, oldNames };

  rules.sort((a, b) => b.from.length - a.from.length); // "Reset the run" before "Reset"
  const renameNouns = nounRenamer(nouns, language);
  const phrases = fixedPhrases(texts)
    .filter((phrase) => renameNouns(phrase) !== phrase)
    .flatMap((phrase) => [phrase, capitalized(phrase), phrase.replace(/(?<= |^)./g, capitalized)])
    .map((phrase) => `${WORD_START}${literal(phrase)}s?${WORD_END}`);
  const alternatives = [...rules.map(({ pattern }) => `(${pattern})`), ...NOT_PROSE, ...phrases];
  const pattern = new RegExp(alternatives.join('|'), 'gsu');
  /** @type {Rename} */
  const rename = (text, encode = (name) => name) => {
    let result = '';
    let end = 0;
    for (const { 0: match, index = 0, ...groups } of text.matchAll(pattern)) {
      const rule = rules.find((_, i) => groups[i + 1] !== undefined);
      result += renameNouns(text.slice(end, index), encode) + (rule ? encode(rule.replace(match)) : match);
      end = index + match.length;
    }
    return result + renameNouns(text.slice(end), encode);
  };
  return { rename, oldNames };
}
