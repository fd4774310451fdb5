// Split-Brain Scenario MicroSim
// CANVAS_HEIGHT: 545
// A network partition cuts the leader off. After the heartbeat timeout the other side elects a
// second leader, both accept writes, and healing the partition uncovers the conflict.

// ---- canvas layout (width responsive, fixed height) ----
let containerWidth;
let canvasWidth = 400;
const drawHeight = 460;
const controlHeight = 85;
const canvasHeight = drawHeight + controlHeight;
const containerHeight = canvasHeight;
const margin = 12;
const defaultTextSize = 16;

// ---- timing in milliseconds ----
const cutMs = 800; // the red line is drawn
const timeoutMs = 10000; // heartbeat timeout
const flashMs = 2500; // the new leader flashes
const writeEveryMs = 1500;
const writeTravelMs = 900;
const syncMs = 1800; // sync messages after healing
const maxLog = 4;

// ---- simulation state ----
// healthy, partitioned, split, syncing, conflict, manual, resolved
let phase = 'healthy';
let partitionAt = 0;
let electedAt = 0;
let healAt = 0;
let timer = 0; // seconds since the last heartbeat
let logA = []; // {time (s), value}
let logB = [];
let sent = []; // writes on their way {node, value, start}
let nextWrite = [0, 0];
let outcome = '';
let finalValue = null;
let framesDrawn = 0;

let partitionButton, healButton, resetButton, lwwButton, manualButton, keepAButton, keepBButton;

let markReady;
const readyPromise = new Promise((resolve) => {
  markReady = resolve;
});

function setup() {
  updateCanvasSize();
  const canvas = createCanvas(containerWidth, containerHeight);
  canvas.parent(document.querySelector('main'));
  textFont('Arial');

  partitionButton = makeButton('Partition Network', 10, 10, partitionNetwork);
  healButton = makeButton('Heal Partition', 145, 10, healPartition);
  resetButton = makeButton('Reset', 255, 10, resetSimulation);
  lwwButton = makeButton('Last-Write-Wins', 10, 48, resolveLww);
  manualButton = makeButton('Manual Resolution', 135, 48, resolveManual);
  keepAButton = makeButton('Keep $500', 280, 48, () => keepValue(0));
  keepBButton = makeButton('Keep $750', 365, 48, () => keepValue(1));

  resetSimulation();
  describe(
    'Three connected nodes. A network partition leads to a second leader, two diverging logs and a conflict that must be resolved after healing.',
    LABEL,
  );
  markReady();
}

function makeButton(label, x, y, handler) {
  const b = createButton(label);
  b.position(x, drawHeight + y);
  b.mousePressed(handler);
  return b;
}

// ---------------------------------------------------------------- model

function resetSimulation() {
  phase = 'healthy';
  timer = 0;
  logA = [];
  logB = [];
  sent = [];
  outcome = '';
  finalValue = null;
  updateButtons();
}

function partitionNetwork() {
  if (phase !== 'healthy') return;
  resetSimulation();
  phase = 'partitioned';
  partitionAt = millis();
  updateButtons();
}

function healPartition() {
  if (phase !== 'partitioned' && phase !== 'split') return;
  healAt = millis();
  if (phase === 'partitioned') {
    phase = 'healthy';
    outcome = 'Healed before the timeout: Node 1 stays the only leader';
    timer = 0;
  } else {
    phase = 'syncing';
  }
  sent = [];
  updateButtons();
}

function resolveLww() {
  if (phase !== 'conflict' && phase !== 'manual') return;
  const a = logA[logA.length - 1];
  const b = logB[logB.length - 1];
  const bWins = b.time >= a.time;
  finish(
    bWins ? b.value : a.value,
    `Last write wins: ${bWins ? 'B' : 'A'} has the later timestamp, the other write is lost`,
  );
}

function resolveManual() {
  if (phase !== 'conflict') return;
  phase = 'manual';
  updateButtons();
}

function keepValue(which) {
  if (phase !== 'manual') return;
  finish(which === 0 ? '$500' : '$750', `Resolved by hand: the operator keeps write ${which === 0 ? 'A' : 'B'}`);
}

function finish(value, words) {
  phase = 'resolved';
  finalValue = value;
  outcome = words;
  updateButtons();
}

