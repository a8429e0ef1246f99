import { expect, test, vi } from "vitest";
import { missionFiles } from "@/scripts/commands/new/mission-files";
import { memoryFiles } from "../files/files";
import { chineseAdvice } from "../issues/advice-zh";
import { errorAt, formatIssues, issueCodes } from "../issues/issue";
import type { Case } from "../testing/issue-cases/case";
import { courseCases } from "../testing/issue-cases/course";
import { fileCases } from "../testing/issue-cases/files";
import { textCases } from "../testing/issue-cases/texts";
import { stampedProject } from "../testing/stamped";
import { checkContent } from "../assemble/check-content";

// The cases are checked as the built-in course is. strictness.test.ts has the rules for other courses.
vi.mock("./strictness", async (original) => ({
  ...(await original<object>()),
  findStrictFiles: async () => () => true,
}));

const cases = [...fileCases, ...textCases, ...courseCases];

/** Only problems that leave a lesson usable are warnings. */
const warnings = [
  "component-failed",
  "diagram-invalid",
  "formula-invalid",
  "markup-unsupported",
  "quiz-guessable",
  "text-unwritten",
  "track-finished-early",
  "translation-missing",
  "translation-stale",
  "translation-unstamped",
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
      .concat(
        ["exam-questions", "generators", "languages", "missions"].map(
          (name) => `build/content/${name}.json`,
        ),
      )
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
  const levels = issues.filter((issue) => issue.code === code).map(({ level }) => level);
  expect(new Set(levels)).toEqual(new Set([warnings.includes(code) ? "warning" : "error"]));
  expect(issues.filter((issue) => issue.code !== code && !also.includes(issue.code))).toEqual([]);
});

test("the issues of a Vitest lab name its README, because it has no lab.ts", async () => {
  const lab = { "labs/drift/drift.test.ts": "", "labs/drift/solution/drift.ts": "" };
  const { issues } = await checkContent(memoryFiles({ ...stampedProject(), ...lab }));
  const places = new Set(issues.map(({ code, file }) => `${code} ${file}`));
  expect([...places].sort()).toEqual([
    "file-missing labs/drift/README.md",
    "lab-unnamed labs/drift/README.md",
  ]);
});

test("the author of a Chinese course gets advice after each run of issues with one code", () => {
  const issues = [
    errorAt("heading-id", "a.mdx", 1, "first"),
    errorAt("heading-id", "a.mdx", 2, "second"),
    errorAt("image-alt", "a.mdx", 3, "third"),
  ];
  const lines = [
    "a.mdx:1 error heading-id first",
    "a.mdx:2 error heading-id second",
    `  ↳ ${chineseAdvice["heading-id"]}`,
    "a.mdx:3 error image-alt third",
    `  ↳ ${chineseAdvice["image-alt"]}`,
  ];
  expect(formatIssues(issues, ["zh"]).split("\n")).toEqual(lines);
  expect(formatIssues(issues, ["en", "zh"]).split("\n")).toEqual([lines[0], lines[1], lines[3]]);
});

test.each([
  ["always", "other-lab", undefined],
  ["after-pass", "loop-lab", undefined],
  ["after-pass", "workqueue", /missions: outage\. .*add these labs: workqueue$/],
  ["never", "loop-lab", /missions: outage\. Use `after-pass` or `always`/],
])("with references: %s, a mission has its bug in %s", async (references, lab, warning) => {
  const project = stampedProject();
  const course = "content/course.yaml";
  const mission = missionFiles("outage", "loop");
  mission["mission.yaml"] += `bug: ${lab}/slip\n`;
  const { issues } = await checkContent(
    memoryFiles({
      [`labs/${lab}/lab.ts`]: "",
      ...project,
      ...Object.fromEntries(
        Object.entries(mission).map(([name, text]) => [
          `content/basics/loop/missions/outage/${name}`,
          text,
        ]),
      ),
      [`labs/${lab}/mutants.yaml`]: "slip: {}\n",
      [course]: `${project[course]}references: ${references}\n`,
    }),
  );
  const expected = { level: "warning", file: course, line: 10 };
  expect(issues.filter(({ code }) => code === "mission-source")).toMatchObject(
    warning ? [{ ...expected, message: expect.stringMatching(warning) }] : [],
  );
});

test("every code has a case", () => {
  // The first has its cases above, and the second in ../generators. The others come from scripts/commands, which has its own tests.
  const elsewhere = [
    "mission-source",
    "generator-failed",
    "exercise-unproven",
    "output-differs",
    "house-rule",
    "override-outdated",
    "override-unrecorded",
    "prediction-unproven",
  ];
  expect([...elsewhere, ...new Set(cases.map(({ code }) => code))].sort()).toEqual(
    Object.keys(issueCodes).sort(),
  );
});
