// Gossip as a sketch of p5.js: what Gossip Protocol Spread shows in its main view.

const count = Number(new URLSearchParams(location.search).get('nodes') ?? 25);
const columns = Math.ceil(Math.sqrt(count * 1.4));
const side = 660 / columns;
let knows, messages, sinceRound;

function begin() {
  knows = new Uint8Array(count);
  knows[0] = 1;
  messages = [];
  sinceRound = 0;
}

// A round: every node that knows tells one other.
function act() {
  if (knows.every((k) => k)) begin();
  for (const message of messages) knows[message.to] = 1;
  messages = [...knows.keys()].filter((i) => knows[i]).map((from) => ({ from, to: floor(random(count)) }));
  sinceRound = 0;
}

function setup() {
  createCanvas(700, 704);
  createButton('Start Gossip').mousePressed(begin);
  createButton('Next Round').mousePressed(act);
  createSlider(1, 4, 1);
  begin();
}

const place = (i) => [20 + side * ((i % columns) + 0.5), 60 + side * (floor(i / columns) + 0.5)];

function draw() {
  background('#f0f8ff');
  noStroke();
  fill('#222');
  textAlign(CENTER, CENTER);
  textSize(24);
  text('Gossip Protocol Spread', 350, 26);
  sinceRound = min(1, sinceRound + deltaTime / 1000);
  stroke('#9ab');
  strokeWeight(1);
  for (const { from, to } of messages) line(...place(from), ...place(to));
  noStroke();
  for (let i = 0; i < count; ++i) {
    fill(knows[i] ? '#009e73' : '#b0b8c0');
    circle(...place(i), side * 0.6);
    if (count > 100) continue;
    fill(255);
    textSize(13);
    text(i + 1, ...place(i));
  }
  fill('#ff8c00');
  for (const { from, to } of messages) {
    const [x, y] = place(from);
    const [u, v] = place(to);
    circle(lerp(x, u, sinceRound), lerp(y, v, sinceRound), 8);
  }
  fill('#222');
  textSize(16);
  text(`${knows.reduce((sum, k) => sum + k, 0)} of ${count} know`, 350, 660);
  if (frameCount === 1) requestAnimationFrame(() => (window.firstFrame = performance.now()));
}
