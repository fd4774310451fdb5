// Passes the core's calls (core/workload/program.hpp) to the interpreter, and adds to their effects what they cost and,
// if the run is being recorded for display, the nodes' states.

import { Interpreter } from './interpreter';
import { NodeStates } from './node-states';
import { MAX_LINES } from './output';
import type { QuickJs } from './quickjs';

export class Dispatcher {
  private readonly interpreter: Interpreter;
  private states: NodeStates | undefined;

  constructor(private readonly js: QuickJs) {
    this.interpreter = new Interpreter(js);
  }

  /** Runs one call from the core and returns its effects. `program` is passed only with the call `begin`. */
  readonly handle = (call: string, program = ''): string => {
    if (call.startsWith('begin')) return this.begin(call.split('\t').slice(1), program);
    const { interpreter, states } = this;
    let effects = interpreter.handle(call);
    // The search makes fewer runs of an expensive program. It has its own estimate for starts and ordinary calls.
    const steps = interpreter.stepsOfLastCall;
    if (steps > 20_000 && !call.startsWith('start')) effects = `steps\t${steps}\n${effects}`;
    // After a failure, the memory may be inconsistent.
    if (!states || /^fail\t/m.test(effects)) return effects;
    const nodeId = call.split('\t', 2)[1]!;
    const state = this.js.readGlobals(interpreter.contextOf(nodeId), (globals) =>
      states.readIfChanged(nodeId, globals),
    );
    return state ? `${effects}state\t${state}\n` : effects;
  };

  private begin(fields: string[], program: string): string {
    const isObserved = fields.includes('observe');
    this.states = isObserved ? new NodeStates() : undefined;
    const nodeIds = fields.filter((field) => /^n\d+$/.test(field));
    this.interpreter.begin(nodeIds, program, isObserved ? MAX_LINES : 0);
    return '';
  }
}
