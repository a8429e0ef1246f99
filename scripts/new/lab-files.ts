import { toWrite } from "@/lib/content/to-write";
import { commentsFile } from "../generate/comments";
import { derivedFiles } from "../generate/lab";

/**
 * A complete small lab: one function and two tests. Its words are still to be written, and its code to be replaced. Its file
 * has the lab's name and its stage a neutral one, so that nothing needs renaming.
 */
export function labFiles(lab: string): Record<string, string> {
  const name = lab.replaceAll("-", "_");
  const file = `${name}.ts`;
  const comment = "Each key once, in the order in which they came.";
  return {
    "lab.ts": `import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: ${JSON.stringify(lab)},
  title: { en: "${toWrite.en} Build the …", zh: "${toWrite.zh}实现……" },
  summary: {
    en: "${toWrite.en} What the student builds, and what it is good for.",
    zh: "${toWrite.zh}学生要实现什么，有什么用。",
  },
  stages: { basics: 15 },
  points: 10,
  files: [{ path: "${file}" }],
  buildsOn: [],
  startsAt: "basics.repeats",
  referenceFuel: 0,
});
`,
    [`starter/${file}`]: `/** ${comment} */
export function unique(keys: readonly string[]): string[] {
  throw new Error("not written yet: unique");
}
`,
    "comments.zh.yaml": commentsFile([{ en: comment, zh: "每个键只留一个，按出现的先后排列。" }]),
    [`solution/${file}`]: `/** ${comment} */
export function unique(keys: readonly string[]): string[] {
  return [...new Set(keys)];
}
`,
    "tests.ts": `import { suite } from "@/lib/grader/harness/api";
import type * as solution from "./solution";

/** Heads a failure. Code reads the same in both languages. */
const call = (code: string) => ({ en: code, zh: code });

export default suite<typeof solution>((lab) => {
  lab.group("basics", { en: "Stage 1: the basics", zh: "阶段 1：基础" }, () => {
    lab.test("basics.repeats", { en: "Repeats are dropped", zh: "去掉重复的键" }, (t) => {
      const { unique } = t.student.${name};
      t.expect(unique(["a", "a"]), call('unique(["a", "a"])')).toEqual(["a"]);
    });
    lab.test("basics.order", { en: "Keys keep their order", zh: "键的顺序不变" }, (t) => {
      const { unique } = t.student.${name};
      t.expect(unique(["b", "a", "b"]), call('unique(["b", "a", "b"])')).toEqual(["b", "a"]);
    });
  });
});
`,
    ...derivedFiles({ id: lab, files: [{ path: file }] }),
    "instructions/en.mdx": `${toWrite.en} What you build, in two sentences.

## Stage 1 · The basics

${toWrite.en} The rules that the tests check.
`,
    "instructions/zh.mdx": `${toWrite.zh}用两句话说清要实现什么。

## 阶段 1 · 基础

${toWrite.zh}测试会检查哪些规则。
`,
    "hints/en.mdx": `## Stage 1: Where to start

${toWrite.en} A question that leads to the idea.

## Stage 1: The idea

${toWrite.en} The idea, in a sentence.

## Stage 1: Nearly the whole answer

${toWrite.en} The few lines of code that matter.
`,
    "hints/zh.mdx": `## 阶段 1：从哪里入手

${toWrite.zh}一个能引出思路的问题。

## 阶段 1：思路

${toWrite.zh}用一句话点明思路。

## 阶段 1：几乎就是答案

${toWrite.zh}最关键的几行代码。
`,
  };
}