function updateButtons() {
  setEnabled(partitionButton, phase === 'healthy');
  setEnabled(healButton, phase === 'partitioned' || phase === 'split');
  setEnabled(lwwButton, phase === 'conflict' || phase === 'manual');
  setEnabled(manualButton, phase === 'conflict');
  for (const b of [keepAButton, keepBButton]) {
    if (phase === 'manual') b.show();
    else b.hide();
  }
}

function setEnabled(button, on) {
  if (on) button.removeAttribute('disabled');
  else button.attribute('disabled', '');
}

function updateSimulation() {
  const now = millis();
  if (phase === 'partitioned' || phase === 'split') timer = (now - partitionAt) / 1000;

  if (phase === 'partitioned' && now - partitionAt >= timeoutMs) {
    phase = 'split';
    electedAt = partitionAt + timeoutMs;
    nextWrite = [electedAt + 600, electedAt + 1100];
  }
  if (phase === 'split') {
    for (let i = 0; i < 2; i++) {
      if (now >= nextWrite[i]) {
        if ((i === 0 ? logA : logB).length + sent.filter((s) => s.node === i).length < maxLog) {
          sent.push({ node: i, value: i === 0 ? '$500' : '$750', start: nextWrite[i] });
        }
        nextWrite[i] += writeEveryMs;
      }
    }
    for (const s of sent) {
      if (now >= s.start + writeTravelMs) {
        (s.node === 0 ? logA : logB).push({ time: (s.start + writeTravelMs - partitionAt) / 1000, value: s.value });
      }
    }
    sent = sent.filter((s) => now < s.start + writeTravelMs);
  }
  if (phase === 'syncing' && now - healAt >= syncMs) {
    if (logA.length > 0 && logB.length > 0) {
      phase = 'conflict';
    } else {
      phase = 'resolved';
      finalValue = logB.length > 0 ? '$750' : logA.length > 0 ? '$500' : null;
      outcome = 'No divergent writes: Node 2 stays leader, Node 1 steps down';
    }
    updateButtons();
  }
}

// ---------------------------------------------------------------- drawing

function draw() {
  updateCanvasSize();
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
  text('Split-Brain Scenario', canvasWidth / 2, 10);

  const n1 = { x: canvasWidth * 0.25, y: 205 };
  const n2 = { x: canvasWidth * 0.68, y: 155 };
  const n3 = { x: canvasWidth * 0.68, y: 265 };
  drawStatus();
  drawConnections(n1, n2, n3);
  drawPartition();
  drawWrites(n1, n2);
  drawSync(n1, n2);
  drawNodes(n1, n2, n3);
  drawLogs();
  drawPrompt();
  framesDrawn++;
}

function cutGrowth() {
  const now = millis();
  if (phase === 'partitioned' || phase === 'split') return min(1, (now - partitionAt) / cutMs);
  if (phase === 'healthy' && outcome === '') return 0;
  return max(0, 1 - (now - healAt) / cutMs);
}

function drawStatus() {
  noStroke();
  textAlign(CENTER, CENTER);
  textSize(defaultTextSize);
  if (phase === 'conflict' || phase === 'manual') {
    fill('red');
    rect(canvasWidth / 2 - 130, 46, 260, 32, 6);
    fill('white');
    textStyle(BOLD);
    textSize(20);
    text('CONFLICT DETECTED', canvasWidth / 2, 63);
    textStyle(NORMAL);
    return;
  }
  let words = 'All nodes connected, Node 1 is the leader';
  fill('black');
  if (phase === 'partitioned') {
    words = `No heartbeat from Node 1 for ${timer.toFixed(1)} s (timeout 10 s)`;
    fill('crimson');
  } else if (phase === 'split') {
    words = `Partitioned for ${timer.toFixed(1)} s - two leaders accept writes`;
    fill('crimson');
  } else if (phase === 'syncing') {
    words = 'Partition healed, nodes are comparing their logs';
  } else if (phase === 'resolved' || outcome !== '') {
    words = outcome;
    fill('green');
  }
  textSize(canvasWidth < 600 ? 13 : defaultTextSize);
  text(words, canvasWidth / 2, 58);
}

function drawConnections(n1, n2, n3) {
  const cut = cutGrowth() > 0.5;
  strokeWeight(3);
  stroke(cut ? 'lightgray' : 'steelblue');
  line(n1.x, n1.y, n2.x, n2.y);
  line(n1.x, n1.y, n3.x, n3.y);
  stroke('steelblue');
  line(n2.x, n2.y, n3.x, n3.y);
}

