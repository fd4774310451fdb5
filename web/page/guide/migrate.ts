// Updates a guide that was written for an earlier release, since a guide outlives its release.

import { type MigratedCommand, type MigratingEngine, migratePlay } from './migrate-play';
import { findRetiredState, migrateCondition, migrateValue } from './migrate-state';
import type { Prediction, Step } from './step';

/** Returns today's steps. `report` tells the author about whatever has no equivalent. */
export type MigrateSteps = (steps: Step[], report: (problem: string) => void) => Step[];

export const stepMigrator =
  (engine: MigratingEngine, simId: string): MigrateSteps =>
  (steps, report) => {
    const commands = migratePlay(
      engine,
      steps.flatMap(({ play }) => play),
    );
    return steps.map((step, i) => {
      const play = commands.splice(0, step.play.length);
      return migrateStep(simId, step, play, (problem) => report(`step ${i + 1}, ${problem}`));
    });
  };

function migrateStep(
  simId: string,
  { predict, ...step }: Step,
  migrated: MigratedCommand[],
  report: (problem: string) => void,
): Step {
  const play = migrated.flatMap(({ commands }) => commands);
  const result: Step = { ...step, play, until: step.until.map((condition) => migrateCondition(simId, condition)) };
  const markOutdated = (location: string, missing: string) => {
    result.isOutdated = true;
    report(`${location}: this release no longer has ${missing}, so the step can be skipped`);
  };
  for (const [i, command] of step.play.entries()) {
    // A command that had no effect on the run is simply dropped, unless that leaves nothing to do.
    if (migrated[i]!.isRetired || !play.length) markOutdated(`play ${i + 1}`, `the command ${JSON.stringify(command)}`);
  }
  for (const [i, condition] of step.until.entries()) {
    const missing = findRetiredState(simId, condition);
    if (missing) markOutdated(`until ${i + 1}`, missing);
  }
  if (!predict) return result;
  const missing = findRetiredState(simId, predict.outcome);
  // No answer could be right, so the question would cost every learner a point.
  if (missing) report(`predict, outcome: this release no longer has ${missing}, so the question is left out`);
  else result.predict = migratePrediction(simId, predict);
  return result;
}

function migratePrediction(simId: string, prediction: Prediction): Prediction {
  const { outcome } = prediction;
  const answers = prediction.answers?.map(({ label, is }) => ({ label, is: migrateValue(simId, outcome.path, is) }));
  return { ...prediction, outcome: migrateCondition(simId, outcome), ...(answers && { answers }) };
}
