// Finds the replay links in a hand-in, and repairs them. A link's host is dropped here, so nothing can ever load it.

export interface Link {
  /** The folder of the link's page, which is a sim's id unless the page was moved. */
  folder: string;
  task: string;
  /** The parameters, without the `play=1` at either end. */
  query: string;
  isCutShort: boolean;
}

/** A line may have been broken anywhere, even here. */
const SCHEME = /(?:h\n?t\n?t\n?p\n?(?:s\n?)?|f\n?i\n?l\n?e\n?):\n?\/\n?\//;

/** The longest text that counts as a platform's note on a link, such as "Links to an external site." */
export const MAX_LINK_NOTE = 120;

const wrapped = (word: string): string => [...word].join('\\s*');
/** How a replay ends, and how a link from Microsoft's Safe Links does. */
const CLOSING = `${wrapped('&play=1')}(?:\\s*${wrapped('&lang=')}\\s*[a-z]\\s*[a-z])?|${wrapped('&reserved=0')}`;
/** A URL up to its closing mark, if a word follows that mark. */
const UP_TO_WORD = new RegExp(`^[^]*(?:${CLOSING})(?=\\s*[([]?(?!${SCHEME.source})[A-Za-z\\d])`);

/** Splits text into each URL with the text before it. The last piece has the rest of the text, and no URL. */
export function splitAtUrls(text: string): { before: string; url: string }[] {
  const pieces = [];
  const scheme = new RegExp(SCHEME, 'g');
  let position = 0;
  for (let found = scheme.exec(text); found; found = scheme.exec(text)) {
    const longest = text.slice(found.index, endOfUrl(text, scheme.lastIndex));
    const end = found.index + (UP_TO_WORD.exec(longest)?.[0] ?? longest).length;
    pieces.push({ before: text.slice(position, found.index), url: text.slice(found.index, end).replace(/\s/g, '') });
    position = end;
    scheme.lastIndex = end;
  }
  return [...pieces, { before: text.slice(position), url: '' }];
}

/** A URL goes on after white space if the next word looks like part of one, or is the last on its line. */
function endOfUrl(text: string, start: number): number {
  const nextWord = /(\s*)([!-~®]+)(?=([ \t]*$)|)/my;
  nextWord.lastIndex = start;
  let end = start;
  for (let found = nextWord.exec(text); found; found = nextWord.exec(text)) {
    const [, space, word = '', lineEnd] = found;
    const isAnotherUrl = word.search(SCHEME) === 0 && !'=<(_'.includes(text[end - 1]!);
    const isBullet = /^[-*]$/.test(word);
    const looksLikeUrl = /[=&@%/]|.{30}/.test(word) || lineEnd !== undefined;
    // A link from Share has no closing mark, but its last value can't go on with a word such as "Thanks,".
    const isAfterLastValue = /&(?:at=[\d.]+|lang=\w\w)$/.test(text.slice(Math.max(start, end - 20), end));
    const isProse = isAfterLastValue ? /^[a-z-]/i.test(word) : /^[A-Z][a-z]+[,.!]?$/.test(word);
    if (space && (isAnotherUrl || isBullet || isProse || !looksLikeUrl)) break;
    end = nextWord.lastIndex;
  }
  return end;
}

/** Mail may give a link twice, as in "label<target>", and one of the two may be shortened. */
export const withoutRedirects = (url: string): string[] => url.split(/[<>[\]()"]+/).map(withoutRedirect);

export function readLink(url: string): Link {
  const versions = withoutRedirects(url).map(parseUrl);
  return versions.find(({ task, isCutShort }) => task && !isCutShort) ?? versions[0]!;
}

/** Unlike decodeURIComponent(), this accepts text that ends in the middle of an escape. */
const decodeAscii = (text: string): string => text.replace(/%[2-7][0-9a-f]/gi, decodeURIComponent);

/** The URL inside a link that a mail filter has pointed at itself. */
function withoutRedirect(redirect: string): string {
  let url = redirect;
  // A forwarded mail may have passed through several filters.
  for (let filters = 0; filters < 4; filters++) {
    const [, name, target] = /[?&;](url|q|u)=((?:http|file)[^&]*)/.exec(url) ?? [];
    if (!target) break;
    const isProofpoint = name === 'u' && /^\w+-3A/.test(target);
    url = decodeAscii(isProofpoint ? target.replaceAll('-', '%').replaceAll('_', '/') : target);
  }
  // Proofpoint's newer format keeps the URL readable, but has a "*" in place of its "#".
  return url.split('/v3/__')[1]?.replace('*', '#').split('__;')[0] ?? url;
}

function parseUrl(url: string): Link {
  const start = url.search(/[?#]|%23|$/);
  const parameters = decodeAscii(url.slice(start))
    .slice(1)
    .replace(/&(?:amp;|#38;|#x26;)+|#/gi, '&')
    .replaceAll('®', '&reg'); // HTML turns "&regions" into "®ions"
  const [query = '', ending] = parameters.replace(/^play=1&/, '').split('&play=1');
  // A link from Share has a query instead of a fragment, unless it has a program. It ends with the time of its moment.
  const isFromShare =
    (url[start] === '?' || query.includes('&program=')) && (query.includes('&at=') || !query.includes('&do='));
  return {
    folder: url.slice(0, start).replace(/\/$/, '').split('/').at(-2) ?? '',
    task: new URLSearchParams(query).get('task') ?? '',
    query,
    isCutShort: ending === undefined && !isFromShare,
  };
}
