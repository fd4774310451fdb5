// Prerenders the part of a sim's page that is readable before any script runs: the title, the story's first step or
// the status line, and the main controls.

import { fill as fillPlaceholders } from '../../common/fill.mjs';
import { importBundled } from '../common/bundle.mjs';
import { openLink } from '../engine/engine.mjs';
import { json } from '../common/files.mjs';
import { TRANSLATED_TAGS, useLanguage } from '../i18n/languages.mjs';
import { completeTable } from '../i18n/tables.mjs';
import { escapeHtml, fill } from '../common/template.mjs';
import { nextFigure } from './next-figure.mjs';
import { workbenchHtml, WRITE_A_NODE } from './workbench.mjs';

/** The height that a page asks for at a width of 700 px. It matches --tall in web/page/layout.css. */
const FRAME_HEIGHT = 520;
/** The height that a figure asks for (web/page/figure.css), and that any board needs on a phone. */
const TALL_FRAME_HEIGHT = 640;

/** @type {typeof import('../../controls/kit/markup')} */
const { controlMarkup } = await importBundled('web/controls/kit/markup.ts');
/** @type {typeof import('../../page/story/markup')} */
const { actionMarkup, sentenceMarkup, stopsMarkup, withoutMarkup } = await importBundled('web/page/story/markup.ts');

const toHtml = (children) => children.map((child) => child.html ?? escapeHtml(child)).join('');

/** @type {import('../../controls/kit/markup').ElementFactory<{ html: string }>} */
function element(name, attributes, ...children) {
  const attributeHtml = Object.entries(attributes).map(([key, value]) =>
    value === false ? '' : value === true ? ` ${key}` : ` ${key}="${escapeHtml(value)}"`,
  );
  return { html: `<${name}${attributeHtml.join('')}>${name === 'input' ? '' : `${toHtml(children)}</${name}>`}` };
}

const pageStrings = (language) =>
  Object.fromEntries(
    Object.keys(json('web/page/boot/early.texts.json')).map((key) => [
      key,
      completeTable('shared', language)[`page.${key}`],
    ]),
  );

/** What the page shows of a sim that has just been opened in `language`: a step of its story, or its status line. */
function openingOf(engine, id, language, query) {
  useLanguage(engine, id, language);
  openLink(engine, id, query);
  /** @type {import('../../module/engine').Page} */
  const page = engine.page();
  /** @type {import('../../module/engine').StoryState | null} */
  const story = engine.story();
  const { early_step, ...strings } = pageStrings(language);
  const stop = (kind) => (task) => ({ id: task.id, title: task.title, kind, isDone: false, isCurrent: false });
  const stops = story
    ? [
        ...story.steps.map(stop('step')),
        ...story.puzzles.map(stop('puzzle')),
        stop('end')({ title: strings.early_recap }),
      ]
    : [];
  if (story) stops[0].isCurrent = true;
  const shown = {
    page,
    strings,
    stops,
    controls: page.controls
      .filter((control) => page.first.includes(control.id) && !(control.id === 'reset' && id === WRITE_A_NODE))
      .map((control) => (control.id === 'reset' ? { ...control, enabled: false } : control)),
  };
  if (page.view === 'story') {
    return {
      ...shown,
      state: story.answers ? 'predict' : 'open',
      eyebrow: fillPlaceholders(early_step, { step: 1, steps: story.steps.length }, language),
      title: stops[0].title,
      sentence: story.sentence,
      question: story.question ?? '',
      labels: story.answers ?? [story.action],
    };
  }
  const suggested = !story && page.controls.find(({ id, kind }) => id === page.control && kind === 'button');
  return {
    ...shown,
    eyebrow: strings.early_simulation,
    title: completeTable(id, language).title,
    sentence: story ? page.news || page.words : page.news,
    question: story ? '' : page.words,
    labels: suggested ? [suggested.label] : [],
  };
}

/** What a plain URL opens and, if that is the Simulation view, the story's first step. */
function openingsOf(engine, id, language) {
  const plain = openingOf(engine, id, language, '');
  const hasSecond = plain.page.view === 'simulation' && plain.stops.length > 0;
  return hasSecond ? [plain, openingOf(engine, id, language, 'story=1')] : [plain];
}

/** The prerendered strings as one list per language. web/page/boot/language.ts swaps them in at startup. */
function prerenderedStrings(engine, id) {
  const stringsFor = (language) =>
    openingsOf(engine, id, language).flatMap(({ strings, controls, stops, eyebrow, sentence, question, labels }) => [
      completeTable(id, language).title,
      nextFigure(id, language)?.label ?? '',
      ...[sentence, question].map(withoutMarkup),
      ...[eyebrow, ...stops.map(({ title }) => title), ...labels],
      ...controls.flatMap(({ label, valueText = '', optionLabels = [] }) => [label, valueText, ...optionLabels]),
      // `early_still` only appears in print, under an English image, so its translations aren't worth the bytes.
      ...Object.values({ ...strings, ...(language !== 'en' && { early_still: '' }) }),
    ]);
  const [english, ...others] = ['en', ...TRANSLATED_TAGS].map(stringsFor);
  const isUniqueAndTranslated = (_, i) =>
    english.indexOf(english[i]) === i && others.some((list) => list[i] && list[i] !== english[i]);
  return Object.fromEntries(
    [english, ...others].map((list, i) => [['en', ...TRANSLATED_TAGS][i], list.filter(isUniqueAndTranslated)]),
  );
}

