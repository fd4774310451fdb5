// Renders a sim's lesson from one Markdown text, as index.md for MkDocs and as index.html for all other sites. Only the
// HTML is translated, and only the HTML has the answers. MkDocs puts every Markdown page in a book's sitemap and its
// text in the book's search, but it copies HTML files without reading them.

import { ANSWER_KEY, PLACEHOLDER_URL } from '../../package/npm/copy/select.mjs';
import { ENGLISH, joinSentences } from '../i18n/locale.mjs';
import { bullets, collapsible, html, numbered } from '../common/markdown.mjs';
import { PARAMETERS_PAGE } from './parameters.mjs';
import { publicUrl } from '../common/public-url.mjs';
import { escapeHtml, headingId } from '../common/template.mjs';
import { homework, lessonMinutes, puzzlesOf, RESULTS_URL } from './homework.mjs';
import { sourceLink } from './incidents.mjs';
import { storyboard, storyMarkdown } from './storyboard.mjs';
import { annotator } from './words.mjs';

/** @typedef {import('../i18n/locale.mjs').Locale} Locale */

/** The anchors that differ from their English headings. Other sites link to them, so they must not change. */
const ANCHORS = { runs: 'famous-runs', parameters: 'parameters-of-the-address', licence: 'licence' };

/** Renders index.md for MkDocs Material. */
export function lessonMarkdown(sim, about) {
  const { id, title } = sim;
  const picture = `/sims/${id}/${id}.png`;
  return `---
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

${iframeHtml(sim, 'main.html')}

[Run MicroSim in Fullscreen](main.html){ .md-button .md-button--primary } ·
[Student page](students.html){ .md-button } ·
[Worksheet](sheet.html){ .md-button }

${summaryLine(sim, about, ENGLISH)}

${lessonBodyMarkdown(sim, about, ENGLISH, { withAnswers: false })}
## ${ENGLISH.markdown('lesson.embed')} { #embed }

${embedInstructions(sim, ENGLISH)}

${neighborLinks(sim, 'index.html', ENGLISH)}
`;
}

/** Renders index.html for sites without Markdown. */
export function lessonHtml(sim, about, locale = ENGLISH) {
  const { id, title, height } = sim;
  const lesson = html(lessonBodyMarkdown(sim, about, locale, { withAnswers: true }));
  const sections = [...lesson.matchAll(/<h2 id="(.+?)">(.*?)<\/h2>/g)];
  return locale.fill('lesson.html', {
    id,
    title,
    sentence: about.sentence,
    frame: height + 2,
    summary: html(summaryLine(sim, about, locale)),
    embedding: html(embedInstructions(sim, locale)),
    contents: sections.map(([, anchor, heading]) => `<a href="#${anchor}">${heading}</a>`).join('\n'),
    lesson,
    neighbors: neighborLinks(sim, 'index.html', locale),
    words: locale.scriptStrings('lesson'),
  });
}

/**
 * Links to the same `page` of the previous and next lessons. They are HTML even in index.md, because MkDocs would
 * reject a Markdown link to a sim that the author has deleted.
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

/** By default it has no style attribute, because React throws on one that is a string, as in a Docusaurus page. */
export const iframeHtml = ({ title, suggestedHeight }, url, appearance = 'frameborder="0"') =>
  `<iframe class="microsim" src="${url}" title="${escapeHtml(title)}" height="${suggestedHeight + 2}px" width="100%" scrolling="no" allow="fullscreen" ${appearance}></iframe>`;

/**
 * A sim can't see the theme of a page on another origin, and would follow the reader's system. Unlike theme=light in the
 * URL, this style still lets embed.js switch the theme.
 */
const CROSS_ORIGIN_STYLE = 'style="border: 0; color-scheme: light"';

function summaryLine(sim, about, locale) {
  const audience = about.gradeLevel.map((level) => locale.words[`lesson.audience.${level}`] ?? level);
  const list = new Intl.ListFormat(locale.locale, { type: 'conjunction', style: 'narrow' }).format(audience);
  return `**${locale.markdown('lesson.minutes', { minutes: lessonMinutes(sim, about) })}** · ${locale.markdown(`lesson.difficulty.${about.difficulty}`)} · ${locale.prose(list)}`;
}

/** Uses nonbreaking spaces to keep formulas such as W + R > N, and times such as 40 ms, on one line. */
export const keepFormulasTogether = (text) =>
  text.replace(/(?<=\b\w) ([=+<>≤≥×]) (?=\w)/g, '\u00a0$1\u00a0').replace(/(?<=\d) (?=ms\b)/g, '\u00a0');

/**
 * The part of a lesson that follows the sim, from its description to its references. Without answers, each section
 * that has them links to the answer key instead.
 * @param {Locale} locale
 * @param {{ withAnswers: boolean }} options
 */
