// Consistent hashing as a sketch of p5.js: what the Consistent Hash Ring shows in its main view.

const COLORS = ['#0072b2', '#e69f00', '#009e73', '#cc79a7', '#56b4e9', '#d55e00', '#f0e442', '#999999'];
const keyCount = Number(new URLSearchParams(location.search).get('keys') ?? 10);
const center = { x: 350, y: 260 };
const radius = 180;
let nodes = [0, 1, 2, 3, 4].map((name) => ({ name, at: hash(`node-${name}`) }));
const keys = Array.from({ length: keyCount }, (_, name) => ({ name, at: hash(`key-${name}`), shown: 0, owner: 0 }));

function hash(text) {
  let h = 2166136261;
  for (const c of text) h = Math.imul(h ^ c.charCodeAt(0), 16777619);
  h = Math.imul(h ^ (h >>> 15), 2246822519);
  return ((h ^ (h >>> 13)) >>> 0) / 2 ** 32;
}

function ownerOf(at) {
  let best = nodes[0];
  let least = 2;
  for (const node of nodes) {
    const way = (node.at - at + 1) % 1;
    if (way < least) [best, least] = [node, way];
  }
  return best;
}

function assign() {
  for (const key of keys) {
    const owner = ownerOf(key.at);
    if (key.owner !== owner.name) Object.assign(key, { owner: owner.name, shown: 0 });
  }
}

// Adds and removes a sixth node, in turn.
function act() {
  nodes = nodes.length === 5 ? [...nodes, { name: 5, at: hash('node-5') }] : nodes.slice(0, 5);
  assign();
}

function setup() {
  createCanvas(700, 724);
  createButton('Add Node').mousePressed(act);
  createButton('Remove Node').mousePressed(act);
  createSlider(1, 50, 1);
  assign();
}

const place = (at, r) => [center.x + r * sin(at * TWO_PI), center.y - r * cos(at * TWO_PI)];

function draw() {
  background('#f0f8ff');
  noStroke();
  fill('#222');
  textAlign(CENTER, CENTER);
  textSize(24);
  text('Consistent Hash Ring', 350, 26);
  noFill();
  strokeWeight(6);
  const sorted = [...nodes].sort((a, b) => a.at - b.at);
  sorted.forEach((node, i) => {
    const from = sorted[(i + sorted.length - 1) % sorted.length].at;
    stroke(COLORS[node.name]);
    arc(center.x, center.y, 2 * radius, 2 * radius, from * TWO_PI - HALF_PI, node.at * TWO_PI - HALF_PI + (from > node.at ? TWO_PI : 0));
  });
  noStroke();
  for (const key of keys) {
    key.shown = min(1, key.shown + deltaTime / 1500);
    fill(key.shown < 1 ? '#ff8c00' : COLORS[key.owner]);
    const [x, y] = place(key.at, radius + (keyCount > 100 ? 20 * ((key.name * 0.618) % 1) : 24));
    circle(x, y, keyCount > 100 ? 3 : 12);
    if (keyCount > 100) continue;
    textSize(13);
    text(`key ${key.name}`, ...place(key.at, radius + 52));
  }
  for (const node of nodes) {
    fill(COLORS[node.name]);
    circle(...place(node.at, radius), 34);
    fill(255);
    textSize(16);
    text('ABCDEF'[node.name], ...place(node.at, radius));
  }
  nodes.forEach((node, i) => {
    const count = keys.filter(({ owner }) => owner === node.name).length;
    fill(COLORS[node.name]);
    rect(60 + i * 100, 680 - (150 * count) / keyCount, 70, (150 * count) / keyCount);
    fill('#222');
    textSize(13);
    text(`${'ABCDEF'[node.name]}: ${count}`, 95 + i * 100, 695);
  });
  if (frameCount === 1) requestAnimationFrame(() => (window.firstFrame = performance.now()));
}
