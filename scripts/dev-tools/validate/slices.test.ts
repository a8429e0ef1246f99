import { expect, test } from "vitest";
import definitions from "@/tests/slices.json" with { type: "json" };
import { root } from "../../launcher/root.mjs";
import { findChecks } from "./checks";
import { partNames } from "./parts";
import { divide, nameOf } from "./slices";
import { isSlowFile } from "./slow";

const { quick, slow } = findChecks(root);
const slices = divide(slow);

test.each([
  ["lib/db/sql.test.ts", false],
  ["lib/db/sql.slow.test.ts", true],
  ["lib/ui/big.slow.test.tsx", true],
  ["lib/slow.test.ts", false],
  ["tests/attacks/api.test.ts", true],
  ["tests/e2e/lesson.spec.ts", true],
  ["tests/e2e/story.quick.spec.ts", false],
])("whether %s is slow: %s", (file, isSlow) => {
  expect(isSlowFile(file)).toBe(isSlow);
});

test("every slow check is in exactly one slice", () => {
  const divided = slices.flatMap(({ checks }) => checks);
  expect(divided).toHaveLength(slow.length);
  expect(new Set(divided)).toEqual(new Set(slow));
  expect(slices.filter(({ checks }) => checks.length === 0)).toEqual([]);
});

test("the tests on PostgreSQL are checks of their own", () => {
  const file = "lib/progress/drafts.test.ts";
  expect(quick).toContainEqual({ kind: "unit-quick", file });
  expect(slow).toContainEqual({ kind: "unit-marked", file });
});

test("the longest start of a name decides, and a check without a slice is refused", () => {
  const [a, b] = [
    { kind: "unit", file: "lib/a.test.ts" },
    { kind: "unit", file: "lib/b.test.ts" },
  ] as const;
  expect(divide([a, b], { wide: ["lib/"], narrow: ["lib/b."] })).toEqual([
    { name: "wide", checks: [a] },
    { name: "narrow", checks: [b] },
  ]);
  expect(() => divide([a, b], { narrow: ["lib/b."] })).toThrow("lib/a.test.ts is in no slice");
});

test("the lists name only tests that exist, each once", () => {
  const names = [...quick, ...slow].map(nameOf);
  const starts = Object.values(definitions).flat();
  const isUnused = (start: string) => !names.some((name) => name.startsWith(start));
  expect(starts.filter(isUnused)).toEqual([]);
  expect(starts.filter((start, index) => starts.indexOf(start) !== index)).toEqual([]);
  expect(Object.keys(definitions).filter((name) => partNames.includes(name))).toEqual([]);
});
