// Every puzzle can be replayed, and every task can be finished in the text-only view. tests/web/homework.spec.ts checks the
// same in a browser for one sim, and tests/web/every-task.spec.ts for all of them before a release.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openLink } from '../../web/generator/engine/engine.mjs';
import { load, newEngines, simIds } from './play.mjs';
import { beginTask, commandsOf, LONG_ENOUGH, solutionsOf, storyOf } from './solutions.mjs';

const engines = await newEngines();
const { ReplayPlayer } = await load('web/page/guide/replay-player.ts');
const { TextView } = await load('web/controls/scene/text-view.ts');

for (const sim of simIds) {
  const engine = engines[sim];
  const solutions = solutionsOf(engine, sim);

  test(`${sim}: a replay starts where the puzzle does, shows each move, ends solved and earns nothing`, () => {
    for (const { task, link } of solutions.filter(({ isPuzzle }) => isPuzzle)) {
      beginTask(engine, sim, task);
      const [start, setup] = [engine.state(), commandsOf(engine).length];
      openLink(engine, sim, link);
      const end = engine.state();
      const player = ReplayPlayer.open(engine, Number(new URLSearchParams(link).get('seed')));
      for (const viewing of [`${task}`, `${task}, watched again`]) {
        player.goTo(0);
        // A program's run starts with the program already in place.
        if (!link.includes('program=')) assert.deepEqual(engine.state(), start, viewing);
        assert.equal(storyOf(engine).screen, 'challenge', viewing);
        let seconds = 0;
        for (; !player.isOver; seconds += 0.25) {
          assert.ok(seconds < 90, `${viewing} takes too long`);
          if (!player.tick(0.25)) continue;
          const made = /&do=([^&]*)/.exec(engine.linkQuery('moment'))?.[1].split(',').length ?? 0;
          assert.equal(made, setup + player.made, viewing);
          assert.notEqual(storyOf(engine).screen, 'away', viewing);
        }
        assert.ok(seconds >= 2, `${viewing} is over too soon`);
        assert.deepEqual([storyOf(engine).screen, engine.state()], ['result', end], viewing);
      }
      assert.doesNotMatch(engine.progress().split('_').slice(2).join(), /\.\w*[dsc]/, task);
    }
  });

  if (sim === 'write-a-node') continue; // its moves are made in its editor, which is the same in both views

  test(`${sim}: the text-only view has a widget for every move of every solution`, () => {
    const textView = new TextView(engine);
    for (const { task, moves, canAttack } of solutions) {
      beginTask(engine, sim, task);
      for (const { id, value, wait } of moves) {
        engine.advance(wait);
        if (storyOf(engine).screen === 'result') break;
        const page = engine.page();
        const control = engine.controls().find((each) => each.id === id);
        assert.ok(control.label && textView.controlsOf(page)(control), `${task} needs ${id}`);
        assert.doesNotThrow(() => (value === undefined ? engine.press(id) : engine.set(id, value)), task);
      }
      if (canAttack) engine.actInTask('attack');
      engine.advance(LONG_ENOUGH);
      assert.equal(storyOf(engine).screen, 'result', task);
    }
  });
}
