// What a lesson says is true: each activity, question, famous run and misconception with a `play` is played
// with twenty seeds, or with the seed in its link. If something holds only mostly or on average, the lesson
// must say so. The `play` of a puzzle's explanation starts where the puzzle's stored solution ends.
//
//   ONLY_SIMS=leader-election node --test tests/site/lessons.test.mjs

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { loadAbout } from '../../web/generator/common/about.mjs';
import { readStory } from '../../web/generator/engine/story.mjs';
import { newEngines, simIds, sims } from './play.mjs';
import { study } from './student.mjs';

const ABOUT = /average|\bmean\b/i;
const MOSTLY = /mostly|\bmost\b|usually|often|rarely|chance|nearly always|of ten|in ten/i;

const open = await sims();
const engines = await newEngines();

const using = (id) => ({ skip: !simIds.includes(id) });

test('a wrong claim in a lesson is found', using('quorum-calculator'), () => {
  const claims = [{ is: true }, { is: true, share: 0.05 }, { is: true, share: 0.9 }, { mean: true, atMost: 0.9 }, { mean: true, atMost: 0.05 }];
  const play = claims.map((claim) => ['find', { path: 'lastRead.stale', ...claim }]);
  const findings = study('quorum-calculator', '?w=2&r=2', [['press', 'simulate-write'], ['press', 'simulate-read'], ['advance', 4], ...play]);
  // Three of ten reads miss the write.
  assert.deepEqual(findings.map(({ ok }) => ok), [false, true, false, true, false]);
});

test('a wrong value, an unknown key and an unknown placeholder in a finding are found', using('read-replica-load'), () => {
  const isSaid = (said, values) => study('read-replica-load', '?read-share=80&explore=true&seed=1', [['find', { said, with: values }]])[0].ok;
  assert.deepEqual([{}, { times: 5 }, { times: 6 }].map((values) => isSaid('{limit}', values)), [true, true, false]);
  assert.throws(() => isSaid('{limits}'), /read-replica-load: \{limits\} is unknown; allowed are the keys of sims/);
  assert.throws(() => isSaid('{limit}', { time: 5 }), /read-replica-load: \{limit\} has no placeholder "time"; allowed are: times/);
});

function assertClaim(id, { claim, begin = '', play }) {
  for (const { finding, ok, told, words } of study(id, begin, play)) {
    assert.ok(ok, `${JSON.stringify(finding)}: ${told}\n${words}`);
    if (finding.mean) assert.match(claim, ABOUT);
    if (finding.share) assert.match(claim, MOSTLY);
  }
}

for (const id of simIds) {
  const { explanation, activities, assessment, misconceptions, runs } = loadAbout(id);

  test(`${id}: the answer key explains a solution that works`, () => {
    const puzzle = readStory(engines[id], id).steps.find((step) => step.id === explanation.puzzle);
    assert.ok(puzzle, `the story has no puzzle "${explanation.puzzle}"`);
    assertClaim(id, { claim: explanation.answer, begin: puzzle.link, play: explanation.play });
  });

  test(`${id}: it has one or two activities, each with a test and a link that doesn't open on the answer`, () => {
    assert.ok(activities.length <= 2);
    for (const { title, begin = '', play } of activities) {
      assert.ok(play, title);
      assert.equal(open(id, begin).controls().find((control) => control.id === 'explore')?.value ?? false, false, title);
    }
  });

  for (const { title, begin = '', play, ownRun } of activities.filter(({ text }) => /\bpool the\b/i.test(text))) {
    test(`${id}: ${title} gives each student a different run`, () => {
      assert.ok(ownRun && !begin.includes('seed='));
      assert.ok(study(id, begin, play).some(({ values }) => new Set(values).size > 1));
    });
  }

  test(`${id}: the controls that its activities name exist`, () => {
    const labels = open(id)
      .controls()
      .flatMap(({ label, optionLabels = [] }) => [label, ...optionLabels]);
    for (const { text } of activities) {
      for (const [, rest] of text.matchAll(/\b[Pp]ress (?=[A-Z0-9])(.*)/g)) {
        assert.ok(['Play', ...labels].some((label) => rest.startsWith(label)), `nothing is called “${rest}”`);
      }
    }
  });

  test(`${id}: words that its activities quote are on the screen`, () => {
    const texts = Object.values(JSON.parse(readFileSync(`sims/${id.replaceAll('-', '_')}/texts.json`, 'utf8'))).join('\n');
    for (const { text } of activities) {
      // A quotation that ends with a period is a sentence, not a name. A final comma belongs to the text around it.
      for (const [, name] of text.matchAll(/“([^”]*[^”.,]),?”/g)) assert.ok(texts.includes(name), `nothing is called “${name}”`);
    }
  });

  test(`${id}: the experiments that its activities name or play are on offer`, () => {
    for (const { text, begin = '', play } of activities) {
      const unlisted = open(id, begin).page().panes.filter(({ listed }) => listed === false);
      const played = play.filter(([, control]) => control === 'question').map(([, , question]) => question);
      assert.deepEqual(unlisted.filter((pane) => text.includes(`“${pane.words}”`) || played.includes(pane.id)), []);
    }
  });

  const parts = [
    ...activities.map(({ title, answer, ...rest }) => ({ name: title, claim: answer, ...rest })),
    ...assessment.map(({ question, answer, ...rest }) => ({ name: question, claim: answer, ...rest })),
    ...misconceptions.map(({ misconception, correction, ...rest }) => ({ name: misconception, claim: correction, ...rest })),
    ...runs.map(({ name, sentence, link, play }) => ({ name, claim: sentence, begin: link, play })),
  ];
  for (const part of parts.filter(({ play }) => play)) test(`${id}: ${part.name}`, () => assertClaim(id, part));
}
