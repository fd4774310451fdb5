// Fills in a sentence's placeholders, for the pages and the generator. core/text/fill.hpp does the same in C++.

const PLURAL_CATEGORIES = ['zero', 'one', 'two', 'few', 'many', 'other'];

/**
 * Turns "{up} of {all} {up|runs|run}" into "1 of 5 runs". The words after a "|" are plural forms: one for each
 * of the PLURAL_CATEGORIES that the language has, in that order. The last form stands in for any that are missing.
 * A placeholder without a value is left as it is.
 * @param {string} sentence
 * @param {Record<string, string | number>} values
 * @param {string} locale
 */
export function fill(sentence, values = {}, locale = 'en') {
  return sentence.replace(/\{(\w+)(?:\|([^{}]*))?\}/g, (placeholder, name, forms) => {
    const value = Object.hasOwn(values, name) ? values[name] : undefined;
    if (value === undefined) return placeholder;
    if (forms === undefined) return typeof value === 'number' ? formatNumber(value, locale) : value;
    const formList = forms.split('|');
    return formList[pluralIndex(Number(value), locale)] ?? formList.at(-1);
  });
}

// A page's first call to Intl loads the locale data, which takes about as long as drawing the first frame. The next two
// functions avoid it where the answer is obvious.

/**
 * Formats a number with the locale's decimal mark, at most three decimals and no thousands separator.
 * @param {number} value
 * @param {string} locale
 */
export function formatNumber(value, locale) {
  const text = `${value}`;
  const isFinal = (locale === 'en' ? /^\d+(\.\d{1,3})?$/ : /^\d+$/).test(text);
  return isFinal ? text : value.toLocaleString(locale, { useGrouping: false, numberingSystem: 'latn' });
}

/**
 * The position of a count's plural form among the forms that the language has.
 * @param {number} count
 * @param {string} locale
 */
function pluralIndex(count, locale) {
  if (locale === 'en') return Math.abs(count) === 1 ? 0 : 1;
  const rules = new Intl.PluralRules(locale);
  const categories = /** @type {string[]} */ (rules.resolvedOptions().pluralCategories);
  return PLURAL_CATEGORIES.filter((form) => categories.includes(form)).indexOf(rules.select(count));
}