function storyHtml({ page, strings, state, eyebrow, title, sentence, question, labels }) {
  const kind = labels.length > 1 ? 'answer' : page.inTask ? 'quiet' : 'primary';
  const heading = [element('span', { class: 'eyebrow' }, eyebrow), ' ', element('span', { class: 'title' }, title)];
  const words = element('p', { id: 'sentence' }, ...sentenceMarkup(element, { state, sentence, question }));
  const actions = labels.map((label, i) => actionMarkup(element, { label, kind }, i));
  return element(
    'section',
    {
      class: 'story',
      role: 'group',
      'aria-label': state ? strings.early_story : strings.early_simulation,
      'data-kind': state ? 'story' : 'status',
      'data-state': state ?? false,
    },
    element(
      'div',
      { class: 'card' },
      element('h2', {}, ...heading),
      element('div', { class: 'words' }, words),
      element('div', { class: 'actions', hidden: true }, ...actions),
    ),
  ).html;
}

const controlsHtml = ({ strings, controls }) =>
  element(
    'div',
    { class: 'controls', role: 'group', 'aria-label': strings.early_controls, hidden: true },
    ...controls.map((control) => controlMarkup(element, control, `first-${control.id}`)),
  ).html;

/**
 * Returns the view that the page opens in, its heights, its prerendered strings, and its HTML with or without links to
 * the rest of the site. `suggestedHeight` is for a frame that nothing resizes, so it has to suit a phone too.
 * @param {import('../../module/engine').Engine} engine
 * @returns {{ view: string, height: number, suggestedHeight: number, early: object,
 *   earlyWords: Record<string, string[]>, page: (withLinks: boolean) => string }}
 */
export function firstScreen(engine, { id, title, about }) {
  const earlyWords = prerenderedStrings(engine, id);
  const [opening, firstStep] = openingsOf(engine, id, 'en');
  const { page, strings, stops, sentence, question } = opening;
  const { view, isSpecified } = page;
  const viewButton = (name) =>
    element(
      'button',
      {
        type: 'button',
        'data-view': name,
        'aria-pressed': `${name === view}`,
        'data-story-action': name === 'story' && view !== name && 0,
      },
      ...(name === 'story' && isSpecified
        ? [
            element('span', { class: 'name' }, strings.early_story),
            element('span', { class: 'play' }, strings.story_play),
          ]
        : [strings[`early_${name}`]]),
    );
  const values = {
    ...strings,
    title,
    about: about.sentence,
    kind: [
      (firstStep ?? opening).page.inTask && ' hands-on',
      page.inTask && ' in-task',
      page.hasBoard && ' has-board',
      isSpecified && ' specified as-figure',
      page.controlsOnTop && ' controls-on-top',
      id === WRITE_A_NODE && ' has-editor with-timeline',
    ]
      .filter(Boolean)
      .join(''),
    view,
    views: page.hasSwitch ? toHtml(['story', 'simulation'].map(viewButton)) : '',
    stops: toHtml(stopsMarkup(element, stops, () => false)),
    goals: page.goals ? element('div', { class: 'goals', role: 'group' }).html : '',
    story: storyHtml(opening),
    workbench: id === WRITE_A_NODE ? workbenchHtml(engine.program()) : '',
    controlsAbove: page.controlsOnTop ? controlsHtml(opening) : '',
    controlsBelow: page.controlsOnTop ? '' : controlsHtml(opening),
    firstStep: firstStep
      ? `<template id="first-step">${storyHtml(firstStep)}${controlsHtml(firstStep)}</template>`
      : '',
  };
  const next = nextFigure(id, 'en');
  const links = {
    home: element('a', { class: 'home', href: '../../index.html' }, element('span', {}, strings.early_home)).html,
    lesson: element('a', { class: 'lesson', href: '.' }, strings.early_lesson).html,
    next: next ? element('a', { class: 'next', href: next.href }, next.label).html : '',
  };
  const height = isSpecified ? TALL_FRAME_HEIGHT : FRAME_HEIGHT;
  return {
    view,
    height,
    suggestedHeight: page.hasBoard ? TALL_FRAME_HEIGHT : height,
    early: { ...strings, opening: withoutMarkup(sentence || question) },
    earlyWords,
    page: (withLinks) =>
      fill('first-screen.html', { ...values, ...(withLinks ? links : { home: '', lesson: '', next: '' }) }).trimEnd(),
  };
}
