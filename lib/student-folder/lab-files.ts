/** The files of a lab's folder, in which `reconcile test` runs. None has a reference or a hidden test that the lab's page lacks. */
import type { LabKit } from "@/lib/content/read/lab-kit";
import { showBorrowed } from "@/lib/contract/borrowed-files";
import { listLabOptions, tsconfigOptions } from "@/lib/grader/compile/options";
import { fill } from "@/lib/i18n/fill";
import * as terminal from "@/lib/i18n/messages/terminal";
import { launchConfiguration } from "./launch-configuration";
import { plainMarkdown } from "./markdown";

/** Where a folder keeps its lab's tests, laid out as the grader expects. */
export const testsFolder = ".reconcile/labs";
/**
 * Holds copies of the visible tests. It is outside the student's TypeScript project, which lacks
 * the types that they import.
 */
export const copiesFolder = ".reconcile/visible-tests";
/** The line on which each test starts. */
export const declarationsFile = `${copiesFolder}/.lines.json`;
/** The lines that each range of the tests' bundle comes from. */
export const rangesFile = `${copiesFolder}/.ranges.json`;
/** `reconcile test --hidden` keeps its tests here, laid out like a lab's folder. */
export const hiddenFolder = ".reconcile/hidden";
/** Holds the instructions and the hints as they were written, without the student's notes. */
export const originalsFolder = ".reconcile/originals";
/** The stages that `reconcile test` asks for. Without this file, it asks for the whole lab. */
export const goalsFile = ".reconcile/goals.json";
/** Coding agents read their instructions from a file with this name. */
export const tutorFile = "AGENTS.md";

export interface FolderFile {
  readonly path: string;
  readonly text: string;
  /**
   * Decides what an update does. It keeps a "student" file, replaces a "lab" file if the folder has
   * the lab already, and always replaces a "tools" file. It also keeps given code that was edited.
   * A "both" file is merged with the student's notes.
   */
  readonly owner: "student" | "lab" | "both" | "tools";
}

interface Options {
  /** The path of `reconcile.mjs` for the debugger. */
  readonly program: string;
  /** The URL of the site's root, without a slash at its end. */
  readonly site: string;
}

export function listLabFiles(kit: LabKit, { program, site }: Options): FolderFile[] {
  const { manifest: lab, locale, lesson } = kit;
  const words = terminal[locale];
  const starter = locale === "zh" ? lab.translated.zh : lab.starter;
  const texts = { ...starter, ...showBorrowed(lab.borrowed, locale) };
  const code = lab.files.map(({ path, readonly }): FolderFile => ({
    path,
    text: texts[path] ?? "",
    owner: readonly ? "lab" : "student",
  }));
  const instructions = [
    `# ${lab.title[locale]}`,
    ...(lesson ? [fill(words.seeLesson, { url: `${site}/${locale}/learn/${lesson}` })] : []),
    words.howToWork,
    ...(kit.hints ? [words.seeHints] : []),
    fill(words.seeTests, { folder: copiesFolder }),
    plainMarkdown(kit.instructions, locale, site),
  ];
  const hints: FolderFile[] = kit.hints
    ? [{ path: "HINTS.md", text: plainMarkdown(kit.hints, locale, site), owner: "both" }]
    : [];
  const include = ["**/*.ts", "**/*.mts", "**/*.js", "**/*.mjs", ".reconcile/api.d.ts"];
  const compilerOptions = { ...tsconfigOptions, ...listLabOptions(lab) };
  const tsconfig = JSON.stringify({ compilerOptions, include }, null, 2);
  const launch = launchConfiguration(program, lab, locale);
  return [
    ...code,
    { path: "INSTRUCTIONS.md", text: instructions.join("\n\n"), owner: "both" },
    ...hints,
    { path: ".vscode/launch.json", text: launch, owner: "student" },
    { path: "tsconfig.json", text: tsconfig, owner: "student" },
    { path: ".reconcile/api.d.ts", text: kit.types, owner: "tools" },
    ...listTestFiles(kit),
  ];
}

/** The tests' bundle and manifest, and copies of their source. */
export function listTestFiles({
  manifest: lab,
  bundle,
  testSources: { files, ranges, declarations },
}: Pick<LabKit, "manifest" | "bundle" | "testSources">): FolderFile[] {
  const tests = `${testsFolder}/${lab.id}`;
  const paths = files.map(({ path }) => ({ path }));
  return [
    { path: `${tests}/${lab.bundles.full}`, text: bundle },
    { path: `${tests}/manifest.json`, text: JSON.stringify(lab) },
    ...files.map(({ path, text }) => ({ path: `${copiesFolder}/${path}`, text })),
    { path: declarationsFile, text: JSON.stringify(declarations) },
    { path: rangesFile, text: JSON.stringify({ files: paths, ranges }) },
  ].map((file) => ({ ...file, owner: "tools" }));
}