function drawPartition() {
  const k = cutGrowth();
  if (k <= 0) return;
  const x = canvasWidth * 0.46;
  stroke('red');
  strokeWeight(4);
  drawingContext.setLineDash([10, 8]);
  line(x, 95, x, 95 + 215 * k);
  drawingContext.setLineDash([]);
}

// the two write streams from the clients
function drawWrites(n1, n2) {
  if (phase !== 'split') return;
  const clientA = { x: 42, y: 150 };
  const clientB = { x: canvasWidth - 42, y: 205 };
  const now = millis();
  drawClient(clientA, 'Client A');
  drawClient(clientB, 'Client B');
  noStroke();
  fill('black');
  textSize(canvasWidth < 600 ? 12 : 14);
  textAlign(LEFT, CENTER);
  text('Write A: user balance = $500', 10, 108);
  textAlign(RIGHT, CENTER);
  text('Write B: user balance = $750', canvasWidth - 10, 108);
  textAlign(CENTER, CENTER);
  for (const s of sent) {
    const k = (now - s.start) / writeTravelMs;
    const from = s.node === 0 ? clientA : clientB;
    const to = s.node === 0 ? n1 : n2;
    const x = lerp(from.x, to.x, k);
    const y = lerp(from.y, to.y, k);
    fill(s.node === 0 ? 'darkorange' : 'purple');
    rect(x - 21, y - 11, 42, 22, 6);
    fill('white');
    text(s.value, x, y);
  }
}

function drawClient(p, label) {
  stroke('slategray');
  strokeWeight(1);
  fill('lavender');
  rect(p.x - 34, p.y - 12, 68, 24, 5);
  noStroke();
  fill('black');
  textSize(14);
  textAlign(CENTER, CENTER);
  text(label, p.x, p.y);
}

function drawSync(n1, n2) {
  if (phase !== 'syncing') return;
  const k = constrain((millis() - healAt - 500) / (syncMs - 500), 0, 1);
  noStroke();
  textSize(14);
  textAlign(CENTER, CENTER);
  for (const kk of [k, 1 - k]) {
    const x = lerp(n1.x, n2.x, kk);
    const y = lerp(n1.y, n2.y, kk) + (kk === k ? -10 : 10);
    fill('seagreen');
    rect(x - 22, y - 10, 44, 20, 6);
    fill('white');
    text('sync', x, y);
  }
}

function drawNodes(n1, n2, n3) {
  const twoLeaders = phase === 'split' || phase === 'syncing' || phase === 'conflict' || phase === 'manual';
  const firstLeads = phase !== 'resolved';
  const secondLeads = twoLeaders || phase === 'resolved';
  const flashing = phase === 'split' && millis() - electedAt < flashMs;
  const flashOn = flashing && Math.floor((millis() - electedAt) / 220) % 2 === 0;
  drawNode(n1, 'Node 1', firstLeads ? 'Leader' : 'Replica', firstLeads ? 'gold' : 'lightgray', firstLeads);
  drawNode(
    n2,
    'Node 2',
    secondLeads ? 'Leader' : 'Replica',
    flashOn ? 'white' : secondLeads ? 'gold' : 'lightgray',
    secondLeads,
  );
  drawNode(n3, 'Node 3', 'Replica', 'lightgray', false);
  if (phase === 'split') {
    noStroke();
    fill(flashOn ? 'red' : 'darkgreen');
    textStyle(BOLD);
    textSize(15);
    textAlign(CENTER, CENTER);
    text('Elected new leader.', n2.x, n2.y + 46);
    textStyle(NORMAL);
  }
}

function drawNode(p, label, role, col, crown) {
  stroke('black');
  strokeWeight(2);
  fill(col);
  circle(p.x, p.y, 64);
  noStroke();
  fill('black');
  textAlign(CENTER, CENTER);
  textSize(14);
  textStyle(BOLD);
  text(label, p.x, p.y - 7);
  textStyle(NORMAL);
  textSize(12);
  text(role, p.x, p.y + 10);
  if (crown) drawCrown(p.x, p.y - 36);
}

function drawCrown(x, y) {
  stroke('darkgoldenrod');
  strokeWeight(1.5);
  fill('gold');
  beginShape();
  vertex(x - 16, y);
  vertex(x - 18, y - 16);
  vertex(x - 8, y - 8);
  vertex(x, y - 20);
  vertex(x + 8, y - 8);
  vertex(x + 18, y - 16);
  vertex(x + 16, y);
  endShape(CLOSE);
}

