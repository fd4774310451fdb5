// Consistent Hash Ring MicroSim
// CANVAS_HEIGHT: 630
// Nodes and keys are placed on a ring that stands for the hash space (0-360 degrees).
// A key belongs to the first node found when walking clockwise from the key.
// Adding or removing a node only moves the keys next to it.
//
// URL parameters: ?nodes=8&keys=12&vnodes=1&seed=1

// ---- canvas layout (width responsive, fixed height) ----
let containerWidth;
let canvasWidth = 400;
const drawHeight = 550;
const controlHeight = 80;
const canvasHeight = drawHeight + controlHeight;
const containerHeight = canvasHeight;
const margin = 25;
const sliderLeftMargin = 250;
const defaultTextSize = 16;

// ---- start values ----
const urlParams = new URLSearchParams(window.location.search);
const startNodes = intParam('nodes', 8, 1, 64);
const startKeys = intParam('keys', 12, 1, 10000);
const startVnodes = intParam('vnodes', 1, 1, 50);
const seedValue = intParam('seed', 1, 0, 2147483647);
const fixedNodes = Math.min(4, startNodes); // the first four nodes can not be removed
const maxNodes = Math.max(12, startNodes + 8);
const labelLimit = 40; // above this many keys only dots are drawn

// ---- simulation state ----
let ringNodes = []; // {id, label, home (degrees), fixed, col, keys: [], share}
let ringPoints = []; // virtual nodes sorted by angle {angle, node, ux, uy}
let ringKeys = []; // {label, angle, owner, ux, uy, r, moving}
let moves = []; // keys on their way {k, from, to, startAngle, sweep}
let movesStart = 0; // millis() at which the running migration began
let ghost = null; // node that is being removed {label, home}
let nextId = 1;
let keysMigrated = 0;
let lastEvent = '';
let framesDrawn = 0;

const highlightMs = 600;
const travelMs = 900;

// ---- controls ----
let addButton, removeButton, vnodeSlider;

let markReady;
const readyPromise = new Promise((resolve) => {
  markReady = resolve;
});

function setup() {
  updateCanvasSize();
  const canvas = createCanvas(containerWidth, containerHeight);
  canvas.parent(document.querySelector('main'));
  textFont('Arial');
  textSize(defaultTextSize);

  addButton = createButton('Add Node');
  addButton.position(10, drawHeight + 8);
  addButton.mousePressed(addNode);

  removeButton = createButton('Remove Node');
  removeButton.position(95, drawHeight + 8);
  removeButton.mousePressed(removeNode);

  vnodeSlider = createSlider(1, 50, startVnodes, 1);
  vnodeSlider.position(sliderLeftMargin, drawHeight + 45);
  vnodeSlider.size(canvasWidth - sliderLeftMargin - margin);
  vnodeSlider.input(vnodesChanged);

  resetSimulation();
  describe(
    'A consistent hash ring with nodes, keys colored by the owning node, and a histogram of keys per node. Buttons add and remove nodes, a slider sets the number of virtual nodes.',
    LABEL,
  );
  markReady();
}

// ---------------------------------------------------------------- model

function resetSimulation() {
  randomSeed(seedValue);
  ringNodes = [];
  moves = [];
  ghost = null;
  nextId = 1;
  keysMigrated = 0;
  lastEvent = '';
  for (let i = 0; i < startNodes; i++) {
    // start nodes: evenly spaced with some jitter
    const home = ((i + 0.5 + random(-0.3, 0.3)) * 360) / startNodes;
    ringNodes.push(makeNode(home, i < fixedNodes));
  }
  ringKeys = [];
  for (let i = 0; i < startKeys; i++) {
    const angle = hashAngle(`key-${i}`);
    // many keys are spread over a band so that they do not hide each other
    const depth = startKeys <= labelLimit ? 0 : (i % 8) * 6;
    ringKeys.push({
      label: `K${i + 1}`,
      angle: angle,
      owner: null,
      moving: false,
      depth: depth,
      ux: Math.cos(radians(angle - 90)),
      uy: Math.sin(radians(angle - 90)),
    });
  }
  ringKeys.sort((a, b) => a.angle - b.angle);
  // labels of keys that are close together are put in different rows
  for (let i = 0; i < ringKeys.length; i++) {
    const close = i > 0 && ringKeys[i].angle - ringKeys[i - 1].angle < 11;
    ringKeys[i].row = close ? (ringKeys[i - 1].row + 1) % 3 : 0;
  }
  vnodeSlider.value(startVnodes);
  buildPoints();
  assignKeys();
  updateButtons();
}

