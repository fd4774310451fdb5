// Replication Topology Comparison MicroSim
// CANVAS_HEIGHT: 520
// Three panels show how a write travels in single-leader, multi-leader and
// leaderless replication. The highlighted panel is the one that is animated.

// ---- canvas layout (width responsive, fixed height) ----
// The specification asks for the selector at the top, so the control region is above the drawing.
let containerWidth;
let canvasWidth = 400;
const controlHeight = 45;
const drawHeight = 475;
const canvasHeight = controlHeight + drawHeight;
const containerHeight = canvasHeight;
const margin = 10;
const defaultTextSize = 16;

const seedParam = parseInt(new URLSearchParams(window.location.search).get('seed'), 10);

const topologies = ['single-leader', 'multi-leader', 'leaderless'];
const panelTitles = ['Single-Leader', 'Multi-Leader', 'Leaderless'];
const scoreRows = ['Write latency', 'Read scalability', 'Conflict handling', 'Geographic distribution'];
const scores = [
  ['Low', 'Medium', 'None needed', 'Limited'],
  ['Medium', 'High', 'Required', 'Excellent'],
  ['Medium', 'High', 'Quorum-based', 'Excellent'],
];

// node positions in a panel, as a part of the panel width and pixels from the panel top
const layouts = [
  [
    [0.5, 118],
    [0.14, 222],
    [0.38, 222],
    [0.62, 222],
    [0.86, 222],
  ],
  [
    [0.25, 118],
    [0.16, 222],
    [0.75, 118],
    [0.5, 222],
    [0.84, 222],
  ],
  [
    [0.12, 178],
    [0.31, 212],
    [0.5, 226],
    [0.69, 212],
    [0.88, 178],
  ],
];
const clientLayouts = [
  [[0.5, 52, 'Client']],
  [
    [0.25, 52, 'Client A'],
    [0.75, 52, 'Client B'],
  ],
  [[0.5, 72, 'Client']],
];
// links as [from, to]; clients are numbered -1, -2
const links = [
  [
    [-1, 0],
    [0, 1],
    [0, 2],
    [0, 3],
    [0, 4],
  ],
  [
    [-1, 0],
    [-2, 2],
    [0, 2],
    [2, 0],
    [0, 1],
    [0, 3],
    [0, 4],
    [2, 1],
    [2, 3],
    [2, 4],
  ],
  [
    [-1, 0],
    [-1, 1],
    [-1, 2],
    [-1, 3],
    [-1, 4],
  ],
];

// ---- simulation state ----
let selected = 0;
let writes = 0;
let pulses = []; // {panel, from, to, start, duration, col, version}
let versions; // versions[panel][node]
let flashes; // millis() of the last arrival at each node
let conflictAt = -10000;
let lastQuorum = [];
let framesDrawn = 0;

let topologySelect, writeButton;

let markReady;
const readyPromise = new Promise((resolve) => {
  markReady = resolve;
});

function setup() {
  updateCanvasSize();
  const canvas = createCanvas(containerWidth, containerHeight);
  canvas.parent(document.querySelector('main'));
  canvas.mousePressed(panelClicked);
  textFont('Arial');

  topologySelect = createSelect();
  for (let i = 0; i < 3; i++) topologySelect.option(panelTitles[i], topologies[i]);
  topologySelect.position(95, 12);
  topologySelect.changed(() => {
    selected = topologies.indexOf(topologySelect.value());
  });

  writeButton = createButton('Simulate Write');
  writeButton.position(225, 11);
  writeButton.mousePressed(simulateWrite);

  resetSimulation();
  describe(
    'Three panels compare single-leader, multi-leader and leaderless replication with five nodes each. Simulate Write animates the write in the highlighted panel. A scorecard is below each panel.',
    LABEL,
  );
  markReady();
}

// ---------------------------------------------------------------- model

function resetSimulation() {
  if (!Number.isNaN(seedParam)) randomSeed(seedParam);
  selected = 0;
  topologySelect.selected(topologies[0]);
  writes = 0;
  pulses = [];
  versions = [
    [0, 0, 0, 0, 0],
    [0, 0, 0, 0, 0],
    [0, 0, 0, 0, 0],
  ];
  flashes = [[], [], []];
  for (const f of flashes) for (let i = 0; i < 5; i++) f.push(-10000);
  conflictAt = -10000;
  lastQuorum = [];
}

