// The parts of the page that the terminal judge uses. web/package/judge.mjs bundles them.

export { CHALLENGES } from './challenges';
export { withoutComments } from './comments';
export { traceText } from './editor/trace-text';
export { packCompressed } from './link';
export { unwrapDownload } from './runtime/downloaded';
export { install } from './runtime/install';
export { asScript } from './runtime/modules';
