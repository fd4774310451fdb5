// The lesson of a sim, one text in Markdown: as index.md for books of MkDocs, and as index.html for every
// other site.

import { text } from './files.mjs';
import { bullets, folded, html, numbered } from './markdown.mjs';
import { parameterTables } from './parameters.mjs';
import { publicAddress } from './site.mjs';
import { escapeHtml, fill } from './template.mjs';
import { marker } from './words.mjs';

/** How long all activities of a lesson take, in minutes. */
export const durationOf = ({ activities }) => activities.reduce((sum, { minutes }) => sum + minutes, 0);

/** index.md for MkDocs Material; `score` is that of the checkers of course authors. */
export function lessonPage(sim, about, score) {
  const { id, title } = sim;
  const picture = `/sims/${id}/${id}.png`;
  return `---
title: ${JSON.stringify(title)}
description: ${JSON.stringify(about.sentence)}
quality_score: ${score}
image: ${picture}
og:image: ${picture}
twitter:image: ${picture}
social:
  cards: false
---

# ${title}

${frame(sim, 'main.html')}

[Run MicroSim in Fullscreen](main.html){ .md-button .md-button--primary }
[Guide](main.html?guide=1){ .md-button }
[For students](students.html){ .md-button }
[Sheet to print](sheet.html){ .md-button }

${summary(about)}

${embedding(sim)}

<style>
${text('shell-html/strip.css').replace(/\/\*[\s\S]*?\*\/\s*/g, '').replace(/\n\n/g, '\n')}</style>

${lesson(sim, about)}
${neighbourLinks(sim, 'index.html')}
`;
}

/** index.html for sites without Markdown. */
export function lessonHtml(sim, about) {
  const { id, title, height } = sim;
  return fill('lesson.html', {
    id,
    title,
    sentence: about.sentence,
    frame: height + 2,
    summary: html(summary(about)),
    embedding: html(embedding(sim)),
    lesson: html(lesson(sim, about)),
    neighbours: neighbourLinks(sim, 'index.html'),
  });
}

/**
 * Links to the same `page` of the lessons before and after this one. They are HTML in index.md too: MkDocs would
 * refuse a Markdown link to a sim that an author has deleted.
 * @param {import('./path.mjs').Neighbours} sim
 * @param {string} page
 */
export function neighbourLinks({ previous, next }, page) {
  const link = (stop, rel, label) =>
    stop
      ? `<p><a rel="${rel}" href="../${stop.id}/${page}">${label}: ${escapeHtml(stop.title)}</a><br>${escapeHtml(stop.question)}</p>`
      : '';
  return `<nav class="neighbours" aria-label="Lessons">${link(previous, 'prev', 'Previous lesson')}${link(next, 'next', 'Next lesson')}</nav>`;
}

const frame = ({ title, height }, address) =>
  `<iframe class="microsim" src="${address}" title="${title}" height="${height + 2}px" width="100%" scrolling="no"></iframe>`;

function summary(about) {
  return `**${durationOf(about)} minutes** · ${about.difficulty} · ${about.gradeLevel.join(', ')}`;
}

/** Keeps formulas in one line: W + R > N. */
export const unbroken = (text) => text.replace(/(?<=\b\w) ([=+<>≤≥×]) (?=\w)/g, '\u00a0$1\u00a0');

function lesson(sim, about) {
  const text = unbroken(`## Description

${about.description}

### How to Use

${numbered(about.howToUse)}

## Famous Runs

Each link plays a run up to the moment that its sentence describes. The pictures show the same run.

${about.runs.map(famousRun).join('\n\n')}

## Lesson Plan

### Learning Objectives

After this lesson students can:

${bullets(about.learningObjectives)}

### Target Audience

${about.targetAudience}

### Prerequisites

${bullets(about.prerequisites)}

### Activities

${durationOf(about)} minutes in all. “Begin” opens the sim in its own window, with the settings for the activity.
[The page for students](students.html) and [the sheet to print](sheet.html) have the tasks without the answers.

${about.activities.map(activity).join('\n\n')}

### Misconceptions

${about.misconceptions.map((m) => `**“${m.misconception}”** ${m.correction}${seeing(m)}`).join('\n\n')}

### Assessment

${about.assessment.map((a, i) => `**${i + 1}.** ${a.question}\n\n${folded('Answer', a.answer + seeing(a), 'answer')}`).join('\n\n')}

## Parameters of the Address

The address of the sim can set what it begins with, as in \`main.html?theme=dark&seed=7\`. The same ids name the
controls in attributes, in \`only\` and in scripts. An address presses a button with \`do=ID@SECOND\`.

${parameterTables(sim.controls)}

## Licence

The MIT licence: use, change and share the sim and this lesson, also in paid courses, and
keep [the licences](../shared/licences.html) with it. [How accessible it is](../shared/conformance.html).

## References

${numbered(about.references.map((r) => `[${r.title}](${r.url}) - ${r.date} - ${r.where} - ${r.relevance}`))}
`);
  const [lesson, ...references] = text.split(/^(?=## Parameters)/m);
  return [marker(sim.controls)(lesson), ...references].join('');
}

/** With its pictures, if there are any: `strip` comes from strips.mjs. */
function famousRun({ name, sentence, link, strip = [] }, i) {
  const told = `${beside(name, `${link}&play=1`)}: ${sentence}`;
  if (!strip.length) return told;
  const pictures = strip.map(
    ({ words, alt, width, height }, j) =>
      `<figure><img src="${pictureOf(i, j)}" width="${width}" height="${height}" alt="${escapeHtml(alt)}" loading="lazy"><figcaption>${words}</figcaption></figure>`,
  );
  const label = escapeHtml(`${name}, in pictures`);
  return `${told}\n\n<div class="strip" tabindex="0" role="region" aria-label="${label}">\n${pictures.join('\n')}\n</div>`;
}

/** The file of a picture, beside the lesson. */
export const pictureOf = (run, place) => `runs/${run + 1}-${place + 1}.png`;

/** Each activity begins with its own link, so nothing depends on the activity before. */
function activity({ title, minutes, text, answer, begin = '' }, i) {
  const heading = `**${i + 1}. ${title}** (${minutes} minutes)`;
  return `${heading}\n\n${beside('Begin', begin)}. ${text}\n\n${folded('What students find', answer, 'answer')}`;
}

/**
 * The link that shows what the text says, if there is one; a run is played from its beginning. If `play` has
 * commands before its first finding, the link alone would show an untouched sim, so there is none.
 */
function seeing({ begin, play }) {
  const shows = /[?&]do=/.test(begin) || play?.[0][0] === 'find';
  return begin !== undefined && shows ? ` ${beside('See it', begin + (/[?&]at=/.test(begin) ? '&play=1' : ''))}.` : '';
}

/** A link to the sim in a separate window, so that the lesson stays visible. */
const beside = (words, query) => `<a href="main.html${escapeHtml(query)}" target="sim-beside">${escapeHtml(words)}</a>`;

function embedding(sim) {
  const sims = `${publicAddress() ?? 'https://YOUR-SITE/'}sims/`;
  return `**Copy this iframe to your website:**

\`\`\`html
${frame(sim, `${sims}${sim.id}/main.html`)}
<script src="${sims}shared/embed.js" defer></script>
\`\`\`

Put the address of your own copy of the folder \`sims\` in place of \`${sims}\`. The script gives every sim of
a page the height that it needs, also when Experiments is opened, and makes it as light or dark as the page.
If your site allows only frames, leave out the script: the sim then scrolls inside its frame.`;
}
