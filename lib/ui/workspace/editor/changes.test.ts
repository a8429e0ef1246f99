import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { type Change, changesBetween, mergeChanges, movedBy } from "./changes";

function apply(text: string, changes: readonly Change[]): string {
  return changes.reduceRight(
    (now, { from, to, text: put }) => now.slice(0, from) + put + now.slice(to),
    text,
  );
}

const texts = fc
  .array(fc.constantFrom("a\n", "  a\n", "b", "\n", "const x = 1;\n", "调和"), { maxLength: 12 })
  .map((parts) => parts.join(""));

describe("changes between two texts", () => {
  it("turn one into the other, in order and apart", async () => {
    await fc.assert(
      fc.property(texts, texts, (before, after) => {
        const changes = changesBetween(before, after);
        expect(apply(before, changes)).toBe(after);
        changes.forEach(({ from, to }, index) =>
          expect([from <= to, from >= (changes[index - 1]?.to ?? 0)]).toEqual([true, true]),
        );
      }),
      { seed: 5, numRuns: 500 },
    );
  });

  it("are as small as the lines allow, so that one line's indentation is one change", () => {
    expect(
      changesBetween("{\n    a();\n  b();\n c();\n}\n", "{\n  a();\n  b();\n  c();\n}\n"),
    ).toEqual([
      { from: 4, to: 6, text: "" },
      { from: 19, to: 19, text: " " },
    ]);
  });

  it("take the cursor along", () => {
    const before = "one\ntwo\nthree\n";
    const after = "zero\none\nthree\n";
    const changes = changesBetween(before, after);
    expect(movedBy(changes, before.indexOf("ne"))).toBe(after.indexOf("ne"));
    expect(movedBy(changes, before.indexOf("ree"))).toBe(after.indexOf("ree"));
    // In a line that is gone: where it was.
    expect(movedBy(changes, before.indexOf("wo"))).toBe(after.indexOf("three"));
  });

  it("merge with no change at all, and with others that they do not touch", async () => {
    await fc.assert(
      fc.property(texts, texts, (base, text) => mergeChanges(base, base, text) === text),
      { seed: 5, numRuns: 500 },
    );
    expect(mergeChanges("a\nb\n", "new\na\nb\n", "a\nc\n")).toBe("new\na\nc\n");
    expect(mergeChanges("a\nb\n", "a\nx\n", "a\nc\n")).toBeUndefined();
  });

  it("are one where the texts have little in common", () => {
    const lines = (from: number) =>
      Array.from({ length: 3_000 }, (_, index) => `${from + index}\n`).join("");
    expect(changesBetween(lines(0), lines(10_000))).toHaveLength(1);
  });
});
