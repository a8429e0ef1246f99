import { expect, it } from "vitest";
import { withFolder } from "@/lib/grader/__fixtures__/vitest-lab";
import { loadDefinition } from "@/lib/grader/publish/definition";
import { labSources } from "@/lib/lab-folder/sources";
import { root } from "../../launcher/root.mjs";
import { vitestFindings } from "./vitest-files";

it("warns about an assertion that Vitest would not wait for", async () => {
  const compares = 'import { f } from "./work";\nimport { f as g } from "./solution/work"; f(g);';
  const files = {
    "starter/work.ts": "export const f = () => 0;",
    "solution/work.ts": "export const f = () => 1;",
    "a.test.ts": 'import { f } from "./work";',
    "a.hidden.test.ts": `${compares}\nexpect(f()).resolves.toBe(1);`,
    "b.test.ts": 'import { f } from "./solution/work";',
    "labs/sample/marked.json": '{ "skip": [], "todo": [] }',
  };
  const findings = await withFolder(files, async (folder) =>
    vitestFindings(folder, labSources(folder, await loadDefinition(root, folder))),
  );
  expect(findings).toMatchObject([
    { what: expect.stringContaining("headings") },
    { suggestion: expect.stringContaining("a.hidden.test.ts:3: nothing waits") },
  ]);
});

it("warns about imports from solution/ that may not get what their author expects", async () => {
  const files = {
    "starter/index.ts": 'export * from "./work";',
    "starter/work.ts": "export const f = () => 0, max = 1;",
    "solution/work.ts": "export const f = () => 1, max = 1;",
    "helper.ts": 'export { f as g } from "./solution/work";',
    "a.test.ts": 'import { T } from "./work"; import { f } from "./solution/work"; f() as T;',
    "b.test.ts": `import * as own from "./work"; import * as solved from "./solution/work";
      const { f } = process.env.SOLVED ? solved : own;`,
    "b.hidden.test.ts": 'import { f } from "./work"; import { g } from "./helper"; f(g);',
    "c.hidden.test.ts":
      'import { f } from "./index"; import { max } from "./solution/work"; f(max);',
    "d.hidden.test.ts":
      'import { max } from "./work"; import { f } from "./solution/work"; f(max);',
    "labs/sample/marked.json": '{ "skip": [], "todo": [] }',
  };
  const findings = await withFolder(files, async (folder) =>
    vitestFindings(folder, labSources(folder, await loadDefinition(root, folder))),
  );
  expect(JSON.stringify(findings).match(/[\w.]+:1: this import gets the \w+/g)).toEqual([
    "helper.ts:1: this import gets the reference",
    "c.hidden.test.ts:1: this import gets the student",
    "d.hidden.test.ts:1: this import gets the reference",
  ]);
});
