import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import path from "node:path";
import * as prettier from "prettier";
import { afterEach, beforeEach, expect, it } from "vitest";
import { readLab } from "@/lib/lab-folder/sources";
import { applyMutant } from "@/lib/grader/mutant";
import { stageFindings } from "../check/stages";
import { textFindings } from "../check/texts";
import { typeErrors } from "../check/types";
import { loadQuickJs } from "@/lib/grader/engine/quickjs";
import type { LabManifest } from "@/lib/contract/lab";
import { engineCode } from "@/lib/grader/publish/engine-code";
import { gradeHere, publishLab } from "@/lib/grader/publish/publish-lab";
import { diskFiles } from "@/lib/content/files/files";
import { checkContent } from "@/lib/content/assemble/check-content";
import { apiTypes } from "@/scripts/build-tools/api-types";
import { scaffoldLab, scaffoldLesson } from "./begin";
import { CourseError, CourseText } from "../../shared/course/course-entry";

const checkout = path.join(import.meta.dirname, "..", "..", "..");
const courseYaml = `# The course.
modules:
  - id: state
    title: { en: State, zh: 状态 }
    summary: { en: Where it is kept., zh: 存在哪里。 }
    lessons:
      - id: old   # stays as it is
        planned: { en: "Old: a story", zh: 老故事 }

      - id: etcd
        planned: { en: etcd, zh: etcd }
  # The last one.
  - id: node
    title: { en: Node, zh: 节点 }
    summary: { en: What runs., zh: 谁在运行。 }
    lessons: 
      - id: kubelet
        planned: { en: kubelet, zh: kubelet }
`;
let root: string;
const course = () => readFileSync(path.join(root, "content/course.yaml"), "utf8");
const today = "2026-01-02";