function makeNode(home, fixed) {
  const id = nextId++;
  const hue = (60 + (((id - 1) * 137.5) % 310)) % 360; // leaves out orange
  return {
    id: id,
    label: `N${id}`,
    home: home,
    fixed: fixed,
    keys: [],
    share: 0,
    col: color(`hsl(${Math.round(hue)}, 65%, 42%)`),
  };
}

// FNV-1a hash of a text with a final mix, as an angle from 0 to 360
function hashAngle(label) {
  let h = 2166136261 ^ Math.imul(seedValue, 2654435761);
  for (let i = 0; i < label.length; i++) {
    h = Math.imul(h ^ label.charCodeAt(i), 16777619);
  }
  h ^= h >>> 16;
  h = Math.imul(h, 2246822507);
  h ^= h >>> 13;
  h = Math.imul(h, 3266489909);
  h ^= h >>> 16;
  return ((h >>> 0) / 4294967296) * 360;
}

// all positions on the ring: virtual node 0 sits at the home angle, the others are hashed
function buildPoints() {
  const count = vnodeSlider.value();
  ringPoints = [];
  for (const node of ringNodes) {
    for (let v = 0; v < count; v++) {
      const angle = v === 0 ? node.home : hashAngle(`${node.label}#${v}`);
      ringPoints.push({
        angle: angle,
        node: node,
        ux: Math.cos(radians(angle - 90)),
        uy: Math.sin(radians(angle - 90)),
      });
    }
  }
  ringPoints.sort((a, b) => a.angle - b.angle);
  // share of the hash space owned by each physical node
  for (const node of ringNodes) node.share = 0;
  for (let i = 0; i < ringPoints.length; i++) {
    const before = i === 0 ? ringPoints[ringPoints.length - 1].angle - 360 : ringPoints[i - 1].angle;
    ringPoints[i].node.share += (ringPoints[i].angle - before) / 360;
  }
}

// first ring position at or after the angle (binary search), wrapping at 360
function findPoint(angle) {
  let lo = 0;
  let hi = ringPoints.length;
  while (lo < hi) {
    const mid = (lo + hi) >> 1;
    if (ringPoints[mid].angle < angle) lo = mid + 1;
    else hi = mid;
  }
  return ringPoints[lo === ringPoints.length ? 0 : lo];
}

// give every key its owner, returns the keys whose owner changed
function assignKeys() {
  const changed = [];
  for (const node of ringNodes) node.keys = [];
  for (const k of ringKeys) {
    const p = findPoint(k.angle);
    if (k.owner !== null && k.owner !== p.node) changed.push({ k: k, from: k.owner, to: p });
    k.owner = p.node;
    p.node.keys.push(k);
  }
  return changed;
}

function addNode() {
  if (ringNodes.length >= maxNodes) return;
  finishMoves();
  const node = makeNode(random(360), false);
  ringNodes.push(node);
  buildPoints();
  startMoves(assignKeys(), `${node.label} added`);
  updateButtons();
}

function removeNode() {
  const removable = ringNodes.filter((n) => !n.fixed);
  if (removable.length === 0) return;
  finishMoves();
  const node = random(removable);
  ringNodes.splice(ringNodes.indexOf(node), 1);
  buildPoints();
  startMoves(assignKeys(), `${node.label} removed`);
  ghost = { label: node.label, home: node.home };
  updateButtons();
}

function vnodesChanged() {
  finishMoves();
  buildPoints();
  keysMigrated = assignKeys().length;
  lastEvent = 'virtual nodes changed';
}

function startMoves(changed, what) {
  keysMigrated = changed.length;
  lastEvent = what;
  movesStart = millis();
  moves = changed.map((c) => {
    c.k.moving = true;
    return { k: c.k, from: c.from, to: c.to.node, sweep: (c.to.angle - c.k.angle + 360) % 360 };
  });
}

function finishMoves() {
  for (const m of moves) m.k.moving = false;
  moves = [];
  ghost = null;
}

function updateButtons() {
  setEnabled(addButton, ringNodes.length < maxNodes);
  setEnabled(
    removeButton,
    ringNodes.some((n) => !n.fixed),
  );
}

function setEnabled(button, on) {
  if (on) button.removeAttribute('disabled');
  else button.attribute('disabled', '');
}

// ---------------------------------------------------------------- drawing

