// Reads the text of one email, and of the files and emails that are attached to it.

import type PostalMime from 'postal-mime';
import type { Attachment } from 'postal-mime';
import { decodeText } from '../../common/decode.mjs';
import { htmlToText } from './html';
import { LIMITS, LimitError } from './limits';

/** What reading mail needs from its caller. */
export interface MailContext {
  loadParser: () => Promise<typeof PostalMime>;
  /** Whether a text has any part of a hand-in. */
  hasWork: (text: string) => boolean;
}

export interface Content {
  text: string;
  /** The file names or types of the attachments that aren't text. */
  unread: string[];
}

export interface Email extends Content {
  /** Its sender and subject. */
  envelope: string;
}

async function parse(source: string | ArrayBuffer, { loadParser }: MailContext) {
  const parser = await loadParser();
  return parser.parse(source, { forceRfc822Attachments: true, maxNestingDepth: LIMITS.mailDepth }).catch((error) => {
    throw error.code === 'EMAXNESTINGDEPTH' ? new LimitError('mailDepth') : error;
  });
}

/** `depth` counts the emails that this one is attached to. */
export async function readEmail(source: string | ArrayBuffer, context: MailContext, depth = 0): Promise<Email> {
  if (depth > LIMITS.mailDepth) throw new LimitError('mailDepth');
  const { from, subject, text = '', html, attachments } = await parse(source, context);
  // The plain version may be only a note that asks the reader to turn on HTML.
  const body = html && !context.hasWork(text) ? htmlToText(html) : text;
  const parts = [contentOf(body, 'text/plain', context)];
  for (const attachment of attachments) parts.push(await readAttachment(attachment, context, depth));
  const sender = from?.name && from.address ? `${from.name} <${from.address}>` : from?.name || from?.address;
  return {
    envelope: [sender, subject].filter(Boolean).join(' · '),
    text: parts.map((part) => part.text).join('\n\n'),
    unread: parts.flatMap((part) => part.unread),
  };
}

async function readAttachment(attachment: Attachment, context: MailContext, depth: number): Promise<Content> {
  const { mimeType, filename } = attachment;
  const bytes = attachment.content as ArrayBuffer;
  if (mimeType === 'message/rfc822') return readEmail(bytes, context, depth + 1);
  const name = filename ?? mimeType;
  const text = textIn(bytes);
  const mayBeText = /^text\/|octet-stream/.test(mimeType) || context.hasWork(text);
  if (!text || !mayBeText) return { text: '', unread: [name] };
  return contentOf(mimeType === 'text/html' ? htmlToText(text) : text, name, context);
}

function contentOf(text: string, name: string, { hasWork }: MailContext): Content {
  const isBinary = /[^\P{Cc}\s\x80-\x9f]/u.test(text) && !hasWork(text);
  return isBinary ? { text: '', unread: [name] } : { text, unread: [] };
}

/** The parser doesn't pass on an attachment's character set. Like a mail program, this falls back on Windows-1252. */
function textIn(bytes: ArrayBuffer): string {
  const { text, problem } = decodeText(new Uint8Array(bytes));
  return problem ? new TextDecoder('windows-1252').decode(bytes) : text;
}

/** Decodes the body of an email whose headers weren't pasted. */
export async function readBody(body: string, encoding: 'base64' | 'quoted-printable', context: MailContext) {
  const headers = `Content-Type: application/octet-stream\nContent-Transfer-Encoding: ${encoding}`;
  const { attachments } = await parse(`${headers}\n\n${body}`, context);
  return attachments.map(({ content }) => decodeText(new Uint8Array(content as ArrayBuffer)).text).join('');
}
