import { expect, it } from "vitest";
import { withFolder } from "@/lib/grader/__fixtures__/vitest-lab";
import { loadDefinition } from "@/lib/grader/publish/definition";
import { labSources } from "@/lib/lab-folder/sources";
import { root } from "../../launcher/root.mjs";
import { checkTestTypes } from "./test-types";

const code = {
  "solution/work.ts": "export const scale = (by: number, n: number) => by * n;",
  "starter/work.ts": "export const scale = (n: number) => n;",
};

const suite = {
  "lab.ts": 'export default { id: "sample", stages: { a: 5 }, files: [{ path: "work.ts" }] };',
  "tests.ts": `import type { TestContext } from "@/lib/grader/harness/api";
    declare const t: TestContext<typeof import("./solution/work")>;
    t.expect(t.student.scale(2, 3)).toBe(6);
    t.expect(1).toBee(1);`,
};

it("finds a mistake in the tests, and a stale starter", async () => {
  const errors = await withFolder({ ...code, ...suite }, async (folder) =>
    checkTestTypes(root, [labSources(folder, await loadDefinition(root, folder))]),
  );
  expect(errors.get("sample")).toEqual({
    solution: [expect.stringMatching(/^tests.ts:4:.*toBee/)],
    starter: [expect.stringMatching(/^tests.ts:3:.*Expected 1 arguments/)],
  });
});
