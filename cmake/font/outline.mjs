// Reads a glyph's outline as lines and cubic curves.
//
// Inter is drawn with cubic curves, but its web fonts approximate each one by several quadratic curves. Joining those
// again leaves about half as many curves to download and to rasterize.

/**
 * @typedef {[number, number]} Point
 * @typedef {{ kind: 'move' | 'line' | 'curve' | 'close', points: Point[] }} Segment
 * @typedef {{ handle: Point, end: Point }} Quadratic
 */

/** How far a joined curve may be from the font's, in Inter's units (2,816 to the em). */
const TOLERANCE = 4;

/** @type {(from: Point, to: Point, t: number) => Point} */
const interpolate = ([x1, y1], [x2, y2], t) => [x1 + (x2 - x1) * t, y1 + (y2 - y1) * t];

/** @type {(points: Point[], t: number) => Point} */
function pointOnBezier(points, t) {
  if (points.length === 1) return points[0];
  const reduced = points.slice(1).map((point, i) => interpolate(points[i], point, t));
  return pointOnBezier(reduced, t);
}

/**
 * The handles and end of the cubic curve that these are equal parts of, if there is one. There always is for one part.
 * @type {(start: Point, parts: Quadratic[]) => Point[] | undefined}
 */
function join(start, parts) {
  const last = parts[parts.length - 1];
  const stretch = (2 * parts.length) / 3;
  const points = [interpolate(start, parts[0].handle, stretch), interpolate(last.end, last.handle, stretch), last.end];
  const fits = parts.every(({ handle, end }, i) =>
    [0.5, 1].every((t) => {
      const [x1, y1] = pointOnBezier([parts[i - 1]?.end ?? start, handle, end], t);
      const [x2, y2] = pointOnBezier([start, ...points], (i + t) / parts.length);
      return (x2 - x1) * (x2 - x1) + (y2 - y1) * (y2 - y1) <= TOLERANCE * TOLERANCE;
    }),
  );
  return fits ? points : undefined;
}

/** @type {(start: Point, parts: Quadratic[]) => Segment[]} */
function cubicCurves(start, parts) {
  for (let count = parts.length; count > 0; --count) {
    const points = join(start, parts.slice(0, count));
    if (points) return [{ kind: 'curve', points }, ...cubicCurves(points[2], parts.slice(count))];
  }
  return [];
}

/** @type {(glyph: import('fontkit').Glyph) => Segment[]} */
export function outlineOf(glyph) {
  /** @type {Segment[]} */
  const segments = [];
  /** @type {Quadratic[]} */
  const pending = [];
  /** @type {Point} */
  let position = [0, 0];
  for (const { command, args } of glyph.path.commands) {
    if (command === 'quadraticCurveTo') {
      pending.push({ handle: [args[0], args[1]], end: [args[2], args[3]] });
      continue;
    }
    segments.push(...cubicCurves(position, pending.splice(0)));
    if (command === 'closePath') {
      segments.push({ kind: 'close', points: [] });
    } else {
      position = [args[0], args[1]];
      segments.push({ kind: command === 'moveTo' ? 'move' : 'line', points: [position] });
    }
  }
  return segments;
}
