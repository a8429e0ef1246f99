import * as fc from "fast-check";
import { expect, it } from "vitest";
import { applyChanges } from "@/lib/contract/source-changes";
import { changesBetween } from "./changes";

it("finds changes that turn any text into any other", async () => {
  const line = fc.constantFrom("a();\n", "  a();\n", "  b();\n", "}\n", "\n", "// note\n");
  const lines = fc.array(line, { maxLength: 12 }).map((all) => all.join(""));

  await fc.assert(
    fc.property(lines, lines, fc.constantFrom("", "end"), (before, after, last) => {
      const reference = { "a.ts": `start\n${before}` };
      const edited = { "a.ts": `start\n${after}${last}` };
      const changed = applyChanges(reference, changesBetween(reference, edited));
      expect({ ...reference, ...changed }).toEqual(edited);
    }),
    { seed: 1, numRuns: 500 },
  );
});

it("makes a repeated line unique with code, and not with a comment", () => {
  const before = "  // Saves the vote.\n  sync();\n  reply();\n  sync();\n";

  expect(changesBetween({ "a.ts": before }, { "a.ts": before.replace("sync", "skip") })).toEqual([
    { file: "a.ts", from: "  sync();\n  reply();\n", to: "  skip();\n  reply();\n" },
  ]);
});
