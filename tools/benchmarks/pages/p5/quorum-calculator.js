// Quorum Calculator MicroSim
// CANVAS_HEIGHT: 580
// N replicas, a write waits for W acknowledgements, a read asks R replicas.
// When W + R > N the two sets must share a node, so the read sees the newest write.

// ---- canvas layout (width responsive, fixed height) ----
let containerWidth;
let canvasWidth = 400;
const drawHeight = 430;
const controlHeight = 150;
const canvasHeight = drawHeight + controlHeight;
const containerHeight = canvasHeight;
const margin = 25;
const sliderLeftMargin = 210;
const defaultTextSize = 16;

const seedParam = parseInt(new URLSearchParams(window.location.search).get('seed'), 10);

// ---- simulation state ----
let n = 3,
  w = 2,
  r = 2;
let stored; // version held by each node, 0 is the old data
let latest = 0; // newest acknowledged version
let writeSet = []; // node indexes of the last write
let readSet = []; // node indexes of the last read
let pulses = []; // {node, toNode (bool), start, duration, kind, version}
let message = '';
let messageColor = 'black';
let pending = null; // what happens when the running read has returned
let framesDrawn = 0;

const sendMs = 600;
const replyMs = 600;

let nSlider, wSlider, rSlider, writeButton, readButton, staleButton;

let markReady;
const readyPromise = new Promise((resolve) => {
  markReady = resolve;
});

function setup() {
  updateCanvasSize();
  const canvas = createCanvas(containerWidth, containerHeight);
  canvas.parent(document.querySelector('main'));
  textFont('Arial');

  nSlider = createSlider(3, 7, 3, 1);
  nSlider.position(sliderLeftMargin, drawHeight + 8);
  nSlider.input(slidersChanged);
  wSlider = createSlider(1, 3, 2, 1);
  wSlider.position(sliderLeftMargin, drawHeight + 43);
  wSlider.input(slidersChanged);
  rSlider = createSlider(1, 3, 2, 1);
  rSlider.position(sliderLeftMargin, drawHeight + 78);
  rSlider.input(slidersChanged);
  resizeSliders();

  writeButton = createButton('Simulate Write');
  writeButton.position(10, drawHeight + 115);
  writeButton.mousePressed(simulateWrite);
  readButton = createButton('Simulate Read');
  readButton.position(127, drawHeight + 115);
  readButton.mousePressed(simulateRead);
  staleButton = createButton('Simulate Stale Read');
  staleButton.position(243, drawHeight + 115);
  staleButton.mousePressed(simulateStaleRead);

  resetSimulation();
  describe(
    'Sliders set the number of replicas N, the write quorum W and the read quorum R. Replicas glow orange when they acknowledge a write, blue when they are read and green when they are in both sets.',
    LABEL,
  );
  markReady();
}

// ---------------------------------------------------------------- model

function resetSimulation() {
  if (!Number.isNaN(seedParam)) randomSeed(seedParam);
  nSlider.value(3);
  wSlider.value(2);
  rSlider.value(2);
  wSlider.elt.max = 3;
  rSlider.elt.max = 3;
  n = 0;
  slidersChanged();
}

function slidersChanged() {
  const newN = nSlider.value();
  // W and R can not be larger than N; keep the limits of the sliders in step
  wSlider.elt.max = newN;
  rSlider.elt.max = newN;
  w = min(wSlider.value(), newN);
  r = min(rSlider.value(), newN);
  wSlider.value(w);
  rSlider.value(r);
  n = newN;
  // a new configuration starts with old data on all nodes
  stored = new Array(n).fill(0);
  latest = 0;
  writeSet = [];
  readSet = [];
  pulses = [];
  pending = null;
  message = '';
  if (w + r <= n) staleButton.removeAttribute('disabled');
  else staleButton.attribute('disabled', '');
}

function pick(count, from) {
  return shuffle(from)
    .slice(0, count)
    .sort((a, b) => a - b);
}

function allNodes() {
  return Array.from({ length: n }, (_, i) => i);
}

function simulateWrite() {
  finishPulses();
  latest++;
  writeSet = pick(w, allNodes());
  readSet = [];
  sendTo(writeSet, 'write', latest);
  say(`Write v${latest} sent, waiting for ${w} acknowledgement${w > 1 ? 's' : ''}`, 'darkorange');
  pending = () => say(`Write v${latest} acknowledged by ${listNodes(writeSet)}`, 'darkorange');
}

function simulateRead() {
  finishPulses();
  startRead(pick(r, allNodes()));
}

// only possible when W + R <= N: read exactly the nodes that missed the last write
function simulateStaleRead() {
  if (w + r > n) return;
  finishPulses();
  latest++;
  writeSet = pick(w, allNodes());
  sendTo(writeSet, 'write', latest);
  say(`Write v${latest} reaches only ${listNodes(writeSet)}`, 'darkorange');
  pending = () => {
    const missed = allNodes().filter((i) => !writeSet.includes(i));
    startRead(pick(r, missed));
  };
}

