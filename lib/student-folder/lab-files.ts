/** The files of a lab's folder, in which `reconcile test` runs. None has a reference or a hidden test that the lab's page lacks. */
import type { LabKit } from "@/lib/content/read/lab-kit";
import type { SourceFiles } from "@/lib/contract/report";
import { listLabOptions, tsconfigOptions } from "@/lib/grader/compile/options";
import { fill } from "@/lib/i18n/fill";
import * as terminal from "@/lib/i18n/messages/terminal";
import { launchConfiguration } from "./launch-configuration";
import { plainMarkdown } from "./markdown";

/** Where a folder keeps its lab's tests, laid out as the grader expects. */
export const testsFolder = ".reconcile/labs";
/**
 * Holds copies of the visible tests. It is outside the student's TypeScript project, which has no
 * types for Vitest.
 */
export const copiesFolder = ".reconcile/visible-tests";
/** The stages that `reconcile test` asks for. Without this file, it asks for the whole lab. */
export const goalsFile = ".reconcile/goals.json";
/** Coding agents read their instructions from a file with this name. */
export const tutorFile = "AGENTS.md";

export interface FolderFile {
  readonly path: string;
  readonly text: string;
  /**
   * Decides what an update does. It keeps a "student" file, replaces a "lab" file if the folder has
   * the lab already, and always replaces a "tools" file.
   */
  readonly owner: "student" | "lab" | "tools";
}

interface Options {
  /** The path of `reconcile.mjs` for the debugger. */
  readonly program: string;
  /** The student's code, used in place of the starter. */
  readonly draft?: SourceFiles;
}

export function listLabFiles(kit: LabKit, { program, draft = {} }: Options): FolderFile[] {
  const { manifest: lab, locale } = kit;
  const words = terminal[locale];
  const starter = locale === "zh" ? lab.translated.zh : lab.starter;
  const code = lab.files.map(({ path, readonly }): FolderFile =>
    readonly
      ? { path, text: starter[path] ?? "", owner: "lab" }
      : { path, text: draft[path] ?? starter[path] ?? "", owner: "student" },
  );
  const instructions = [
    `# ${lab.title[locale]}`,
    words.howToWork,
    ...(kit.hints ? [words.seeHints] : []),
    ...(kit.testSources ? [fill(words.seeTests, { folder: copiesFolder })] : []),
    plainMarkdown(kit.instructions, locale),
  ];
  const hints: FolderFile[] = kit.hints
    ? [{ path: "HINTS.md", text: plainMarkdown(kit.hints, locale), owner: "lab" }]
    : [];
  const include = ["**/*.ts", "**/*.mts", "**/*.js", "**/*.mjs", ".reconcile/api.d.ts"];
  const compilerOptions = { ...tsconfigOptions, ...listLabOptions(lab) };
  const tsconfig = JSON.stringify({ compilerOptions, include }, null, 2);
  const launch = launchConfiguration(program, lab, locale);
  const tests = `${testsFolder}/${lab.id}`;
  return [
    ...code,
    { path: "INSTRUCTIONS.md", text: instructions.join("\n\n"), owner: "lab" },
    ...hints,
    { path: ".vscode/launch.json", text: launch, owner: "student" },
    { path: "tsconfig.json", text: tsconfig, owner: "student" },
    { path: ".reconcile/api.d.ts", text: kit.types, owner: "tools" },
    { path: `${tests}/${lab.bundles.full}`, text: kit.bundle, owner: "tools" },
    { path: `${tests}/manifest.json`, text: JSON.stringify(lab), owner: "tools" },
  ];
}
