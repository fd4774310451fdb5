// Collects the lines that a run prints, within the limits of the sim.
//
// Each line is kept in two forms. The one in `microsim.state().log` passes through the C++ sim, so it can't contain line
// breaks. The display form, which the Output panel shows, looks as it would in Node.js.

import { sayInOneLine } from '../words';

/** The sim keeps this many lines of a run (sims/write_a_node/model/state.cpp). */
export const MAX_LINES = 200;
/** The core would cut a longer line without marking it (core/internal/workload/cluster.cpp). */
export const MAX_LINE_BYTES = 500;

/**
 * The Output panel's form of each line, keyed by its index and its `state().log` form. Entries outlive their run,
 * because the sim can rewind to an earlier one.
 */
const displayTexts = new Map<string, string>();
const MAX_DISPLAY_TEXTS = 50 * MAX_LINES;

/** Returns the display form of `state().log[index].text`. */
export const displayText = (index: number, text: string): string => displayTexts.get(`${index} ${text}`) ?? text;

const encoder = new TextEncoder();

function truncateLine(text: string): string {
  if (encoder.encode(text).length <= MAX_LINE_BYTES) return text;
  const mark = `… ${sayInOneLine('lineTruncated')}`;
  const { read } = encoder.encodeInto(text, new Uint8Array(MAX_LINE_BYTES - encoder.encode(mark).length));
  return text.slice(0, read) + mark;
}

/** Makes text fit on one line of the protocol in core/workload/program.hpp, and marks it if it had to be cut. */
export const fitLine = (text: string): string => truncateLine(text).replace(/[\n\r\0]/g, ' ');

/** The output of all nodes during one run. */
export class Output {
  private count = 0;
  private pending = '';

  constructor(private readonly maxLines = MAX_LINES) {
    if (displayTexts.size > MAX_DISPLAY_TEXTS) displayTexts.clear();
  }

  get isFull(): boolean {
    return this.count >= this.maxLines;
  }

  /** Adds a line. `text` is its display form, and `forState` its form in `state().log`. */
  print(text: string, forState = text): void {
    if (this.isFull) return;
    const line = fitLine(forState);
    displayTexts.set(`${this.count++} ${line}`, truncateLine(text));
    this.pending += `log\t${line}\n`;
  }

  /** Returns the lines printed since the last take(), as `log` lines of the core's protocol. */
  take(): string {
    const { pending } = this;
    this.pending = '';
    return pending;
  }
}
