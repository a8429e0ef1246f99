/** What a browser gets of a lab has no hidden case, and no source of another lab's solution. */
import path from "node:path";
import { describe, expect, it } from "vitest";
import type { SourceFiles } from "../../contract/report";
import { inFolder, publishFiles, type PublishedLab } from "../__fixtures__/vitest-lab";

const harness = path.resolve(import.meta.dirname, "../harness/api.ts");
const solution = "export const twice = (n: number) => 2 * n;";
const onlyExamples = "export const twice = (n: number) => (n < 1000 ? 2 * n : 0);";
const examples = "[[1, 2]]";
const grading = "[[987001, 1974002]]";

const served = (lab: PublishedLab) => lab.bundle + lab.testSources + JSON.stringify(lab.manifest);
const listStatuses = async (lab: PublishedLab, code: string) =>
  (await lab.grade({ "twice.ts": code })).tests.map(({ status }) => status);

const code = {
  "README.md": "# Twice",
  "starter/twice.ts": "export const twice = (n: number) => n;",
  "solution/twice.ts": solution,
};

const writeVitest = (imports: string, cases: string) => `import { twice } from "./twice";
  ${imports}
  it("doubles", () => {
    for (const [n, answer] of ${cases}) expect(twice(n)).toBe(answer);
  });`;

const writeSuite = (id: string, imports: string, cases: string) => `${imports}
  import { suite } from ${JSON.stringify(harness)};
  export default suite((lab) =>
    lab.group("work", "Work", () =>
      lab.test("work.${id}", "Doubles", (t) => {
        for (const [n, answer] of ${cases}) t.expect(t.student.twice.twice(n), "The result").toBe(answer);
      }),
    ),
  );`;

type Test = readonly [imports: string, cases: string];

/** Each form's files, for a visible test, a hidden test and more fields of lab.ts. */
const forms: Record<string, (visible: Test, hidden: Test, fields?: object) => SourceFiles> = {
  Vitest: (visible, hidden, fields = {}) => ({
    ...code,
    "work.test.ts": writeVitest(...visible),
    "work.hidden.test.ts": writeVitest(...hidden),
    "lab.ts": `export default ${JSON.stringify(fields)};`,
  }),
  "tests.ts": (visible, hidden, fields = {}) => ({
    ...code,
    "tests.ts": writeSuite("visible", ...visible),
    "hidden.ts": writeSuite("hidden", ...hidden),
    "lab.ts": `export default ${JSON.stringify({
      id: "sample",
      stages: { work: 5 },
      files: [{ path: "twice.ts" }],
      buildsOn: [],
      ...fields,
    })};`,
  }),
};

