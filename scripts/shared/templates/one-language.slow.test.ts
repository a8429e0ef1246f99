import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { checkContent } from "@/lib/content/assemble/check-content";
import { formatIssue } from "@/lib/content/issues/issue";
import { diskFiles } from "@/lib/content/files/files";
import { readLabKit } from "@/lib/content/read/lab-kit";
import type { LabManifest } from "@/lib/contract/lab";
import { toId } from "@/lib/contract/title-ids";
import { loadQuickJs } from "@/lib/grader/engine/quickjs";
import { commentTexts } from "@/lib/grader/publish/comments";
import { engineCode } from "@/lib/grader/publish/engine-code";
import { gradeHere, publishLab } from "@/lib/grader/publish/publish-lab";
import { findingLines } from "../checks/finding";
import { applyMutant } from "@/lib/grader/mutant";
import { readLab } from "@/lib/lab-folder/sources";
import { stageFindings } from "../../commands/check/stages";
import { textFindings } from "../../commands/check/texts";
import { scaffoldLab, scaffoldLesson, scaffoldMission } from "../../commands/new/begin";
import { scaffoldExample } from "./course";
import { isSampleStarter } from "./lab-files";
import { writeSuiteLab } from "@/tests/helpers/write-suite-lab";

const checkout = path.join(import.meta.dirname, "..", "..", "..");
let root: string;
const read = (file: string) => readFileSync(path.join(root, file), "utf8");

beforeEach(() => {
  // Inside the checkout, because labs import the harness by its path.
  mkdirSync(path.join(checkout, "build"), { recursive: true });
  root = mkdtempSync(path.join(checkout, "build", "one-language-test-"));
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

function beginExample(locale: "en" | "zh"): void {
  scaffoldExample(checkout, root, locale);
  // These two rely on the course's workspace, which this test does not make.
  rmSync(path.join(root, "tsconfig.json"));
  writeFileSync(path.join(root, "content/glossary.yaml"), "terms: []\n");
}

it.each([
  ["en", /\p{Script=Han}/u],
  ["zh", /Deposits add up|Adds a deposit|Ignores the id|Each key once|to be written/],
] as const)("writes a course, lesson, lab and mission in %s only", async (locale, other) => {
  beginExample(locale);
  scaffoldLesson(root, "keys", { module: "storage", today: "2026-01-02", example: true });
  scaffoldLab(root, "keys", "keys", true);
  scaffoldLesson(root, "small", { module: "storage", today: "2026-01-02" });
  scaffoldLab(root, "small");
  await scaffoldMission(root, "outage", { lesson: "keys", isTryIt: false });

  const files = diskFiles(root);
  for (const file of [...(await files.list("content")), ...(await files.list("labs"))]) {
    expect(read(file), file).not.toMatch(other);
    expect(read(file), file).not.toMatch(/\b(en|zh): |translated:/);
  }
  // Students read the starter and the tests. The author reads lab.ts.
  for (const file of await files.list("labs")) {
    if (/(starter\/.*|tests|lab)\.ts$/.test(file)) {
      for (const comment of commentTexts(read(file)))
        expect(/\p{Script=Han}/u.test(comment), comment).toBe(locale === "zh");
    }
  }
  expect(existsSync(path.join(root, "labs/keys/comments.zh.yaml"))).toBe(false);
  expect(isSampleStarter(read("labs/keys/starter/keys.ts"))).toBe(true);
  expect(isSampleStarter(read("labs/small/starter/small.ts"))).toBe(true);
  const [, title = ""] = /^it\("(.*?)"/m.exec(read("labs/keys/2-durable.test.ts")) ?? [];
  expect(read("labs/keys/mutants.yaml")).toContain(`killed-by: durable.${toId(title, 60)}\n`);
  const { issues } = await checkContent(files);
  expect(issues.filter(({ code }) => code !== "text-unwritten").map(formatIssue)).toEqual([]);
});

it("builds, checks and grades a lab whose texts are plain strings", async () => {
  beginExample("zh");
  writeSuiteLab(root, "zh");
  const lab = await readLab(root, "bank-account");
  const engineFor = await loadQuickJs(await engineCode(checkout));
  const buildDir = path.join(root, "build");
  await publishLab({ root: checkout, folder: lab.folder, buildDir, engineFor });
  const manifest = JSON.parse(read("build/labs/bank-account/manifest.json")) as LabManifest;
  expect(manifest.title).toEqual({ en: "实现银行账户", zh: "实现银行账户" });
  expect(manifest.tests[0]?.title).toEqual({ en: "存款会累加", zh: "存款会累加" });

  const engine = await engineFor(read("build/labs/bank-account/full.js"));
  const { tests } = await gradeHere(
    engine,
    manifest,
    applyMutant(lab.solution, lab.mutants[0]!),
    1,
  );
  expect(tests.find(({ status }) => status === "failed")?.failure?.message).toEqual({
    en: "银行依次回复的余额",
    zh: "银行依次回复的余额",
  });

  const complaints = (...languages: ["zh"] | ["en", "zh"]) =>
    findingLines(textFindings(lab, manifest, [], languages));
  expect(complaints("zh")).toEqual([]);
  expect(stageFindings(manifest).filter((one) => one.problem)).toEqual([]);
  expect((await gradeHere(engine, manifest, lab.solution, 1)).verdict).toBe("passed");
  expect(complaints("en", "zh")).toEqual([
    expect.stringMatching(/^! titles exist in both languages .*lab title/),
    "! instructions exist in both languages (optional): write instructions/en.mdx",
    "! hints exist in both languages (optional): write hints/en.mdx",
  ]);

  // A student's English terminal gets the Chinese instructions until they are translated.
  const course = diskFiles(root);
  const withTypes = {
    ...course,
    read: async (file: string) => (file.endsWith(".d.ts") ? "" : course.read(file)),
  };
  expect((await readLabKit(withTypes, manifest, "en")).instructions).toContain("## 阶段 1 ·");
});
