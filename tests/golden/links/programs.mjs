// Write a Node's links that carry a program. They need the interpreter, so the WebAssembly module plays them under Node.
//
//   node tests/golden/links/programs.mjs > RELEASE/programs/write-a-node.txt
//
// The file has one link on each line. tests/site/program-links.test.mjs opens them.

import { loadEngine, openLink } from '../../../web/generator/engine/engine.mjs';
import { importEditorModule } from '../../../web/generator/engine/interpreter.mjs';

const SIM = 'write-a-node';
const SETTINGS = ['seed=1', 'nodes=2&seed=7&lose=true', 'nodes=5&seed=42&cut=true&restart=true'];

/** Programs for Unique IDs whose results depend on the runtime: its clock, random numbers, timers and errors. */
const RUNTIME_PROGRAMS = [
  "node.on('generate', (r) => node.reply(r, { type: 'generate_ok', id: Math.floor(20 * Math.random()) }));",
  "node.on('generate', (r) => node.reply(r, { type: 'generate_ok', id: Math.floor(Date.now() / 500) }));",
  "node.on('generate', (r) => setTimeout(() => node.reply(r, { type: 'generate_ok', id: Math.random() }), 300));",
  "// Größe, 大小, 100% & more?\nnode.on('generate', (r) => {\n  console.log('asked by', r.src, 1.5);\n  node.reply(r, { type: 'generate_ok', id: r.src + r.body.msg_id });\n});",
  "node.on('generate', async () => {\n  await null;\n  throw new Error('not yet');\n});",
  "node.on('generate', () => {});",
];

const [engine, { packProgramIn }] = await Promise.all([loadEngine('build/web', 'write-a-node'), importEditorModule('link')]);

/**
 * The link that a page hands out after running a program, at a fraction of the run's length.
 * @param {string} settings
 * @param {string} program
 * @param {number} fraction
 */
function linkAfterRun(settings, program, fraction) {
  openLink(engine, SIM, settings);
  engine.setProgram(program);
  engine.press('run');
  engine.advance(60);
  if (fraction < 1) engine.seek(Math.round(1000 * fraction * engine.end()) / 1000);
  const query = engine.linkQuery('moment');
  return `?${packProgramIn(query)}`;
}

async function record() {
  const [{ example }, { applyPiece }, { CHALLENGES }] = await Promise.all(['programs', 'pieces', 'challenges'].map(importEditorModule));
  const programs = [
    ...Object.entries(CHALLENGES).flatMap(([challenge, { pieces }]) =>
      [
        `${example(challenge, 'solution')}// Edited, so the link carries the text.\n`,
        ...pieces.map(({ id }) => applyPiece(example(challenge, 'start'), challenge, id)),
      ].map((program) => [challenge, program]),
    ),
    ...RUNTIME_PROGRAMS.map((program) => ['unique-ids', program]),
  ];
  for (const [i, [challenge, program]] of programs.entries()) {
    for (const turn of [i, i + 1]) {
      const link = linkAfterRun(`challenge=${challenge}&${SETTINGS[turn % SETTINGS.length]}`, program, turn % 5 ? 1 : 0.02);
      console.log(link);
    }
  }
}

await record();
