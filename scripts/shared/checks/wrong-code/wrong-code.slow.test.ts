import { beforeAll, describe, expect, it } from "vitest";
import type { SourceFiles } from "@/lib/contract/report";
import { publishFiles, withFolder, type PublishedLab } from "@/lib/grader/__fixtures__/vitest-lab";
import { labSources } from "@/lib/lab-folder/sources";
import { findWeakTests } from ".";
import { findPassingMutants, type ListPassed } from "./wrong-solutions";

const solution = `export const twice = (n) => 2 * n;
  export const load = async (n) => n;
  export function each(items, visit) { for (const item of items) visit(item); }
  export function parse(text) { throw new Error(text); }`;
const starter = `export function twice() { throw new Error("not written yet"); }
  export { twice as load, twice as each, twice as parse };`;
const wrong = `export const twice = () => 0;
  export const load = () => Promise.reject(new Error("no"));
  export function each() {}
  export function parse() {}`;

const code = { "starter/work.ts": starter, "solution/work.ts": solution };
const imports = `import { twice, load, each, parse } from "./work"; import { simulate } from "@reconcile/vitest";`;

/** The first test is in line 2. */
const vitestFile = (...bodies: string[]): string =>
  [imports, ...bodies.map((body, index) => `it("${index}", ${body});`)].join("\n");

/** The first test is in line 2. */
function suiteFiles(bodies: readonly string[], moreGroups = ""): SourceFiles {
  const tests = bodies.map((body, index) => `lab.test("a.${index}", "", ${body});`);
  return {
    "lab.ts": `export default { id: "sample", files: [{ path: "work.ts" }], stages: { a: 1 }, buildsOn: [] };`,
    "tests.ts": [
      'export default { define(lab) { lab.group("a", "", () => {',
      ...tests,
      `}); ${moreGroups} } };`,
    ].join("\n"),
  };
}

describe.each<[string, string[], (bodies: string[]) => SourceFiles]>([
  [
    "a Vitest file",
    [
      "() => twice(2) === 4",
      "async () => twice(2) === 4",
      "() => simulate(() => twice(2) === 4)",
      "() => simulate((t) => t.seeds(2, () => twice(2) === 4))",
      "() => { expect(1).toBe(1); load(1).then((n) => expect(n).toBe(1)); }",
      "() => { expect(load(1)).resolves.toBe(1); }",
      "() => { simulate(async () => { await null; expect(load(1)).resolves.toBe(1); }); }",
      `() => simulate(async (t) => { const sim = t.sim(); sim.invariant("a", () => twice(2) === 4);
        sim.at(1, () => {}); await sim.run(); })`,
    ],
    (bodies) => ({
      "a.hidden.test.ts": vitestFile(...bodies),
      "a.test.ts": vitestFile(bodies[0]!),
    }),
  ],
  [
    "a tests.ts",
    [
      "(t) => t.student.work.twice(2) === 4",
      "(t) => { t.seeds(2, async () => t.student.work.twice(2) === 4); }",
      "(t) => t.schedules({ count: 1, processes: [], until: 1 }, () => t.student.work.twice(2) === 4)",
      "(t) => t.failEachCall(() => t.student.work.twice(2) === 4)",
      '(t) => { if (t.student.work.twice(2) !== 4) t.fail("wrong"); }',
    ],
    suiteFiles,
  ],
])("in %s", (_form, bodies, toFiles) => {
  let lab: PublishedLab;
  beforeAll(async () => void (lab = await publishFiles({ ...code, ...toFiles(bodies) })));

  it("passes the solution, and fails wrong code in each of these natural tests", async () => {
    expect((await lab.grade({ "work.ts": solution })).verdict).toBe("passed");

    const { tests } = await lab.grade({ "work.ts": wrong });
    expect(tests.filter(({ status }) => status !== "failed")).toEqual([]);
  });
});

it("refuses a search without rounds", async () => {
  const files = suiteFiles(["(t) => t.schedules({ processes: [], until: 1 }, () => {})"]);
  await expect(publishFiles({ ...code, ...files })).rejects.toThrow("must be 1 or more");
});

const own = 'import { twice } from "./work";';
const compare = 'it("a", () => expect(twice(2)).toBe(other(2)));';

it.each<SourceFiles>([
  { "a.test.ts": `import { twice as other } from "./solution/work"; ${own} ${compare}` },
  {
    "a.test.ts": `import { other } from "./helper"; ${own} ${compare}`,
    "helper.ts": 'export { twice as other } from "./solution/work";',
  },
  {
    "a.test.ts": vitestFile("() => twice(2) === 4"),
    "a.hidden.test.ts": `import { twice as other } from "./alternative/work"; ${own} ${compare}`,
  },
])("refuses a test that would compare the student's file with itself (%#)", async (tests) => {
  await expect(publishFiles({ ...code, ...tests })).rejects.toThrow(
    /\.ts:1: .*compare that file with itself/,
  );
});

async function findProblems(tests: SourceFiles): Promise<string[]> {
  const files = { ...code, ...tests };
  const { manifest, fullBundle: bundle, notes, grade } = await publishFiles(files);
  const listPassed: ListPassed = async (submitted) => {
    const passed = (await grade(submitted)).tests.filter(({ status }) => status === "passed");
    return new Set(passed.map(({ id }) => id));
  };

  return withFolder(files, async (folder) => {
    const lab = labSources(folder, manifest);
    const audited = { manifest, bundle, ...notes, solution: lab.solution };
    return [
      ...(await findWeakTests(lab, audited, listPassed)),
      ...(await findPassingMutants(lab, manifest, [], listPassed)),
    ];
  });
}

