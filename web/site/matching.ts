// Decides which entries of the search index match a query, and in what order.

// MiniSearch finds keywords by prefix and by edit distance, and weighs them by how rare they are (BM25).
import MiniSearch from 'minisearch';
import { fillerOf, isChinese, keywordsOf, wordsOf } from './keywords';

export interface Searchable {
  /** The title, followed by any aliases. */
  names: string[];
  /** The description. A match here counts for less than one in a name. */
  text: string;
}

export interface Match<Entry> {
  entry: Entry;
  score: number;
  /** The most keywords of the query that any one of the entry's names has. */
  inName: number;
  /** Whether the query contains one of the entry's names, or a name contains the whole query. */
  isNamed: boolean;
}

/** One name or description. Each is indexed by itself, so that an entry with many aliases doesn't rank lower. */
interface Phrase<Entry> {
  entry: Entry;
  kind: 'title' | 'alias' | 'text';
  keywords: string[];
  squeezed: string;
}

const WEIGHTS = { title: 3, alias: 2.5, text: 1 };
/** For a name that appears in the query in full, as "Paxos" does in "paxos in databases". */
const WHOLE_NAME_BONUS = 2;
/** Puts an entry whose name is the whole query before all others. */
const EXACT_SCORE = 1e6;
/** A match that scores less than this fraction of the best one only shares an unimportant word with the query. */
const CUTOFF = 0.1;

export class Matcher<Entry extends Searchable> {
  private readonly filler: Set<string>;
  private readonly phrases: Phrase<Entry>[];
  private readonly index = new MiniSearch({ fields: ['keywords'], tokenize: (text) => text.split(' ') });
  /** The keywords of all names. Slips are corrected to these. */
  private readonly vocabulary: Set<string>;

  constructor(
    private readonly entries: Entry[],
    language: string,
  ) {
    this.filler = fillerOf(language);
    const phrase = (entry: Entry, kind: Phrase<Entry>['kind'], text: string) => ({
      entry,
      kind,
      keywords: keywordsOf(text, this.filler),
      squeezed: wordsOf(text).join(''),
    });
    this.phrases = entries.flatMap((entry) => [
      ...entry.names.map((name, i) => phrase(entry, i ? 'alias' : 'title', name)),
      phrase(entry, 'text', entry.text),
    ]);
    // A single Chinese character finds the pairs that start with it, and the last one of a phrase starts none.
    const indexed = (keywords: string[]) => keywords.join(' ').replace(/(?<=\p{sc=Han})\p{sc=Han}$/u, '$& $&');
    this.index.addAll(this.phrases.map(({ keywords }, id) => ({ id, keywords: indexed(keywords) })));
    this.vocabulary = new Set(this.phrases.flatMap(({ kind, keywords }) => (kind === 'text' ? [] : keywords)));
  }

  /** Returns the matches, best first. They are a guess if every word of the query had to be corrected. */
  search(query: string): { matches: Match<Entry>[]; isGuess: boolean } {
    const meaningful = keywordsOf(query, this.filler);
    // "in" is filler, unless it is all there is. Then it may be the start of "index".
    const typed = meaningful.length ? meaningful : wordsOf(query);
    const readings = typed.map((word) => (this.isKnown(word) ? [word] : (this.respace(word) ?? [])));
    const keywords = typed.flatMap((word, i) => (readings[i]!.length ? readings[i]! : this.correct(word)));
    const squeezed = wordsOf(query).join('');
    const isName = this.phrases.some((phrase) => phrase.squeezed === squeezed);
    return {
      matches: squeezed ? this.rank([...new Set(keywords)], squeezed) : [],
      isGuess: !isName && !readings.flat().length,
    };
  }

  private rank(keywords: string[], squeezedQuery: string): Match<Entry>[] {
    const matches = this.entries.map((entry) => ({ entry, score: 0, inName: 0, isNamed: false }));
    const matchOf = (entry: Entry) => matches[this.entries.indexOf(entry)]!;
    const hits = this.index.search(keywords.join(' '), {
      // The last word may be unfinished, and a longer one may have another ending.
      prefix: (word, i, all) => i === all.length - 1 || word.length > 3,
    });
    for (const { id, score, terms, queryTerms } of hits) {
      const phrase = this.phrases[id]!;
      const match = matchOf(phrase.entry);
      const isWhole = phrase.kind !== 'text' && phrase.keywords.every((keyword) => terms.includes(keyword));
      match.score = Math.max(match.score, score * WEIGHTS[phrase.kind] * (isWhole ? WHOLE_NAME_BONUS : 1));
      if (phrase.kind === 'text') continue;
      match.inName = Math.max(match.inName, queryTerms.length);
      match.isNamed ||= isWhole || queryTerms.length === keywords.length;
    }
    const cutoff = CUTOFF * Math.max(...matches.map(({ score }) => score));
    for (const { entry, kind, keywords: own, squeezed } of this.phrases) {
      if (kind === 'text' || (squeezed !== squeezedQuery && (!own.length || own.join('') !== keywords.join(''))))
        continue;
      const match = matchOf(entry);
      const score = EXACT_SCORE * WEIGHTS[kind] * (squeezed === squeezedQuery ? 2 : 1);
      Object.assign(match, {
        score: Math.max(match.score, score),
        inName: Math.max(1, keywords.length),
        isNamed: true,
      });
    }
    return matches.filter(({ score }) => score > cutoff).sort((a, b) => b.score - a.score);
  }

  /** A pair of Chinese characters counts as known, because a slip there leaves the other pairs intact. */
  private isKnown(word: string): boolean {
    return isChinese(word) || this.index.search(word, { prefix: true }).length > 0;
  }

  /** Splits "whatisaquorum" or "Paxosalgorithmus" into known words, and returns those that aren't filler. */
  private respace(word: string): string[] | undefined {
    const splits: (string[] | undefined)[] = [[]];
    for (let end = 1; end <= word.length; ++end) {
      for (let start = 0; start < end && !splits[end]; ++start) {
        const [before, piece] = [splits[start], word.slice(start, end)];
        if (before && this.filler.has(piece)) splits[end] = before;
        else if (before && piece.length > 2 && this.vocabulary.has(piece)) splits[end] = [...before, piece];
      }
    }
    return splits[word.length];
  }

  /** Returns the known word that is closest to a misspelled one, if any is close. */
  private correct(word: string): string[] {
    if (word.length < 3) return [];
    // The most common slip swaps two letters, but an edit distance counts that as two edits.
    const swaps = Array.from(word.slice(1), (next, i) => word.slice(0, i) + next + word[i] + word.slice(i + 2));
    const swapped = swaps.find((each) => this.vocabulary.has(each));
    if (swapped) return [swapped];
    for (const fuzzy of word.length > 6 ? [1, 2] : word.length > 3 ? [1] : []) {
      const nearest = this.index
        .search(word, { fuzzy })
        .flatMap(({ terms }) => terms)
        .find((term) => this.vocabulary.has(term));
      if (nearest) return [nearest];
    }
    return [];
  }
}
