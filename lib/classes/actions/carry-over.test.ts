import { expect, it } from "vitest";
import { carryOverFiles } from "./carry-over";

const lab = {
  files: [
    { path: "work.ts", stage: "one" },
    { path: "main.ts" },
    { path: "extra.ts", stage: "new" },
  ],
  starter: { "work.ts": "// todo", "main.ts": "// todo", "extra.ts": "// todo" },
};
const written = { "queue.ts": "// mine", "main.ts": "import { a } from './queue';" };

it("follows a renamed file and its imports, and starts a new stage's file from the starter", () => {
  expect(carryOverFiles(written, ["one"], lab)).toEqual({
    "work.ts": "// mine",
    "main.ts": "import { a } from './work';",
    "extra.ts": "// todo",
  });
});

it("does not guess between several new files", () => {
  expect(carryOverFiles(written, ["one", "new"], lab)).toEqual({
    ...lab.starter,
    "main.ts": written["main.ts"],
  });
});
