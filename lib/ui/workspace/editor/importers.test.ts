import { expect, it } from "vitest";
import { withImporters } from "./importers";

it("follows imports through other files and around cycles", () => {
  const files = {
    "a.ts": 'import { c } from "./c";',
    "b.ts": "export * from './a.ts';",
    "c.ts": 'import type { B } from "./b.js";',
    "d.ts": 'import { Clock } from "@reconcile/api";',
  };
  expect([...withImporters(files, ["a.ts"])]).toEqual(["a.ts", "b.ts", "c.ts"]);
});
