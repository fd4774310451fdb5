// Splits a query or a name into the keywords that the search compares.

/** The words that people type around a topic, as in "what is a quorum". They are written without accents. */
const FILLER: Record<string, string> = {
  en: `a about algorithm an and are between can define definition did difference do does example explain explained for
    how i in is it me mean meaning means my of on the to tutorial use versus vs what whats when which why with work works`,
  de: `algorithmus bedeutet bei beispiel das dem den der des die ein eine einem einen einer einfach erklart erklarung es
    funktionieren funktioniert fur ich im ist man mein meine mit sind und unterschied von wann warum was wie wozu zu zwischen`,
  es: `al algoritmo como con cual cuando de definicion del diferencia ejemplo el en entre es explicacion funciona funcionan
    la las lo los mi para por que se significa sirve son un una y`,
  zh: '为什么 是什么 什么是 什么叫 什么 怎么样 怎么 怎样 如何 请问 解释 介绍 意思 原理 区别 算法 例子 一下 的 吗 呢',
};

/** Ignores case, accents and punctuation, so "W+R>N" equals "w + r > n". A run of Chinese characters is one word. */
export const wordsOf = (text: string): string[] =>
  text
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .replaceAll('ß', 'ss')
    .replace(/['’]s\b/g, '')
    .match(/\p{sc=Han}+|(?:(?!\p{sc=Han})[\p{L}\p{N}])+/gu) ?? [];

export const isChinese = (word: string): boolean => /\p{sc=Han}/u.test(word);

/**
 * Chinese has no spaces, so each pair of neighboring characters is a keyword. Intl.Segmenter doesn't know this field's
 * terms: it breaks 脑裂 (split brain) and 幂等 (idempotent) into single characters.
 */
const pairsOf = (word: string): string[] =>
  word.length < 2 ? [word] : Array.from({ length: word.length - 1 }, (_, i) => word.slice(i, i + 2));

/** English is included because readers of every language type English terms. */
export const fillerOf = (language: string): Set<string> =>
  new Set(`${FILLER.en} ${FILLER[language] ?? ''}`.match(/\S+/g));

const CHINESE_FILLER = new RegExp(FILLER.zh!.replaceAll(' ', '|'));

export const keywordsOf = (text: string, filler: Set<string>): string[] =>
  wordsOf(text).flatMap((word) => {
    if (isChinese(word)) return word.split(CHINESE_FILLER).filter(Boolean).flatMap(pairsOf);
    return filler.has(word) ? [] : [word];
  });
