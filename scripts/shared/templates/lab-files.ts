import { toWrite } from "@/lib/content/check/placeholders";
import { sameCode } from "@/lib/contract/stage-code";
import { commentsFile } from "../derived-files/comments";
import { derivedFiles } from "../derived-files/lab";

const comment = {
  en: "Each key once, in the order in which they came.",
  zh: "每个键只留一个，按出现的先后排列。",
};

const starterWith = (text: string) => `/** ${text} */
export function unique(keys: readonly string[]): string[] {
  throw new Error("not written yet: unique");
}
`;

export const sampleStarter = starterWith(comment.en);

/** As long as a starter is the sample, in either language, `npm run generate -- <lab>` may replace it. */
export const isSampleStarter = (source: string): boolean =>
  Object.values(comment).some((text) => source === starterWith(text));

const sampleSolution = `/** ${comment.en} */
export function unique(keys: readonly string[]): string[] {
  return [...new Set(keys)];
}
`;

export const isSampleSolution = (source: string): boolean => sameCode(source, sampleSolution);

export const sampleStage = "basics";

const moduleOf = (lab: string): string => lab.replaceAll("-", "_");

/** The hidden test's title as source code: in both languages, and in each one alone. */
const hiddenTitles = ['{ en: "Other keys", zh: "其他键" }', '"Other keys"', '"其他键"'] as const;

const hiddenTestWith = (
  lab: string,
  title: string,
): string => `import { hiddenCase } from "@/labs/world/testing/hidden-case";
import { suite } from "@/lib/grader/harness/api";
import type * as solution from "./solution";

export default suite<typeof solution>((lab) => {
  hiddenCase(lab, "${sampleStage}", ${title}, (t, same) => {
    const { unique } = t.student.${moduleOf(lab)};
    same(unique(["z", "y", "z", "x"]), ["z", "y", "x"]);
  });
});
`;

export const isSampleHiddenTest = (lab: string, source: string): boolean =>
  hiddenTitles.some((title) => source === hiddenTestWith(lab, title));

/**
 * A complete small lab: one function, two visible tests and a hidden one. The author replaces its placeholder texts and its code. Its file
 * has the lab's name and its stage a neutral one, so that nothing needs renaming.
 */
export function labFiles(lab: string): Record<string, string> {
  const name = moduleOf(lab);
  const file = `${name}.ts`;
  return {
    "lab.ts": `import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: ${JSON.stringify(lab)},
  title: { en: "${toWrite.en} Build the …", zh: "${toWrite.zh}实现……" },
  summary: {
    en: "${toWrite.en} What the student builds, and what it is good for.",
    zh: "${toWrite.zh}学生要实现什么，有什么用。",
  },
  stages: { basics: 5 }, // minutes
  points: 10,
  files: [{ path: "${file}" }],
  buildsOn: [],
  // \`npm run generate -- ${lab}\` sets these: the first test, and the solution's cost in computation.
  startsAt: "basics.repeats",
  referenceFuel: 0,
});
`,
    [`starter/${file}`]: sampleStarter,
    "comments.zh.yaml": commentsFile([comment]),
    [`solution/${file}`]: sampleSolution,
    "hidden.ts": hiddenTestWith(lab, hiddenTitles[0]),
    "tests.ts": `import { suite, type TestContext } from "@/lib/grader/harness/api";
import type * as solution from "./solution";

export default suite<typeof solution>((lab) => {
  lab.group("basics", { en: "Stage 1: the basics", zh: "阶段 1：基础" }, () => {
    lab.test("basics.repeats", { en: "Repeats are dropped", zh: "去掉重复的键" }, (t) => {
      const { unique } = t.student.${name};
      expectCall(t, unique, ["a", "a"]).toEqual(["a"]);
    });
    lab.test("basics.order", { en: "Keys keep their order", zh: "键的顺序不变" }, (t) => {
      const { unique } = t.student.${name};
      expectCall(t, unique, ["b", "a", "b"]).toEqual(["b", "a"]);
    });
  });
});

/** Calls a function and shows that call above a failure. */
function expectCall<Args extends unknown[], Result>(
  t: TestContext<typeof solution>,
  call: (...args: Args) => Result,
  ...args: Args
) {
  const code = \`\${call.name}(\${args.map((arg) => JSON.stringify(arg)).join(", ")})\`;
  return t.expect(call(...args), { en: code, zh: code });
}
`,
    ...derivedFiles({ id: lab, files: [{ path: file }] }),
    "instructions/en.mdx": `Fill in the blanks in \`${file}\`.

## Stage 1 · The basics

- ${toWrite.en} Each rule that the tests check.
`,
    "instructions/zh.mdx": `补全 \`${file}\` 中留空的部分。

## 阶段 1 · 基础

- ${toWrite.zh}测试会检查的每一条规则。
`,
    "hints/en.mdx": `## Stage 1: The idea

${toWrite.en} What gets a stuck student going again.
`,
    "hints/zh.mdx": `## 阶段 1：思路

${toWrite.zh}学生卡住时，怎样点拨一下。
`,
  };
}
