// Gossip Protocol Spread MicroSim
// CANVAS_HEIGHT: 605
// One node is down. In every round each informed node tells a few random peers.
//
// URL parameters: ?nodes=12&fanout=2&seed=1

// ---- canvas layout (width responsive, fixed height) ----
let containerWidth;
let canvasWidth = 400;
const drawHeight = 525;
const controlHeight = 80;
const canvasHeight = drawHeight + controlHeight;
const containerHeight = canvasHeight;
const margin = 25;
const sliderLeftMargin = 290;
const defaultTextSize = 16;

const urlParams = new URLSearchParams(window.location.search);
const nodeCount = intParam('nodes', 12, 5, 2000);
const startFanout = intParam('fanout', 2, 1, 4);
const seedValue = intParam('seed', 1, 0, 2147483647);
const downIndex = 3; // Node 4
const roundMs = 1500; // automatic rounds
const travelMs = 900; // messages of a round

// ---- simulation state ----
let peers = []; // {label, u, v (place in the grid, 0..1), state: 'unknown' | 'new' | 'informed' | 'down'}
let started = false;
let roundNumber = 0;
let informed = 0;
let messages = []; // messages of the running round {from, to}
let roundStart = 0; // millis() at which the running round began
let counts = []; // nodes informed after each round
let layoutWidth = 0;
let nodeSize = 30;
let framesDrawn = 0;

let startButton, nextButton, resetButton, autoCheckbox, fanoutSlider;

let markReady;
const readyPromise = new Promise((resolve) => {
  markReady = resolve;
});

function setup() {
  updateCanvasSize();
  const canvas = createCanvas(containerWidth, containerHeight);
  canvas.parent(document.querySelector('main'));
  textFont('Arial');

  startButton = createButton('Start Gossip');
  startButton.position(10, drawHeight + 8);
  startButton.mousePressed(startGossip);
  nextButton = createButton('Next Round');
  nextButton.position(112, drawHeight + 8);
  nextButton.mousePressed(nextRound);
  resetButton = createButton('Reset');
  resetButton.position(208, drawHeight + 8);
  resetButton.mousePressed(resetSimulation);
  autoCheckbox = createCheckbox('Auto (1.5 s)', true);
  autoCheckbox.position(265, drawHeight + 10);

  fanoutSlider = createSlider(1, 4, startFanout, 1);
  fanoutSlider.position(sliderLeftMargin, drawHeight + 45);
  fanoutSlider.size(canvasWidth - sliderLeftMargin - margin);

  resetSimulation();
  describe(
    'A grid of nodes, one of them down. The news spreads by gossip: uninformed nodes are gray, newly informed orange, informed green. A line chart shows the informed nodes per round.',
    LABEL,
  );
  markReady();
}

// ---------------------------------------------------------------- model

function resetSimulation() {
  randomSeed(seedValue);
  started = false;
  roundNumber = 0;
  informed = 0;
  messages = [];
  counts = [];
  peers = [];
  for (let i = 0; i < nodeCount; i++) {
    peers.push({
      label: `N${i + 1}`,
      jx: random(-0.2, 0.2),
      jy: random(-0.2, 0.2),
      x: 0,
      y: 0,
      state: i === downIndex ? 'down' : 'unknown',
    });
  }
  layoutWidth = 0;
  updateButtons();
}

// a random live node notices that Node 4 does not answer
function startGossip() {
  if (started) return;
  started = true;
  let first = downIndex;
  while (first === downIndex) first = floor(random(nodeCount));
  peers[first].state = 'new';
  informed = 1;
  counts = [1];
  roundStart = millis();
  updateButtons();
}

function isFinished() {
  return started && informed === nodeCount - 1 && !peers.some((p) => p.state === 'new');
}

// every informed node picks `fanout` different random peers and exchanges state with them
function nextRound() {
  if (!started) return;
  deliverMessages();
  if (isFinished()) return;
  roundNumber++;
  roundStart = millis();
  const fanout = min(fanoutSlider.value(), nodeCount - 2);
  for (let i = 0; i < nodeCount; i++) {
    const p = peers[i];
    if (p.state !== 'new' && p.state !== 'informed') continue;
    const chosen = [];
    while (chosen.length < fanout) {
      const j = floor(random(nodeCount));
      if (j === i || j === downIndex || chosen.includes(j)) continue;
      chosen.push(j);
    }
    for (const j of chosen) messages.push({ from: p, to: peers[j] });
    p.state = 'informed'; // it has now spread the news
  }
}

