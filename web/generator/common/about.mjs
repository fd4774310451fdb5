// Reads a sim's about.json and validates it against sims/about.schema.json.

import Ajv from 'ajv';
import { json, text } from './files.mjs';

const validate = new Ajv({ allErrors: true, verbose: true, strictTuples: false, allowUnionTypes: true }).compile(
  json('sims/about.schema.json'),
);

/** The validated about.json of the sim `id`. Errors name the file and the location of each problem. */
export function loadAbout(id) {
  const path = `sims/${id.replaceAll('-', '_')}/about.json`;
  return readAbout(path, text(path));
}

/** Parses and validates an about.json. Throws an Error with one line per problem. */
export function readAbout(path, content) {
  let about;
  try {
    about = JSON.parse(content);
  } catch (error) {
    throw new Error(`${path} is not JSON: ${error.message}`);
  }
  if (validate(about)) return resolveScenarios(path, about);
  // When a value matches no alternative of a oneOf, report it once instead of once per nested error.
  const oneOfPaths = validate.errors
    .filter(({ keyword }) => keyword === 'oneOf')
    .map(({ instancePath }) => `${instancePath}/`);
  const reported = validate.errors.filter(
    ({ instancePath }) => !oneOfPaths.some((oneOfPath) => instancePath.startsWith(oneOfPath)),
  );
  const lines = new Set(reported.map(describeError).filter(Boolean));
  throw new Error([`${path} doesn't match sims/about.schema.json:`, ...lines].join('\n  '));
}

/**
 * Checks what the schema can't express about the scenarios, and returns `about`. Afterward, every scenario has an `id`
 * and every `then` is an id, although a file may omit the ids and use names in `then`.
 */
function resolveScenarios(path, about) {
  for (const [i, run] of about.runs.entries()) run.id ??= `scenario-${i + 1}`;
  for (const [i, run] of about.runs.entries()) {
    const fail = (problem) => {
      throw new Error(`${path}: runs[${i}].${problem}`);
    };
    const others = about.runs.filter((other) => other !== run);
    if (others.some(({ id }) => id === run.id)) fail(`id is "${run.id}", which another scenario also uses`);
    if (run.captions?.some(({ at }, j) => (j === 0 ? at !== 0 : at <= run.captions[j - 1].at))) {
      fail('captions must be in ascending order of time, with the first at 0');
    }
    if (run.then === undefined) continue;
    const next = others.find(({ id }) => id === run.then) ?? others.find(({ name }) => name === run.then);
    if (!next) fail(`then is ${truncatedJson(run.then)}; expected one of ${others.map(({ id }) => id).join(', ')}`);
    // biome-ignore lint/suspicious/noThenProperty: about.json defines this name, and the value is a string
    run.then = next.id;
  }
  return about;
}

/** Says what is wrong, where, and what is allowed. Returns undefined if another message covers the error. */
function describeError({ instancePath, keyword, params, parentSchema, data, schemaPath }) {
  if (/\/(?:one|any)Of\/\d/.test(schemaPath)) return undefined;
  const where = formatPointer(instancePath);
  const names = Object.keys(parentSchema.properties ?? {}).join(', ');
  switch (keyword) {
    case 'required':
      return `${where} is missing "${params.missingProperty}": ${parentSchema.properties[params.missingProperty].description}`;
    case 'additionalProperties':
      return `${where} has "${params.additionalProperty}", which is unknown; expected one of ${names}`;
    case 'minItems':
      return `${where} has ${data.length} entries; expected ${parentSchema.description}`;
    case 'uniqueItems':
      return `${where} has ${JSON.stringify(data[params.i])} twice; expected ${parentSchema.description}`;
    default:
      return `${where} is ${truncatedJson(data)}; expected ${parentSchema.description}`;
  }
}

/** Converts a JSON Pointer such as "/runs/0/link" to "runs[0].link". */
function formatPointer(pointer) {
  const formatted = pointer.replace(/\/(\d+)(?=\/|$)/g, '[$1]').replaceAll('/', '.');
  return formatted.replace(/^\./, '') || 'the file';
}

function truncatedJson(value) {
  const formatted = JSON.stringify(value);
  return formatted.length > 80 ? `${formatted.slice(0, 77)}...` : formatted;
}
