// Repairs URLs damaged by email, chat or documents: trailing punctuation, HTML entities, line breaks, double encoding
// and uppercase names. Links that the sims generate pass through unchanged.
//
// The engine interprets the parameters (sims/stage/session/session_builder.hpp).

import { inFrame, simIdIn } from './borrowing';
import { withDecimalPoint } from './decimal';
import { handedOverQuery } from './hand-over';
import { MAX_LINK_LENGTH } from './limits';

/** Common servers reject URLs much longer than this. */
const MAX_QUERY_LENGTH = 2000;

export const hasProgram = (query: string): boolean => /(^|[?&])program=/i.test(query);

/** Whether a link must have its query after the "#", which a browser doesn't send to the server. */
export const belongsInFragment = (query: string): boolean => query.length > MAX_QUERY_LENGTH || hasProgram(query);

export const isTooLong = ({ search, hash }: { search: string; hash: string }): boolean =>
  search.length + hash.length > MAX_LINK_LENGTH;

/**
 * Captures trailing punctuation, percent-encoded or not. No valid parameter ends with it. The pattern reads backward
 * from the end, because reading forward from every position takes quadratic time.
 */
const TRAILING_PUNCTUATION = /$(?<=((?:%(?:[012].|3[A-F]|[46]0|[57][B-F]|[89A-F].)|[\W_])*))/i;

/** A list of names can end with a letter outside ASCII. Dropping it would rename "café" in silence. */
const ENDS_WITH_NAME = /^\w+-names=.*%[89AB][\dA-F]$/i;

const withoutTrailingPunctuation = (text: string): string =>
  ENDS_WITH_NAME.test(text) ? text : text.slice(0, text.length - (TRAILING_PUNCTUATION.exec(text)?.[1]?.length ?? 0));

/** The parameters from a URL's query and fragment, repaired and joined into one query string. A URL that isTooLong() has none. */
export function repairedQuery({ search, hash }: { search: string; hash: string }): string {
  if (isTooLong({ search, hash })) return '';
  // Append the fragment if it holds parameters, or if it is really the rest of the query: the "#" in an "&" that was
  // escaped as "&#38;" starts a fragment by accident, and so does a color's.
  const continuesQuery = /^#(38|x26);/i.test(hash) || /accent=$/i.test(search);
  let text = search.slice(1);
  if (continuesQuery) text += hash;
  else if (hash.includes('=')) text += `&${hash.slice(1)}`;
  const replace = (pattern: RegExp, by: string) => (text = text.replace(pattern, by));
  replace(/%(25)+(?=[0-9A-F]{2})/gi, '%');
  if (!text.includes('=')) text = text.replace(/%3D/gi, '=').replace(/%26/g, '&');
  replace(/(&|%26)((amp|#38|#x26)(;|%3B))+/gi, '&');
  replace(/%C2%AE/gi, '&reg'); // HTML turns "&regions" into "®ions"
  replace(/=3D/gi, '='); // quoted-printable email
  replace(/%(0[9AD]|20|C2%A0|C2%AD|E2%80%8B)|\+/gi, ''); // whitespace and invisible characters
  const parameters = text
    .split('&')
    .map((parameter) => withoutTrailingPunctuation(parameter).replace(/^[\w-]+/, (name) => name.toLowerCase()));
  // Drop empty parameters and bare numbers, such as the counter that web/host/frames.ts adds to force a reload.
  return parameters.filter((parameter) => /\D/.test(parameter)).join('&');
}

const decoded = (text: string): string => new URLSearchParams(`value=${text}`).get('value')!;

/** A repairedQuery() in the form that the engine expects, with plain separators in `do` and valid UTF-8 throughout. */
export const queryForEngine = (query: string): string =>
  query
    .replace(/(?<=^\??do=|&do=)[^&]*/, (commands) => plainCommands(commands).replaceAll('&', '%26'))
    .replace(/(%[89A-F][\dA-F])+/gi, (bytes) => encodeURIComponent(decoded(bytes)));

/**
 * In `do`, values are percent-encoded, but the separators (",", "=" and "@") aren't. Some tools encode the whole parameter
 * a second time, so decode it if that gives more valid commands.
 */
function plainCommands(raw: string): string {
  const countValidCommands = (text: string) =>
    text.split(',').filter((entry) => /^[\w-]+(=[^=@]*)?@[\d.]+$/.test(entry)).length;
  const commands = countValidCommands(decoded(raw)) > countValidCommands(raw) ? decoded(raw) : raw;
  // No command starts with a digit, so the commas in "loss=0,5@1,5" can only be decimal commas.
  return commands.replace(/(?<=[=@])\d+,\d+(?=[@,]|$)/g, withDecimalPoint);
}

export const navigationOf = ({ performance }: Window) =>
  performance.getEntriesByType('navigation')[0] as PerformanceNavigationTiming | undefined;

/** Whether the text is empty or has at least one setting, as in "n=3". */
export const isQuery = (text: string): boolean => !text || text.includes('=');

/** The parameters that the sim opens with. */
export const pageQuery = (): string => handedOverQuery() ?? urlQuery();

/** The parameters of this page's URL, with those that a link gets from the frame that it borrows. */
export function urlQuery(): string {
  const frame = frameElement as HTMLIFrameElement | null;
  const src = frame?.src ? new URL(frame.src) : undefined;
  // Some servers redirect "main.html?w=2" to "main" and drop the query.
  if (src?.search && navigationOf(window)?.redirectCount && !/[?#]/.test(location.href))
    history.replaceState(history.state, '', src.search);
  const query = repairedQuery(location);
  const defaults = new URLSearchParams(query).get('defaults');
  if (defaults !== null) return isQuery(defaults) ? inFrame(query, new URLSearchParams(defaults)) : query;
  // Without embed.js, the browser itself follows a link whose `target` is the frame's name.
  const isTarget = frame?.name && frame.getRootNode() === frame.ownerDocument;
  if (!src || !isTarget || repairedQuery(src) === hostQuery()) return query;
  return inFrame(query, new URLSearchParams(`name=${simIdIn(src.href)}&${repairedQuery(src)}`));
}

/**
 * The query and fragment with which a page loads itself again, as in "?0&lang=de#score=puzzles". The first value
 * of a parameter counts, so the `changes` win while the host's `query` stays intact. The zeros mark such a URL. Their
 * number alternates, because a browser doesn't reload for a link to the same URL.
 */
export const reopenedQuery = (query: string, changes: Record<string, string>): string =>
  `?${location.search.startsWith('?0&') ? '00' : '0'}&${new URLSearchParams(changes)}#${query}`;

export const isReopened = (): boolean => /^\?00?&/.test(location.search) && location.href.includes('#');

/** The parameters that the page was first opened with, whatever the learner has changed since. */
export const hostQuery = (): string => repairedQuery(isReopened() ? { search: '', hash: location.hash } : location);

/**
 * Reloads the page when its parameters have changed, since browsers don't reload for a new fragment. A plain
 * anchor such as "#licences" keeps the current run.
 */
export function reloadOnQueryChange(): void {
  const query = repairedQuery(location);
  addEventListener('hashchange', () => {
    if (!/^#[\w-]+$/.test(location.hash) && repairedQuery(location) !== query) location.reload();
  });
}

export function parseBoolean(text: string): boolean | undefined {
  if (['', '1', 'true'].includes(text)) return true; // a bare name means true, as in HTML
  return ['0', 'false'].includes(text) ? false : undefined;
}
