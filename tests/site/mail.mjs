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
