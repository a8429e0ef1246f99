import { writeFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { withFolder } from "../../__fixtures__/vitest-lab";
import { inferDefinition, listTestFiles } from "./folder";

const files = { "a.test.ts": "", "solution/a.ts": "" };

it("ignores the files that macOS and editors put beside a test", async () => {
  const found = await withFolder({ ...files, "._a.test.ts": "", ".#a.test.ts": "" }, listTestFiles);
  expect(found.map(({ name }) => name)).toEqual(["a.test.ts"]);
});

it("reads a README that Windows saved", async () => {
  const { title, summary } = await withFolder(files, (folder) => {
    writeFileSync(path.join(folder, "README.md"), "\uFEFF# From C#\r\n\r\nPort it.\r\n");
    return inferDefinition(folder, {});
  });
  expect([title.en, summary.en]).toEqual(["From C#", "Port it."]);
});
