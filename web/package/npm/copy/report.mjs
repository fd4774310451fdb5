// What the `copy` command tells the author.

import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { optionsFor } from './choices.mjs';
import { isLesson } from './lessons.mjs';
import { WORDING } from './wording-file.mjs';

/**
 * @typedef {import('./command.mjs').Request} Request
 *
 * @typedef {object} Outcome
 * @property {string} target  the sims folder
 * @property {string} backup
 * @property {import('./select.mjs').Contents['sims']} sims
 * @property {import('./plan.mjs').Files} files
 * @property {import('./plan.mjs').Plan} plan
 * @property {ReturnType<typeof import('./wording.mjs').applyWording>} wording  what the author's wording changed, and its problems
 */

/** @type {(count: number, noun: string) => string} */
const counted = (count, noun) => `${count} ${noun}${count === 1 ? '' : 's'}`;

/** @param {string[]} lines */
const indented = (lines) => lines.map((line) => `\n  ${line}`).join('');

/**
 * Whatever needs the author's attention comes last, where twenty iframes can't push it off the screen.
 * @type {(request: Request, outcome: Outcome) => string}
 */
export function report(request, outcome) {
  return [
    ...iframes(request, outcome),
    summary(request, outcome),
    ...changedChoices(request),
    ...unaskedAnswers(request),
    ...savedFiles(request, outcome),
    ...lessonsTakenForOurs(request, outcome),
    ...keptLessons(request, outcome),
    ...wordingNotes(outcome),
    ...request.warnings,
  ].join('\n\n');
}

/** @type {(request: Request, outcome: Outcome) => string} */
export function reportKeys(request, outcome) {
  const pages = outcome.sims.map(({ id }) => join(outcome.target, id, 'index.html'));
  return [
    `${request.isDryRun ? 'Would write' : 'Wrote'} the answer keys, which open from your disk and which Git ignores:${indented(pages)}`,
    ...savedFiles(request, outcome),
    ...keptLessons(request, outcome),
  ].join('\n\n');
}

/** In an MkDocs book, each sim has a script that does this. @param {string} prefix */
const sizingScript = (prefix) => [
  "Also paste this once into that page or your layout. It fits the frames to a phone's screen.",
  `<script src="${prefix}sims/shared/embed.js" defer></script>`,
];

/** @type {(request: Request, outcome: Outcome) => string[]} */
function iframes({ site, choices, isDryRun }, { sims }) {
  if (isDryRun) return [];
  const paragraphs = site.forms.flatMap(({ advice, prefix }) => [
    advice,
    ...sims.map(({ iframe }) => iframe.replace(' src="', (start) => start + prefix)),
    ...(choices.markdown ? [] : sizingScript(prefix)),
  ]);
  return site.doubt ? [...paragraphs, site.doubt] : paragraphs;
}

/** @type {(request: Request, outcome: Outcome) => string} */
function summary({ choices, isDryRun }, { target, files, plan }) {
  const bytes = [...files.values()].reduce((sum, content) => sum + Buffer.byteLength(content), 0);
  const options = optionsFor(choices);
  const contents = `${files.size + 1} files, ${(bytes / 1e6).toFixed(1)} MB (${options.join(' ')})`;
  if (!isDryRun) return `The sims are in ${target}: ${contents}.`;
  return `This is a dry run, so nothing was changed. The command would write ${counted(plan.writes.size, 'file')} and remove ${plan.removals.length}.
${target} would have ${contents}.`;
}

/** @type {(request: Request) => string[]} */
function changedChoices({ added, removed, undo, isDryRun }) {
  const paragraphs = [];
  if (added.length) paragraphs.push(`${isDryRun ? 'Would add' : 'Added'}: ${added.join(', ')}`);
  if (!removed.length) return paragraphs;
  if (isDryRun) return [...paragraphs, `Would remove: ${removed.join(', ')}`];
  return [...paragraphs, `Removed: ${removed.join(', ')}\nTo undo that, run the command with only ${undo.join(' ')}`];
}

