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

const forms = {
  "tests.ts": {
    "lab.ts": 'export default { id: "sample", files: [{ path: "work.ts" }] };',
    "tests.ts": `import type { TestContext } from "@/lib/grader/harness/api";
      declare const t: TestContext<typeof import("./solution/work")>;
      t.expect(t.student.scale(2, 3)).toBe(6);
      t.expect(1).toBee(1);`,
  },
  "a.test.ts": {
    "a.test.ts": `import { expect } from "vitest";
      import { scale } from "../src/work";
      it.each([[2, 3]])("scales", (by, n) => expect(scale(by, n)).toBe(6));
      expect(vi.fn().mock.calls).toBee(1);`,
  },
};

it.each(Object.entries(forms))(
  "finds a mistake in %s, and a stale starter",
  async (name, files) => {
    const errors = await withFolder({ ...code, ...files }, async (folder) =>
      checkTestTypes(root, [labSources(folder, await loadDefinition(root, folder))]),
    );
    expect(errors.get("sample")).toEqual({
      solution: [expect.stringMatching(`^${name}:4:.*toBee`)],
      starter: [expect.stringMatching(`^${name}:3:.*Expected 1 arguments`)],
    });
  },
);

it("knows the types of spies, and of chained calls", async () => {
  const files = {
    ...code,
    "a.test.ts": `vi.spyOn(Math, "random").mockReturnValue(0.4);
      vi.spyOn(globalThis, "setTimeout").mock.calls[0][1];
      vi.restoreAllMocks().useRealTimers();
      vi.spyOn(Date, "now").mockReturnValue("noon");`,
  };
  const errors = await withFolder(files, async (folder) =>
    checkTestTypes(root, [labSources(folder, await loadDefinition(root, folder))]),
  );
  expect(errors.get("sample")?.solution).toEqual([
    expect.stringMatching(/^a.test.ts:4:.*'string' is not assignable/),
  ]);
});

it("names a module as the author knows it, without the temporary folder", async () => {
  const files = {
    ...code,
    "starter/work.ts": "export {};",
    "a.test.ts": 'import * as work from "./work"; work.scale;\nimport { scale } from "./work";',
  };
  const errors = await withFolder(files, async (folder) =>
    checkTestTypes(root, [labSources(folder, await loadDefinition(root, folder))]),
  );
  expect(errors.get("sample")?.starter).toEqual([
    expect.stringContaining('import("./starter/work")'),
    expect.stringContaining('"./starter/work"'),
  ]);
});
