/** Where the lines between a scene's places run. All numbers are pixels from the picture's top left corner. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Box extends Point {
  readonly width: number;
  readonly height: number;
}

export interface Line {
  readonly start: Point;
  readonly end: Point;
}

/** The distance that a line keeps from the boxes at its ends. */
const clearance = 3;

export function center({ x, y, width, height }: Box): Point {
  return { x: x + width / 2, y: y + height / 2 };
}

export function lengthOf({ start, end }: Line): number {
  return Math.hypot(end.x - start.x, end.y - start.y);
}

/** The point at a fraction of a line's length. */
export function getPointAlong({ start, end }: Line, part: number): Point {
  return { x: start.x + (end.x - start.x) * part, y: start.y + (end.y - start.y) * part };
}

/**
 * The line from one box's edge to another's. It is level or upright if the boxes face each other.
 * @param shift moves the line sideways, so that a request and its response do not cover each other
 */
export function lineBetween(from: Box, to: Box, shift = 0): Line {
  const x = findSharedMiddle(from.x, from.width, to.x, to.width);
  const y = findSharedMiddle(from.y, from.height, to.y, to.height);
  const aim = (box: Box): Point => ({ x: x ?? center(box).x, y: y ?? center(box).y });
  const a = aim(from);
  const b = aim(to);
  const length = lengthOf({ start: a, end: b }) || 1;
  const side = { x: ((b.y - a.y) / length) * shift, y: ((a.x - b.x) / length) * shift };
  const start = { x: a.x + side.x, y: a.y + side.y };
  const end = { x: b.x + side.x, y: b.y + side.y };
  return { start: findExitPoint(from, start, end), end: findExitPoint(to, end, start) };
}

/** The area that two boxes have in common. */
export function sharedArea(a: Box, b: Box): number {
  const width = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x);
  const height = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y);
  return Math.max(0, width) * Math.max(0, height);
}

/**
 * Finds the position for a message's label that is near the middle of its line and covers the least.
 * @param obstacles text and other labels
 * @param places the label may cover their empty parts if it has to
 */
export function labelBox(
  line: Line,
  { width, height }: Pick<Box, "width" | "height">,
  obstacles: readonly Box[],
  places: readonly Box[],
  picture: Box,
): Box {
  const middle = getPointAlong(line, 0.5);
  const clamp = (value: number, most: number) => Math.max(0, Math.min(value, most));
  let best = { box: { ...middle, width, height }, cost: Infinity };
  for (const across of [0, 1, -1, 0.5, -0.5]) {
    for (let up = 6; up >= -6; up--) {
      const box = {
        x: clamp(middle.x - width / 2 + across * (width / 2 + 8), picture.width - width),
        y: clamp(middle.y - height / 2 - up * (height / 2 + 5), picture.height - height),
        width,
        height,
      };
      const covered = (all: readonly Box[]) =>
        all.reduce((sum, other) => sum + sharedArea(box, other), 0);
      const distance = Math.hypot((center(box).x - middle.x) / 2, center(box).y - middle.y);
      const cost = covered(obstacles) + covered(places) / 12 + distance;
      if (cost < best.cost) best = { box, cost };
    }
  }
  return best.box;
}

/** The middle of the range that two ranges share, if it is wide enough for a line. */
function findSharedMiddle(a: number, aSize: number, b: number, bSize: number): number | undefined {
  const low = Math.max(a, b);
  const high = Math.min(a + aSize, b + bSize);
  return high - low > 24 ? (low + high) / 2 : undefined;
}

/** Where the line from `inside` to `toward` leaves a box. */
function findExitPoint(box: Box, inside: Point, toward: Point): Point {
  const shareToEdge = (at: number, to: number, low: number, size: number) =>
    at === to ? Infinity : ((to > at ? low + size + clearance : low - clearance) - at) / (to - at);
  return getPointAlong(
    { start: inside, end: toward },
    Math.min(
      shareToEdge(inside.x, toward.x, box.x, box.width),
      shareToEdge(inside.y, toward.y, box.y, box.height),
    ),
  );
}
