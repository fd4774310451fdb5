// Renders a sim's reference page, with tables of its controls and its other URL parameters.

import { html, table } from '../common/markdown.mjs';
import { LANGUAGES } from '../i18n/tables.mjs';

export const PARAMETERS_PAGE = 'parameters.html';

const FLAG_VALUES = ['1', '0'];

/**
 * The URL parameters that every sim has, with their allowed `values` and their default (`without`). An omitted field
 * comes from shell-html/texts.json: "parameters.NAME.values" or "parameters.NAME.without".
 */
export const COMMON_PARAMETERS = [
  { names: ['seed'] },
  { names: ['lang'], values: Object.keys(LANGUAGES) },
  { names: ['theme'], values: ['auto', 'light', 'dark'], without: ['auto'] },
  { names: ['guide'], values: FLAG_VALUES, without: ['0'] },
  { names: ['score'], values: ['puzzles'] },
  { names: ['story'], values: FLAG_VALUES },
  { names: ['task'] },
  { names: ['figure'], values: FLAG_VALUES, without: ['0'] },
  { names: ['progress'] },
  { names: ['timeline'], values: FLAG_VALUES, without: ['1'] },
  { names: ['goals'], values: FLAG_VALUES, without: ['1'] },
  { names: ['accent'], values: ['teal', '3f51b5'] },
  { names: ['paused'], values: FLAG_VALUES, without: ['0'] },
  { names: ['scale'] },
  { names: ['only'], values: ['first', 'add-node,reset'] },
  { names: ['renderer'], values: ['auto', 'none'], without: ['auto'] },
  { names: ['do', 'at'] },
  { names: ['link-version'] },
  { names: ['play'], values: FLAG_VALUES, without: ['0'] },
];

/** Controls with one of these `place` values get their own table. Each maps to the text key of its heading. */
const OTHER_PLACES = { explore: 'controls.of_experiments', timeline: 'controls.of_timeline' };

const codeList = (values) => values.map((value) => `\`${value}\``).join(', ');

/** @type {(sim: { title: string, controls: import('../../microsim').Control[] }, locale: import('../i18n/locale.mjs').Locale) => string} */
export const parametersHtml = ({ title, controls }, locale) =>
  locale.fill('lesson-parameters.html', {
    title,
    tables: html(`${locale.markdown('lesson.parameters_intro')}\n\n${parameterTables(controls, locale)}`),
  });

/**
 * Returns Markdown: tables of the main controls, the other controls and the parameters common to all sims.
 * @param {import('../../microsim').Control[]} controls
 * @param {import('../i18n/locale.mjs').Locale} locale
 */
function parameterTables(controls, locale) {
  const say = (key) => locale.markdown(key);
  const row = (control) => [
    codeList([control.id]),
    locale.prose(control.label),
    describeValues(control, locale),
    (control.value ?? '') === '' ? '–' : codeList([control.value]),
  ];
  const controlTable = (subset) =>
    table(['controls.id', 'controls.control', 'controls.values', 'controls.default'].map(say), subset.map(row));
  const parameters = COMMON_PARAMETERS.map((parameter) => {
    const key = `parameters.${parameter.names[0]}`;
    return [
      codeList(parameter.names),
      say(key),
      ...['values', 'without'].map((cell) => (parameter[cell] ? codeList(parameter[cell]) : say(`${key}.${cell}`))),
    ];
  });
  const section = (key, content) => `## ${say(key)} { #${key.replace(/[._]/g, '-')} }\n\n${content}`;
  return [
    section('controls.of_sim', controlTable(controls.filter(({ place }) => !(place in OTHER_PLACES)))),
    ...Object.entries(OTHER_PLACES).flatMap(([place, heading]) => {
      const inPlace = controls.filter((control) => control.place === place);
      return inPlace.length ? [section(heading, controlTable(inPlace))] : [];
    }),
    section(
      'parameters.of_every_sim',
      table(['parameters.parameter', 'parameters.sets', 'controls.values', 'parameters.without'].map(say), parameters),
    ),
  ].join('\n\n');
}

function describeValues({ kind, min, max, step, options, limitedBy }, locale) {
  if (kind === 'button') return locale.markdown('controls.button');
  if (options?.length === 0 || limitedBy === 'several' || (kind === 'slider' && min === max))
    return locale.markdown('controls.changing');
  if (kind === 'toggle') return codeList(['true', 'false']);
  if (kind === 'choice') return codeList(options);
  // Pass strings so that the numbers aren't localized. A URL uses "0.5" in every language.
  return locale.markdown(step === 1 ? 'controls.range' : 'controls.range_in_steps', {
    min: `${min}`,
    max: limitedBy ? codeList([limitedBy]) : `${max}`,
    step: `${step}`,
  });
}
