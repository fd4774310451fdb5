// Hand-ins that were copied from release 0.8.0, and what mail does to them.

import { readFileSync } from 'node:fs';
import { marked } from 'marked';

/** @param {string} name  a language, "program" or "every-puzzle" */
export const recorded = (name) => readFileSync(`tests/released/0.8.0/hand-ins/${name}.txt`, 'utf8');

/** Breaks lines between words, and inside any word that is longer than a line. @type {(text: string, width: number) => string} */
export const wrap = (text, width) =>
  text.replace(new RegExp(`(?=.{${width + 1}})(?:(.{3,${width}}) |(.{${width}}))`, 'g'), '$1$2\n');

/** @type {(text: string, mark?: string) => string} */
export const quote = (text, mark = '> ') => text.replace(/^/gm, mark);

const quotedPrintable = (text) =>
  text
    .replace(/[^\n -<>-~]+| $/gm, (letters) => encodeURIComponent(letters).replaceAll('%', '='))
    .replace(/.{72}(?<!=.?)(?=.)/g, '$&=\n');

const eachLink = (change) => (text) => text.replace(/http\S+/g, change);
const safeLink = (url) => `https://safelinks.example/?url=${encodeURIComponent(url)}&data=05%7C02&reserved=0`;

/** @type {Record<string, (text: string) => string>} */
export const MANGLERS = {
  'a whole mail with CRLF': (text) =>
    `Subject: ${text.split('\n')[0]}\n\nHello! ${text}\n\n-- \nhttps://school.example/\n`.replaceAll('\n', '\r\n'),
  'wrapped, then quoted twice': (text) => quote(quote(wrap(text, 72)), '>'),
  'quoted, then wrapped': (text) => wrap(quote(text), 72),
  'wrapped by two programs': (text) => quote(wrap(quote(wrap(text, 76)), 72)),
  'broken in the middle of words': (text) => text.replace(/.{72}(?=.)/g, '$&\n'),
  'format=flowed': (text) =>
    wrap(text, 72)
      .replace(/^>/gm, ' >')
      .replace(/.{60,}/g, '$& '),
  indented: (text) => quote(text, '    '),
  'double-spaced': (text) => wrap(text, 72).replaceAll('\n', '\n\n'),
  'without blank lines': (text) => text.replace(/\n+/g, '\n'),
  'with joined lines': (text) => text.replaceAll('\n- ', ' - '),
  'quoted-printable': quotedPrintable,
  'quoted, in quoted-printable': (text) => quotedPrintable(quote(text)),
  'HTML entities': (text) => eachLink((url) => url.replaceAll('&', '&amp;'))(text).replace(/^>/gm, '&gt;'),
  'bullets and nonbreaking spaces': (text) =>
    text.replace(/^- /gm, '•\t').replaceAll(' ', '\u00a0').replace("student's", 'student’s'),
  'spaces in links': eachLink((url) => url.replace(/.{70}/g, '$&\u200b ')),
  'links in angle brackets': (text) => wrap(eachLink((url) => `<${url}>`)(text), 72),
  'links given twice': (text) => wrap(eachLink((url) => `${url} <${safeLink(url)}>`)(text), 76),
  'Markdown links': eachLink((url) => `[${url.slice(0, 40)}...](${url})`),
  'Safe Links': (text) => wrap(eachLink(safeLink)(text), 76),
  'Proofpoint 2': eachLink(
    (url) =>
      `https://defense.example/v2/url?u=${encodeURIComponent(url).replaceAll('-', '%2D').replaceAll('%2F', '_').replaceAll('%', '-')}&d=Dw`,
  ),
  'Proofpoint 3': eachLink((url) => `https://defense.example/v3/__${url.replace('#', '*')}__;Iw!!abc$`),
};

/** @param {string} text */
const escaped = (text) =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll("'", '&#39;');

