// The list of everything that we store in a browser. Clearing and erasing go by it, and only its keys can be written.
// Later releases must still read every entry. We use no cookies, IndexedDB or service worker.

/** The time of the last erasure, by which other tabs notice it. It says nothing about the learner, and it stays. */
export const ERASED_KEY = 'microsims-erased';

/** The beginnings of the keys in localStorage that Clear progress removes. */
export const PROGRESS = [
  'microsims-played', // played.ts
  'microsims-finished',
  'microsims-solved',
  'microsims-result-replay-', // replays.ts
  'microsims-chapter', // site/chapter.ts
] as const;

/** What the learner wrote, in localStorage. Only erasing removes it. */
export const WRITING = [
  'microsims-result-name', // replays.ts
  'microsims-result-sender',
  'microsims-result-question-',
  'microsims-result-answer-',
  'microsims-result-homework-', // assignments.ts
  'microsims-program-', // node/drafts/drafts.ts
  'microsims-draft-',
] as const;

/** The rest of localStorage. */
export const SETTINGS = [
  'microsim-language', // language.ts
  'microsims-cleared', // played.ts
  'microsims-result-shown-', // replays.ts. It outlasts Clear progress, as a program copied from the solution does.
] as const;

/** What a tab needs to continue after a reload, in sessionStorage. */
export const TAB = [
  'microsims-guide-', // bookmark.ts
  'microsims-editor', // node/drafts/tab-state.ts
  'microsims-zoom', // screen/zoom.ts
] as const;

/** The URL parameters in which a link from Share leaves a learner's work in the address bar. */
export const PARAMETERS = ['program', 'progress', 'do', 'at', 'play'];

// Two more things outlast a page. While storage is blocked, window.name carries unsaved work to our next page
// (carry-work.ts). history.state marks a page that is retrying its download (module/module.ts), and
// takes a run along to another language (hand-over.ts).

export type LocalKey = `${(typeof PROGRESS | typeof WRITING | typeof SETTINGS)[number]}${string}`;
export type TabKey = `${(typeof TAB)[number]}${string}`;