function lessonBodyMarkdown(sim, plainAbout, locale, { withAnswers }) {
  const about = locale.aboutAsMarkdown(plainAbout);
  const say = (name, values, links) => locale.markdown(`lesson.${name}`, values, links);
  // A heading has the same id in every language.
  const anchor = (name) => ANCHORS[name] ?? headingId(ENGLISH.say(`lesson.${name}`));
  const heading = (name) => (anchor(name) === headingId(say(name)) ? say(name) : `${say(name)} { #${anchor(name)} }`);
  // The link is HTML, because MkDocs would reject a Markdown link to an answer key that the author has deleted.
  const seeAnswerKey = (section) =>
    say(
      'in_answer_key',
      {},
      { key: (text) => `<a href="${ANSWER_KEY}#${anchor(section)}" rel="nofollow">${text}</a>` },
    );
  const answerBlock = (label, answer) => (withAnswers ? [collapsible(locale.say(label), answer, 'answer')] : []);
  const withKeyLink = (section, paragraphs) =>
    [...paragraphs, ...(withAnswers ? [] : [seeAnswerKey(section)])].join('\n\n');
  const markAsEnglish = (words) => (locale.isEnglish ? words : `<span lang="en">${words}</span>`);

  const tasks = homework(sim, plainAbout, locale, (id, title) => simWindowLink(`?task=${id}`)(title));
  /** Only the student page can give everyone a different run. */
  const setUpLink = ({ begin, ownRun, isStory }) =>
    ownRun
      ? say('activity_own_run', {}, { students: 'students.html' })
      : begin !== undefined && !isStory && say('activity_begin', {}, { sim: simWindowLink(begin) });
  /** An experiment shows its result at once, so a request for a prediction has to come before the link. */
  const instructions = (task) => (task.opensExperiment ? [task.text, setUpLink(task)] : [setUpLink(task), task.text]);
  const taskMarkdown = (task, i) =>
    [
      say('activity', { number: i + 1, title: task.title, minutes: task.minutes }),
      joinSentences(instructions(task)),
      ...(task.answer ? answerBlock('lesson.activity_answer', task.answer) : []),
    ].join('\n\n');

  const withSimLink = (words, part) =>
    joinSentences([words, linkShowsResult(part) && say('see_it', {}, { sim: simWindowLink(withReplay(part.begin)) })]);

  const assessment = about.assessment.flatMap((each, i) => [
    `**${i + 1}.** ${each.question}`,
    ...answerBlock('lesson.answer', withSimLink(each.answer, each)),
  ]);
  // Without its correction, a misconception would pass for a fact.
  const misconceptions = withAnswers ? about.misconceptions.map((m) => withSimLink(say('misconception', m), m)) : [];

  // The storyboard shows how each of the story's predictions turns out.
  const storySteps = () =>
    withAnswers ? `${say('story_intro')}\n\n${storyboard(sim, locale, simWindowLink)}` : seeAnswerKey('story');
  const story = sim.story ? `## ${heading('story')}\n\n${storySteps()}\n\n` : '';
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

${say('activities_intro', { minutes: lessonMinutes(sim, about) }, { students: 'students.html', sheet: 'sheet.html', results: RESULTS_URL })}

${say('activities_check', {}, { check: `${RESULTS_URL}#check` })}

${withKeyLink('activities', tasks.map(taskMarkdown))}

### ${heading('misconceptions')}

${withKeyLink('misconceptions', misconceptions)}

### ${heading('assessment')}

${withKeyLink('assessment', assessment)}

${story}## ${heading('runs')}

${say('runs_intro')}

${plainAbout.runs.map((run) => renderScenario(run, locale)).join('\n\n')}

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
  return annotator(sim.controls, locale)(keepFormulasTogether(plan)) + lab + keepFormulasTogether(appendix);
}

/** Renders a scenario. An incident also gets its timeline, its aftermath and its source. */
function renderScenario({ name, sentence, link, captions, afterward, source }, locale) {
  const intro = locale.markdown('lesson.run', {
    name: simWindowLink(`${link}&play=1`)(locale.isEnglish ? escapeHtml(name) : locale.prose(name)),
    sentence: storyMarkdown(sentence),
  });
  const details = [
    source && captions && numbered(captions.map(({ text }) => storyMarkdown(text))),
    afterward && locale.markdown('lesson.afterward', { text: storyMarkdown(afterward) }),
    source && locale.markdown('all.source', { source: sourceLink(source) }),
  ].filter(Boolean);
  return details.length ? `${intro}\n\n<div class="incident">\n${html(details.join('\n\n'))}</div>` : intro;
}

/**
 * Whether the `begin` link of a misconception or question shows what its text describes. It does if the link contains
 * commands, or if `play`, the steps that tests run to verify the text, starts with a check ('find'). Otherwise the link
 * would only show an untouched sim.
 */
const linkShowsResult = ({ begin, play }) => begin !== undefined && (/[?&]do=/.test(begin) || play?.[0][0] === 'find');

/** Makes a link to a moment replay the run from the start. */
const withReplay = (query) => query + (/[?&]at=/.test(query) ? '&play=1' : '');

/** Links to the sim in a separate window, so that the lesson stays visible. */
const simWindowLink = (query) => (text) => `<a href="main.html${escapeHtml(query)}" target="sim-beside">${text}</a>`;

/** The code to copy for the simulation, the story and the first puzzle, each with a line on when to use it. */
function embedInstructions(sim, locale) {
  const sims = `${publicUrl() ?? PLACEHOLDER_URL}sims/`;
  const snippet = (name, parameter, values) => {
    const fragment = [name !== sim.view && parameter, !locale.isEnglish && `lang=${locale.tag}`]
      .filter(Boolean)
      .join('&');
    return `${locale.markdown(`lesson.embed_${name}`, values)}

\`\`\`html
${iframeHtml(sim, `${sims}${sim.id}/main.html${fragment && `#${fragment}`}`, CROSS_ORIGIN_STYLE)}
<script src="${sims}shared/embed.js" defer></script>
\`\`\``;
  };
  const [puzzle] = puzzlesOf(sim);
  return [
    snippet('simulation', 'story=0'),
    snippet('story', 'story=1'),
    ...(puzzle ? [snippet('puzzle', `figure=1&task=${puzzle.id}`, { puzzle: locale.prose(puzzle.title) })] : []),
    locale.markdown('lesson.embed_how', { address: sims }),
    `${locale.markdown('lesson.embed_element')} \`<micro-sim name="${sim.id}" lang="auto"></micro-sim>\``,
  ].join('\n\n');
}
