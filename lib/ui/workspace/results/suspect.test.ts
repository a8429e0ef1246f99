import { expect, it } from "vitest";
import type { Coverage } from "@/lib/contract/coverage";
import type { Site } from "@/lib/contract/inspection";
import type { Failure } from "@/lib/contract/report";
import { findSuspect, shortenTypeError } from "./suspect";

const title = { en: "", zh: "" };
const lab = {
  groups: ["fifo", "reflector"].map((id) => ({ id, title })),
  files: ["fifo", "reflector"].map((stage) => ({ path: `${stage}.ts`, stage })),
};

const ran: [file: string, kind: Site["kind"], first: number, last: number, visits: number][] = [
  ["fifo.ts", "statement", 1, 1, 1],
  ["fifo.ts", "function", 2, 4, 0],
  ["reflector.ts", "function", 2, 8, 1],
  ["reflector.ts", "statement", 3, 3, 1],
  ["reflector.ts", "statement", 5, 6, 0],
  ["constants.ts", "statement", 1, 1, 1],
];
const coverage: Coverage = {
  sites: ran.map(([file, kind, line, lastLine]) => {
    return { id: "", file, kind, line, column: 1, lastLine, end: { line: lastLine, column: 80 } };
  }),
  totals: { visits: ran.map((site) => site[4]), printed: 0, lastSite: -1, processes: [] },
};

const gotText: Failure = { code: "assertion", expected: "[1]", actual: '["many"]' };

function blame(places: string[], known = coverage, failure = gotText, code = "return x;") {
  const text = `    ${code}\n`.repeat(8);
  const files = Object.fromEntries(places.map((place) => [place.split(":")[0], text]));
  const errors = places.map((place) => {
    const [file = "", line] = place.split(":");
    return { file, line: Number(line), column: 5, severity: "error", message: place } as const;
  });
  return findSuspect(lab, { group: "reflector", failure }, errors, files, known)?.problem.message;
}

it.each([
  ["a function that never ran", "fifo.ts:3"],
  ["a file that the test only loaded", "fifo.ts:1"],
  ["a branch that never ran", "reflector.ts:6"],
  ["a file that does not compile", "broken.ts:1"],
])("does not blame a type error in %s", (_, place) => {
  expect(blame([place])).toBeUndefined();
});

it.each([
  ["a statement that ran", "reflector.ts:3"],
  ["a declaration beside functions that ran", "reflector.ts:1"],
  ["a file of constants", "constants.ts:1"],
])("finds a wrong return value in %s", (_, place) => {
  expect(blame(["fifo.ts:3", place])).toBe(place);
});

it("finds a misnamed key of a returned object", () => {
  expect(blame(["reflector.ts:3"], coverage, gotText, "shutDown: true }; return {")).toBe(
    "reflector.ts:3",
  );
});

it("does not blame a type error merely because its line ran", () => {
  expect(blame(["reflector.ts:3"], coverage, gotText, "send(x);")).toBeUndefined();
  const gotNumber: Failure = { code: "assertion", expected: "[1]", actual: "[2, 3]" };
  for (const failure of [gotNumber, { code: "violation", thrown: "lost" } as const])
    expect(blame(["reflector.ts:3"], coverage, failure)).toBeUndefined();
});

it("blames only a line on the failure's stack while the coverage is unknown", () => {
  const at = { file: "fifo.ts", line: 3, column: 1 };
  const places = ["reflector.ts:3", "fifo.ts:3"];
  expect(blame(places, { sites: [] })).toBeUndefined();
  expect(blame(places, { sites: [] }, { code: "threw", at })).toBe("fifo.ts:3");
});

it("blames only an error that names the missing member, and keeps the line with that name", () => {
  const failure: Failure = { code: "threw", thrown: "TypeError: not a function", member: "len" };
  expect(blame(["reflector.ts:3"], coverage, failure)).toBeUndefined();
  const named = "fifo.ts:7:Wrong class.\n  Wrong type.\n    Property 'len' is missing.";
  const blamed = blame(["reflector.ts:3", named], coverage, failure);
  expect(shortenTypeError(blamed ?? "")).toEqual([
    "fifo.ts:7:Wrong class.",
    "Property 'len' is missing.",
  ]);
});
