// The icons of the five figures on the front page. They are inline, because its first screen has no bytes to spare
// for five more pictures.

/** @type {(color: string, ...centers: number[][]) => string} */
const nodes = (color, ...centers) =>
  centers.map(([x, y]) => `<circle class="${color}-line" cx="${x}" cy="${y}" r="4.5"/>`).join('');

/** @param {string} path */
const links = (path) => `<path d="${path}"/>`;

/**
 * Each is a miniature of its scene, 40 units wide and 32 high.
 * @type {Record<string, string[]>}
 */
const ICONS = {
  'replication-topology-comparison': [
    links('M20 7 7 25M20 7v18M20 7l13 18'),
    nodes('gold', [20, 7]),
    nodes('gray', [7, 25], [20, 25], [33, 25]),
  ],
  'quorum-calculator': [
    links('M2 8V5h24v3M14 24v3h24v-3'),
    nodes('orange', [7, 16]),
    nodes('green', [20, 16]),
    nodes('blue', [33, 16]),
  ],
  'consistent-hash-ring': [
    links('M20 5a12.5 12.5 0 0 0 0 25 12.5 12.5 0 0 0 0-25'),
    nodes('blue', [20, 5.5]),
    nodes('teal', [31, 23]),
    nodes('purple', [9, 23]),
  ],
  'split-brain-scenario': [
    links('M20 2l-4 9 5 5-5 5 3 9M32 8v16'),
    nodes('gold', [7, 16], [32, 8]),
    nodes('gray', [32, 24]),
  ],
  'gossip-protocol-spread': [
    links('M6 16 19 7l15 3M6 16l13 9 15-1'),
    nodes('green', [6, 16], [19, 7], [19, 25]),
    nodes('gray', [34, 10], [34, 24]),
  ],
};

/** @param {string} id */
export const figureIcon = (id) =>
  `<svg class="icon" viewBox="0 0 40 32" aria-hidden="true">${ICONS[id].join('')}</svg>`;
