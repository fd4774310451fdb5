// The schema of metadata.json. Course authoring tools read the top level, and MicroSim search, an external catalog of
// educational sims, reads `microsim`.

const TEXT = { type: 'string', minLength: 1 };
const BOOLEAN = { type: 'boolean' };
const POSITIVE_INTEGER = { type: 'integer', minimum: 1 };
const LANGUAGE = { type: 'string', pattern: '^[a-z]{2}(-[A-Z]{2})?$' };

const list = (items = TEXT) => ({ type: 'array', minItems: 1, items });
const oneOf = (words) => ({ enum: words.split(', ') });
const matching = (pattern) => ({ type: 'string', pattern });

/** An object schema in which every property is required. */
const objectWith = (properties) => ({ type: 'object', required: Object.keys(properties), properties });

/** The levels of Bloom's taxonomy of learning objectives. */
const BLOOM_LEVEL = oneOf('Remember, Understand, Apply, Analyze, Evaluate, Create');

const dublinCore = objectWith({
  title: TEXT,
  creator: list(),
  subject: list(),
  description: TEXT,
  date: matching('^\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\dZ$'),
  type: oneOf('Interactive Simulation, Educational MicroSim, Infographic'),
  format: oneOf('text/html, text/javascript, application/javascript'),
  rights: TEXT,
  language: LANGUAGE,
  identifier: TEXT,
});

const search = objectWith({
  tags: list(),
  visualizationType: list(
    oneOf(
      'animation, chart, infographic, graph, diagram, simulation, interactive-demo, data-visualization, timeline, network',
    ),
  ),
  interactionLevel: oneOf('passive, low, moderate, high, very-high'),
  complexity: { type: 'integer', minimum: 1, maximum: 10 },
});

const educational = objectWith({
  gradeLevel: list(oneOf('9-12, Undergraduate, Graduate, Adult')),
  subjectArea: list(oneOf('Computer Science, Programming, Engineering, Mathematics, Statistics, STEM, Other')),
  topic: list(),
  learningObjectives: list(),
  bloomsTaxonomy: list(BLOOM_LEVEL),
  difficulty: oneOf('Beginner, Intermediate, Advanced'),
  duration: objectWith({
    typical: POSITIVE_INTEGER,
    range: objectWith({ min: POSITIVE_INTEGER, max: POSITIVE_INTEGER }),
  }),
});

const technical = objectWith({
  // Naming one of the search schema's known frameworks would bring extra requirements.
  framework: { const: 'other' },
  version: TEXT,
  canvasDimensions: objectWith({ width: POSITIVE_INTEGER, height: POSITIVE_INTEGER, responsive: BOOLEAN }),
  regions: objectWith({ drawHeight: POSITIVE_INTEGER, controlHeight: POSITIVE_INTEGER }),
  deviceRequirements: objectWith({
    minScreenWidth: POSITIVE_INTEGER,
    touchSupport: BOOLEAN,
    keyboardRequired: BOOLEAN,
    mouseRequired: BOOLEAN,
    networkRequired: BOOLEAN,
  }),
  accessibility: objectWith({
    screenReader: BOOLEAN,
    keyboardNavigation: BOOLEAN,
    colorContrast: BOOLEAN,
    altText: BOOLEAN,
  }),
});

const control = {
  ...objectWith({ id: TEXT, type: oneOf('slider, button, checkbox, dropdown'), label: TEXT }),
  // In the search schema, `properties` must match exactly one control type, but ours often match several.
  not: { required: ['properties'] },
};

export const METADATA = objectWith({
  title: TEXT,
  description: TEXT,
  creator: TEXT,
  date: matching('^\\d{4}-\\d\\d-\\d\\d$'),
  subject: list(),
  type: TEXT,
  format: TEXT,
  language: LANGUAGE,
  rights: TEXT,
  identifier: matching('^[a-z0-9-]+$'),
  library: TEXT,
  bloomLevel: BLOOM_LEVEL,
  completion_status: TEXT,
  chapter_number: POSITIVE_INTEGER,
  chapter_title: TEXT,
  chapter_dir: TEXT,
  canvasHeight: POSITIVE_INTEGER,
  microsim: objectWith({
    dublinCore,
    search,
    educational,
    technical,
    userInterface: objectWith({ layoutType: TEXT, controls: list(control) }),
  }),
});