function startRead(nodes) {
  readSet = nodes;
  sendTo(readSet, 'read', 0);
  say(`Reading from ${listNodes(readSet)}`, 'royalblue');
  pending = () => {
    let newest = 0;
    for (const i of readSet) newest = max(newest, stored[i]);
    const name = newest === 0 ? 'old data (v0)' : `v${newest}`;
    if (newest < latest) say(`STALE READ: got ${name}, the newest write is v${latest}`, 'crimson');
    else say(`Read returned ${name} - the newest data`, 'green');
  };
}

function sendTo(nodes, kind, version) {
  const t = millis();
  for (const i of nodes) {
    pulses.push({ node: i, toNode: true, start: t, duration: sendMs, kind: kind, version: version });
    pulses.push({ node: i, toNode: false, start: t + sendMs, duration: replyMs, kind: kind, version: version });
  }
}

function updatePulses(now) {
  if (pulses.length === 0) return;
  for (const p of pulses) {
    if (now >= p.start + p.duration && p.toNode && p.kind === 'write') stored[p.node] = max(stored[p.node], p.version);
  }
  pulses = pulses.filter((p) => now < p.start + p.duration);
  if (pulses.length === 0 && pending) {
    const next = pending;
    pending = null;
    next();
  }
}

// end the running animation at once (before the next one starts)
function finishPulses() {
  for (let i = 0; i < 3 && pulses.length > 0; i++) updatePulses(Infinity);
}

function say(words, col) {
  message = words;
  messageColor = col;
}

function listNodes(set) {
  return set.map((i) => `N${i + 1}`).join(', ');
}

function hasArrived(i) {
  return !pulses.some((p) => p.node === i && p.toNode && millis() < p.start + p.duration);
}

// ---------------------------------------------------------------- drawing

function draw() {
  updateCanvasSize();
  updatePulses(millis());

  // drawing region and control region
  stroke('silver');
  strokeWeight(1);
  fill('aliceblue');
  rect(0, 0, canvasWidth, drawHeight);
  fill('white');
  rect(0, drawHeight, canvasWidth, controlHeight);

  noStroke();
  fill('black');
  textAlign(CENTER, TOP);
  textSize(24);
  text('Quorum Calculator', canvasWidth / 2, 10);

  drawNodes();
  drawResults();
  drawControlLabels();
  framesDrawn++;
}

function nodeX(i) {
  const slot = (canvasWidth - 2 * margin) / n;
  return margin + slot * (i + 0.5);
}

function drawNodes() {
  const clientX = canvasWidth / 2;
  const clientY = 72;
  const y = 190;
  const slot = (canvasWidth - 2 * margin) / n;
  const size = min(64, slot * 0.8);
  const now = millis();

  // lines from the client to the replicas
  stroke('lightsteelblue');
  strokeWeight(1);
  for (let i = 0; i < n; i++) line(clientX, clientY, nodeX(i), y - size / 2);

  // messages
  for (const p of pulses) {
    if (now < p.start) continue;
    let k = (now - p.start) / p.duration;
    if (!p.toNode) k = 1 - k;
    noStroke();
    fill(p.kind === 'write' ? 'darkorange' : 'royalblue');
    circle(lerp(clientX, nodeX(p.node), k), lerp(clientY, y - size / 2, k), 12);
  }

  // client
  stroke('slategray');
  strokeWeight(1);
  fill('lavender');
  rect(clientX - 40, clientY - 14, 80, 28, 6);
  noStroke();
  fill('black');
  textAlign(CENTER, CENTER);
  textSize(defaultTextSize);
  text('Client', clientX, clientY);

  // replicas
  for (let i = 0; i < n; i++) {
    const x = nodeX(i);
    const arrived = hasArrived(i);
    const inWrite = writeSet.includes(i) && (arrived || readSet.length > 0);
    const inRead = readSet.includes(i) && arrived;
    let col = 'gainsboro';
    if (inWrite && inRead) col = 'limegreen';
    else if (inRead) col = 'cornflowerblue';
    else if (inWrite) col = 'orange';
    if (col !== 'gainsboro') {
      // glow
      noStroke();
      const glow = color(col);
      glow.setAlpha(60 + 30 * sin(now / 250));
      fill(glow);
      circle(x, y, size * 1.35);
    }
    drawDatabase(x, y, size, col);
    noStroke();
    fill('black');
    textAlign(CENTER, CENTER);
    textSize(defaultTextSize);
    text(`N${i + 1}`, x, y + 4);
    textSize(14);
    text(`v${stored[i]}`, x, y + size / 2 + 16);
  }

  // legend
  textSize(14);
  textAlign(LEFT, CENTER);
  const items = [
    ['orange', 'write ack'],
    ['cornflowerblue', 'read'],
    ['limegreen', 'both: fresh data'],
  ];
  let lx = max(10, canvasWidth / 2 - 175);
  for (const item of items) {
    noStroke();
    fill(item[0]);
    circle(lx + 6, 258, 13);
    fill('black');
    text(item[1], lx + 17, 258);
    lx += 35 + textWidth(item[1]);
  }
}