/** @type {(request: Request) => string[]} */
function unaskedAnswers({ losesUnaskedAnswers }) {
  if (!losesUnaskedAnswers) return [];
  return [
    `Answer keys are published only if you ask for them. To keep them on your site, run the command with --answers.
To keep them for yourself, run it with --answer-keys=PRIVATE-FOLDER.`,
  ];
}

/** @type {(request: Request, outcome: Outcome) => string[]} */
function savedFiles({ isDryRun, mayReplace }, { target, backup, plan: { displaced, edited, unverified, removals } }) {
  const saved = isDryRun ? 'Would save' : 'Saved';
  /** @param {string[]} paths */
  const list = (paths) => indented(paths.map((path) => `${join(target, path)} -> ${join(backup, path)}`));
  const replaced = edited.filter((path) => !removals.includes(path));
  const removed = edited.filter((path) => removals.includes(path));
  const paragraphs = [];
  const foreign = Object.keys(displaced);
  if (foreign.length) {
    const what = counted(foreign.length, mayReplace ? 'file' : 'placeholder file');
    paragraphs.push(`${saved} ${what} in ${backup} before replacing ${foreign.length === 1 ? 'it' : 'them'}.`);
  }
  if (replaced.length) paragraphs.push(`${saved} your edits before replacing these files:${list(replaced)}`);
  if (removed.length) paragraphs.push(`${saved} your edits before removing these files:${list(removed)}`);
  if (removed.some(isLesson))
    paragraphs.push('If you add a lesson again, you get our version until you copy yours back.');
  if (unverified.length)
    paragraphs.push(
      `${saved} ${counted(unverified.length, 'old file')} in ${backup} as a precaution, because the earlier copy has no checksums to reveal every edit.`,
    );
  return paragraphs;
}

/** @type {(request: Request, outcome: Outcome) => string[]} */
function lessonsTakenForOurs({ discardsEdits, isDryRun }, { target, plan: { unverified, writes } }) {
  const lessons = unverified.filter((path) => isLesson(path) && writes.has(path));
  if (discardsEdits || !lessons.length) return [];
  const lines = [...new Set(lessons.map(posix.dirname))].map((id) => {
    const names = lessons.filter((path) => posix.dirname(path) === id).map((path) => posix.basename(path));
    return `${join(target, id)}: ${names.join(', ')}`;
  });
  return [
    `${isDryRun ? 'Would replace' : 'Replaced'} these lessons, which look unedited. If you changed only a page's <head>, pictures or navigation, copy it back from the backup:${indented(lines)}`,
  ];
}

/** @type {(request: Request, outcome: Outcome) => string[]} */
function keptLessons({ earlier, isDryRun }, { target, wording, plan: { kept, removals } }) {
  if (!kept.length) return [];
  const lines = kept.map((path) => {
    const file = join(target, path);
    const lesson = readFileSync(file, 'utf8');
    const deadLinks = removals
      .map((removed) => posix.relative(posix.dirname(path), removed).replace(/\.md$/, '.html'))
      .filter((url) => lesson.includes(`href="${url}`));
    const oldLabels = (wording.labels.get(path) ?? []).filter((label) => lesson.includes(label));
    const hints = [];
    if (deadLinks.length) hints.push(`remove its dead links: ${deadLinks.join(', ')}`);
    if (oldLabels.length) hints.push(`it still says "${oldLabels.join('", "')}"`);
    return hints.length ? `${file} (${hints.join('; ')})` : file;
  });
  const verb = isDryRun ? 'Would keep' : 'Kept';
  if (earlier?.isInferred)
    return [
      `${verb} these lessons, which differ from ours. If you didn't edit one, delete it and run the command again:${indented(lines)}`,
    ];
  return [`${verb} your version of these lessons:${indented(lines)}`];
}

/** @type {(outcome: Outcome) => string[]} */
const wordingNotes = ({ target, wording }) =>
  wording.notes.length ? [`From ${join(target, WORDING)}:${indented(wording.notes)}`] : [];