// the messages of the running round arrive
function deliverMessages() {
  if (messages.length === 0) return;
  for (const m of messages) {
    if (m.to.state === 'unknown') {
      m.to.state = 'new';
      informed++;
    }
  }
  messages = [];
  counts[roundNumber] = informed;
  updateButtons();
}

function updateSimulation() {
  if (!started) return;
  const elapsed = millis() - roundStart;
  if (messages.length > 0 && elapsed >= travelMs) deliverMessages();
  if (autoCheckbox.checked() && elapsed >= roundMs && !isFinished()) nextRound();
}

function updateButtons() {
  setEnabled(startButton, !started);
  setEnabled(nextButton, started && !isFinished());
}

function setEnabled(button, on) {
  if (on) button.removeAttribute('disabled');
  else button.attribute('disabled', '');
}

// ---------------------------------------------------------------- drawing

const gridTop = 75;
const gridHeight = 255;

// loose grid: regular cells with some jitter
function layoutNodes() {
  layoutWidth = canvasWidth;
  const w = canvasWidth - 2 * margin;
  const columns = max(2, Math.ceil(Math.sqrt(((nodeCount * w) / gridHeight) * 0.75)));
  const rows = Math.ceil(nodeCount / columns);
  const cw = w / columns;
  const ch = gridHeight / rows;
  nodeSize = min(40, 0.58 * min(cw, ch));
  for (let i = 0; i < nodeCount; i++) {
    const p = peers[i];
    p.x = margin + cw * ((i % columns) + 0.5 + p.jx);
    p.y = gridTop + ch * (Math.floor(i / columns) + 0.5 + p.jy);
  }
}

function draw() {
  updateCanvasSize();
  if (layoutWidth !== canvasWidth) layoutNodes();
  updateSimulation();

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
  text('Gossip Protocol Spread', canvasWidth / 2, 10);
  textSize(defaultTextSize);
  text(`Round ${roundNumber} — Nodes informed: ${informed} / ${nodeCount - 1}`, canvasWidth / 2, 43);

  drawMessages();
  drawNodes();
  drawChart();

  noStroke();
  fill('black');
  textAlign(LEFT, CENTER);
  textSize(defaultTextSize);
  text(`Gossip fanout (peers per round): ${fanoutSlider.value()}`, 10, drawHeight + 55);
  framesDrawn++;
}

function drawMessages() {
  if (messages.length === 0) return;
  const k = constrain((millis() - roundStart) / travelMs, 0, 1);
  if (messages.length <= 200) {
    stroke('navajowhite');
    strokeWeight(1.5);
    for (const m of messages) line(m.from.x, m.from.y, m.to.x, m.to.y);
  }
  noStroke();
  fill('darkorange');
  const d = constrain(nodeSize * 0.3, 3, 10);
  for (const m of messages) {
    circle(lerp(m.from.x, m.to.x, k), lerp(m.from.y, m.to.y, k), d);
  }
}

function drawNodes() {
  drawGroup('unknown', 'lightgray');
  drawGroup('informed', 'limegreen');
  drawGroup('new', 'orange');
  drawGroup('down', 'white');
}

function drawGroup(state, col) {
  const detailed = nodeSize >= 14;
  stroke('dimgray');
  strokeWeight(detailed ? 1.5 : 0.5);
  fill(col);
  for (const p of peers) {
    if (p.state === state) circle(p.x, p.y, nodeSize);
  }
  if (state === 'down') {
    const p = peers[downIndex];
    const o = nodeSize * 0.42;
    stroke('red');
    strokeWeight(detailed ? 4 : 2);
    line(p.x - o, p.y - o, p.x + o, p.y + o);
    line(p.x + o, p.y - o, p.x - o, p.y + o);
    noStroke();
    fill('red');
    textSize(14);
    textAlign(CENTER, CENTER);
    text(detailed ? 'N4 DOWN' : 'DOWN', p.x, p.y + nodeSize / 2 + 10);
    return;
  }
  if (!detailed) return;
  noStroke();
  textAlign(CENTER, CENTER);
  for (const p of peers) {
    if (p.state !== state) continue;
    if (state === 'unknown') {
      fill('dimgray');
      textSize(nodeSize * 0.6);
      text('?', p.x, p.y + 1);
    } else {
      fill('black');
      textSize(nodeSize * 0.5);
      text('✓', p.x, p.y + 1);
    }
    if (nodeSize >= 26) {
      fill('black');
      textSize(13);
      text(p.label, p.x, p.y + nodeSize / 2 + 9);
    }
  }
}

