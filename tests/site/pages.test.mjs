// The finished pages in dist/, read as files: whether the checkers of course authors find everything, whether
// every link leads somewhere, and whether the pages are right about the sims and about their tests.

import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { test } from 'node:test';
import { loadAbout } from '../../web/generator/common/about.mjs';
import { CRITERIA } from '../../web/generator/sim-page/conformance.mjs';
import { html } from '../../web/generator/common/markdown.mjs';
import { json } from '../../web/generator/common/files.mjs';
import { escapeHtml } from '../../web/generator/common/template.mjs';
import { openLink } from '../../web/generator/engine/engine.mjs';
import { LAST_BUILD } from '../../web/generator/i18n/translating.mjs';
import { conceptData } from '../../web/generator/site/concept-data.mjs';
import { puzzlesOf } from '../../web/generator/site/homework.mjs';
import { missingItems } from './author-checklist.mjs';
import { newEngines, sims } from './play.mjs';

const stage = JSON.parse(readFileSync('sims/stage/texts.json', 'utf8'));

const SIMS = readdirSync('dist/sims').filter((name) => name !== 'shared');
const open = await sims();

const readIn = (id) => (name) => {
  const path = `dist/sims/${id}/${name}`;
  return existsSync(path) ? readFileSync(path) : undefined;
};

const durationOf = (id) => JSON.parse(readIn(id)('metadata.json')).educational.duration;

