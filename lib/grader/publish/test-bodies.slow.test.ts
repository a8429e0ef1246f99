import { expect, test } from "vitest";
import type { SourceFiles } from "@/lib/contract/report";
import { copyTest, scratchFile } from "@/lib/contract/scratch-test";
import { gradeInV8 } from "../__fixtures__/grading";
import { inFolder, type PublishedLab, publishFiles } from "../__fixtures__/vitest-lab";
import { withScratchTest } from "../compile/scratch";

const solution = { "add.ts": "export const add = (a: number, b: number) => a + b;" };
const code = {
  ...inFolder("solution", solution),
  ...inFolder("starter", { "add.ts": "export const add = (a: number, b: number) => 0;" }),
};

/** Runs the copy of the lab's last test, with a change to its text. */
async function runCopy(lab: PublishedLab, from: string, to: string) {
  const { id } = lab.manifest.tests.at(-1)!;
  const copy = copyTest(JSON.parse(lab.testSources), id, "zh", "")!;
  const files: SourceFiles = { ...solution, [scratchFile]: copy.replace(from, to) };
  const manifest = { ...lab.manifest, ...withScratchTest(lab.manifest, files) };
  const report = await gradeInV8(manifest, lab.bundle, files, { seed: 1, only: [id] });
  return { copy, files, result: report.tests.at(-1)! };
}

test("a copy of a suite's test has the helpers and the loop's variables around it", async () => {
  const lab = await publishFiles({
    ...code,
    "lab.ts": `export default { id: "sample", title: { en: "A", zh: "甲" }, stages: { add: 1 },
      files: [{ path: "add.ts" }], buildsOn: [], startsAt: "add.1", points: 1 };`,
    "tests.ts": `const double = (n) => 2 * n;
      export default { define: (lab) => lab.group("add", "Add", () => {
        for (const { size } of [{ size: 1 }, { size: 2 }])
          lab.test("add." + size, "Adds", (t) => {
            t.expect(t.student.add.add(size, size), { en: "The sum", zh: "和" }).toBe(double(size));
          });
      }) };`,
  });
  const { copy, files, result } = await runCopy(lab, "add(size, size)", "add(size, 40)");
  expect(copy).not.toContain("The sum");
  expect(result.failure).toMatchObject({ expected: "4", actual: "42" });

  const broken = await runCopy(lab, "return", "void");
  expect(broken.result.status).toBe("not-run");
  expect((await runCopy(lab, "export default", "export default 1;")).result.failure).toMatchObject({
    message: { en: expect.stringContaining("must be a function") },
  });
  // The server knows no such file.
  expect((await lab.grade(files)).stop?.code).toBe("compile-error");
});

test("a copy of a Vitest test runs with its hooks, after the unchanged tests before it", async () => {
  const lab = await publishFiles({
    ...code,
    "README.md": "# Add",
    "add.test.ts": `import { add } from "./add";
      let base = 0;
      let runs = 0;
      beforeEach(() => { base = 10; });
      it("first", () => { runs++; expect(add(1, 1)).toBe(2); });
      it.each([5])("adds %i", (n) => { expect(add(base, n)).toBe(14 + runs); });`,
  });
  expect((await runCopy(lab, "", "")).result.status).toBe("passed");
  const { result } = await runCopy(lab, "add(base, n)", "add(base, 2 * n)");
  expect(result.failure).toMatchObject({ expected: "15", actual: "20" });
});