function simulateWrite() {
  writes++;
  const t = millis();
  const v = writes;
  if (selected === 0) {
    // client -> leader, leader acknowledges, leader -> replicas
    addPulse(0, -1, 0, t, 450, 'darkorange', v);
    addPulse(0, 0, -1, t + 450, 450, 'seagreen', 0);
    for (let i = 1; i < 5; i++) addPulse(0, 0, i, t + 450, 650 + i * 90, 'darkorange', v);
  } else if (selected === 1) {
    // both leaders accept a write at the same time, then exchange it and send it to the replicas
    addPulse(1, -1, 0, t, 450, 'darkorange', v);
    addPulse(1, -2, 2, t, 450, 'purple', v);
    addPulse(1, 0, -1, t + 450, 450, 'seagreen', 0);
    addPulse(1, 2, -2, t + 450, 450, 'seagreen', 0);
    addPulse(1, 0, 2, t + 450, 900, 'darkorange', v);
    addPulse(1, 2, 0, t + 450, 900, 'purple', v);
    for (const i of [1, 3, 4]) {
      addPulse(1, 0, i, t + 450, 800, 'darkorange', v);
      addPulse(1, 2, i, t + 450, 950, 'purple', v);
    }
  } else {
    // the client writes to three of the five nodes at the same time
    lastQuorum = shuffle([0, 1, 2, 3, 4]).slice(0, 3);
    for (const i of lastQuorum) {
      addPulse(2, -1, i, t, 700, 'darkorange', v);
      addPulse(2, i, -1, t + 700, 600, 'seagreen', 0);
    }
  }
}

function addPulse(panel, from, to, start, duration, col, version) {
  pulses.push({ panel: panel, from: from, to: to, start: start, duration: duration, col: col, version: version });
}

function updatePulses() {
  const t = millis();
  for (const p of pulses) {
    if (t >= p.start + p.duration && p.to >= 0) {
      versions[p.panel][p.to] = max(versions[p.panel][p.to], p.version);
      flashes[p.panel][p.to] = t;
      if (p.panel === 1 && p.from >= 0 && (p.to === 0 || p.to === 2)) conflictAt = t;
    }
  }
  pulses = pulses.filter((p) => t < p.start + p.duration);
}

// ---------------------------------------------------------------- drawing

function draw() {
  updateCanvasSize();
  updatePulses();

  // control region on top, drawing region below
  stroke('silver');
  strokeWeight(1);
  fill('white');
  rect(0, 0, canvasWidth, controlHeight);
  fill('aliceblue');
  rect(0, controlHeight, canvasWidth, drawHeight);

  noStroke();
  fill('black');
  textAlign(CENTER, TOP);
  textSize(canvasWidth < 500 ? 18 : 24);
  text('Replication Topology Comparison', canvasWidth / 2, controlHeight + 10);

  textAlign(LEFT, CENTER);
  textSize(defaultTextSize);
  text('Topology:', 12, 23);
  if (canvasWidth > 480) text(`Writes: ${writes}`, 350, 23);

  for (let i = 0; i < 3; i++) drawPanel(i);
  framesDrawn++;
}

function panelWidth() {
  return (canvasWidth - 4 * margin) / 3;
}
function panelLeft(i) {
  return margin + i * (panelWidth() + margin);
}
const panelTop = 90;
const panelHeight = 265;

// position of a node (0..4) or a client (-1, -2) of a panel
function place(panel, index) {
  const p = index >= 0 ? layouts[panel][index] : clientLayouts[panel][-1 - index];
  return { x: panelLeft(panel) + p[0] * panelWidth(), y: panelTop + p[1] };
}

function drawPanel(panel) {
  const x = panelLeft(panel);
  const w = panelWidth();
  const r = min(20, w * 0.085);

  // panel box, highlighted when selected
  stroke(panel === selected ? 'royalblue' : 'silver');
  strokeWeight(panel === selected ? 3 : 1);
  fill('white');
  rect(x, panelTop, w, panelHeight, 8);
  noStroke();
  fill(panel === selected ? 'royalblue' : 'dimgray');
  textStyle(BOLD);
  textSize(w < 150 ? 14 : 17);
  textAlign(CENTER, CENTER);
  text(panelTitles[panel], x + w / 2, panelTop + 18);
  textStyle(NORMAL);

  // arrows
  for (const l of links[panel]) drawArrow(place(panel, l[0]), place(panel, l[1]), r, l[0] < 0);

  // moving pulses
  const t = millis();
  for (const p of pulses) {
    if (p.panel !== panel || t < p.start) continue;
    const a = place(panel, p.from);
    const b = place(panel, p.to);
    const k = (t - p.start) / p.duration;
    noStroke();
    fill(p.col);
    circle(lerp(a.x, b.x, k), lerp(a.y, b.y, k), 11);
  }

  // clients
  textAlign(CENTER, CENTER);
  for (const c of clientLayouts[panel]) {
    const cxp = x + c[0] * w;
    const cyp = panelTop + c[1];
    const cw = min(70, w * 0.42);
    stroke('slategray');
    strokeWeight(1);
    fill('lavender');
    rect(cxp - cw / 2, cyp - 12, cw, 24, 5);
    noStroke();
    fill('black');
    textSize(w < 150 ? 11 : 14);
    text(c[2], cxp, cyp);
  }
  if (panel === 2) {
    noStroke();
    fill('darkorange');
    textStyle(BOLD);
    textSize(16);
    textAlign(LEFT, CENTER);
    if (w < 190) text('W=3', x + 6, panelTop + 100);
    else text('W=3', x + w / 2 + 42, panelTop + 72);
    textStyle(NORMAL);
  }

  // nodes
  for (let i = 0; i < 5; i++) {
    const p = place(panel, i);
    const leader = (panel === 0 && i === 0) || (panel === 1 && (i === 0 || i === 2));
    const fresh = t - flashes[panel][i] < 400;
    stroke(fresh ? 'darkorange' : 'black');
    strokeWeight(fresh ? 4 : 1);
    fill(leader ? 'gold' : panel === 2 ? 'teal' : 'lightgray');
    circle(p.x, p.y, r * 2);
    noStroke();
    fill(panel === 2 ? 'white' : 'black');
    textAlign(CENTER, CENTER);
    textSize(r < 14 ? 10 : 14);
    text(`N${i + 1}`, p.x, p.y);
    if (versions[panel][i] > 0) {
      fill('dimgray');
      textSize(12);
      text(`v${versions[panel][i]}`, p.x, p.y + r + 9);
    }
  }
  if (panel === 1 && t - conflictAt < 1500) {
    noStroke();
    fill('crimson');
    textSize(13);
    textAlign(CENTER, CENTER);
    text('conflict to resolve', x + w / 2, panelTop + 160);
  }

  drawScorecard(panel, x, w);
}

