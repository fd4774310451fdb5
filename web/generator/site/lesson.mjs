// Renders a sim's lesson from one Markdown text: as index.md for MkDocs, as index.html for all other sites, and as the
// answer key. The first two are for students, so they have answer boxes instead of answers and grading directions.
// Authors edit index.md, so it has only what they would type themselves, and isn't translated.

import { ANSWER_KEY, PLACEHOLDER_URL } from '../../package/npm/copy/select.mjs';
import { ENGLISH, joinSentences } from '../i18n/locale.mjs';
import { asTyped, bullets, html, numbered } from '../common/markdown.mjs';
import { PARAMETERS_PAGE } from './parameters.mjs';
import { publicUrl } from '../common/public-url.mjs';
import { escapeHtml, headingId } from '../common/template.mjs';
import { homework, lessonMinutes, puzzlesOf, questionElement, RESULTS_URL } from './homework.mjs';
import { sourceLink } from './incidents.mjs';
import { storyboard, storyMarkdown } from './storyboard.mjs';
import { annotator } from './words.mjs';

/** @typedef {import('../i18n/locale.mjs').Locale} Locale */

/** @typedef {'markdown' | 'html' | 'key'} Form */

/** The anchors that differ from their English headings. Other sites link to them, so they must not change. */
const ANCHORS = { runs: 'famous-runs', parameters: 'parameters-of-the-address', licence: 'licence' };

/** Renders index.md for MkDocs Material. */
export function lessonMarkdown(sim, about) {
  const { id, title } = sim;
  const picture = `/sims/${id}/${id}.png`;
  const frame = iframeHtml(sim, 'main.html', ` name="sim"${explainedAttribute(about)}`);
  return asTyped(`---
title: ${JSON.stringify(title)}
description: ${JSON.stringify(about.sentence)}
# MicroSim book tools require quality_score. It is self-declared, not measured: it only says that no file or section is missing.
quality_score: 100
image: ${picture}
og:image: ${picture}
twitter:image: ${picture}
social:
  cards: false
---

# ${title}

${frame}

[Run MicroSim in Fullscreen](main.html){ .md-button .md-button--primary }

${summaryLine(sim, about, ENGLISH)}

${lessonBodyMarkdown(sim, about, ENGLISH, 'markdown')}
## ${ENGLISH.markdown('lesson.embed')} { #embed }

${embedSnippet(sim, ENGLISH, sim.view)}

<script src="../shared/embed.js" defer></script>
`);
}

/** Keeps the sim from explaining the puzzle that students have to explain. */
const explainedAttribute = ({ explanation }) => (explanation ? ` data-explained="${explanation.puzzle}"` : '');

/** Renders index.html for sites without Markdown. */
export const lessonHtml = (sim, about, locale = ENGLISH) => lessonPage(sim, about, locale, 'html');

export const answerKeyHtml = (sim, about, locale = ENGLISH) => lessonPage(sim, about, locale, 'key');

/** @param {Form} form */
function lessonPage(sim, about, locale, form) {
  const { id, title, height } = sim;
  const isKey = form === 'key';
  const lesson = html(lessonBodyMarkdown(sim, about, locale, form));
  const sections = [...lesson.matchAll(/<h2 id="(.+?)">(.*?)<\/h2>/g)];
  return locale.fill('lesson.html', {
    id,
    title,
    pageTitle: locale.say(isKey ? 'lesson.key_title' : 'lesson.title', { title }),
    explained: isKey ? '' : explainedAttribute(about),
    keyLink: isKey ? '' : `<a class="key" href="${ANSWER_KEY}" rel="nofollow">${locale.html('lesson.key')}</a>`,
    sentence: about.sentence,
    frame: height + 2,
    summary: html(summaryLine(sim, about, locale)),
    embedding: html(embedInstructions(sim, locale)),
    contents: sections.map(([, anchor, heading]) => `<a href="#${anchor}">${heading}</a>`).join('\n'),
    lesson,
    neighbors: neighborLinks(sim, isKey ? ANSWER_KEY : 'index.html', locale),
    words: locale.scriptStrings('lesson'),
  });
}

/**
 * Links to the same `page` of the previous and next lessons.
 * @param {import('./path.mjs').Neighbors} sim
 * @param {string} page
 * @param {Locale} locale
 */