/** What learning platforms and editors do. Only a code has to survive these. @type {Record<string, (text: string) => string>} */
export const EXPORTS = {
  'three spaces for a line break': (text) => text.replaceAll('\n', '   '),
  'on one line': (text) => text.replace(/\s+/g, ' '),
  'without line breaks': (text) => text.replaceAll('\n', ''),
  CSV: (text) => `\ufeffID;Online text;Grade\r\nParticipant 17;"${text.replaceAll('"', '""')}";100\r\n`,
  'a cell for each line': (text) => text.replaceAll('"', '""').replace(/^.*$/gm, '"$&",,'),
  JSON: (text) => JSON.stringify({ body: text }),
  'HTML with line breaks': (text) => escaped(text).replaceAll('\n', '<BR>\n'),
  'HTML from Word': (text) =>
    escaped(text).replace(/^.*$/gm, '<p class=MsoNormal><span style="font:12pt Arial">$&&#160;<o:p></o:p></span></p>'),
  'Markdown as HTML': (text) => marked.parse(text, { async: false }),
  'rendered Markdown': (text) => text.replace(/^(\d+\.|[->*]) /gm, ''),
  'without numbers': (text) => text.replace(/^\d+\. /gm, ''),
  'escaped Markdown': (text) => text.replace(/[-*_.#>]|$/gm, '\\$&'),
};

/** What platforms and mail filters put next to a link. @type {Record<string, (text: string) => string>} */
export const LINK_NOTES = {
  Canvas: eachLink((url) => `${url}Links to an external site.`),
  'Canvas, on a line of its own': eachLink((url) => `${url}\nLinks to an external site.`),
  'older Canvas': eachLink((url) => `${url}\u00a0(Links to an external site.)Links to an external site.`),
  'Canvas in Spanish': eachLink((url) => `${url}Enlaces a un sitio externo.`),
  'Canvas in Russian': eachLink((url) => `${url}Ссылки на внешний сайт.`),
  'a note in Chinese': eachLink((url) => `${url}链接到外部网站。`),
  'Canvas after Safe Links': eachLink((url) => `${safeLink(url)}Links to an external site.`),
  'a new window': eachLink((url) => `${url} (opens in a new window)`),
  "a filter's domain": eachLink((url) => `${safeLink(url)} [school.example]`),
};

const base64 = (bytes) => bytes.toString('base64').replace(/.{76}(?=.)/g, '$&\n');
const part = (type, encoding, body) => `Content-Type: ${type}\nContent-Transfer-Encoding: ${encoding}\n\n${body}\n`;
const multipart = (kind, ...parts) =>
  `Content-Type: multipart/${kind};\n boundary="=_${kind}"\n\n${parts.map((each) => `--=_${kind}\n${each}`).join('')}--=_${kind}--\n`;
const plainPart = (text) => part('text/plain; charset=UTF-8', 'base64', base64(Buffer.from(text)));

function htmlPart(text) {
  const lines = escaped(text)
    .replace(/http\S+/g, '<a href="$&">$&</a>')
    .replaceAll('ü', '&uuml;')
    .replace(/[^\n -~]/gu, (letter) => `&#${letter.codePointAt(0)};`)
    .split('\n');
  const body = lines.map((line) => `<div dir="ltr">${line || '<br>'}</div>`).join('');
  return part('text/html', 'quoted-printable', quotedPrintable(`<html><head><style>p {}</style></head>${body}</html>`));
}

/** Uses GBK or Windows-1252 if the text fits into one of them. */
function legacyPart(text) {
  for (const [charset, table] of Object.entries(LEGACY_CHARSETS)) {
    const bytes = [...text].map((letter) => table.get(letter));
    if (!bytes.includes(undefined))
      return part(`text/plain; charset="${charset}"`, 'BASE64', base64(Buffer.from(bytes.flat())));
  }
  return part('text/plain; charset=utf-16', 'base64', base64(Buffer.from(`\ufeff${text}`, 'utf16le')));
}

const range = (first, last) => Array.from({ length: last - first + 1 }, (_, i) => first + i);
const tableOf = (charset, sequences) => {
  const decoder = new TextDecoder(charset);
  return new Map(sequences.map((bytes) => [decoder.decode(Uint8Array.from(bytes)), bytes]));
};
const singleBytes = (last) => range(0, last).map((byte) => [byte]);
const bytePairs = range(0x81, 0xfe).flatMap((lead) => range(0x40, 0xfe).map((trail) => [lead, trail]));
const LEGACY_CHARSETS = {
  'windows-1252': tableOf('windows-1252', singleBytes(0xff)),
  gb2312: tableOf('gbk', [...singleBytes(0x7f), ...bytePairs]),
};

const flowed = (text) =>
  text
    .split('\n')
    .map((line) => line.trimEnd().replace(/.{60}(?=.)/g, '$& \n'))
    .join('\n')
    .replace(/^[ >]/gm, ' $&');

export const PDF = part('application/pdf; name="work.pdf"', 'base64', base64(Buffer.from(range(0, 255))));

/** The source of an email, given its parts. @param {string} content */
export const email = (content) =>
  `From: =?UTF-8?Q?Zo=C3=AB?= <zoe@school.example>\nSubject: Homework\nMIME-Version: 1.0\n${content}`.replaceAll(
    '\n',
    '\r\n',
  );

/** @type {Record<string, (text: string) => string>} */
export const EMAILS = {
  '8bit': (text) => email(part('text/plain; charset=utf-8', '8bit', text)),
  Base64: (text) => email(plainPart(text)),
  'Base64 without headers': (text) => `${base64(Buffer.from(text))}\n`,
  'quoted-printable': (text) => email(part('text/plain; charset=utf-8', 'quoted-printable', quotedPrintable(text))),
  'an older character set': (text) => email(legacyPart(text)),
  'format=flowed': (text) => email(part('text/plain; format=flowed; delsp=yes', '8bit', flowed(text))),
  HTML: (text) => email(htmlPart(text)),
  'HTML whose only closing tag is broken': (text) =>
    email(part('text/html', 'quoted-printable', `${quotedPrintable(`<pre>${escaped(text)}`)}</p=\nre>`)),
  'text and HTML': (text) => email(multipart('alternative', plainPart(text), htmlPart(text))),
  'HTML with a stub': (text) => email(multipart('alternative', plainPart('Please turn on HTML.'), htmlPart(text))),
  'with a PDF': (text) => email(multipart('mixed', multipart('alternative', plainPart(text), htmlPart(text)), PDF)),
  '8bit, labeled with the character set that it had before the clipboard': (text) =>
    email(part('text/plain; charset=iso-8859-1', '8bit', text)),
  'as a file in an older character set': (text) =>
    email(multipart('mixed', `Content-Disposition: attachment\n${legacyPart(text)}`)),
  'as a file from Notepad': (text) => {
    const bytes = Buffer.from(`\ufeff${text}`, 'utf16le');
    return email(multipart('mixed', part('text/plain\nContent-Disposition: attachment', 'base64', base64(bytes))));
  },
  'forwarded as an attachment': (text) =>
    email(
      multipart(
        'mixed',
        plainPart('Forwarding this.'),
        part('message/rfc822', '7bit', email(plainPart(text)).replaceAll('\r', '')),
      ),
    ),
};
