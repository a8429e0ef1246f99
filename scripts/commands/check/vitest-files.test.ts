import { expect, it } from "vitest";
import { withFolder } from "@/lib/grader/__fixtures__/vitest-lab";
import { loadDefinition } from "@/lib/grader/publish/definition";
import { labSources } from "@/lib/lab-folder/sources";
import { root } from "../../launcher/root.mjs";
import { vitestFindings } from "./vitest-files";

it("fails a visible comparison with the solution, and warns about a test that cannot fail", async () => {
  const compares = 'import { f } from "./work";\nimport { f as g } from "./solution/work";';
  const files = {
    "starter/work.ts": "export const f = () => 0;",
    "solution/work.ts": "export const f = () => 1;",
    "a.test.ts": compares,
    "a.hidden.test.ts": `${compares}\nf.toString();`,
    "b.test.ts": 'import { f } from "./solution/work";',
    "labs/sample/marked.json": '{ "skip": [], "todo": [] }',
  };
  const findings = await withFolder(files, async (folder) =>
    vitestFindings(folder, labSources(folder, await loadDefinition(root, folder))),
  );
  expect(findings).toMatchObject([
    { problem: expect.stringMatching(/^a\.test\.ts:2: [^\n]*$/) },
    { suggestion: expect.stringMatching(/^a\.hidden\.test\.ts:3: [^\n]*$/) },
  ]);
});
