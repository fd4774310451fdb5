// Renders a sim's story for its lesson: each step with its picture, prediction and result, followed by the recap.

import { escapeMarkdown, html, inline } from '../common/markdown.mjs';
import { escapeHtml } from '../common/template.mjs';
import { sceneHtml, stepShot } from '../images/scenes.mjs';
import { puzzlesOf } from './homework.mjs';

/** @typedef {import('../i18n/locale.mjs').Locale} Locale */

/**
 * Converts a story's sentence to Markdown, with its [[terms]] in bold.
 * @param {string} sentence
 */
export const storyMarkdown = (sentence) =>
  escapeMarkdown(sentence.replace(/<<\w+:(.+?)>>/g, '$1').replace(/\[\[(.+?)\]\]/g, '**$1**'));

/**
 * Returns Markdown, in which the steps are an HTML block. A puzzle's picture and result stay folded until asked for.
 * @param {import('./path.mjs').Sim & { hasPictures?: boolean }} sim
 * @param {Locale} locale
 * @param {(query: string) => (text: string) => string} simLink  renders a link to the sim
 */
export function storyboard(sim, locale, simLink) {
  const { steps, recap } = sim.story;
  const labeled = (key, sentence) => locale.markdown(`story.${key}`, { text: storyMarkdown(sentence) });
  const paragraph = (markdown) => `<p>${inline(markdown)}</p>`;
  const items = steps.map((step, i) => {
    const alt = locale.say('story.picture', { title: step.title });
    const picture = sim.hasPictures ? sceneHtml(stepShot(sim, step), locale, { alt, from: `sims/${sim.id}/` }) : '';
    const number = i + 1 - (step.isPuzzle ? steps.findIndex(({ isPuzzle }) => isPuzzle) : 0);
    const title = escapeHtml(locale.say(step.isPuzzle ? 'story.puzzle' : 'story.step', { number, title: step.title }));
    const paragraphs = [
      storyMarkdown(step.setup),
      step.question && labeled('prediction', step.question),
      step.task && labeled('task', step.task),
    ];
    const opening = `<h3>${simLink(step.link)(title)}</h3>${paragraphs.filter(Boolean).map(paragraph).join('')}`;
    const result = paragraph(labeled('result', step.result));
    if (!puzzlesOf(sim).includes(step)) return `<li>${picture}<div>${opening}${result}</div></li>`;
    const answer = `<details class="answer"><summary>${locale.html('lesson.answer')}</summary>${picture}${result}</details>`;
    return `<li><div>${opening}${answer}</div></li>`;
  });
  const recapLines = [
    labeled('rule', recap.rule),
    labeled('trade_off', recap.tradeOff),
    labeled('fine_print', recap.finePrint),
    labeled('real_systems', recap.realSystems),
  ];
  return `<ol class="storyboard">\n${items.join('\n')}\n</ol>\n\n<div class="recap">\n${html(recapLines.join('\n\n'))}</div>`;
}