function draw() {
  updateCanvasSize();

  // drawing region and control region
  stroke('silver');
  strokeWeight(1);
  fill('aliceblue');
  rect(0, 0, canvasWidth, drawHeight);
  fill('white');
  rect(0, drawHeight, canvasWidth, controlHeight);

  // title and counter
  noStroke();
  fill('black');
  textAlign(CENTER, TOP);
  textSize(24);
  text('Consistent Hash Ring', canvasWidth / 2, 10);
  textSize(defaultTextSize);
  text(
    'Keys migrated: ' +
      keysMigrated +
      ' / Total keys: ' +
      ringKeys.length +
      (lastEvent && canvasWidth > 500 ? `   (${lastEvent})` : ''),
    canvasWidth / 2,
    42,
  );

  const elapsed = millis() - movesStart;
  if ((moves.length > 0 || ghost) && elapsed > highlightMs + travelMs) finishMoves();

  const cx = canvasWidth / 2;
  const cy = 240;
  const R = min(140, canvasWidth * 0.36);
  drawRing(cx, cy, R);
  drawKeys(cx, cy, R);
  drawMoves(cx, cy, R, elapsed);
  drawNodes(cx, cy, R);
  drawHistogram();

  // control labels
  noStroke();
  fill('black');
  textAlign(LEFT, CENTER);
  textSize(defaultTextSize);
  text(`Virtual nodes per node: ${vnodeSlider.value()}`, 10, drawHeight + 55);

  framesDrawn++;
}

function drawRing(cx, cy, R) {
  noFill();
  stroke('gray');
  strokeWeight(2);
  circle(cx, cy, R * 2);

  // degree marks
  noStroke();
  fill('dimgray');
  textSize(13);
  textAlign(CENTER, CENTER);
  text('0°', cx, cy - R - 27);
  text('90°', cx + R + 34, cy);
  text('180°', cx, cy + R + 27);
  text('270°', cx - R - 36, cy);

  // virtual nodes as ticks
  if (ringPoints.length > ringNodes.length) {
    strokeWeight(2);
    for (const p of ringPoints) {
      stroke(p.node.col);
      line(cx + p.ux * (R - 7), cy + p.uy * (R - 7), cx + p.ux * (R + 7), cy + p.uy * (R + 7));
    }
  }
}

function drawKeys(cx, cy, R) {
  const labelled = ringKeys.length <= labelLimit;
  const size = labelled ? 13 : 4;
  const keyR = R - 26;
  if (labelled) {
    stroke('lightgray');
    strokeWeight(1);
    for (const k of ringKeys) {
      line(cx + k.ux * keyR, cy + k.uy * keyR, cx + k.ux * R, cy + k.uy * R);
    }
  }
  noStroke();
  for (const node of ringNodes) {
    fill(node.col);
    for (const k of node.keys) {
      if (!k.moving) circle(cx + k.ux * (keyR - k.depth), cy + k.uy * (keyR - k.depth), size);
    }
  }
  if (labelled) {
    fill('black');
    textSize(13);
    textAlign(CENTER, CENTER);
    for (const k of ringKeys) {
      const r = keyR - 18 - k.row * 16;
      text(k.label, cx + k.ux * r, cy + k.uy * r);
    }
  }
}

// keys that change their owner: first highlighted in orange, then moved clockwise to the node
function drawMoves(cx, cy, R, elapsed) {
  if (moves.length === 0) return;
  const labelled = ringKeys.length <= labelLimit;
  const keyR = R - 26;
  const t = constrain((elapsed - highlightMs) / travelMs, 0, 1);
  const ease = t * t * (3 - 2 * t);
  const pulse = t > 0 ? 0 : 3 * sin(elapsed / 80);
  const size = (labelled ? 17 : 6) + (labelled ? pulse : 0);
  stroke('saddlebrown');
  strokeWeight(labelled ? 2 : 1);
  fill('orange');
  for (const m of moves) {
    const a = radians(m.k.angle + m.sweep * ease - 90);
    const r = lerp(keyR - m.k.depth, R, ease);
    circle(cx + cos(a) * r, cy + sin(a) * r, size);
  }
}

function drawNodes(cx, cy, R) {
  const d = ringNodes.length <= 20 ? 32 : 20;
  textAlign(CENTER, CENTER);
  textSize(ringNodes.length <= 20 ? 14 : 10);
  for (const node of ringNodes) {
    const a = radians(node.home - 90);
    const x = cx + cos(a) * R;
    const y = cy + sin(a) * R;
    stroke(node.fixed ? 'black' : 'white');
    strokeWeight(2);
    fill(node.col);
    circle(x, y, d);
    noStroke();
    fill('white');
    text(node.label, x, y);
  }
  if (ghost) {
    const a = radians(ghost.home - 90);
    stroke('red');
    strokeWeight(2);
    fill('lightgray');
    circle(cx + cos(a) * R, cy + sin(a) * R, d);
    noStroke();
    fill('red');
    text(ghost.label, cx + cos(a) * R, cy + sin(a) * R);
  }
}

