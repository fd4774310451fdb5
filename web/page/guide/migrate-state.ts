// What has changed in the sims' states since guides were written. Links don't refer to the state, so these changes
// aren't among their migrations (sims/stage/migrations).

import { type Condition, type Primitive, splitPath } from './conditions';

interface StateChange {
  /** Matches a whole path, whose keys are joined by dots. The entries that `where` counts have the index 0. */
  path: RegExp;
  /** If present, only this value has changed. */
  value?: string;
  /** The value's new name. Without one, the path or the value is gone. */
  becomes?: string;
}

const CHANGES: Record<string, StateChange[]> = {
  'gossip-protocol-spread': [{ path: /^trace(\.|$)/ }],
  'leader-election': [{ path: /^meanMsOfExperiment$/ }],
  'quorum-calculator': [{ path: /^outcome$/, value: 'write-refused', becomes: 'write-failed' }],
  'read-replica-load': [{ path: /^guess(\.|$)/ }],
  'replication-topology-comparison': [{ path: /^panels\.[^.]+\.note(\.|$)/ }],
  'write-a-node': [{ path: /^solved\.warnings\.\d+\.kind$/, value: 'relies-on-service' }],
};

function changesAt(simId: string, path: string): StateChange[] {
  const keys = splitPath(path).join('.');
  return CHANGES[simId]?.filter((change) => change.path.test(keys)) ?? [];
}

/** Today's name for a value at this path. */
export const migrateValue = <T extends Primitive>(simId: string, path: string, value: T): T | string =>
  changesAt(simId, path).find((change) => change.value === value)?.becomes ?? value;

export function migrateCondition(simId: string, condition: Condition, parent = ''): Condition {
  const { where, is, isNot } = condition;
  const path = parent + condition.path;
  return {
    ...condition,
    ...(where && { where: migrateCondition(simId, where, `${path}.0.`) }),
    ...(is !== undefined && { is: migrateValue(simId, path, is) }),
    ...(isNot !== undefined && { isNot: migrateValue(simId, path, isNot) }),
  };
}

/** Names what a condition needs that the state no longer has, if anything. */
export function findRetiredState(simId: string, condition: Condition, parent = ''): string | undefined {
  const path = parent + condition.path;
  for (const { value, becomes } of changesAt(simId, path)) {
    if (value === undefined) return `"${path}" in its state`;
    if (value === condition.is && !becomes) return `the value "${value}" in its state`;
  }
  return condition.where && findRetiredState(simId, condition.where, `${path}.0.`);
}