const sound = "() => expect(twice(2)).toBe(4)";
const matching = (...patterns: string[]) => patterns.map((each) => expect.stringMatching(each));

it("passes a correct solution that does not take the branch with a test's assertion", async () => {
  const optional = "() => { if (twice.length > 0) expect(twice(0)).toBe(0); }";
  const lab = await publishFiles({ ...code, "a.test.ts": vitestFile(sound, optional) });
  const files = { "work.ts": solution.replace("(n) => 2 * n", "(...all) => 2 * all[0]") };
  expect((await lab.grade(files)).verdict).toBe("passed");
});

it("names a test whose assertion is skipped by wrong code that passes the stage", async () => {
  const file = vitestFile(
    sound,
    "() => { each([1], (item) => expect(item).toBe(1)); }",
    '() => { try { parse("x"); } catch (error) { expect(error.message).toBe("x"); } }',
    "() => { if (twice(1)) expect(twice(0)).toBe(0); }",
  );
  expect(await findProblems({ "a.test.ts": file })).toEqual(
    matching("^a.test.ts:3: .* solution/work.ts:3", "^a.test.ts:4: .* solution/work.ts:4"),
  );

  const files = suiteFiles([
    "(t) => t.student.work.twice(2) === 4",
    "(t) => t.student.work.each([1], (item) => t.expect(item).toBe(1))",
  ]);
  expect(await findProblems(files)).toEqual(matching("tests.ts:3: .* solution/work.ts:3"));
});

it("names the lines of a Vitest file that check nothing", async () => {
  const file = vitestFile(
    "() => { expect(twice(2) === 4); }",
    "() => { expect(1).toBe(1); setTimeout(() => expect(twice(2)).toBe(4), 9000); }",
    "() => expect(load(1)).toBeTruthy()",
    "() => expect(async () => parse(await 1)).toBeTypeOf('function')",
    "() => { setTimeout(() => assert.fail(), 100); expect(load(1)).toBeInstanceOf(Promise); }",
  );
  expect(await findProblems({ "a.test.ts": file })).toEqual(
    matching("^a.test.ts:2: .*no matcher", "^a.test.ts:3: .*after", "^a.test.ts:4: Every promise"),
  );
});

it("names the lines of a tests.ts that check nothing", async () => {
  const files = suiteFiles([
    '(t) => { t.expect(t.student.work.twice(2) === 4, "It doubles"); }',
    "(t) => { t.student.work.load(1).then((n) => t.expect(n).toBe(1)); }",
    "(t) => [1].forEach(async (n) => t.expect(await t.student.work.load(n)).toBe(n))",
    "(t) => { const check = async () => t.expect(await t.student.work.load(1)).toBe(1); check(); }",
    "(t) => { const list = [t.student.work.twice(1)]; t.expect(list).toEqual(list.sort()); }",
    "(t) => t.expect(t.student.work.load(1)).not.toBe(0)",
  ]);
  expect(await findProblems(files)).toEqual(
    matching(
      ":2: .*no matcher",
      ":3: .*drops",
      ":4: .*drops",
      ":5: .*drops",
      ":6: .*with itself",
      ":7: Every promise",
    ),
  );
});

it("names a stage whose tests accept any result", async () => {
  const problems = await findProblems({
    "1-defined.test.ts": vitestFile("() => expect(twice(2)).toBeDefined()"),
    "2-truthy.test.ts": vitestFile("async () => expect(await load(1)).toBeTruthy()"),
    "3-exact.test.ts": vitestFile("() => expect(twice(2)).toBeDefined()", sound),
  });
  expect(problems).toEqual(matching('return `{}` .* "defined"', 'return `{}` .* "truthy"'));
});

it("names the tests, stages and mutants that wrong code passes", async () => {
  const problems = await findProblems({
    "1-tests.test.ts": vitestFile(
      sound,
      "() => each([], (item) => expect(item).toBe(1))",
      "() => expect(2 * 2).toBe(4)",
      "() => { twice(2); }",
      "() => expect(twice).toBeTypeOf('function')",
    ),
    "2-smoke.test.ts": vitestFile("() => { twice(2); }"),
    "3-solved.test.ts": vitestFile("() => expect(() => parse('x')).toThrow()"),
    "4-given.test.ts": vitestFile("() => expect(() => parse('x')).toThrow()"),
    "lab.ts": 'export default { givenStages: ["given"] };',
    "mutants.yaml": `squares:
      killed-by: tests.0
      mistake: It squares.
      changes: [{ file: work.ts, from: 2 * n, to: n * n }]`,
  });
  expect(problems).toEqual(
    matching(
      "^1-tests.test.ts:3: No assertion",
      "^1-tests.test.ts:4: .*files are empty",
      'functions are all empty .* "smoke"',
      'starter passes .* "solved"',
      "mutant squares passes",
    ),
  );
});

it("names a stage without tests", async () => {
  const files = suiteFiles(
    ["(t) => t.student.work.twice(2) === 4"],
    'lab.group("b", "", () => {});',
  );
  expect(await findProblems(files)).toEqual(matching('"b" has no test'));
});