beforeEach(() => {
  // Within the checkout: labs import the harness by its path.
  mkdirSync(path.join(checkout, "build"), { recursive: true });
  root = mkdtempSync(path.join(checkout, "build", "new-test-"));
  mkdirSync(path.join(root, "content"));
  writeFileSync(path.join(root, "content/course.yaml"), courseYaml);
  writeFileSync(
    path.join(root, "content/glossary.yaml"),
    "terms:\n  - id: pod\n    term: { en: Pod, zh: Pod }\n    definition: { en: The smallest thing that runs., zh: 运行的最小单位。 }\n",
  );
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

it("begins a lesson that was planned, and one that was not, with all else of the course as it was typed", async () => {
  expect(scaffoldLesson(root, "etcd", { today, example: true })).toBe(
    path.join("content", "state", "etcd"),
  );
  expect(scaffoldLesson(root, "runc", { module: "node", today })).toBe(
    path.join("content", "node", "runc"),
  );
  expect(course()).toBe(
    courseYaml
      .replace("      - id: etcd\n        planned: { en: etcd, zh: etcd }\n", "      - id: etcd\n")
      .replace(
        "        planned: { en: kubelet, zh: kubelet }\n",
        "        planned: { en: kubelet, zh: kubelet }\n      - id: runc\n",
      ),
  );
  const { issues } = await checkContent(diskFiles(root));
  expect(issues.filter(({ level }) => level === "error")).toEqual([]);
});

it("adds a new module, and writes the files of a lesson that is already listed", async () => {
  const listed = courseYaml.replace("      - id: kubelet\n", "      - id: runc\n$&");
  writeFileSync(path.join(root, "content/course.yaml"), listed);
  expect(scaffoldLesson(root, "runc", { today })).toBe(path.join("content", "node", "runc"));
  expect(scaffoldLesson(root, "locks", { module: "coordination", today })).toBe(
    path.join("content", "coordination", "locks"),
  );
  expect(course()).toContain("# The last one.");
  const { issues } = await checkContent(diskFiles(root));
  expect(issues.map(({ code }) => code)).toEqual(["translation-missing", "translation-missing"]);
});

it("writes a course that needs no edit, with and without lessons", async () => {
  writeFileSync(path.join(root, "content/course.yaml"), "languages: [en]\nmodules: []\n");
  const issues = async () => (await checkContent(diskFiles(root))).issues;
  expect(await issues()).toEqual([]);

  scaffoldLesson(root, "page-tables", { module: "week-1", today });
  scaffoldLesson(root, "swapping", { module: "week-2", today });
  scaffoldLab(root, "page-tables");
  expect(await issues()).toEqual([]);
  expect(await diskFiles(root).list("labs")).toHaveLength(4);
  expect(await diskFiles(root).read("content/week-1/page-tables/en.mdx")).toBe("# Page tables\n");
});

it("writes no sample that would pass for a translation", async () => {
  writeFileSync(path.join(root, "content/course.yaml"), "languages: [en, zh]\nmodules: []\n");
  scaffoldLesson(root, "swapping", { module: "memory", today });
  scaffoldLab(root, "swapping");

  const { issues } = await checkContent(diskFiles(root));
  expect(issues.map(({ file, code }) => `${file} ${code}`)).toEqual([
    "content/memory/swapping/en.mdx translation-missing",
    "labs/swapping/README.md translation-missing",
  ]);
});

it("gives a lesson that has a built-in one's id none of its labs", () => {
  writeFileSync(path.join(root, "content/course.yaml"), "languages: [zh]\nmodules: []\n");
  const folder = scaffoldLesson(root, "scheduler", { module: "scheduler", today });
  scaffoldLab(root, "round-robin", "scheduler");
  expect(readdirSync(path.join(root, folder))).toEqual(["zh.md"]);
  expect(course()).toContain("labs: [round-robin]");
});

it.each([
  ["builtIn: before\n", "schedular", 'Did you mean "scheduler"?'],
  ["modules:\n  - id: mine\n    lessons: []\n", "mine", 'write "- id: runc" under its lessons'],
])("explains what to do in %j with --module %s", (source, module, message) => {
  expect(() => new CourseText(source).addLesson("runc", module)).toThrow(message);
});

it("begins a lab, type-checked, whose reference passes, whose starter fails and whose mistake is caught", async () => {
  scaffoldLesson(root, "etcd", { today, example: true });
  scaffoldLab(root, "store", "etcd", true);
  scaffoldLab(root, "second", "etcd");
  expect(course()).toContain("      - id: etcd\n        labs: [store, second]\n  # The last one.");
  const lab = await readLab(root, "store");
  const [mutant] = lab.mutants;
  if (mutant === undefined || lab.spoiled.length > 0)
    throw new Error("its mistake does not fit its solution");
  const mistaken = applyMutant(lab.solution, mutant);
  expect([
    ...(
      await typeErrors(
        [
          { name: "starter", files: lab.starter },
          { name: "solution", files: lab.solution },
          { name: "mutant", files: mistaken },
        ],
        apiTypes(),
      )
    ).values(),
  ]).toEqual([[], [], []]);

  const options = await prettier.resolveConfig(path.join(checkout, "package.json"));
  for (const file of readdirSync(lab.folder, { recursive: true, encoding: "utf8" })) {
    if (file.endsWith(".ts")) {
      expect(
        await prettier.check(readFileSync(path.join(lab.folder, file), "utf8"), {
          ...options,
          filepath: file,
        }),
        `${file} is formatted`,
      ).toBe(true);
    }
  }

  const engineFor = await loadQuickJs(await engineCode(checkout));
  await publishLab({ root: checkout, folder: lab.folder, buildDir: root, engineFor });
  const built = (file: string) => readFileSync(path.join(root, "labs", "store", file), "utf8");
  const manifest = JSON.parse(built("manifest.json")) as LabManifest;
  const graded = async (files: Record<string, string>) =>
    gradeHere(await engineFor(built("full.js")), manifest, files, 1);
  const firstFailure = async (files: Record<string, string>) =>
    (await graded(files)).tests.find(({ status }) => status === "failed")?.id;
  const { verdict } = await graded({ ...lab.solution });
  expect(verdict).toBe("passed");
  expect(stageFindings(manifest).filter((one) => one.problem ?? one.suggestion)).toEqual([]);
  // One hint will do for five minutes, and for no longer lab.
  mkdirSync(path.join(lab.folder, "hints"));
  writeFileSync(path.join(lab.folder, "hints/en.mdx"), "## Stage 1: The idea\n");
  const hintProblem = (minutes: number) =>
    textFindings(lab, { ...manifest, minutes }).find(({ what }) => what.endsWith("enough hints"))
      ?.problem;
  expect([5, 6, 11, 90].map(hintProblem)).toEqual([
    undefined,
    expect.stringContaining("at least 2,"),
    expect.stringContaining("at least 3,"),
    expect.stringContaining("at least 3,"),
  ]);
  expect([await firstFailure({ ...lab.starter }), await firstFailure(mistaken)]).toEqual([
    "basics.drops-repeated-keys",
    mutant.killedBy,
  ]);
});

it.each([
  [
    "an id that is none",
    () => scaffoldLesson(root, "Two Words", { module: "node", today }),
    "is not a valid id",
  ],
  [
    "a lesson without a module",
    () => scaffoldLesson(root, "runc", { today }),
    "Modules: state, node",
  ],
  [
    "a module that is not there",
    () => scaffoldLesson(root, "runc", { module: "nodes", today }),
    'There is no module "nodes". Did you mean "node"?',
  ],
  [
    "an empty module id",
    () => scaffoldLesson(root, "runc", { module: "", today }),
    "not a valid id",
  ],
  [
    "a lesson that is there",
    () => {
      scaffoldLesson(root, "etcd", { today });
      scaffoldLesson(root, "etcd", { today });
    },
    "already",
  ],
  ["a lab without its lesson", () => scaffoldLab(root, "store"), 'There is no lesson "store"'],
])("refuses %s, and touches nothing", (_, begin, why) => {
  expect(begin).toThrow(CourseError);
  expect(begin).toThrow(why);
  expect([
    existsSync(path.join(root, "labs")),
    existsSync(path.join(root, "content/node")),
  ]).toEqual([false, false]);
});
