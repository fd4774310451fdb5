// Splits a paste into its emails and the text between them. Unlike the input of a MIME parser, a paste has any number
// of emails, nothing says where one ends, and any of them may be cut short or lack its headers.

import { type Email, type MailContext, readBody, readEmail } from './email';
import { LimitError } from './limits';
import { pause } from './pause';

export type MailProblem = 'unreadable_mail' | 'large_mail';

export interface Message extends Email {
  /** Only for an email: what to say if no hand-in is found in it. */
  ifEmpty?: MailProblem;
}

/** The first header has to be a common one, or a student's "Answer: yes" just above it would pass for one. */
const FIRST_HEADER =
  /From |(?:From|To|Cc|Subject|Date|Received|Return-Path|(?:Delivered|Reply)-To|MIME-Version|Message-ID):|(?:Content|X|ARC|DKIM|Authentication)-[\w-]+:/;
const HEADERS = new RegExp(
  `^(?!From (?!\\S+ +\\w{3} \\w{3} ))(?:${FIRST_HEADER.source}).*\\n(?:(?:[\\w-]+:(?!//)|[ \\t]+\\S).*\\n)*\\n?`,
  'gim',
);
/** Without one of these, the lines are what a mail program shows above a message, or writes into a reply. */
const SIGN_OF_SOURCE = /^(?:Content-Type|Content-Transfer-Encoding|MIME-Version|Received):/im;

const DECLARED_BASE64 = /^\s*(?=[A-Za-z\d+/]{16})(?:(?!MSHANDIN)[A-Za-z\d+/]+ *(?:\n|$))*(?:[A-Za-z\d+/]*==?$)?/my;
/** A line without a small letter is part of a hand-in's code. */
const BARE_BASE64 =
  /^(?:(?=.*[a-z])[> ]*[A-Za-z\d+/]{60,}(?:\n|$))+(?:[> ]*[A-Za-z\d+/]+={0,2}$)?|^[A-Za-z\d+/]{60,}==?$/gm;

const ASCII = /[\t\n -~]+/g;
/** The "·" of a hand-in's heading, or the seed of a link, in quoted-printable. */
const SIGN_OF_QUOTED_PRINTABLE = /=C2=B7| =B7 |&seed=3D/;
/** A line that isn't ASCII, or two in Base64. */
const NOT_QUOTED_PRINTABLE = /^(?:.*[^\t\n -~]|(?:(?=.*[a-z])[A-Za-z\d+/]{60,}\n){2})/m;
/** HTML up to the end of its last tag's line. Quoted-printable may have broken the tag, or the line. */
const UP_TO_LAST_TAG = /^[\s\S]*(?:<(?:=\n|=00)*\/[\w=\n]+>|<br>).*(?:(?<==)\n.*)*/i;

export async function readMessages(pasted: string, context: MailContext): Promise<Message[]> {
  const text = pasted.replace(/\r\n?|[\u2028\u2029]/g, '\n');
  await pause();
  const starts = findEmails(text);
  const messages = [await readPlain(text.slice(0, starts[0]), context)];
  for (const [i, start] of starts.entries()) {
    const { source, doubtful, after } = cutEmail(text.slice(start, starts[i + 1]));
    const email = await readSource(source, context);
    // A hand-in that follows mustn't take the row of an email that was refused.
    const [own, next] = email.ifEmpty === 'large_mail' ? ['', doubtful + after] : [doubtful, after];
    email.text = (await readPlain(email.text + own, context)).text;
    messages.push(email, await readPlain(next, context));
  }
  return messages;
}

/** Where each email starts. The headers of its parts, and those of an attached email, don't start one. */
function findEmails(text: string): number[] {
  const starts = [];
  let attachedAt = -1;
  for (const { 0: headers, index } of text.matchAll(HEADERS)) {
    const isPart = starts.length > 0 && followsBoundary(text, index) && !/^(?:From|Subject|Received):/im.test(headers);
    if (SIGN_OF_SOURCE.test(headers) && !isPart && index !== attachedAt) starts.push(index);
    if (/message\/rfc822/i.test(headers)) attachedAt = index + headers.length;
  }
  return starts;
}

const followsBoundary = (text: string, index: number): boolean =>
  /\n--.*\w.*\n$/.test(text.slice(Math.max(0, index - 80), index));

/** `doubtful` may be the email's own end or a later paste, so it stays with the email, undecoded. */
function cutEmail(text: string): { source: string; doubtful: string; after: string } {
  const blocks = [...text.matchAll(HEADERS)].filter(([headers]) => SIGN_OF_SOURCE.test(headers));
  const boundary = /[;\s]boundary="?((?<=")[^"\n]*|[^;\s]*)/i.exec(blocks[0]![0])?.[1];
  const closing = `\n--${boundary}--`;
  if (boundary && text.includes(closing)) {
    const end = text.indexOf(closing) + closing.length;
    return { source: text.slice(0, end), doubtful: '', after: text.slice(end) };
  }
  // Otherwise, the email ends where the text stops looking like its last part.
  const { 0: headers, index } = blocks.at(-1)!;
  const before = `${text.slice(0, index)}${headers.trimEnd()}\n\n`;
  const body = text.slice(index + headers.length);
  const base64 = isBase64(headers) && new RegExp(DECLARED_BASE64).exec(body)?.[0];
  if (base64) return { source: before + base64, doubtful: '', after: body.slice(base64.length) };
  if (isBase64(headers)) return { source: before, doubtful: body, after: '' };
  let own = body;
  if (isQuotedPrintable(headers)) own = own.slice(0, NOT_QUOTED_PRINTABLE.exec(own)?.index);
  if (/text\/html/i.test(headers)) own = UP_TO_LAST_TAG.exec(own)?.[0] ?? '';
  const encoded = isQuotedPrintable(headers) ? escapePlainLines(own) : own;
  return { source: before + encoded, doubtful: body.slice(own.length), after: '' };
}

