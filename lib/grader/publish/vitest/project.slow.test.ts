import { beforeAll, expect, it } from "vitest";
import {
  inFolder,
  publishFiles,
  runUnderVitest,
  type PublishedLab,
} from "../../__fixtures__/vitest-lab";

const solution = {
  "a.ts": 'import { one } from "@lib/z"; export const two = () => 2 * one;',
  "lib/z.ts": "export const one = 1;",
};
const files = {
  "README.md": "# Numbers\n\n## Stage 1: The `one`\n\n## Stage 2 · Twice as much\n",
  "README.zh.md": "# 数字\n\n## 阶段 2：两倍\n",
  "tsconfig.json": JSON.stringify({
    compilerOptions: {
      paths: { "~/*": ["./src/*"], "@lib/*": ["./src/lib/*"], "#test/*": ["./test/*"] },
    },
  }),
  "test/numbers.ts": "export const expected = 2;",
  "1-first.test.ts": 'import { one } from "@lib/z.js"; it("is 1", () => expect(one).toBe(1));',
  "2-second.test.ts": `import { simulate } from "@reconcile/vitest";
    import { two } from "~/a";
    import { expected } from "#test/numbers";
    it("is 2", () => expect(two()).toBe(expected));
    it("is 2 in a process", () => simulate((t) => {
      expect(t.sim().spawn("p", () => ({ value: two() })).component.value).toBe(2);
    }));`,
  ...inFolder("starter", { "a.ts": "", "lib/z.ts": "" }),
  ...inFolder("solution", solution),
};

let lab: PublishedLab;
beforeAll(async () => void (lab = await publishFiles(files)));

it("takes its stages' titles from the README, and their files from the tests' imports", () => {
  expect(lab.manifest.groups.map(({ title }) => title)).toEqual([
    { en: "Stage 1: The one", zh: "阶段 1：The one" },
    { en: "Stage 2: Twice as much", zh: "阶段 2：两倍" },
  ]);
  expect(lab.manifest.files).toMatchObject([
    { path: "a.ts", stage: "second" },
    { path: "lib/z.ts", stage: "first" },
  ]);
});

it("leads the paths of its tsconfig.json to the student's files", async () => {
  const { tests } = await lab.grade({ ...solution, "lib/z.ts": "export const one = 3;" });
  expect(tests.map(({ failure }) => failure?.actual)).toEqual(["3", "6", "6"]);
});

it("has those paths under Vitest too", async () => {
  const results = await runUnderVitest(files);
  expect(results.map(({ failureMessages }) => failureMessages)).toEqual([[], [], []]);
});