describe.each(Object.entries(forms))("a lab with %s", (_, form) => {
  const imported = (file: string, member: string): Test => [
    `import cases from "./${file}";`,
    `cases.${member}`,
  ];
  const both = `{ "examples": ${examples}, "grading": ${grading} }`;

  const importedFromAll = (files: string[], member: string): Test => [
    files.map((file, index) => `import cases${index} from "./${file}";`).join("\n"),
    `[${files.map((_, index) => `...cases${index}.${member}`).join(", ")}]`,
  ];

  it("keeps the files that only a hidden test imports, also in starter/", async () => {
    const hidden = importedFromAll(["cases.ts", "starter/samples.ts"], "grading");
    const lab = await publishFiles({
      ...form(["", examples], hidden),
      "cases.ts": 'export { default } from "./more-cases";',
      "more-cases.ts": `export default ${both};`,
      "starter/samples.ts": 'export { default } from "./more-samples";',
      "starter/more-samples.ts": `export default ${both};`,
    });

    expect(served(lab)).not.toContain("987001");
    expect(lab.manifest.files.map((each) => each.path)).toEqual(["twice.ts"]);
    expect(await listStatuses(lab, onlyExamples)).toEqual(["passed", "failed"]);
  });

  it.each([
    ["cases.ts", `export default ${both};`],
    ["cases.json", both],
    ["starter/cases.ts", `export default ${both};`],
  ])("is refused if both kinds of test import %s", async (file, text) => {
    const files = { ...form(imported(file, "examples"), imported(file, "grading")), [file]: text };

    await expect(publishFiles(files)).rejects.toThrow(`${file}: a hidden test imports this file`);
  });

  it("is refused if they share a file through helpers of their own", async () => {
    const files = {
      ...form(imported("one.ts", "examples"), imported("other.ts", "grading")),
      "one.ts": 'export { default } from "./cases";',
      "other.ts": 'export { default } from "./cases";',
      "cases.ts": `export default ${both};`,
    };

    await expect(publishFiles(files)).rejects.toThrow("cases.ts: a hidden test imports this file");
  });

  it.each([
    [["public/cases.ts"], {}],
    [["cases.ts", "shared/cases.ts"], { public: ["cases.ts", "shared/"] }],
  ])("may share %j, which are public with %j", async (files, fields) => {
    const lab = await publishFiles({
      ...form(importedFromAll(files, "examples"), importedFromAll(files, "grading"), fields),
      ...Object.fromEntries(files.map((file) => [file, `export default ${both};`])),
    });

    expect(await listStatuses(lab, onlyExamples)).toEqual(["passed", "failed"]);
  });

  it("is refused if another lab's visible test imports its hidden cases", async () => {
    const other = forms["tests.ts"]!(imported("../sample/cases.ts", "examples"), ["", examples], {
      id: "other",
    });
    const files = {
      ...form(["", examples], imported("cases.ts", "grading")),
      "cases.ts": `export default ${both};`,
      ...inFolder("../other", other),
    };

    await expect(publishFiles(files, ["other"])).rejects.toThrow(
      /labs\/sample\/cases.ts: a hidden test imports this file.*the lab other needs it/,
    );
  });

  const earlier = inFolder("../earlier", {
    "work.test.ts": "",
    "starter/add.ts": "export const add = () => 0;",
    "solution/add.ts": `/** MARKED in a comment. */
      export interface Sum { readonly value: number }
      interface Term { readonly value: number }
      export { Term };
      export class Overflow extends Error {}
      /*! MARKED for a license. */
      function MARKED_helper(a: number, b: number): number {
        const MARKED_local = a + b;
        return MARKED_local;
      }
      export const add = (a: number, b: number): number => MARKED_helper(a, b);`,
  });
  const from = "earlier/solution";

  it("has only declarations and minified code of a borrowed file, which student code can use", async () => {
    const files = [{ path: "twice.ts" }, { path: "add.ts", readonly: true, from }];
    const tests = form(["", examples], ["", grading], { files, buildsOn: ["earlier"] });
    const lab = await publishFiles({ ...tests, ...earlier });
    const using = `import { add, Overflow, Sum, Term } from "./add";
      export const twice = (n: Sum["value"] & Term["value"]) => Overflow.name === "Overflow" && add(n, n);`;

    expect(served(lab)).not.toContain("MARKED");
    expect(lab.manifest.borrowed?.["add.ts"]).toEqual({
      owner: "earlier",
      declarations: expect.stringContaining("const add: (a: number, b: number) => number;"),
    });
    expect(await listStatuses(lab, using)).toEqual(["passed", "passed"]);
    expect((await lab.run({ "twice.ts": using })).tests[0]?.status).toBe("passed");
  });

  it("is refused if students would edit a borrowed file", async () => {
    const fields = { files: [{ path: "add.ts", from }], buildsOn: ["earlier"] };
    const files = { ...form(["", examples], ["", grading], fields), ...earlier };

    await expect(publishFiles(files)).rejects.toThrow("students would get the solution of earlier");
  });
});

it("minifies an earlier solution that a visible test imports", async () => {
  const visible: Test = ['import { add } from "../earlier/solution/add";', "[[1, add(1, 1)]]"];
  const lab = await publishFiles({
    ...forms["tests.ts"]!(visible, ["", grading], { buildsOn: ["earlier"] }),
    "../earlier/solution/add.ts": "export const add = (MARKED: number, b: number) => MARKED + b;",
  });

  expect(served(lab)).not.toContain("MARKED");
  expect(await listStatuses(lab, solution)).toEqual(["passed", "passed"]);
});

describe("a given file of a Vitest lab, which the student's code imports", () => {
  const given = {
    "starter/limits.ts": `export type Pair = number[];\nexport const pairs = ${grading};`,
    "starter/twice.ts": 'import "./limits";\nexport const twice = (n: number) => n;',
  };
  const publish = (hidden: Test, fields?: object) =>
    publishFiles({ ...forms["Vitest"]!(["", examples], hidden, fields), ...given });
  const withValue: Test = ['import { pairs } from "./limits";', "pairs"];

  it("is refused if a hidden test imports it too", async () => {
    await expect(publish(withValue)).rejects.toThrow("because starter/twice.ts needs it");
  });

  it.each<[string, Test, object?]>([
    ["it is public", withValue, { public: ["starter/limits.ts"] }],
    ["a hidden test takes only a type", ['import { Pair } from "./limits";', "[[3, 6]] as Pair[]"]],
  ])("stays given if %s", async (_, hidden, fields) => {
    const { manifest } = await publish(hidden, fields);

    expect(manifest.files.map((each) => each.path)).toEqual(["twice.ts", "limits.ts"]);
  });
});