const isBase64 = (headers: string): boolean => /^Content-Transfer-Encoding:\s*base64/im.test(headers);
const isQuotedPrintable = (headers: string): boolean => /^Content-Transfer-Encoding:\s*quoted/im.test(headers);

/** An email that can't be parsed keeps its source as its text, where a hand-in may still be found. */
async function readSource(source: string, context: MailContext): Promise<Message> {
  try {
    return { ...(await readEmail(forParser(source), context)), ifEmpty: 'unreadable_mail' };
  } catch (error) {
    const ifEmpty = error instanceof LimitError ? 'large_mail' : 'unreadable_mail';
    return { envelope: '', text: source, unread: [], ifEmpty };
  }
}

const forParser = (source: string): string =>
  source.replace(HEADERS, (headers) => withLegacyTextInline(withClipboardCharset(headers)));

/** The parser applies a character set only to inline text, and an attachment in an older one can't be read without it. */
function withLegacyTextInline(headers: string): string {
  const isLegacyText = /^Content-Type:\s*text\/(?:plain|html)/im.test(headers) && /charset="?(?!"|utf)/i.test(headers);
  return isLegacyText ? headers.replace(/^(Content-Disposition:\s*)attachment/im, '$1inline') : headers;
}

/**
 * The clipboard has already decoded any text that isn't ASCII. Mail programs also say "us-ascii" when they don't know
 * the character set.
 */
function withClipboardCharset(headers: string): string {
  const isEncoded = isBase64(headers) || isQuotedPrintable(headers);
  return headers.replace(/;\s*charset="?([\w-]+)"?/i, (parameter, charset: string) => {
    const stillApplies = isEncoded ? !/ascii/i.test(charset) : /2022/.test(charset);
    return stillApplies ? parameter : '';
  });
}

/** Whether a line has an "=" that can't be an escape, or only ones like "N=50" that no mail program would need. */
const isPlain = (line: string): boolean =>
  /=(?!\n|[0-9A-F]{2}|[0-9A-F]?$)/.test(line) || !/=(?:\n|[A-F]|\d[A-F]|[89]\d|09|20$)/.test(line);

/** An "=" at the end continues a line. */
const linesOf = (quotedPrintable: string): string[] => quotedPrintable.split(/(?<!=)\n/);

/** Protects what was typed or pasted after quoted-printable text from being decoded with it. */
const escapePlainLines = (text: string): string =>
  linesOf(text)
    .map((line) => (isPlain(line) ? line.replaceAll('=', '=3D') : line))
    .join('\n');

/** Text outside any email may still be the body of one. */
async function readPlain(pasted: string, context: MailContext): Promise<Message> {
  await pause();
  const withoutBase64 = await replaceEach(pasted, BARE_BASE64, async (block) => {
    const decoded = await readBody(block, 'base64', context);
    return context.hasWork(decoded) ? `${decoded.replace(/\r\n?/g, '\n')}\n` : block;
  });
  await pause();
  const text = await replaceEach(withoutBase64, ASCII, async (ascii) => {
    if (!SIGN_OF_QUOTED_PRINTABLE.test(ascii)) return ascii;
    const lines = linesOf(ascii);
    const first = lines.findIndex((line) => SIGN_OF_QUOTED_PRINTABLE.test(line));
    // The final "=" keeps the parser from adding a line break.
    const decoded = await readBody(`${escapePlainLines(lines.slice(first).join('\n'))}=`, 'quoted-printable', context);
    return decoded ? [...lines.slice(0, first), decoded].join('\n') : ascii;
  });
  await pause();
  return { envelope: '', text: tidy(text), unread: [] };
}

/** A match that can't be decoded, as when the parser didn't load, stays as it is. */
async function replaceEach(text: string, pattern: RegExp, decode: (match: string) => Promise<string>) {
  const replacements: string[] = [];
  for (const [match] of text.matchAll(pattern)) replacements.push(await decode(match).catch(() => match));
  let next = 0;
  return text.replace(pattern, () => replacements[next++]!);
}

const tidy = (text: string): string =>
  text
    .normalize()
    .replace(/\r\n?/g, '\n')
    .replace(/[\u00ad\u200b\u2060\ufeff]/g, '')
    .replaceAll('\u00a0', ' ')
    .replace(/^(?:&gt; ?){1,20}/gm, (marks) => marks.replaceAll('&gt;', '>'));
