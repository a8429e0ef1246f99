import { expect, test } from "vitest";
import { labelBox, lineBetween, sharedArea } from "./geometry";

const box = (x: number, y: number, width = 100, height = 60) => ({ x, y, width, height });

test("a line between boxes that face each other is level, and ends just outside them", () => {
  expect(lineBetween(box(0, 0, 100, 200), box(200, 140))).toEqual({
    start: { x: 103, y: 170 },
    end: { x: 197, y: 170 },
  });
});

test("a request and its response run side by side", () => {
  const a = box(0, 0);
  const b = box(200, 0);
  expect([lineBetween(a, b, 9).start.y, lineBetween(b, a, 9).start.y]).toEqual([21, 39]);
});

test("a message's label covers no text, and stays inside the picture", () => {
  const line = { start: { x: 10, y: 60 }, end: { x: 10, y: 100 } };
  const text = box(0, 70, 200, 20);
  const label = labelBox(line, { width: 80, height: 20 }, [text], [], box(0, 0, 300, 200));
  expect(sharedArea(label, text)).toBe(0);
  expect(label.x).toBeGreaterThanOrEqual(0);
});