export function neighborLinks({ previous, next }, page, locale) {
  const link = (neighbor, rel) => (neighbor ? neighborLink(neighbor, rel, page, locale) : '');
  const label = escapeHtml(locale.say('lesson.lessons'));
  return `<nav class="neighbors" aria-label="${label}">${link(previous, 'prev')}${link(next, 'next')}</nav>`;
}

/** @type {(sim: import('./path.mjs').PathEntry, rel: 'prev' | 'next', page: string, locale: Locale) => string} */
export function neighborLink({ id, title, question }, rel, page, locale) {
  const label = locale.html(rel === 'prev' ? 'lesson.previous' : 'lesson.next', { title });
  return `<p><a rel="${rel}" href="../${id}/${page}">${label}</a><br>${escapeHtml(question)}</p>`;
}

/** It has no style attribute, because React throws on one that is a string, as in a Docusaurus page. */
export const iframeHtml = ({ title, suggestedHeight }, url, attributes = '') =>
  `<iframe class="microsim" src="${url}" title="${escapeHtml(title)}" height="${suggestedHeight + 2}px" width="100%" scrolling="no" allow="fullscreen" frameborder="0"${attributes}></iframe>`;

/**
 * A sim can't see the theme of a page on another origin, and would follow the reader's system. So the code to copy has
 * theme=light in its URL, and this attribute, which lets embed.js switch the theme anyway.
 */
const FOLLOWS_PAGE = ' data-theme="auto"';

function summaryLine(sim, about, locale) {
  const audience = about.gradeLevel.map((level) => locale.words[`lesson.audience.${level}`] ?? level);
  const list = new Intl.ListFormat(locale.locale, { type: 'conjunction', style: 'narrow' }).format(audience);
  return `**${locale.markdown('lesson.minutes', { minutes: lessonMinutes(sim, about) })}** · ${locale.markdown(`lesson.difficulty.${about.difficulty}`)} · ${locale.prose(list)}`;
}

/** Uses nonbreaking spaces to keep formulas such as W + R > N, and times such as 40 ms, on one line. */
export const keepFormulasTogether = (text) =>
  text.replace(/(?<=\b\w) ([=+<>≤≥×]) (?=\w)/g, '\u00a0$1\u00a0').replace(/(?<=\d) (?=ms\b)/g, '\u00a0');

/**
 * The part of a lesson that follows the sim, from its description to its references.
 * @param {Locale} locale
 * @param {Form} form
 */
function lessonBodyMarkdown(sim, plainAbout, locale, form) {
  const about = locale.aboutAsMarkdown(plainAbout);
  const say = (name, values, links) => locale.markdown(`lesson.${name}`, values, links);
  // A heading has the same id in every language.
  const anchor = (name) => ANCHORS[name] ?? headingId(ENGLISH.say(`lesson.${name}`));
  const heading = (name) => (anchor(name) === headingId(say(name)) ? say(name) : `${say(name)} { #${anchor(name)} }`);
  const markAsEnglish = (words) => (locale.isEnglish ? words : `<span lang="en">${words}</span>`);

  const simLink = form === 'markdown' ? markdownLink : htmlLink;
  const sections = form === 'key' ? sectionsWithAnswers : sectionsWithBoxes;
  const lab = sim.transcript ? `## ${heading('lab')}\n\n${say('lab_link', {}, { lab: 'lab.html' })}\n\n` : '';

  const plan = `## ${heading('description')}

${about.description}

### ${heading('how_to_use')}

${numbered(about.howToUse)}

## ${heading('plan')}

### ${heading('objectives')}

${say('objectives_intro')}

${bullets(about.learningObjectives)}

### ${heading('audience')}

${about.targetAudience}

### ${heading('prerequisites')}

${bullets(about.prerequisites)}

### ${heading('activities')}

${sections(sim, plainAbout, locale, { heading, simLink })}

## ${heading('runs')}

${say('runs_intro')}

${plainAbout.runs.map((run) => renderScenario(run, locale, simLink)).join('\n\n')}

`;
  const appendix = `## ${heading('parameters')}

${say('parameters_intro')}

${bullets([
  `[${locale.markdown('controls.of_sim')}](${PARAMETERS_PAGE})`,
  `[${locale.markdown('parameters.of_every_sim')}](${PARAMETERS_PAGE}#parameters-of-every-sim)`,
])}