// bars: keys owned by each node, outline: the share of the hash space
function drawHistogram() {
  const top = 445;
  const bottom = drawHeight - 22;
  const left = margin;
  const slot = (canvasWidth - 2 * margin) / ringNodes.length;
  const barWidth = min(40, slot * 0.7);
  let most = 1;
  for (const node of ringNodes) most = max(most, node.keys.length, node.share * ringKeys.length);

  noStroke();
  fill('black');
  textSize(14);
  textAlign(LEFT, BOTTOM);
  text('Keys owned per node (outline: share of the ring)', left, top - 17);
  const mean = ringKeys.length / ringNodes.length;
  const busiest = ringNodes.reduce((m, n) => Math.max(m, n.keys.length), 0);
  if (canvasWidth >= 560) {
    textAlign(RIGHT, BOTTOM);
    text(`busiest / mean: ${(busiest / mean).toFixed(2)}`, canvasWidth - margin, top - 17);
  }

  stroke('gray');
  strokeWeight(1);
  line(left, bottom, canvasWidth - margin, bottom);
  textAlign(CENTER, CENTER);
  textSize(slot >= 26 ? 13 : 9);
  for (let i = 0; i < ringNodes.length; i++) {
    const node = ringNodes[i];
    const x = left + slot * (i + 0.5);
    const h = (node.keys.length / most) * (bottom - top);
    const hs = ((node.share * ringKeys.length) / most) * (bottom - top);
    noStroke();
    fill(node.col);
    rect(x - barWidth / 2, bottom - h, barWidth, h);
    noFill();
    stroke('black');
    rect(x - barWidth / 2, bottom - hs, barWidth, hs);
    noStroke();
    fill('black');
    if (slot >= 16) {
      text(node.label, x, bottom + 11);
      text(node.keys.length, x, bottom - max(h, hs) - 8);
    }
  }
}

function intParam(name, start, lo, hi) {
  const v = parseInt(urlParams.get(name), 10);
  return Number.isNaN(v) ? start : Math.min(hi, Math.max(lo, v));
}

function windowResized() {
  updateCanvasSize();
  resizeCanvas(containerWidth, containerHeight);
  vnodeSlider.size(canvasWidth - sliderLeftMargin - margin);
}

function updateCanvasSize() {
  const container = document.querySelector('main').getBoundingClientRect();
  containerWidth = Math.floor(container.width);
  canvasWidth = containerWidth;
}

// ---------------------------------------------------------------- page contract of the benchmark
window.microsim = {
  id: 'consistent-hash-ring',
  ready: readyPromise,
  get frames() {
    return framesDrawn;
  },
  controls() {
    return [
      { id: 'add-node', kind: 'button', label: 'Add Node', enabled: !addButton.elt.disabled },
      { id: 'remove-node', kind: 'button', label: 'Remove Node', enabled: !removeButton.elt.disabled },
      {
        id: 'vnodes',
        kind: 'slider',
        label: 'Virtual nodes per node',
        value: vnodeSlider.value(),
        min: 1,
        max: 50,
        step: 1,
        enabled: true,
      },
    ];
  },
  press(id) {
    if (id === 'add-node') {
      if (!addButton.elt.disabled) addNode();
    } else if (id === 'remove-node') {
      if (!removeButton.elt.disabled) removeNode();
    } else throw new Error(`no button ${id}`);
  },
  set(id, value) {
    if (id !== 'vnodes') throw new Error(`no control ${id}`);
    vnodeSlider.value(constrain(Math.round(value), 1, 50));
    vnodesChanged();
  },
  state() {
    return {
      nodes: ringNodes.map((n) => ({
        id: n.label,
        label: n.label,
        fixed: n.fixed,
        keys: ringKeys.filter((k) => k.owner === n).length,
        tokens: ringPoints.filter((p) => p.node === n).map((p) => p.angle),
      })),
      keys: ringKeys.map((k) => ({
        id: k.label,
        label: k.label,
        angle: k.angle,
        owner: k.owner.label,
        moving: moves.some((m) => m.k === k),
      })),
      vnodes: vnodeSlider.value(),
      migrated: keysMigrated,
      totalKeys: ringKeys.length,
    };
  },
  reset() {
    resetSimulation();
  },
};
