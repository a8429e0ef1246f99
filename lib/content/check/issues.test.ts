import { expect, test } from "vitest";
import { memoryFiles } from "../files/files";
import { issueCodes, type IssueCode } from "./issue";
import { stampedProject } from "../testing/stamped";
import { checkContent } from "./check-content";

const en = "content/basics/loop/en.mdx";
const zh = "content/basics/loop/zh.mdx";
const course = "content/course.yaml";
const quiz = "content/basics/loop/quiz.yaml";

interface Case {
  readonly code: IssueCode;
  /** File, what is replaced, by what. */
  readonly spoil: readonly [file: string, from: string, to: string | Uint8Array];
  /** Where the complaint must point. */
  readonly at: string;
  readonly says: RegExp;
  /** Further codes that the same fault may raise. */
  readonly also?: readonly IssueCode[];
}

const cases: readonly Case[] = [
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
    says: /is empty/,
  },
  {
    code: "file-unexpected",
    spoil: ["content/basics/lost/en.mdx", "", "text"],
    at: "content/basics/lost/en.mdx:1",
    says: /names no lesson/,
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
    says: /save the file as UTF-8/,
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
      ["title:The loop", /a space stands between/],
      ["title: *The* loop", /double quotes around the whole/],
      ["title: *loop", /begins with \* or &/],
      ["title: &loop The", /begins with \* or &/],
      ["title: The loop #2", /left out as a comment/],
      ['title: "The loop', /must end with the same/],
      ["title: `loop` it", /double quotes/],
    ] as const
  ).map(([to, says]): Case => ({
    code: "yaml-syntax",
    spoil: [en, "title: The loop", to],
    at: `${en}:2`,
    says,
    also: ["translation-order"],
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
  },
  {
    code: "field-invalid",
    spoil: [quiz, "prompt: { en: What?, zh: 什么？ }", "prompt: 42"],
    at: `${quiz}:3`,
    says: /"42" must be text: put it in double quotes/,
  },
  {
    code: "field-invalid",
    spoil: [quiz, "en: What?", "en: What is **this**?"],
    at: `${quiz}:3`,
    says: /one asterisk/,
  },
  {
    code: "id-duplicate",
    spoil: [course, "id: later", "id: loop"],
    at: `${course}:8`,
    says: /second lesson/,
    also: ["file-unexpected"],
  },
  {
    code: "id-duplicate",
    spoil: [en, "{#second}", "{#first}"],
    at: `${en}:16`,
    says: /second heading/,
    also: ["reference-unknown", "translation-order", "translation-stale"],
  },
  {
    code: "id-duplicate",
    spoil: [quiz, "id: that", "id: this"],
    at: `${quiz}:9`,
    says: /second option/,
  },
  {
    code: "reference-unknown",
    spoil: [en, "#second)", "#third)"],
    at: `${en}:14`,
    says: /#third/,
    also: ["translation-stale"],
  },
  {
    code: "reference-unknown",
    spoil: [en, "lesson:later", "lesson:never"],
    at: `${en}:14`,
    says: /"never"/,
    also: ["translation-stale"],
  },
  {
    code: "reference-unknown",
    spoil: [en, "lesson:later", "lesson:loop#third"],
    at: `${en}:14`,
    says: /no heading "third"/,
    also: ["translation-stale"],
  },
  {
    code: "reference-unknown",
    spoil: [en, "lab:loop-lab", "lab:lost"],
    at: `${en}:14`,
    says: /"lost"/,
    also: ["translation-stale"],
  },
  {
    code: "reference-unknown",
    spoil: [en, "lesson:later", "../later"],
    at: `${en}:14`,
    says: /no link/,
    also: ["translation-stale"],
  },
  {
    code: "reference-unknown",
    spoil: [zh, 'id="key"', 'id="door"'],
    at: `${zh}:15`,
    says: /glossary/,
  },
  {
    code: "reference-unknown",
    spoil: [course, "[loop-lab]", "[lost]"],
    at: `${course}:6`,
    says: /labs\/lost/,
    also: ["lab-unnamed"],
  },
  {
    code: "front-matter-missing",
    spoil: [zh, "---\ntitle", "title"],
    at: `${zh}:1`,
    says: /---/,
    also: ["mdx-syntax", "heading-level", "table-caption"],
  },
  ...(
    [
      ["完 {。", /write \\\{/],
      ["路径 {.metadata.name} 里", /"\{\.metadata\.name\}" .*write \\\{/],
      ["不到 <5 ms", /write \\</],
      ["<!-- 完 -->", /\{\/\* … \*\/\}/],
      ["第一行<br>第二行", /write <br\/>/],
      ["见 <https://example.com>", /without < and >/],
      ["<Callout kind=“tip”>\n\n完\n\n</Callout>", /straight quotes/],
      ['<Callout kind="tip">\n\n完', /is not closed/],
    ] as const
  ).map(([to, says]): Case => ({
    code: "mdx-syntax",
    spoil: [zh, "完。", to],
    at: `${zh}:23`,
    says,
  })),
  {
    code: "mdx-expression",
    spoil: [zh, "完。", "地址 /api/{namespace}/pods"],
    at: `${zh}:23`,
    says: /"\{namespace\}" .*write \\\{/,
  },
  {
    code: "mdx-expression",
    spoil: ["labs/loop-lab/hints/zh.mdx", "想一想。", "想 {想}。"],
    at: "labs/loop-lab/hints/zh.mdx:3",
    says: /backticks/,
  },
  {
    code: "mdx-import",
    spoil: [zh, "完。", "export KUBECONFIG=a b"],
    at: `${zh}:23`,
    says: /code block/,
  },
  {
    code: "mdx-import",
    spoil: [zh, "完。", "import a from './a'"],
    at: `${zh}:23`,
    says: /import/,
  },
  { code: "heading-level", spoil: [zh, "完。", "# 完"], at: `${zh}:23`, says: /level 1/ },
  {
    code: "heading-level",
    spoil: ["labs/loop-lab/hints/zh.mdx", "## 提示", "提示"],
    at: "labs/loop-lab/hints/zh.mdx:1",
    says: /begins with a ## heading/,
  },
  {
    code: "heading-id",
    spoil: [zh, " {#second}", ""],
    at: `${zh}:21`,
    says: /has no id|is no id/,
    also: ["translation-missing", "reference-unknown"],
  },
  {
    code: "heading-id",
    spoil: [zh, "{#second}", "{#第二}"],
    at: `${zh}:21`,
    says: /has no id|is no id/,
    also: ["translation-missing", "reference-unknown"],
  },
  { code: "component-unknown", spoil: [zh, "完。", "<Video />"], at: `${zh}:23`, says: /Video/ },
  {
    code: "component-unknown",
    spoil: [zh, "完。", '<img src="a.png" />'],
    at: `${zh}:23`,
    says: /!\[what it shows\]/,
  },
  {
    code: "component-props",
    spoil: [zh, "完。", '<Callout kind="loud">\n\n完\n\n</Callout>'],
    at: `${zh}:23`,
    says: /kind/,
  },
  {
    code: "component-props",
    spoil: [zh, "完。", '<Words x={1} y="2" text="a" />'],
    at: `${zh}:23`,
    says: /name="text"/,
  },
  {
    code: "code-language",
    spoil: [en, "```go", "```cobol"],
    at: `${en}:18`,
    says: /cobol/,
    also: ["translation-stale"],
  },
  {
    code: "code-meta",
    spoil: [en, "{1}", "{one}"],
    at: `${en}:18`,
    says: /one/,
    also: ["translation-stale"],
  },
  {
    code: "table-caption",
    spoil: [zh, "完。", "| a |\n| - |\n| b |"],
    at: `${zh}:23`,
    says: /Table/,
  },
  {
    code: "emphasis-literal",
    spoil: [zh, "完。", "问：**完了？**是。"],
    at: `${zh}:23`,
    says: /other side/,
  },
  {
    code: "emphasis-literal",
    spoil: [zh, "完。", "这是_重点_吗"],
    at: `${zh}:23`,
    says: /"是_重点_"/,
  },
  {
    code: "emphasis-literal",
    spoil: [zh, "完。", "这是*“重点”*的"],
    at: `${zh}:23`,
    says: /"\*“重点”\*"/,
  },
  {
    code: "markup-literal",
    spoil: [zh, "完。", "完[^a]。\n\n[^a]：注"],
    at: `${zh}:23`,
    says: /footnote/,
  },
  {
    code: "markup-literal",
    spoil: [zh, "完。", "见[这里]（lab:loop-lab）"],
    at: `${zh}:23`,
    says: /half-width parentheses/,
  },
  { code: "markup-literal", spoil: [zh, "完。", "##完"], at: `${zh}:23`, says: /heading/ },
  { code: "markup-literal", spoil: [zh, "完。", "1.完"], at: `${zh}:23`, says: /list/ },
  {
    code: "reference-unknown",
    spoil: [zh, "完。", "（www.example.com，完"],
    at: `${zh}:23`,
    says: /no link/,
  },
  ...(
    [
      ["复杂度 $n^2$。", /no formula/],
      [":::tip\n完\n:::", /> \[!TIP\]/],
      ["见[这里][a]", /names no address/],
      ["运行 `kubectl", /no partner/],
      ["| a | b |\n| c | d |", /no table/],
      ["见 https://zh.wikipedia.org/wiki/容器", /does the address end before "容器"/],
      ["> [!INFO]\n> 完", /> \[!NOTE\]/],
      ["> [!NOTE] 完", /alone on its line/],
    ] as const
  ).map(([to, says]): Case => ({
    code: "markup-literal",
    spoil: [zh, "完。", to],
    at: `${zh}:23`,
    says,
  })),
  {
    code: "mdx-expression",
    spoil: [zh, "完。", "概率 $\\frac{a}{b}$。"],
    at: `${zh}:23`,
    says: /formulas/,
    also: ["markup-literal"],
  },
  {
    code: "code-indented",
    spoil: [zh, "完。", "运行：\n\n    kubectl get pods"],
    at: `${zh}:25`,
    says: /```/,
  },
  {
    code: "code-indented",
    spoil: [zh, "完。", "运行：\n\n\tkubectl get pods"],
    at: `${zh}:25`,
    says: /```/,
  },
  {
    code: "code-indented",
    spoil: [zh, "完。", "- 运行：\n\n      # 列出\n      kubectl get pods"],
    at: `${zh}:25`,
    says: /```/,
    also: ["heading-level"],
  },
  {
    code: "image-alt",
    spoil: [zh, "完。", "![](a.png)"],
    at: `${zh}:23`,
    says: /!\[words\]\(a\.png\)/,
    also: ["image-file"],
  },
  {
    code: "image-alt",
    spoil: [zh, "完。", "![Keys in the queue](a.png)"],
    at: `${zh}:23`,
    says: /translate/,
    also: ["image-file"],
  },
  {
    code: "image-file",
    spoil: [zh, "完。", "![图](https://example.org/a.png)"],
    at: `${zh}:23`,
    says: /put the file beside the text/,
  },
  { code: "image-file", spoil: [zh, "完。", "![图](a.png)"], at: `${zh}:23`, says: /there is no/ },
  {
    code: "image-file",
    spoil: [zh, "完。", "![图](quiz.yaml)"],
    at: `${zh}:23`,
    says: /no image that browsers show/,
  },
  {
    code: "file-unexpected",
    spoil: ["content/basics/loop/a.png", "", "picture"],
    at: "content/basics/loop/a.png:1",
    says: /no text shows/,
  },
  {
    code: "lab-unnamed",
    spoil: [course, "        labs: [loop-lab]\n", ""],
    at: "labs/loop-lab/lab.ts:1",
    says: /labs: \[loop-lab\]/,
  },
  {
    code: "track-prerequisite",
    spoil: [
      course,
      "      - id: later\n        planned: { en: Later, zh: 以后 }\n",
      `        assumes: [later]
      - { id: later, planned: { en: Later, zh: 以后 } }
tracks:
  - id: tour
    title: { en: Tour, zh: 速览 }
    audience: { en: Anyone, zh: 所有人 }
    steps: [{ lesson: loop }]
`,
    ],
    at: `${course}:14`,
    says: /assumes lesson "later"/,
  },
  {
    code: "text-unrendered",
    spoil: [zh, "完。", "不可显示"],
    at: `${zh}:1`,
    says: /broken component/,
  },
  {
    code: "quiz-answer",
    spoil: [quiz, "        correct: true\n", ""],
    at: `${quiz}:2`,
    says: /no correct/,
  },
  {
    code: "quiz-guessable",
    spoil: [quiz, "en: This,", "en: This one for a good reason,"],
    at: `${quiz}:2`,
    says: /can be guessed/,
  },
  {
    code: "quiz-answer",
    spoil: [
      quiz,
      "        explanation: { en: No.",
      "        correct: true\n        explanation: { en: No.",
    ],
    at: `${quiz}:2`,
    says: /multiple/,
  },
  {
    code: "translation-order",
    spoil: [zh, "{#second}", "{#third}"],
    at: `${zh}:21`,
    says: /third/,
    also: ["translation-missing", "reference-unknown"],
  },
  {
    code: "translation-missing",
    spoil: [zh, "## 第二 {#second}\n\n完。\n", ""],
    at: `${zh}:1`,
    says: /"second"/,
    also: ["reference-unknown"],
  },
  {
    code: "translation-unstamped",
    spoil: [zh, /translated:\n(?: .*\n)+/.exec(stampedProject()[zh] ?? "")?.[0] ?? "", ""],
    at: `${zh}:1`,
    says: /stamp-translation/,
  },
  {
    code: "translation-stale",
    spoil: [en, "func main() {}", "func run() {}"],
    at: `${zh}:21`,
    says: /"second"/,
  },
  {
    code: "text-unwritten",
    spoil: [quiz, "questions:", "# (to be written)\n\n# (to be written)\nquestions:"],
    at: `${quiz}:1`,
    says: /"\(to be written\)" stands.*: line 1, 3$/,
  },
  {
    code: "text-unwritten",
    spoil: [zh, "## 第二 {#second}\n\n完。\n", "## 第二 {#second}\n\n（待写）完。\n"],
    at: `${zh}:23`,
    says: /"（待写）" stands.*: line 23$/,
  },
];

async function check(spoil?: Case["spoil"]) {
  const files: Record<string, string | Uint8Array> = stampedProject();
  if (spoil) {
    const [file, from, to] = spoil;
    if (from === "" && to === "") delete files[file];
    else files[file] = from === "" ? to : replaced(String(files[file]), from, String(to));
  }
  return checkContent(memoryFiles(files), ({ code }) => {
    if (code.includes("不可显示")) throw new Error("a broken component");
  });
}

function replaced(text: string, from: string, to: string): string {
  if (!text.includes(from)) throw new Error(`the test's project has no "${from}"`);
  return text.replace(from, () => to);
}

test("a good course has no issues and is built whole", async () => {
  const { issues, built } = await check();
  expect(issues).toEqual([]);
  expect([...built.keys()].sort()).toEqual(
    ["en", "zh"]
      .flatMap((l) => [
        `build/content/course.${l}.json`,
        `build/content/glossary.${l}.json`,
        `build/content/labs/loop-lab.${l}.json`,
        `build/content/lessons/loop.${l}.json`,
      ])
      .concat("build/content/languages.json", "build/content/missions.json")
      .sort(),
  );
});

test.each(cases)("$code is reported at $at", async ({ code, spoil, at, says, also = [] }) => {
  const { issues } = await check(spoil);
  const found = issues.find((issue) => issue.code === code && `${issue.file}:${issue.line}` === at);
  expect(issues.map((issue) => `${issue.code} ${issue.file}:${issue.line}`)).toContain(
    `${code} ${at}`,
  );
  expect(found?.message).toMatch(says);
  expect(issues.filter((issue) => issue.code !== code && !also.includes(issue.code))).toEqual([]);
});

test("every code has a case", () => {
  // These come from scripts/commands, which has its own tests.
  const elsewhere = ["output-differs", "override-outdated", "override-unrecorded"];
  expect([...elsewhere, ...new Set(cases.map(({ code }) => code))].sort()).toEqual(
    Object.keys(issueCodes).sort(),
  );
});

test("only problems that leave a lesson usable are warnings", async () => {
  const levels = await Promise.all(
    cases.map(async ({ code, spoil }) =>
      (await check(spoil)).issues
        .filter((issue) => issue.code === code)
        .map((issue) => `${code} ${issue.level}`),
    ),
  );
  const warnings = new Set(levels.flat().filter((level) => level.endsWith("warning")));
  expect([...warnings].sort()).toEqual([
    "quiz-guessable warning",
    "text-unwritten warning",
    "translation-missing warning",
    "translation-stale warning",
  ]);
});