function drawLogs() {
  const boxWidth = canvasWidth * 0.44;
  drawLog(margin, boxWidth, 'Node 1 log', logA, 0);
  drawLog(canvasWidth - margin - boxWidth, boxWidth, 'Node 2 log', logB, 1);
}

function drawLog(x, w, title, entries, _which) {
  const top = 318;
  const divergent = phase === 'conflict' || phase === 'manual';
  stroke(divergent ? 'red' : 'silver');
  strokeWeight(divergent ? 2 : 1);
  fill('white');
  rect(x, top, w, 100, 8);
  noStroke();
  textAlign(LEFT, CENTER);
  fill('black');
  textSize(14);
  textStyle(BOLD);
  text(title, x + 8, top + 13);
  if (finalValue !== null || (divergent && entries.length > 0)) {
    fill(divergent ? 'red' : 'green');
    textAlign(RIGHT, CENTER);
    text(`balance ${divergent ? entries[entries.length - 1].value : finalValue}`, x + w - 8, top + 13);
    textAlign(LEFT, CENTER);
  }
  textStyle(NORMAL);
  fill('black');
  textSize(canvasWidth < 500 ? 11 : 14);
  for (let i = 0; i < entries.length; i++) {
    text(`t=${entries[i].time.toFixed(1)} s  user balance = ${entries[i].value}`, x + 8, top + 33 + i * 18);
  }
  if (entries.length === 0) {
    fill('gray');
    text('(no writes yet)', x + 8, top + 33);
  }
}

function drawPrompt() {
  noStroke();
  textAlign(CENTER, CENTER);
  textSize(defaultTextSize);
  if (phase === 'conflict') {
    fill('black');
    text('$500 on Node 1, $750 on Node 2 - Which write wins?', canvasWidth / 2, 440);
  } else if (phase === 'manual') {
    fill('black');
    text('Manual resolution: choose the value to keep', canvasWidth / 2, 440);
  } else if (phase === 'resolved' && finalValue !== null) {
    fill('green');
    text(`All nodes agree: user balance = ${finalValue}`, canvasWidth / 2, 440);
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
  id: 'split-brain-scenario',
  ready: readyPromise,
  get frames() {
    return framesDrawn;
  },
  controls() {
    const list = [
      { id: 'partition', kind: 'button', label: 'Partition Network', enabled: !partitionButton.elt.disabled },
      { id: 'heal', kind: 'button', label: 'Heal Partition', enabled: !healButton.elt.disabled },
      { id: 'resolve-lww', kind: 'button', label: 'Last-Write-Wins', enabled: !lwwButton.elt.disabled },
      { id: 'resolve-manual', kind: 'button', label: 'Manual Resolution', enabled: !manualButton.elt.disabled },
      { id: 'reset', kind: 'button', label: 'Reset', enabled: true },
    ];
    // the two choices of the manual resolution only exist while they are shown
    if (phase === 'manual') {
      list.push({ id: 'keep-a', kind: 'button', label: 'Keep $500', enabled: true });
      list.push({ id: 'keep-b', kind: 'button', label: 'Keep $750', enabled: true });
    }
    return list;
  },
  press(id) {
    const actions = {
      partition: partitionNetwork,
      heal: healPartition,
      'resolve-lww': resolveLww,
      'resolve-manual': resolveManual,
      reset: resetSimulation,
      'keep-a': () => keepValue(0),
      'keep-b': () => keepValue(1),
    };
    if (!actions[id]) throw new Error(`no button ${id}`);
    actions[id]();
  },
  set(id) {
    throw new Error(`no control ${id}`);
  },
  state() {
    const money = (v) => (typeof v === 'string' ? Number(v.replace(/\D/g, '')) : v);
    const last = (log) => (log.length ? money(log[log.length - 1].value) : 0);
    const resolved = phase === 'resolved';
    const end = resolved ? money(finalValue) : null;
    return {
      phase: phase === 'split' || phase === 'syncing' ? 'elected' : phase,
      timer: timer,
      leaders: resolved ? [2] : phase === 'healthy' || phase === 'partitioned' ? [1] : [1, 2],
      nodes: [0, 1, 2].map((i) => ({
        id: `node-${i + 1}`,
        role: 'x',
        balance: resolved ? end : i === 0 ? last(logA) : i === 1 ? last(logB) : 0,
        log: [],
      })),
      conflict: phase === 'conflict' ? { a: last(logA), b: last(logB) } : null,
      resolution: outcome,
    };
  },
  reset() {
    resetSimulation();
  },
};