function drawChart() {
  const left = margin + 35;
  const right = canvasWidth - margin;
  const top = 365;
  const bottom = drawHeight - 32;
  const most = nodeCount - 1;
  const rounds = max(6, roundNumber);

  noStroke();
  fill('black');
  textSize(14);
  textAlign(LEFT, CENTER);
  text('Nodes informed per round', left, top - 16);
  textAlign(CENTER, CENTER);
  text('Round', (left + right) / 2, bottom + 24);

  // grid and axes
  stroke('lightgray');
  strokeWeight(1);
  for (let i = 1; i <= 4; i++) {
    const y = map(i, 0, 4, bottom, top);
    line(left, y, right, y);
  }
  stroke('black');
  line(left, bottom, right, bottom);
  line(left, bottom, left, top);
  noStroke();
  textSize(13);
  for (let i = 0; i <= rounds; i += Math.ceil(rounds / 15)) {
    text(i, map(i, 0, rounds, left, right), bottom + 10);
  }
  textAlign(RIGHT, CENTER);
  text(0, left - 6, bottom);
  text(most, left - 6, top);

  // curve
  stroke('royalblue');
  strokeWeight(2);
  noFill();
  beginShape();
  for (let i = 0; i < counts.length; i++) {
    vertex(map(i, 0, rounds, left, right), map(counts[i], 0, most, bottom, top));
  }
  endShape();
  noStroke();
  fill('royalblue');
  for (let i = 0; i < counts.length; i++) {
    circle(map(i, 0, rounds, left, right), map(counts[i], 0, most, bottom, top), 7);
  }
}

function intParam(name, start, lo, hi) {
  const v = parseInt(urlParams.get(name), 10);
  return Number.isNaN(v) ? start : Math.min(hi, Math.max(lo, v));
}

function windowResized() {
  updateCanvasSize();
  resizeCanvas(containerWidth, containerHeight);
  fanoutSlider.size(canvasWidth - sliderLeftMargin - margin);
}

function updateCanvasSize() {
  const container = document.querySelector('main').getBoundingClientRect();
  containerWidth = Math.floor(container.width);
  canvasWidth = containerWidth;
}

// ---------------------------------------------------------------- page contract of the benchmark
window.microsim = {
  id: 'gossip-protocol-spread',
  ready: readyPromise,
  get frames() {
    return framesDrawn;
  },
  controls() {
    return [
      { id: 'start', kind: 'button', label: 'Start Gossip', enabled: !startButton.elt.disabled },
      { id: 'next-round', kind: 'button', label: 'Next Round', enabled: !nextButton.elt.disabled },
      { id: 'auto', kind: 'toggle', label: 'Auto (1.5 s)', value: autoCheckbox.checked(), enabled: true },
      {
        id: 'fanout',
        kind: 'slider',
        label: 'Gossip fanout (peers per round)',
        value: fanoutSlider.value(),
        min: 1,
        max: 4,
        step: 1,
        enabled: true,
      },
      { id: 'reset', kind: 'button', label: 'Reset', enabled: true },
    ];
  },
  press(id) {
    if (id === 'start') startGossip();
    else if (id === 'next-round') nextRound();
    else if (id === 'reset') resetSimulation();
    else if (id === 'auto') autoCheckbox.checked(!autoCheckbox.checked());
    else throw new Error(`no button ${id}`);
  },
  set(id, value) {
    if (id === 'auto') autoCheckbox.checked(!!value);
    else if (id === 'fanout') fanoutSlider.value(constrain(Math.round(value), 1, 4));
    else throw new Error(`no control ${id}`);
  },
  state() {
    return {
      round: roundNumber,
      informed: informed,
      total: nodeCount - 1,
      fanout: fanoutSlider.value(),
      running: autoCheckbox.checked(),
      finished: isFinished(),
      nodes: peers.map((p) => ({ id: p.label, status: p.state === 'informed' ? 'spread' : p.state })),
      history: counts.slice(),
    };
  },
  reset() {
    fanoutSlider.value(startFanout);
    autoCheckbox.checked(true);
    resetSimulation();
  },
};
