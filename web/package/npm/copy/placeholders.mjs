// Recognizes the placeholders that the MicroSim book tools (dmccreary/claude-skills) put into the folder of a sim that
// nobody has built yet. Two of the tools write them, each in its own style.

import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

/** Any other section in a page with "status: scaffold" is the author's. */
const SCAFFOLD_SECTIONS = ['Learning Objective', 'Preview', 'Specification', 'Related Resources'];

/** @type {(text: string, folder: string) => boolean} */
function isPlaceholderSim(text, folder) {
  if (/microsim-scaffold-stub|MicroSim Not Yet Implemented/i.test(text)) return true;
  const script = `${basename(folder)}.js`;
  const isShell = text.includes('<main></main>') && text.includes(`<script src="${script}">`);
  return isShell && !existsSync(join(folder, script));
}

/** @param {string} text */
function isPlaceholderLesson(text) {
  if (text.includes('TODO: Describe what this MicroSim demonstrates.')) return true;
  const headings = [...text.replace(/```.*?```/gs, '').matchAll(/^##+ (.*)/gm)].map(([, heading]) => heading.trim());
  return /^status: *["']?scaffold/m.test(text) && headings.every((heading) => SCAFFOLD_SECTIONS.includes(heading));
}

/** @param {string} file */
export function isPlaceholder(file) {
  if (!existsSync(file) || !statSync(file).isFile()) return false;
  const folder = dirname(file);
  const read = () => readFileSync(file, 'utf8');
  switch (basename(file)) {
    case 'main.html':
      return isPlaceholderSim(read(), folder);
    case 'index.md':
      return isPlaceholderLesson(read());
    case 'metadata.json':
      return /"completion_status":\s*"scaffold"|TODO: Add learning objectives/.test(read());
    case `${basename(folder)}.png`: // a screenshot
      return isPlaceholder(join(folder, 'main.html'));
    default:
      return false;
  }
}
