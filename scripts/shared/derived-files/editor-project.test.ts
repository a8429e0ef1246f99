import { readFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { withFolder } from "@/lib/grader/__fixtures__/vitest-lab";
import { inferDefinition } from "@/lib/grader/publish/vitest/folder";
import { writeEditorProject } from "./editor-project";

it("leads the tests' imports to solution/, and leaves an existing file alone", async () => {
  const files = { "solution/work.ts": "", "test/a.test.ts": 'import "../src/work.js";' };
  await withFolder(files, (folder) => {
    const write = () => writeEditorProject(folder, inferDefinition(folder, {}));
    expect([write(), write()]).toEqual([true, false]);
    const project = JSON.parse(readFileSync(path.join(folder, "tsconfig.json"), "utf8"));
    expect(project.compilerOptions.rootDirs).toEqual([".", "src", "solution", "starter"]);
  });
});