for (const id of SIMS) {
  const read = readIn(id);

  test(`${id} has everything that course authors look for`, () => {
    const files = { main: `${read('main.html')}`, index: `${read('index.md')}`, metadata: `${read('metadata.json')}` };
    assert.deepEqual(missingItems(id, { ...files, picture: read(`${id}.png`) }), []);
  });

  test(`${id}: its lesson takes as many minutes as its tasks together`, () => {
    const { typical, range: { min, max } } = durationOf(id);
    const minutes = [...`${read('students.html')}`.matchAll(/<span data-aside>(\d+) minutes<\/span><\/h3>/g)].map(([, each]) => Number(each));
    assert.equal(typical, minutes.reduce((sum, each) => sum + each));
    assert.ok(min <= typical && typical <= max);
  });

  test(`${id}: its lesson links to a page that names every control with its id`, () => {
    const lesson = `${read('index.html')}`;
    assert.doesNotMatch(lesson.replace(/<details.*?<\/details>/gs, ''), /<td><code>|<pre/);
    assert.match(lesson, /href="parameters\.html"/);
    const reference = `${read('parameters.html')}`;
    for (const control of open(id, 'explore=true').controls()) assert.ok(reference.includes(`<td><code>${control.id}</code></td>`), control.id);
  });

  test(`${id}: students get every task, no answer and no code`, () => {
    const { explanation, activities, assessment } = loadAbout(id);
    const { steps } = json(LAST_BUILD).sims.find((sim) => sim.id === id).story;
    const letters = (markup) => `${markup}`.replace(/<[^>]*>|&[#\w]+;|\W/g, '');
    const has = (page, text) => letters(read(page)).includes(letters(html(text)));
    for (const page of ['students.html', 'sheet.html']) {
      for (const { text, question, answer } of [explanation, ...activities, ...(page === 'sheet.html' ? [] : assessment)]) {
        assert.ok(has(page, text ?? question), text ?? question);
        assert.ok(has('answers.html', answer) && ![page, 'index.html', 'index.md'].some((each) => has(each, answer)), answer);
      }
      for (const puzzle of steps.filter((step) => (step.isPuzzle && !step.isBonus) || step.id === explanation.puzzle)) {
        assert.ok(`${read(page)}`.includes(`href="main.html?task=${puzzle.id}"`), puzzle.id);
      }
      assert.doesNotMatch(`${read(page)}`, /<pre|(index|answers)\.html/);
    }
  });

  test(`${id}: every page with answers asks search engines and Pagefind to skip it`, () => {
    const pages = readdirSync(`dist/sims/${id}`).filter((name) => /\.(html|md)$/.test(name) && `${read(name)}`.includes('<details class="answer">'));
    assert.ok(pages.includes('answers.html') && pages.every((page) => page.startsWith('answers.')), `${pages}`);
    for (const page of pages) assert.match(`${read(page)}`, /<meta name="robots" content="noindex">.*<body data-pagefind-ignore="all">/s, page);
  });

  test(`${id}: controls are called by their names`, () => {
    const { howToUse } = loadAbout(id);
    const names = open(id)
      .controls()
      .flatMap(({ label, optionLabels = [] }) => [label, ...optionLabels])
      .concat(stage.crash_chip, stage.restart_chip) // the scene's names for a node's switch
      .map((name) => name.toLowerCase());
    for (const [, name] of howToUse.join('\n').matchAll(/\*\*(.+?)\*\*/g)) {
      if (!['?', 'Settings', 'Share', 'Story', 'Scene', 'Messages', 'Experiments'].includes(name)) assert.ok(names.some((each) => each.includes(name.toLowerCase())), `nothing is called “${name}”`);
    }
  });
}

const PATH = json('shell-html/data/path.json').flatMap(({ sims }) => sims.map(({ id }) => id));

test('the chapter introduces its sims in the order of the path', () => {
  const figures = readFileSync('dist/chapter.html', 'utf8').matchAll(/<micro-sim[^>]* name="(.+?)"/g);
  const introduced = [...new Set([...figures].map(([, id]) => id))];
  assert.ok(introduced.length > PATH.length / 2);
  assert.deepEqual(introduced, PATH.filter((id) => introduced.includes(id)));
});

test('lessons lead to each other in the order of the front page, which names the time of each lesson', () => {
  const cards = [...readFileSync('dist/index.html', 'utf8').matchAll(/<li><a href="sims\/([\w-]+)\/index.html">.*? · (\d+) min/g)];
  assert.equal(cards.length, SIMS.length);
  assert.deepEqual(cards.slice(0, PATH.length).map(([, id]) => id), PATH);
  cards.forEach(([, id, minutes], i) => {
    assert.equal(Number(minutes), durationOf(id).typical);
    for (const page of ['index.html', 'answers.html', 'students.html']) {
      const linked = (rel) => new RegExp(`rel="${rel}" href="../(.+?)/`).exec(readIn(id)(page))?.[1];
      assert.deepEqual([linked('prev'), linked('next')], [cards[i - 1]?.[1], cards[i + 1]?.[1]]);
    }
  });
});

test('every term has a diagram or a link to a moment in a sim', () => {
  for (const { id } of conceptData()) {
    assert.match(readFileSync(`dist/concepts/${id}.html`, 'utf8'), /<div class="diagram">|<figure>.*href="..\/sims\/[\w-]+\/main\.html\?.*<\/figure>/s, id);
  }
});

test("no page shows a puzzle's solution unasked", () => {
  const pictures = json(LAST_BUILD).sims.flatMap((sim) => puzzlesOf(sim).map(({ id }) => [sim.id, `story-${id}.png`]));
  assert.ok(pictures.length > SIMS.length);
  for (const file of readdirSync('dist', { recursive: true }).filter((name) => /\.(html|md)$/.test(name) && !name.endsWith('offline.html'))) {
    const unfolded = readFileSync(join('dist', file), 'utf8').replace(/<details class="answer">.*?<\/details>/gs, '');
    const shown = [...unfolded.matchAll(/<img src="(.*?)"/g)].map(([, url]) => join(dirname(file), url));
    for (const [id, name] of pictures) assert.ok(!shown.some((path) => path.startsWith(`sims/${id}/`) && path.endsWith(`/${name}`)), `${file} shows ${id}'s ${name}`);
  }
});

test('each link in a storyboard opens its sim at the result of that step', async () => {
  const engines = await newEngines();
  const steps = json(LAST_BUILD).sims.flatMap(({ id, story }) => (story?.steps ?? []).map((step) => ({ sim: id, ...step })));
  assert.ok(steps.length > 0);
  for (const { sim, id, link, result } of steps) {
    assert.ok(`${readIn(sim)('answers.html')}`.includes(`main.html${escapeHtml(link)}"`), `${sim}: ${id}`);
    openLink(engines[sim], sim, link);
    assert.equal(engines[sim].story().sentence, result, `${sim}: ${id}`);
  }
});

test('released anchors still exist', () => {
  const anchors = {
    'index.html': 'begin sims concepts teachers github cloudflare comment rows quorum-calculator search played '
      + 'topic-partitioning topic-replication topic-consistency topic-consensus-and-coordination topic-transactions topic-practice',
    'chapter.html': `from-one-server-to-many one-server-is-a-fine-thing are-seven-machines-seven-times-as-fast- what-is-done-worth-
      how-many-answers-are-enough- whose-change-came-last- a-machine-comes-back too-much-for-one-machine the-night-of-the-cable
      long-live-the-leader a-worker-that-oversleeps all-of-them-or-none how-do-all-machines-hear-of-it- what-you-have-built
      your-own-database now-break-it now-you paxos isolation-levels retries-and-idempotency parts comment load crash quorum clocks
      repair shards ring cable cap election seat lock isolation commit payment gossip grow playground yours`,
  };
  for (const [page, ids] of Object.entries(anchors)) {
    for (const id of ids.split(/\s+/)) assert.ok(readFileSync(`dist/${page}`, 'utf8').includes(` id="${id}"`), `${page}#${id}`);
  }
});

test('every link within the site leads to an existing page and place', () => {
  const files = readdirSync('dist', { recursive: true }).filter((name) => /\.(html|md)$/.test(name) && !name.endsWith('offline.html'));
  assert.ok(files.length > 3 * SIMS.length);
  for (const file of files) {
    const text = readFileSync(join('dist', file), 'utf8').replace(/<pre>[\s\S]*?<\/pre>|```[\s\S]*?```/g, '');
    const links = [...text.matchAll(/\s(?:href|src|srcset)="([^"]*)"|\]\(([^)]*)\)/g)].map((match) => match[1] ?? match[2]);
    for (const link of links.filter((each) => !/^(\w+:|\?)/.test(each))) {
      const [path, place] = link.replace(/\?[^#]*/, '').split('#');
      const target = path ? resolve('dist', dirname(file), path) : resolve('dist', file);
      const found = existsSync(target) && (statSync(target).isDirectory() ? join(target, 'index.html') : target);
      assert.ok(found && existsSync(found), `${file} leads to ${link}`);
      if (place && !place.includes('=')) assert.ok(readFileSync(found, 'utf8').includes(`id="${place}"`), `${file} leads to ${link}`);
    }
  }
});

test('the tests that the statement of accessibility names exist', () => {
  const tests = readdirSync('tests', { recursive: true });
  assert.equal(CRITERIA.length, 55); // of WCAG 2.2, levels A and AA
  for (const { id, test } of CRITERIA) {
    if (!test) continue;
    const [name, title] = test.split(': ', 2);
    const file = tests.find((each) => each.endsWith(`/${name}`));
    assert.ok(file && readFileSync(join('tests', file), 'utf8').includes(title), `${id}: ${test}`);
  }
});
