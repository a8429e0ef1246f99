import { expect, it } from "vitest";
import { fitLines } from "./fit-text";
import { labelRows } from "./paint-labels";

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

it("breaks a lane's long name into two lines", () => {
  expect(fitLines(ruler, "controller", 10)).toEqual(["controller"]);
  expect(fitLines(ruler, "kube-proxy-n1", 12)).toEqual(["kube-proxy-", "n1"]);
  expect(fitLines(ruler, "apiserver", 4)).toEqual(["apis", "erv…"]);
});