## ${heading('licence')}

${say('licence_text', {}, locale.legalLinks('../shared/'))}

## ${heading('references')}

${numbered(about.references.map((r) => `[${markAsEnglish(r.title)}](${r.url}) - ${markAsEnglish(`${r.date} - ${r.where}`)} - ${r.relevance}`))}
`;
  if (form === 'markdown') return plan + lab + appendix;
  return annotator(sim.controls, locale)(keepFormulasTogether(plan)) + lab + keepFormulasTogether(appendix);
}

/**
 * @typedef {(query: string, attributes?: string) => (text: string) => string} SimLink
 * @typedef {{ heading: (name: string) => string, simLink: SimLink }} Style
 */

/** A link to the sim opens a separate window, so that the lesson stays visible. */
const BESIDE = 'target="sim-beside"';
const IN_FRAME = 'target="sim"';

/** @type {SimLink} */
const htmlLink =
  (query, attributes = BESIDE) =>
  (text) =>
    `<a href="main.html${escapeHtml(query)}" ${attributes}>${text}</a>`;

/** @type {SimLink} */
const markdownLink =
  (query, attributes = BESIDE) =>
  (text) =>
    `[${text}](main.html${query}){ ${attributes} }`;

/** An experiment shows its result at once, so a request for a prediction has to come before the link. */
const withSetUp = (task, link) => joinSentences(task.opensExperiment ? [task.text, link] : [link, task.text]);

/** @type {(task: import('./homework.mjs').Task, i: number, locale: Locale) => string} */
const taskTitle = ({ title, minutes }, i, locale) =>
  locale.markdown('lesson.activity', { number: i + 1, title, minutes });

/**
 * The tasks and the review questions, for students.
 * @param {Locale} locale
 * @param {Style} style
 */
function sectionsWithBoxes(sim, about, locale, { heading, simLink }) {
  const tasks = homework(sim, about, locale, (id, title) => simLink(`?task=${id}`, IN_FRAME)(title));
  const setUpLink = ({ begin, ownRun, isStory }) => {
    if (begin === undefined) return '';
    const attributes = ownRun ? `${BESIDE} data-own-run="true"` : BESIDE;
    return locale.markdown('lesson.activity_begin', {}, { sim: simLink(begin, isStory ? IN_FRAME : attributes) });
  };
  const taskMarkdown = (task, i) => {
    const [title, text] = [taskTitle(task, i, locale), withSetUp(task, setUpLink(task))];
    if (!task.answer) return `${title}\n\n${text}`;
    return questionElement(sim, task.answerId ?? i + 1, locale.markdown('lesson.run', { name: title, sentence: text }));
  };
  const review = about.assessment.map(({ question }, i) =>
    questionElement(sim, tasks.length + i + 1, locale.prose(question)),
  );
  return [
    locale.markdown('homework.hand_in', {}, { results: RESULTS_URL }),
    ...tasks.map(taskMarkdown),
    `### ${heading('assessment')}`,
    numbered(review),
  ].join('\n\n');
}

/**
 * The same with their answers, and what would give those away: the misconceptions and the story's steps.
 * @param {Locale} locale
 * @param {Style} style
 */
