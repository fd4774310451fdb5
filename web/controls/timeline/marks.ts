// Chooses which of a run's moments get a mark on the timeline.

import type { TimelineMark } from '../../module/engine';

const MAX_EVENTS = 4;
/** In pixels. A mark's hit area is as wide as the first. */
const MIN_MARK_DISTANCE = 24;
const LABEL_GAP = 10;

export interface PlacedMark extends TimelineMark {
  /** The position of the dot along the track. */
  x: number;
  /** The left edge of the label. */
  labelLeft: number;
}

export interface Track {
  /** The run's first and last time, in seconds. */
  from: number;
  to: number;
  /** The track's length, and how far a label may stick out at either end, in pixels. */
  length: number;
  overhang: number;
  widthOf: (label: string) => number;
}

/** Returns the marks in time order. Neither their dots nor their labels overlap, and no label lies under another's dot. */
export function placeMarks(candidates: TimelineMark[], { from, to, length, overhang, widthOf }: Track): PlacedMark[] {
  // An event that an earlier one has already named adds little, so it comes last.
  const isNew = (mark: TimelineMark) => candidates.find(({ label }) => label === mark.label) === mark;
  const latestFirst = [...candidates].reverse();
  const placed: (PlacedMark & { width: number })[] = [];
  for (const mark of [...latestFirst.filter(isNew), ...latestFirst.filter((each) => !isNew(each))]) {
    const x = (length * (mark.at - from)) / (to - from || 1);
    const width = widthOf(mark.label);
    const left = Math.max(-overhang, Math.min(x - width / 2, length + overhang - width));
    const hasRoom = placed.every(
      (other) =>
        Math.abs(other.x - x) >= MIN_MARK_DISTANCE &&
        (other.labelLeft + other.width + LABEL_GAP <= left || left + width + LABEL_GAP <= other.labelLeft),
    );
    if (hasRoom && placed.length < MAX_EVENTS) placed.push({ ...mark, x, width, labelLeft: left });
  }
  return placed.sort((a, b) => a.x - b.x);
}
