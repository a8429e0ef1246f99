import { course, en, quiz, type Case } from "./case";

/** Mistakes in which files exist, their encoding, and their YAML. */
export const fileCases: readonly Case[] = [
  {
    code: "file-missing",
    spoil: [quiz, "", ""],
    at: `${course}:6`,
    says: /needs content\/basics\/loop\/quiz\.yaml/,
  },
  {
    code: "translation-missing",
    spoil: ["labs/loop-lab/hints/zh.mdx", "", ""],
    at: "labs/loop-lab/hints/en.mdx:1",
    says: /hints\/zh\.mdx/,
  },
  {
    code: "file-missing",
    spoil: ["labs/loop-lab/instructions/zh.mdx", "写出循环。", " \n"],
    at: "labs/loop-lab/instructions/zh.mdx:1",
    says: /is empty, or has only a title/,
  },
  {
    code: "file-unexpected",
    spoil: ["content/basics/lost/en.mdx", "", "text"],
    at: "content/basics/lost/en.mdx:1",
    says: /does not belong to any lesson/,
  },
  {
    code: "file-encoding",
    spoil: [quiz, "", Buffer.from("questions:\n  - id: caf\xe9\n", "latin1")],
    at: `${quiz}:2`,
    says: /save it as UTF-8/,
  },
  {
    code: "file-encoding",
    // 队列 as GBK has it.
    spoil: ["labs/loop-lab/instructions/zh.mdx", "", Buffer.from("\n\xb6\xd3\xc1\xd0", "latin1")],
    at: "labs/loop-lab/instructions/zh.mdx:2",
    says: /GBK/,
  },
  {
    code: "file-encoding",
    spoil: ["labs/loop-lab/starter/a.ts", "", Buffer.from("// \xb6\xd3\xc1\xd0", "latin1")],
    at: "labs/loop-lab/starter/a.ts:1",
    says: /save it as UTF-8/,
  },
  {
    code: "file-encoding",
    spoil: ["labs/loop-lab/starter/a.ts", "", Buffer.from("\ufefflet a;", "utf16le")],
    at: "labs/loop-lab/starter/a.ts:1",
    says: /UTF-16/,
  },
  {
    code: "file-encoding",
    spoil: ["labs/loop-lab/starter/a.ts", "", Buffer.from("let a;", "utf16le")],
    at: "labs/loop-lab/starter/a.ts:1",
    says: /UTF-16/,
  },
  {
    code: "yaml-syntax",
    spoil: [course, "title: { en: Basics", "title: { en: [Basics"],
    at: `${course}:3`,
    says: /bracket or a comma is missing/,
    also: ["file-unexpected"],
  },
  ...(
    [
      ["title: The: loop", /colon and a space .* double quotes/],
      ["title：The loop", /half-width colon/],
      ["title:The loop", /add a space after the colon/],
      ["title: *The* loop", /double quotes around the whole/],
      ["title: *loop", /begins with \* or &/],
      ["title: &loop The", /begins with \* or &/],
      ["title: The loop #2", /ignored as a comment/],
      ['title: "The loop', /closing quote is missing/],
      ["title: `loop` it", /double quotes/],
    ] as const
  ).map(([to, says]): Case => ({
    code: "yaml-syntax",
    spoil: [en, "title: The loop", to],
    at: `${en}:2`,
    says,
    also: ["translation-stale"],
  })),
  {
    code: "field-invalid",
    spoil: [en, "minutes: 5", "minutes: soon"],
    at: `${en}:4`,
    says: /minutes/,
    also: ["translation-order"],
  },
  {
    code: "field-invalid",
    spoil: [quiz, "        correct: true", "        corect: true"],
    at: `${quiz}:7`,
    says: /corect/,
  },
  {
    code: "field-invalid",
    spoil: [en, "summary: What it does.\n", ""],
    at: `${en}:2`,
    says: /summary/,
    also: ["translation-stale"],
  },
  {
    code: "field-invalid",
    spoil: [quiz, "prompt: { en: What?, zh: 什么？ }", "prompt: [42]"],
    at: `${quiz}:3`,
    says: /must be text: put the value in double quotes/,
  },
];
