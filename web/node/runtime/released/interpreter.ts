// The interpreter of release 0.4.0, which plays the links that use rules 1.
//
// A run that hits a limit ends at a moment that depends on every step and every allocation inside QuickJS. So this file
// must keep making the same calls in the same order, and inside.txt, the script that the release loaded into each node,
// must not change by a byte. New features belong in ../interpreter.ts.

import { javascriptLanguage } from '@codemirror/lang-javascript';
import { sayInOneLine, type Key } from '../../words';
import { explainError } from '../advice';
import { translateError } from '../errors';
import { fitLine } from '../output';
import { Thrown, type Context, type Handle, type Runtime } from '../sandbox';
import type { ReleasedQuickJs } from './quickjs';

/** The contents of inside.txt. */
declare const RELEASED_INSIDE: string;

const STEPS = { call: 20_000_000, run: 90_000_000, reserve: 5_000_000 };
const PREBUILT_NODES = 5;
const MAY_CATCH = /catch|allSettled|\.any\b|\.then\b.*,/;
const STATEMENT_LISTS = /^(Script|Block|SwitchBody)$/;
const UNRECORDED_STATEMENTS = /^(Variable|Class)Declaration$|^(If|For|While|Do|Switch|Return)Statement$/;

type Node = { context: Context } & Record<'enter' | 'leave' | 'fail' | 'getDisk' | 'setDisk' | 'getErrorLine', Handle>;

/** Puts an empty expression before each statement for which QuickJS records no line. */
function markStatements(program: string): string {
  const starts: number[] = [];
  let hasErrors = false;
  javascriptLanguage.parser.parse(program).iterate({
    enter({ type, node, from }) {
      hasErrors ||= type.isError;
      if (UNRECORDED_STATEMENTS.test(type.name) && STATEMENT_LISTS.test(node.parent!.name)) starts.push(from);
    },
  });
  return hasErrors ? program : [0, ...starts].map((from, i) => program.slice(from, starts[i])).join(';0;');
}

export class ReleasedInterpreter implements Runtime {
  private readonly prebuiltNodes: Node[];
  private readonly restoreSnapshot: () => void;
  private readonly nodes = new Map<string, Node>();
  private unusedNodes: Node[] = [];
  private nodeIds = '';
  private program = { text: '', code: '', mayCatch: false };
  private stepsLeft = 0;

  constructor(readonly js: ReleasedQuickJs) {
    this.prebuiltNodes = Array.from({ length: PREBUILT_NODES }, () => this.newNode());
    this.restoreSnapshot = js.snapshot();
  }

  begin(nodeIds: string[], text: string): void {
    this.restoreSnapshot();
    this.nodes.clear();
    this.unusedNodes = [...this.prebuiltNodes];
    this.nodeIds = nodeIds.join();
    if (text !== this.program.text) this.program = { text, code: markStatements(text), mayCatch: MAY_CATCH.test(text) };
    this.stepsLeft = STEPS.run;
  }

  handle(call: string): string {
    const [kind, nodeId, ms] = call.split('\t', 3) as [string, string, string];
    const { js } = this;
    const allowedSteps = Math.min(STEPS.call, this.stepsLeft) + STEPS.reserve;
    js.steps.value = allowedSteps;
    js.reserve = STEPS.reserve;
    js.now = Number(ms);
    let effects: string;
    try {
      effects = this.dispatch(call, kind === 'start', nodeId);
    } catch (trap) {
      if (js.steps.value < 0) js.exhausted ||= 'steps';
      const message = sayInOneLine(trap instanceof Thrown ? 'badDisk' : 'tooDeep');
      effects = `fail\terror\t${this.lineAfterTrap(nodeId)}\t${message}\n`;
    }
    this.stepsLeft -= allowedSteps - js.steps.value;
    if (this.stepsLeft < 0) js.exhausted ||= 'steps';
    return js.exhausted ? `fail\t${js.exhausted}\t${/^fail\t\w+\t(\d+)/m.exec(effects)?.[1] ?? 0}\t\n` : effects;
  }

  contextOf(nodeId: string): Context {
    return this.nodes.get(nodeId)!.context;
  }

  private dispatch(call: string, isStart: boolean, nodeId: string): string {
    const { js, program } = this;
    const { context, enter, leave, fail } = isStart ? this.start(nodeId) : this.nodes.get(nodeId)!;
    try {
      const line = js.string(context, isStart ? `${call}\t${this.nodeIds}\t${program.mayCatch}` : call);
      js.free(context, js.call(context, enter, line));
      js.free(context, line);
      if (isStart) js.evaluate(context, program.code, 'program');
      js.runMicrotasks(context, { ignoreErrors: true });
    } catch (thrown) {
      if (!(thrown instanceof Thrown)) throw thrown;
      js.call(context, fail, thrown.value);
    }
    return this.explain(js.takeString(context, js.call(context, leave)), isStart);
  }

  /** Translates the errors among the effects, and turns each line `tell KEY NUMBER ERROR` into a line of output. */
  private explain(effects: string, isStart: boolean): string {
    return effects.replace(
      /(?<=^|\n)(?:fail\terror|tell\t(\w+))\t([^\t]*)\t([^\n]*)/g,
      (_, key: Key | undefined, number: string, english: string) => {
        const error = translateError(english);
        if (key) return `log\t${sayInOneLine(key, { code: number, line: number, error })}`;
        return `fail\terror\t${number}\t${fitLine(explainError(error, this.program.text, Number(number), isStart))}`;
      },
    );
  }

  private lineAfterTrap(nodeId: string): number {
    try {
      const { context, getErrorLine } = this.nodes.get(nodeId)!;
      this.js.resetCounters(STEPS.reserve);
      return Number(this.js.takeString(context, this.js.call(context, getErrorLine))) || 0;
    } catch {
      return 0;
    }
  }

  private start(nodeId: string): Node {
    const { js } = this;
    const previous = this.nodes.get(nodeId);
    const node = this.unusedNodes.pop() ?? this.newNode();
    this.nodes.set(nodeId, node);
    if (previous) {
      const disk = js.copy(js.call(previous.context, previous.getDisk), previous.context, node.context);
      js.call(node.context, node.setDisk, disk);
    }
    return node;
  }

  private newNode(): Node {
    const { js } = this;
    const context = js.newContext();
    const script = `(() => { 'use strict'; const functions = []; ${RELEASED_INSIDE}; return functions; })()`;
    const functions = js.evaluate(context, script, 'inside');
    const at = (index: number) => js.item(context, functions, index);
    return { context, enter: at(0), leave: at(1), fail: at(2), getDisk: at(3), setDisk: at(4), getErrorLine: at(5) };
  }
}
