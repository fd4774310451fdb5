import assert from 'node:assert/strict';
import { test } from 'node:test';
import { json } from '../../../web/generator/common/files.mjs';
import { answerKeyHtml, lessonHtml, lessonMarkdown } from '../../../web/generator/site/lesson.mjs';
import { parametersHtml } from '../../../web/generator/site/parameters.mjs';
import { labHtml } from '../../../web/generator/site/students.mjs';
import { ENGLISH } from '../../../web/generator/i18n/locale.mjs';
import { publicUrl } from '../../../web/generator/common/public-url.mjs';

const CONTROLS = [
  { id: 'n', kind: 'slider', label: 'N', place: 'panel', value: 5, min: 3, max: 7, step: 1 },
  { id: 'write', kind: 'button', label: 'Write', place: 'panel' },
  { id: 'drop', kind: 'choice', label: 'Drop', place: 'timeline', value: '', options: [] },
  { id: 'rate', kind: 'slider', label: 'Rate', place: 'explore', value: 60, min: 10, max: 120, step: 10 },
  { id: 'mode', kind: 'choice', label: 'Mode', place: 'explore', value: 'a', options: ['a', 'b'] },
];
const SIM = { id: 'quorum-calculator', title: 'Quorum Calculator', view: 'simulation', height: 520, suggestedHeight: 620, controls: CONTROLS };
// Without an `explanation`, like the files of earlier releases.
const { explanation, ...QUORUM } = json('sims/quorum_calculator/about.json');
const ABOUT = {
  ...QUORUM,
  runs: [{ name: 'Run a', sentence: 'It shows a.', link: '?n=5&do=write@0&at=97' }],
  activities: [
    { title: 'First', minutes: 5, text: 'Do it.', answer: 'It is **done**.' },
    { title: 'Second', minutes: 12, text: 'Do it again.', answer: 'The same.', begin: '?n=3&explore=true' },
  ],
  misconceptions: [{ misconception: 'It is so.', correction: 'It is not.', begin: '?do=write@0&at=2' }],
};
const markdown = lessonMarkdown(SIM, ABOUT);
const page = answerKeyHtml(SIM, ABOUT);

test('a scenario has its summary and a link that plays it', () => {
  const told = '<a href="main.html?n=5&amp;do=write@0&amp;at=97&amp;play=1" target="sim-beside">Run a</a>: It shows a.';
  assert.ok(page.includes(told));
  assert.ok(markdown.includes('[Run a](main.html?n=5&do=write@0&at=97&play=1){ target="sim-beside" }: It shows a.'));
});

const STEP = { id: 'shrink', title: 'Shrink R', setup: 'Now W + R < N.', question: 'Is it stale?', result: 'Yes: a [[stale read]].', link: '?r=2&do=read@0&at=1' };
const PUZZLE = { id: 'fool', title: 'Fool it', setup: 'It says YES.', task: 'Get a stale read.', result: 'Resize.', link: '?at=1', isPuzzle: true };
const RECAP = { rule: 'Overlap.', tradeOff: 'Latency.', finePrint: 'No more.', realSystems: 'Many.', question: 'Why?', answer: 'Because.' };

test('a story becomes a storyboard, in which each step has a picture, its sentences and a link', () => {
  const sim = { ...SIM, story: { steps: [STEP, PUZZLE], recap: RECAP }, hasPictures: true };
  const text = answerKeyHtml(sim, ABOUT);
  const [item] = /<ol class="storyboard">.*?<\/ol>/s.exec(text);
  assert.match(item, /<img src="runs\/story-shrink\.png" width="400"/);
  assert.ok(item.includes('<a href="main.html?r=2&amp;do=read@0&amp;at=1" target="sim-beside">1. Shrink R</a>'));
  assert.match(item, /&lt; N.*Is it stale\?.*<strong>(<dfn[^>]*>)?stale read/);
  assert.match(text, /<div class="recap">[\s\S]*Overlap\.[\s\S]*Many\./);
  assert.doesNotMatch(answerKeyHtml({ ...sim, hasPictures: false }, ABOUT), /<img/);
  assert.doesNotMatch(page, /storyboard/);
});