function sectionsWithAnswers(sim, plainAbout, locale, { heading, simLink }) {
  const about = locale.aboutAsMarkdown(plainAbout);
  const say = (name, values, links) => locale.markdown(`lesson.${name}`, values, links);
  const answerBlock = (label, answer) =>
    `<details class="answer">\n<summary>${escapeHtml(locale.say(label))}</summary>\n${html(answer).trim()}\n</details>`;
  /** Only a page with questions can give everyone a different run. */
  const setUpLink = ({ begin, ownRun, isStory }) =>
    ownRun
      ? say('activity_own_run', {}, { students: 'students.html' })
      : begin !== undefined && !isStory && say('activity_begin', {}, { sim: simLink(begin) });
  const taskBlocks = (task, i) => [
    taskTitle(task, i, locale),
    withSetUp(task, setUpLink(task)),
    ...(task.answer ? [answerBlock('lesson.activity_answer', task.answer)] : []),
  ];
  const withSimLink = (words, part) =>
    joinSentences([words, linkShowsResult(part) && say('see_it', {}, { sim: simLink(withReplay(part.begin)) })]);
  /** A book's class plan asks the sim's question from the learning path. */
  const classQuestion = () => {
    const [question, answer] = [locale.shared[`path.${sim.id}`], locale.words[`path.${sim.id}.answer`]];
    if (!answer) return [];
    return [
      `### ${heading('class_question')}`,
      locale.prose(question),
      answerBlock('lesson.answer', locale.prose(answer)),
    ];
  };
  const pages = { students: 'students.html', sheet: 'sheet.html', results: RESULTS_URL };
  return [
    say('activities_intro', { minutes: lessonMinutes(sim, about) }, pages),
    say('activities_check', {}, { check: `${RESULTS_URL}#check` }),
    ...homework(sim, plainAbout, locale, (id, title) => simLink(`?task=${id}`)(title)).flatMap(taskBlocks),
    `### ${heading('misconceptions')}`,
    ...about.misconceptions.map((each) => withSimLink(say('misconception', each), each)),
    `### ${heading('assessment')}`,
    ...about.assessment.flatMap((each, i) => [
      `**${i + 1}.** ${each.question}`,
      answerBlock('lesson.answer', withSimLink(each.answer, each)),
    ]),
    ...classQuestion(),
    ...(sim.story ? [`## ${heading('story')}`, say('story_intro'), storyboard(sim, locale, simLink)] : []),
  ].join('\n\n');
}

/** Renders a scenario. An incident also gets its timeline, its aftermath and its source. */
function renderScenario({ name, sentence, link, captions, afterward, source }, locale, simLink) {
  const intro = locale.markdown('lesson.run', {
    name: simLink(`${link}&play=1`)(locale.prose(name)),
    sentence: storyMarkdown(sentence),
  });
  const isMarkdown = simLink === markdownLink;
  const citation = source && (isMarkdown ? `[${source.title}](${source.url})` : sourceLink(source));
  const details = [
    source && captions && numbered(captions.map(({ text }) => storyMarkdown(text))),
    afterward && locale.markdown('lesson.afterward', { text: storyMarkdown(afterward) }),
    source && locale.markdown('all.source', { source: citation }),
  ].filter(Boolean);
  if (isMarkdown || !details.length) return [intro, ...details].join('\n\n');
  return `${intro}\n\n<div class="incident">\n${html(details.join('\n\n'))}</div>`;
}

/**
 * Whether the `begin` link of a misconception or question shows what its text describes. It does if the link contains
 * commands, or if `play`, the steps that tests run to verify the text, starts with a check ('find'). Otherwise the link
 * would only show an untouched sim.
 */
const linkShowsResult = ({ begin, play }) => begin !== undefined && (/[?&]do=/.test(begin) || play?.[0][0] === 'find');

/** Makes a link to a moment replay the run from the start. */
const withReplay = (query) => query + (/[?&]at=/.test(query) ? '&play=1' : '');

const simsFolderUrl = () => `${publicUrl() ?? PLACEHOLDER_URL}sims/`;

/** The code to copy for one way of embedding the sim, with a line on when to use it. */
function embedSnippet(sim, locale, name, parameter, values) {
  const sims = simsFolderUrl();
  const fragment = [name !== sim.view && parameter, !locale.isEnglish && `lang=${locale.tag}`, 'theme=light']
    .filter(Boolean)
    .join('&');
  return `${locale.markdown(`lesson.embed_${name}`, values)}

\`\`\`html
${iframeHtml(sim, `${sims}${sim.id}/main.html#${fragment}`, FOLLOWS_PAGE)}
<script src="${sims}shared/embed.js" defer></script>
\`\`\``;
}

/** How to embed the simulation, the story and the first puzzle. */
function embedInstructions(sim, locale) {
  const snippet = (...details) => embedSnippet(sim, locale, ...details);
  const [puzzle] = puzzlesOf(sim);
  return [
    snippet('simulation', 'story=0'),
    snippet('story', 'story=1'),
    ...(puzzle ? [snippet('puzzle', `figure=1&task=${puzzle.id}`, { puzzle: locale.prose(puzzle.title) })] : []),
    locale.markdown('lesson.embed_how', { address: simsFolderUrl() }),
    `${locale.markdown('lesson.embed_element')} \`<micro-sim name="${sim.id}" lang="auto"></micro-sim>\``,
  ].join('\n\n');
}