// a cylinder as the icon of a replica
function drawDatabase(x, y, size, col) {
  const h = size * 0.7;
  const e = size * 0.28;
  stroke('dimgray');
  strokeWeight(1.5);
  fill(col);
  arc(x, y + h / 2, size * 0.8, e, 0, PI);
  rect(x - size * 0.4, y - h / 2, size * 0.8, h);
  noStroke();
  ellipse(x, y + h / 2, size * 0.8 - 2, e - 2);
  stroke('dimgray');
  ellipse(x, y - h / 2, size * 0.8, e);
}

function drawResults() {
  const sum = w + r;
  const ok = sum > n;
  const x = margin;
  noStroke();
  textAlign(LEFT, CENTER);
  textSize(defaultTextSize);
  fill(messageColor);
  textAlign(CENTER, CENTER);
  text(message, canvasWidth / 2, 285);

  textAlign(LEFT, CENTER);
  textSize(20);
  textStyle(BOLD);
  fill(ok ? 'green' : 'red');
  text(`W + R = ${sum}${ok ? ' > N = ' : ' ≤ N = '}${n}`, x, 318);
  textStyle(NORMAL);
  textSize(defaultTextSize);
  fill('black');
  text(`Write fault tolerance: can lose ${n - w} node${n - w === 1 ? '' : 's'}`, x, 346);
  text(`Read fault tolerance: can lose ${n - r} node${n - r === 1 ? '' : 's'}`, x, 371);
  text('Consistency guaranteed: ', x, 398);
  const tw = textWidth('Consistency guaranteed: ');
  textStyle(BOLD);
  fill(ok ? 'green' : 'red');
  text(ok ? 'YES' : 'NO', x + tw, 398);
  textStyle(NORMAL);
}

function drawControlLabels() {
  noStroke();
  fill('black');
  textAlign(LEFT, CENTER);
  textSize(defaultTextSize);
  text(`Total replicas N: ${n}`, 10, drawHeight + 18);
  text(`Write quorum W: ${w}`, 10, drawHeight + 53);
  text(`Read quorum R: ${r}`, 10, drawHeight + 88);
}

function resizeSliders() {
  for (const s of [nSlider, wSlider, rSlider]) s.size(canvasWidth - sliderLeftMargin - margin);
}

function windowResized() {
  updateCanvasSize();
  resizeCanvas(containerWidth, containerHeight);
  resizeSliders();
}

function updateCanvasSize() {
  const container = document.querySelector('main').getBoundingClientRect();
  containerWidth = Math.floor(container.width);
  canvasWidth = containerWidth;
}

// ---------------------------------------------------------------- page contract of the benchmark
window.microsim = {
  id: 'quorum-calculator',
  ready: readyPromise,
  get frames() {
    return framesDrawn;
  },
  controls() {
    return [
      { id: 'n', kind: 'slider', label: 'Total replicas N', value: n, min: 3, max: 7, step: 1, enabled: true },
      { id: 'w', kind: 'slider', label: 'Write quorum W', value: w, min: 1, max: n, step: 1, enabled: true },
      { id: 'r', kind: 'slider', label: 'Read quorum R', value: r, min: 1, max: n, step: 1, enabled: true },
      { id: 'simulate-write', kind: 'button', label: 'Simulate Write', enabled: true },
      { id: 'simulate-read', kind: 'button', label: 'Simulate Read', enabled: true },
      { id: 'simulate-stale-read', kind: 'button', label: 'Simulate Stale Read', enabled: !staleButton.elt.disabled },
    ];
  },
  press(id) {
    if (id === 'simulate-write') simulateWrite();
    else if (id === 'simulate-read') simulateRead();
    else if (id === 'simulate-stale-read') {
      if (!staleButton.elt.disabled) simulateStaleRead();
    } else throw new Error(`no button ${id}`);
  },
  set(id, value) {
    const s = { n: nSlider, w: wSlider, r: rSlider }[id];
    if (!s) throw new Error(`no control ${id}`);
    s.value(value);
    slidersChanged();
  },
  state() {
    return {
      n: n,
      w: w,
      r: r,
      sum: w + r,
      consistent: w + r > n,
      writeTolerance: n - w,
      readTolerance: n - r,
      nodes: Array.from({ length: n }, (_, i) => ({
        id: `node-${i + 1}`,
        wrote: writeSet.includes(i),
        read: readSet.includes(i),
        overlap: writeSet.includes(i) && readSet.includes(i),
        version: stored[i],
      })),
      lastRead: readSet.length
        ? {
            version: Math.max(...readSet.map((i) => stored[i])),
            stale: Math.max(...readSet.map((i) => stored[i])) < latest,
          }
        : null,
    };
  },
  reset() {
    resetSimulation();
  },
};
