// Recognizes our own lessons in a copy that has no checksums, because it is from 0.8.0 or has lost its record.

import { readFileSync } from 'node:fs';
import { hashOf } from './record.mjs';

/** The fingerprints of every lesson since 0.8.0. tools/release appends to it. */
export const RELEASED_LESSONS = new URL('released-lessons.txt', import.meta.url);
const released = new Set(readFileSync(RELEASED_LESSONS, 'utf8').split(/\s+/));

/** A link to another of our pages. Whether a copy has such a link depends on its choices. */
const OPTIONAL_LINK =
  /^(\.\.\/[\w.-]+\/)?(index|answers|students|sheet|lab|parameters|results|conformance)(\.[\w-]+)?\.html(\?lang=en|#[\w-]+)?$/;

/** @param {string} path  relative to the sims folder */
export const isLesson = (path) =>
  /^[^/]+\/(index\.md|metadata\.json|(index|answers|students|sheet|lab|parameters)(\.[\w-]+)?\.html)$/.test(path);

/** @param {string} lesson */
const textOf = (lesson) =>
  lesson
    .replaceAll('\r\n', '\n')
    .replace(/^(?:#.*\n\n)?.*<a href="answers\.html#.*\n\n/gm, '')
    .replace(/<head>[\s\S]*?<\/head>|<nav class="(top|neighbors)".*?<\/nav>|<a [^>]*>|<\/a>/g, '')
    .replace(/<details class="languages".*?<\/details>|<picture>[\s\S]*?<\/picture>\s*/g, '')
    .replace(/https?:\/\/\S*?\/sims\//g, '');

/** @param {string} lesson */
function linksOf(lesson) {
  const withoutStoryboard = lesson.replace(/<ol class="storyboard">[\s\S]*?<\/ol>/, ''); // the build records its links
  const urls = [...withoutStoryboard.matchAll(/<a [^>]*?href=["']?([^"'\s>]*)/g)].map(([, url]) => url);
  return urls.filter((url) => !OPTIONAL_LINK.test(url)).join(' ');
}

/**
 * Hashes a lesson's text and its links, without the parts that depend on the build or the copy's choices. Changing what
 * is hashed would invalidate RELEASED_LESSONS.
 * @param {Buffer | string} lesson
 */
export const fingerprintsOf = (lesson) => [textOf, linksOf].map((partOf) => hashOf(partOf(`${lesson}`)).slice(0, 8));

/** @param {Buffer | string} lesson */
export const unreleasedFingerprintsOf = (lesson) => fingerprintsOf(lesson).filter((each) => !released.has(each));

/**
 * Whether a lesson has the text and links of a released one, or of the one that is about to replace it.
 * @type {(lesson: Buffer | string, successor?: Buffer | string) => boolean}
 */
export function looksUnedited(lesson, successor) {
  const current = successor ? fingerprintsOf(successor) : [];
  return unreleasedFingerprintsOf(lesson).every((each) => current.includes(each));
}