function drawArrow(a, b, r, fromClient) {
  const d = dist(a.x, a.y, b.x, b.y);
  const ux = (b.x - a.x) / d;
  const uy = (b.y - a.y) / d;
  const startGap = fromClient ? 14 : r + 2;
  const x1 = a.x + ux * startGap;
  const y1 = a.y + uy * startGap;
  const x2 = b.x - ux * (r + 4);
  const y2 = b.y - uy * (r + 4);
  stroke('darkgray');
  strokeWeight(1);
  line(x1, y1, x2, y2);
  fill('darkgray');
  noStroke();
  triangle(
    x2 + ux * 3,
    y2 + uy * 3,
    x2 - ux * 5 - uy * 4,
    y2 - uy * 5 + ux * 4,
    x2 - ux * 5 + uy * 4,
    y2 - uy * 5 - ux * 4,
  );
}

function drawScorecard(panel, x, w) {
  const top = panelTop + panelHeight + 8;
  stroke('silver');
  strokeWeight(1);
  fill('white');
  rect(x, top, w, 148, 8);
  noStroke();
  textAlign(LEFT, CENTER);
  for (let i = 0; i < 4; i++) {
    const y = top + 12 + i * 36;
    fill('dimgray');
    textSize(w < 150 ? 11 : 13);
    text(`${w < 170 && i === 3 ? 'Geographic distr.' : scoreRows[i]}:`, x + 8, y);
    fill('black');
    textStyle(BOLD);
    textSize(w < 150 ? 12 : 15);
    text(scores[panel][i], x + 8, y + 17);
    textStyle(NORMAL);
  }
}

// a click on a panel selects it
function panelClicked() {
  for (let i = 0; i < 3; i++) {
    if (mouseX >= panelLeft(i) && mouseX <= panelLeft(i) + panelWidth() && mouseY >= panelTop) {
      selected = i;
      topologySelect.selected(topologies[i]);
    }
  }
}

function windowResized() {
  updateCanvasSize();
  resizeCanvas(containerWidth, containerHeight);
}

function updateCanvasSize() {
  const container = document.querySelector('main').getBoundingClientRect();
  containerWidth = Math.floor(container.width);
  canvasWidth = containerWidth;
}

// ---------------------------------------------------------------- page contract of the benchmark
window.microsim = {
  id: 'replication-topology-comparison',
  ready: readyPromise,
  get frames() {
    return framesDrawn;
  },
  controls() {
    return [
      {
        id: 'topology',
        kind: 'choice',
        label: 'Topology',
        value: topologies[selected],
        options: topologies.slice(),
        enabled: true,
      },
      { id: 'simulate-write', kind: 'button', label: 'Simulate Write', enabled: true },
    ];
  },
  press(id) {
    if (id !== 'simulate-write') throw new Error(`no button ${id}`);
    simulateWrite();
  },
  set(id, value) {
    if (id !== 'topology' || !topologies.includes(value)) throw new Error(`no control ${id} or value ${value}`);
    topologySelect.selected(value);
    selected = topologies.indexOf(value);
  },
  state() {
    const words = [
      ['Low', 'Medium', 'None needed', 'Limited'],
      ['Medium', 'High', 'Required', 'Excellent'],
      ['Medium', 'High', 'Quorum-based', 'Excellent'],
    ];
    const roles = [
      (i) => (i === 0 ? 'leader' : 'replica'),
      (i) => (i === 0 || i === 2 ? 'leader' : 'replica'),
      () => 'peer',
    ];
    const panel = (t) => ({
      nodes: versions[t].map((v, i) => ({
        id: `node-${i + 1}`,
        role: roles[t](i),
        acked: v === Math.max(...versions[t]) && v > 0,
        version: v,
      })),
      pulses: pulses.filter((p) => p.panel === t).length,
      writes: Math.max(...versions[t]),
      scorecard: {
        writeLatency: words[t][0],
        readScalability: words[t][1],
        conflictHandling: words[t][2],
        geographicDistribution: words[t][3],
      },
    });
    return {
      topology: topologies[selected],
      panels: { 'single-leader': panel(0), 'multi-leader': panel(1), leaderless: panel(2) },
    };
  },
  reset() {
    resetSimulation();
  },
};
