// Receives the core's calls (core/workload/program.hpp), passes each run to the interpreter that its rules ask for, and
// reports the nodes' states if the run is being recorded for display.

import { Interpreter } from './interpreter';
import { NodeStates } from './node-states';
import { fitLine } from './output';
import { ReleasedInterpreter } from './released/interpreter';
import type { ReleasedQuickJs } from './released/quickjs';
import type { Runtime, Sandbox } from './sandbox';

export class Runtimes {
  // Building an interpreter takes a moment, and most visits need only one.
  private current: Interpreter | undefined;
  private released: { first: Runtime; second: Interpreter } | undefined;
  private active!: Runtime;
  private metered: Interpreter | undefined;
  private states: NodeStates | undefined;

  constructor(
    private readonly js: Sandbox,
    private readonly openReleasedJs: () => ReleasedQuickJs,
  ) {}

  /** Runs one call from the core and returns its effects. `program` is passed only with the call `begin`. */
  readonly handle = (call: string, program = ''): string => {
    if (call.startsWith('begin')) return this.begin(call.split('\t').slice(1), program);
    const { active, states } = this;
    let effects = active.handle(call);
    // The search makes fewer runs of an expensive program. It has its own estimate for starts and ordinary calls.
    const steps = this.metered?.stepsOfLastCall ?? 0;
    if (steps > 20_000 && !call.startsWith('start')) effects = `steps\t${steps}\n${effects}`;
    // After a failure, the memory may be inconsistent.
    if (!states || /^fail\t/m.test(effects)) return effects;
    const nodeId = call.split('\t', 2)[1]!;
    const state = active.js.readGlobals(active.contextOf(nodeId), (globals) => states.readIfChanged(nodeId, globals));
    return state ? `${effects}state\t${state}\n` : effects;
  };

  private begin(fields: string[], program: string): string {
    try {
      this.active = this.runtimeFor(fields, program);
    } catch (error) {
      // The interpreter of the older rules may have failed to download. The next run tries again.
      return `fail\tinternal\t0\t${fitLine(String(error))}\n`;
    }
    const [isMetered, isObserved] = [fields.includes('meter'), fields.includes('observe')];
    this.metered = isMetered && this.active instanceof Interpreter ? this.active : undefined;
    this.states = isObserved ? new NodeStates() : undefined;
    const nodeIds = fields.filter((field) => /^n\d+$/.test(field));
    this.active.begin(nodeIds, program, isMetered && !isObserved);
    return '';
  }

  private runtimeFor(fields: string[], program: string): Runtime {
    if (fields.includes('rules=3')) return (this.current ??= new Interpreter(this.js, 3));
    const { first, second } = (this.released ??= this.openReleased());
    // Rules 1 had no node.show(), so a program that calls it can't come from a stored link.
    return fields.includes('rules=2') || program.includes('node.show(') ? second : first;
  }

  /** The two take turns in one memory, so each builds its snapshot on an empty one. */
  private openReleased() {
    const js = this.openReleasedJs();
    const clear = js.snapshot();
    const first = new ReleasedInterpreter(js);
    clear();
    js.collectCycles();
    return { first, second: new Interpreter(js, 2) };
  }
}
