// What the `copy` command tells the author. It says each thing once, so that a later run prints only what changed.

import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { bookEntries } from './book-lists.mjs';
import { optionsFor } from './choices.mjs';
import { describeDefaults } from './defaults.mjs';
import { hashOf } from './record.mjs';
import { ANSWER_KEY, isLesson } from './select.mjs';
import { iframes } from './snippets.mjs';
import { WORDING } from './wording-file.mjs';

/**
 * @typedef {import('./command.mjs').Request} Request
 * @typedef {(topic: string) => boolean} IsNews  Notes a topic for the record, and returns whether the last one lacks it.
 *
 * @typedef {object} Outcome
 * @property {string} target  the sims folder
 * @property {string} backup
 * @property {import('./select.mjs').Contents['sims']} sims
 * @property {import('./plan.mjs').Files} files
 * @property {import('./plan.mjs').Plan} plan
 * @property {string[]} leftovers
 * @property {import('./defaults.mjs').Checked} settings
 * @property {ReturnType<typeof import('./wording.mjs').applyWording>} wording  what the author's wording changed, and its problems
 */

/** @type {(count: number, noun: string) => string} */
const counted = (count, noun) => `${count} ${noun}${count === 1 ? '' : 's'}`;

/** @param {string[]} lines */
const indented = (lines) => lines.map((line) => `\n  ${line}`).join('');

/**
 * Whatever needs the author's attention comes last, where twenty iframes can't push it off the screen.
 * @type {(request: Request, outcome: Outcome, isNews: IsNews) => string[]}
 */
export const report = (request, outcome, isNews) => [
  ...(request.isDryRun ? [] : iframes(request, outcome, isNews)),
  ...bookEntries(request, outcome, isNews),
  summary(request, outcome),
  ...changedChoices(request),
  ...savedFiles(request, outcome),
  ...keptLessons(request, outcome, isNews),
  ...settingsNotes(request, outcome, isNews),
  ...wordingNotes(request, outcome, isNews),
  ...request.warnings,
];

/** @type {typeof report} */
export function reportKeys(request, outcome, isNews) {
  const pages = outcome.sims.map(({ id }) => join(outcome.target, id, ANSWER_KEY));
  return [
    `${request.isDryRun ? 'Would write' : 'Wrote'} the answer keys, which open from your disk and which Git ignores:${indented(pages)}`,
    ...savedFiles(request, outcome),
    ...keptLessons(request, outcome, isNews),
  ];
}

/** @type {(request: Request, outcome: Outcome) => string} */
function summary({ choices, earlier, isDryRun }, { target, files, plan: { writes, removals } }) {
  const bytes = [...files.values()].reduce((sum, content) => sum + Buffer.byteLength(content), 0);
  const contents = `${files.size + 1} files, ${(bytes / 1e6).toFixed(1)} MB (${optionsFor(choices).join(' ')})`;
  if (isDryRun)
    return `This is a dry run, so nothing was changed. The command would write ${counted(writes.size, 'file')} and remove ${removals.length}.
${target} would have ${contents}.`;
  if (!earlier) return `The sims are in ${target}: ${contents}.`;
  if (!writes.size && !removals.length) return `${target} is up to date.`;
  return `Wrote ${counted(writes.size, 'file')} and removed ${removals.length}. ${target} has ${contents}.`;
}

/** @type {(request: Request) => string[]} */
function changedChoices({ added, removed, undo, losesUnaskedAnswers, isDryRun }) {
  const paragraphs = [];
  if (added.length) paragraphs.push(`${isDryRun ? 'Would add' : 'Added'}: ${added.join(', ')}`);
  if (removed.length && isDryRun) paragraphs.push(`Would remove: ${removed.join(', ')}`);
  if (removed.length && !isDryRun)
    paragraphs.push(`Removed: ${removed.join(', ')}\nTo undo that, run the command with only ${undo.join(' ')}`);
  if (losesUnaskedAnswers)
    paragraphs.push(`Answer keys are published only if you ask for them. To keep them on your site, run the command with --answers.
To keep them for yourself, run it with --answer-keys=PRIVATE-FOLDER.`);
  return paragraphs;
}

/** @type {(request: Request, outcome: Outcome) => string[]} */
function savedFiles({ isDryRun }, { target, backup, plan: { placeholders, displaced, removals } }) {
  const saved = isDryRun ? 'Would save' : 'Saved';
  /** @param {string[]} paths */
  const list = (paths) => indented(paths.map((path) => `${join(target, path)} -> ${join(backup, path)}`));
  const replaced = displaced.filter((path) => !removals.includes(path));
  const removed = displaced.filter((path) => removals.includes(path));
  const paragraphs = [];
  if (placeholders.length)
    paragraphs.push(`${saved} ${counted(placeholders.length, 'placeholder file')} in ${backup}.`);
  if (replaced.length) paragraphs.push(`${saved} your version before replacing these files:${list(replaced)}`);
  if (removed.length) paragraphs.push(`${saved} your version before removing these files:${list(removed)}`);
  if (removed.some(isLesson))
    paragraphs.push('If you add a lesson again, you get our version until you copy yours back.');
  return paragraphs;
}

/** Names a page of the author's again whenever our version of it changes. @type {typeof report} */
function keptLessons({ choices, isDryRun }, { target, files, wording, plan: { kept, removals } }, isNews) {
  const lines = kept.flatMap((path) => {
    const file = join(target, path);
    const lesson = readFileSync(file, 'utf8');
    const deadLinks = removals
      .map((removed) => posix.relative(posix.dirname(path), removed))
      .flatMap((url) => [...new Set([url, url.replace(/\.md$/, '.html')])])
      .filter((url) => lesson.includes(`href="${url}`) || lesson.includes(`](${url}`));
    const oldLabels = (wording.labels.get(path) ?? []).filter((label) => lesson.includes(label));
    const hints = [];
    if (deadLinks.length) hints.push(`remove its dead links: ${deadLinks.join(', ')}`);
    if (oldLabels.length) hints.push(`it still says "${oldLabels.join('", "')}"`);
    if (!choices.extras.includes('answers') && lesson.includes('<details class="answer">'))
      hints.push('it has answers, which anyone can read');
    if (!isNews(`${path} ${hashOf(files.get(path) ?? '')}`) && !deadLinks.length) return [];
    return hints.length ? `${file} (${hints.join('; ')})` : file;
  });
  const verb = isDryRun ? 'Would keep' : 'Kept';
  const advice = 'To get ours instead, move yours away and run the command again.';
  return lines.length ? [`${verb} your version of these pages. ${advice}${indented(lines)}`] : [];
}

/** Shows what each value became, because a shell silently turns "$250" into "50". @type {typeof report} */
function settingsNotes({ defaults, changesDefaults }, { settings: { effects, problems } }, isNews) {
  const listed = describeDefaults(defaults);
  const notes = problems.map((problem) => `Skipped a setting, which you can change with --set or --unset. ${problem}`);
  const paragraph = `Your settings: ${listed || 'none'}${indented(effects)}`;
  return (listed && isNews(hashOf(paragraph))) || changesDefaults ? [paragraph, ...notes] : notes;
}

/** @type {typeof report} */
function wordingNotes(_, { target, wording }, isNews) {
  const notes = [...wording.changes.filter((change) => isNews(hashOf(change))), ...wording.problems];
  return notes.length ? [`From ${join(target, WORDING)}:${indented(notes)}`] : [];
}