test("a storyboard folds a puzzle's picture and result away, but not its task", () => {
  const text = answerKeyHtml({ ...SIM, story: { steps: [STEP, PUZZLE], recap: RECAP }, hasPictures: true }, ABOUT);
  const unfolded = text.replace(/<details class="answer">.*?<\/details>/gs, '');
  for (const solution of ['story-fool.png', 'Resize.']) assert.ok(text.includes(solution) && !unfolded.includes(solution), solution);
  for (const shown of ['story-shrink.png', 'It says YES.']) assert.ok(unfolded.includes(shown), shown);
});

test('an incident has its events, its aftermath and its source', () => {
  const incident = { captions: [{ at: 0, text: 'A link fails.' }], afterward: 'They added a rule.', source: { title: 'A & B', url: 'https://a.example/report' } };
  const text = answerKeyHtml(SIM, { ...ABOUT, runs: [{ ...ABOUT.runs[0], ...incident }] });
  assert.match(text, /<li>A link fails\.<\/li>[\s\S]*They added a rule\.[\s\S]*<a href="https:\/\/a\.example\/report" lang="en">A &amp; B<\/a>/);
});

test('a lab has its command and its transcript, unchanged, on a page that the lesson links to', () => {
  const sim = { ...SIM, transcript: 'quorum   a = b < c\n' };
  assert.match(labHtml(sim, ENGLISH), />tools\/lab quorum-calculator<[\s\S]*>quorum {3}a = b &lt; c</);
  assert.match(answerKeyHtml(sim, ABOUT), /id="on-a-real-database">.*\n.*href="lab\.html"/);
  for (const text of [answerKeyHtml(sim, ABOUT), lessonMarkdown(sim, ABOUT)]) assert.ok(!text.includes('quorum   a'));
  assert.ok(!page.includes('on-a-real-database'));
});

test('renamed sections keep their anchors', () => {
  for (const id of ['famous-runs', 'parameters-of-the-address', 'licence']) {
    assert.ok(page.includes(`<h2 id="${id}">`) && markdown.includes(` { #${id} }\n`), id);
  }
});

test('an activity begins with its own link, or with the standard settings', () => {
  assert.ok(markdown.includes('[Set up the sim](main.html?n=3&explore=true){ target="sim-beside" }. Do it again.'));
  for (const text of [lessonHtml(SIM, ABOUT), page]) {
    assert.ok(text.includes('<a href="main.html" target="sim-beside">Set up the sim</a>. Do it.'));
    assert.ok(text.includes('<a href="main.html?n=3&amp;explore=true" target="sim-beside">Set up the sim</a>. Do it again.'));
  }
});

test('a misconception has a link that shows it, if its author gave one', () => {
  assert.ok(page.includes('<strong>“It is so.”</strong> It is not. <a href="main.html?do=write@0&amp;at=2&amp;play=1" target="sim-beside">See it in the sim</a>.</p>'));
  const { begin, ...plain } = ABOUT.misconceptions[0];
  assert.ok(begin && answerKeyHtml(SIM, { ...ABOUT, misconceptions: [plain] }).includes('It is not.</p>'));
});

test('there is no link that would show an untouched sim', () => {
  const find = ['find', { path: 'consistent', is: false }];
  const pageWith = (begin, play) =>
    answerKeyHtml(SIM, { ...ABOUT, misconceptions: [{ misconception: 'So.', correction: 'No.', begin, play }], assessment: [] });
  assert.ok(!pageWith('?w=2', [['press', 'write'], find]).includes('See it'));
  assert.ok(pageWith('?w=2', [find]).includes('No. <a href="main.html?w=2" target="sim-beside">See it in the sim</a>.'));
  assert.ok(pageWith('?w=2&do=write@0&at=2', [['press', 'read'], find]).includes('See it'));
});

test('the minutes are the sum of the activities', () => {
  for (const text of [markdown, page]) assert.match(text, /17 minutes/);
});

test('a lesson with a story starts with its steps, its puzzles and the explanation of one', () => {
  const puzzles = ['easy', 'resize'].map((id) => ({ ...STEP, id, title: `Puzzle ${id}`, isPuzzle: true }));
  const sim = { ...SIM, story: { steps: [STEP, ...puzzles], recap: RECAP } };
  const text = answerKeyHtml(sim, { ...ABOUT, explanation });
  assert.match(text, /1\. Play the story.*task=easy.*task=resize.*3\. Explain.*“Puzzle resize”.*4\. First.*5\. Second/s);
  assert.match(text, /34 minutes/);
  assert.throws(() => answerKeyHtml(sim, { ...ABOUT, explanation: { ...explanation, puzzle: 'gone' } }), /"gone"; expected one of easy, resize/);
});

