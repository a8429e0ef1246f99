import { expect, it } from "vitest";
import { fitLines } from "./fit-text";
import { measureDistance, labelRows } from "./paint-labels";

/** Each letter is one pixel wide. */
const ruler = { measureText: (text: string) => ({ width: text.length }) };

it("keeps the words on an arrow whole", () => {
  expect(labelRows(ruler, "DELETE web-a", 11, true)).toEqual(["DELETE web-a"]);
  expect(labelRows(ruler, "DELETE web-a", 8, true)).toEqual(["DELETE", "web-a"]);
  expect(labelRows(ruler, "DELETE web-a", 8, false)).toEqual(["DELETE"]);
  expect(labelRows(ruler, "GET /api/v1/pods", 8, true)).toEqual(["GET"]);
  expect(labelRows(ruler, "AppendEntries", 8, true)).toEqual(["AppendE…"]);
  expect(labelRows(ruler, "AppendEntries", 2, true)).toEqual([]);
});

it("finds labels that cross, however far apart their middles are", () => {
  const long = { x0: 0, y0: 0, x1: 100, y1: 0 };
  expect(measureDistance(long, { x0: 95, y0: -5, x1: 95, y1: 80 })).toBe(0);
  expect(measureDistance(long, { x0: 95, y0: 12, x1: 95, y1: 80 })).toBe(12);
});

it("breaks a lane's long name into two lines", () => {
  expect(fitLines(ruler, "controller", 10)).toEqual(["controller"]);
  expect(fitLines(ruler, "kube-proxy-n1", 12)).toEqual(["kube-proxy-", "n1"]);
  expect(fitLines(ruler, "apiserver", 4)).toEqual(["apis", "erv…"]);
});
