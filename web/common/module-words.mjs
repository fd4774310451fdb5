// Prepares translations for the WebAssembly module. The pages and the generator both use it.

/**
 * The translations that the module needs: all of the sim's own, plus the shared ones that C++ code uses, which are
 * locale settings ("@…"), the framework's text ("stage.…") and glossary terms ("term.…").
 * @param {Record<string, string>} shared
 * @param {Record<string, string>} own
 */
export const moduleEntries = (shared, own) => [
  ...Object.entries(shared).filter(([key]) => /^(@|stage\.|term\.)/.test(key)),
  ...Object.entries(own),
];

/** What follows a task's id in the keys of its sentences (sims/stage/text/task_texts.hpp). */
const TASK_SUFFIX = /_(title|setup|task|result|why_question|why|question|(answer|explanation|hint)_\d)$/;

/**
 * Whether no scene draws this entry of moduleEntries(), because it belongs to the story or the glossary.
 * @type {(key: string, own: Record<string, string>) => boolean}
 */
export const isOnlyInHtml = (key, own) =>
  /^(@|term\.)/.test(key) || (TASK_SUFFIX.test(key) && key.replace(TASK_SUFFIX, '_setup') in own);

/**
 * Serializes entries for the engine's `useTexts`.
 * @param {string[][]} entries
 */
export const serializeEntries = (entries) => entries.map(([key, sentence]) => `${key}\0${sentence}\0`).join('');

/**
 * Why the module rejects a translation, or '' if it rejects only `ignoredKeys`. The whole translation stays in use,
 * since the module shows English only for the sentences that it rejects.
 * @param {string[]} ignoredKeys
 * @param {{ useTexts(table: string): string }} engine
 * @param {Record<string, string>} shared
 * @param {Record<string, string>} own
 * @returns {string}
 */
export function errorExceptIn(ignoredKeys, engine, shared, own) {
  const entries = moduleEntries(shared, own);
  const problem = engine.useTexts(serializeEntries(entries.filter(([key]) => !ignoredKeys.includes(key))));
  engine.useTexts(serializeEntries(entries));
  return problem;
}