test('answers are folded', () => {
  const folded = '<details class="answer">\n<summary>Expected result</summary>\n<p>It is <strong>done</strong>.</p>\n</details>';
  assert.ok(page.includes(folded), page);
});

test('only the answer key has answers, and only the other forms have answer boxes', () => {
  const sim = { ...SIM, story: { steps: [STEP], recap: RECAP } };
  const key = answerKeyHtml(sim, ABOUT);
  assert.ok(!key.includes('<micro-question'));
  for (const text of [lessonMarkdown(sim, ABOUT), lessonHtml(sim, ABOUT)]) {
    for (const answer of ['The same.', 'It is so.', 'It is not.', 'Yes: a ', 'class="answer"']) assert.ok(key.includes(answer) && !text.includes(answer), answer);
    const ids = [...text.matchAll(/<micro-question sim="quorum-calculator" id="(\d)">/g)].map(([, id]) => Number(id));
    assert.deepEqual(ids, [3, 4, ...ABOUT.assessment.map((_, i) => 5 + i)]);
  }
});

test("only the answer key answers the class plan's question, for every sim on the path", () => {
  const letters = (markup) => markup.replace(/<[^>]*>|&#?\w+;|[^a-z]/gi, '');
  for (const { id, question, answer } of json('shell-html/data/path.json').flatMap(({ sims }) => sims)) {
    const sim = { ...SIM, id };
    assert.ok(letters(answerKeyHtml(sim, ABOUT)).includes(letters(`${question} Answer ${answer}`)), id);
    for (const text of [lessonMarkdown(sim, ABOUT), lessonHtml(sim, ABOUT)]) assert.ok(!letters(text).includes(letters(answer)), id);
  }
});

test('the reference page names every control with its id', () => {
  const page = parametersHtml(SIM, ENGLISH);
  assert.ok(page.includes('<td><code>n</code></td>\n<td>N</td>\n<td>3 to 7</td>\n<td><code>5</code></td>'));
  assert.ok(page.includes('<td><code>rate</code></td>'));
  assert.ok(page.includes('10 to 120 in steps of 10'));
  assert.ok(page.includes('<code>a</code>, <code>b</code>'));
  assert.ok(page.includes('<td><code>write</code></td>\n<td>Write</td>\n<td>button</td>\n<td>–</td>'));
  assert.ok(page.includes('<td><code>drop</code></td>'));
});

test('the code to copy opens the simulation, the story and the first puzzle, at the suggested height', () => {
  const puzzles = ['easy', 'hard'].map((id) => ({ ...STEP, id, isPuzzle: true }));
  const fragments = (view, steps) => {
    const text = lessonHtml({ ...SIM, view, story: { steps, recap: RECAP } }, ABOUT).replaceAll('&quot;', '"').replaceAll('&amp;', '&');
    return [...text.matchAll(/&lt;iframe .*main\.html(.*?)".* height="622px"/g)].map(([, fragment]) => fragment);
  };
  assert.deepEqual(fragments('simulation', [STEP, ...puzzles]), ['#theme=light', '#story=1&theme=light', '#figure=1&task=easy&theme=light']);
  assert.deepEqual(fragments('story', [STEP, { ...STEP, id: 'challenge' }]), ['#story=0&theme=light', '#theme=light', '#figure=1&task=challenge&theme=light']);
});

test('the code to copy names the public address', (context) => {
  context.after(() => delete process.env.MICROSIMS_SITE);
  for (const site of ['https://a.example/latest/', 'https://a.example/latest']) {
    process.env.MICROSIMS_SITE = site;
    assert.ok(lessonMarkdown(SIM, ABOUT).includes('src="https://a.example/latest/sims/shared/embed.js"'));
  }
});

test('the public address is that of a folder on the web', () => {
  assert.equal(publicUrl(''), undefined);
  for (const wrong of ['a.example', '/course/', 'ftp://a.example', 'https://a.example/#readme', 'https://a.example:port']) {
    assert.throws(() => publicUrl(wrong), /cannot be the public address.*Allowed is/);
  }
});
