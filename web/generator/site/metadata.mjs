// Builds a sim's metadata.json for MicroSim search and course authors' validators. The top level is the Dublin Core
// metadata standard plus the course tools' fields, and `microsim` follows the MicroSim search schema.

import { supports } from '../sim-page/conformance.mjs';
import { lessonMinutes } from './homework.mjs';

const CREATOR = 'Distributed Data MicroSims';
const RIGHTS = 'MIT License';

/** Combines a sim's entry from describeSims() with its about.json. */
export function metadata({ id, title, height, suggestedHeight, controls, version, story }, about) {
  const educational = {
    gradeLevel: about.gradeLevel,
    subjectArea: about.subjectArea,
    topic: about.topic,
    learningObjectives: about.learningObjectives,
    bloomsTaxonomy: about.bloomsTaxonomy,
    prerequisites: about.prerequisites,
    difficulty: about.difficulty,
    duration: {
      typical: lessonMinutes({ id, story }, about),
      range: { min: about.minutes.min, max: about.minutes.max },
    },
    misconceptions: about.misconceptions.map(({ misconception, correction }) => ({ misconception, correction })),
  };
  const dublinCore = {
    title,
    description: about.description,
    creator: [CREATOR],
    subject: about.subject,
    date: `${about.date}T00:00:00Z`,
    type: 'Interactive Simulation',
    format: 'text/html',
    language: 'en',
    rights: RIGHTS,
    identifier: id,
  };
  return {
    ...dublinCore,
    creator: CREATOR,
    date: about.date,
    library: 'Dear ImGui, SDL2 and WebAssembly',
    version,
    bloomLevel: about.bloomLevel,
    completion_status: 'complete',
    chapter_number: about.chapter.number,
    chapter_title: about.chapter.title,
    chapter_dir: about.chapter.dir,
    canvasHeight: suggestedHeight,
    educational,
    pedagogical: {
      targetAudience: about.targetAudience,
      activities: about.activities.map((activity) => activity.title),
      assessment: about.assessment.map(({ question }) => question),
    },
    microsim: {
      dublinCore,
      search: {
        tags: about.tags,
        visualizationType: about.visualizationType,
        interactionLevel: about.interactionLevel,
        complexity: about.complexity,
      },
      educational,
      technical: {
        framework: 'other',
        version,
        canvasDimensions: { width: 700, height: suggestedHeight, responsive: true },
        regions: about.drawHeight && {
          drawHeight: about.drawHeight + suggestedHeight - height, // the scene takes any extra height
          controlHeight: height - about.drawHeight,
        },
        deviceRequirements: {
          minScreenWidth: 320,
          touchSupport: true, // supported, but not required
          keyboardRequired: false,
          mouseRequired: false,
          networkRequired: false,
        },
        // The numbers are WCAG success criteria.
        accessibility: {
          screenReader: supports('4.1.2'),
          keyboardNavigation: supports('2.1.2'),
          colorContrast: supports('1.4.3'),
          altText: supports('1.1.1'),
        },
      },
      userInterface: {
        layoutType: 'responsive-width',
        // Skip choices with no options, such as the message to drop, whose options only exist during a run.
        controls: controls
          .filter(({ place, options }) => place !== 'parameter' && options?.length !== 0)
          .map(describeControl),
      },
    },
  };
}

// These fields go next to `label` rather than in the search schema's `properties`, where they would match more than one
// control type.
function describeControl({ id, kind, label, min, max, step, value, options, optionLabels }) {
  if (kind === 'button') return { id, type: 'button', label };
  if (kind === 'slider') return { id, type: 'slider', label, min, max, step, default: value };
  if (kind === 'toggle') return { id, type: 'checkbox', label, default: value };
  const labeled = options.map((option, i) => ({ value: option, label: optionLabels?.[i] ?? option }));
  return { id, type: 'dropdown', label, options: labeled, default: value };
}
