// Emscripten before 3.1.9 mistakes Node's fetch for the browser's, and then fails to load files.
// Node.js 23 removed the flag that turned fetch off.
delete globalThis.fetch;
