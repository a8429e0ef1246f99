import { existsSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { starterPath, type LabDefinition } from "@/lib/contract/lab";
import { readText } from "@/lib/files";
import { LabError } from "@/lib/grader/publish/lab-error";
import { isVitestLab } from "@/lib/grader/publish/vitest/folder";

/** `solution/index.ts` and `behaviours/student.ts` begin with this. */
const header = "// Written ";

/** A name such as ring-buffer is no identifier, so it is exported as a string. */
const toExportName = (name: string): string =>
  /^[A-Za-z_$][\w$]*$/.test(name) ? name : JSON.stringify(name);

/**
 * The files that are generated from lab.ts, by their paths in the lab's folder. They complete solution/:
 * `index.ts` exports all modules, and a read-only file whose source is elsewhere is re-exported.
 */
export function derivedFiles({
  id,
  files,
}: Pick<LabDefinition, "id" | "files">): Record<string, string> {
  const modules = files.map(({ path: file }) => file.replace(/\.ts$/, ""));
  const derived: Record<string, string> = {
    "solution/index.ts": `// Written from lab.ts by \`npm run generate\`.\n${modules
      .map((name) => `export * as ${toExportName(name)} from "./${name}";\n`)
      .join("")}`,
  };
  // A student's own index.ts has its reference at that path.
  if (modules.includes("index")) delete derived["solution/index.ts"];
  for (const file of files.filter(({ readonly }) => readonly)) {
    // The file's source, and the path at which the solution's other files import it.
    const sourcePath = path.posix.join(id, starterPath(file));
    const solutionPath = path.posix.join(id, "solution", file.path);
    if (sourcePath !== solutionPath) {
      derived[`solution/${file.path}`] =
        `export * from "${path.posix.relative(path.posix.dirname(solutionPath), sourcePath).replace(/\.ts$/, "")}";\n`;
    }
  }
  return derived;
}

/** The types that the files in behaviours/ share. */
const studentTypes = `// Written by \`npm run generate\`.
import type { SuiteBuilder, TestContext } from "@/lib/grader/harness/api";
import type * as solution from "../solution";

/** The lab's modules, by file name without ".ts". */
export type Modules = typeof solution;
export type Context = TestContext<Modules>;
export type Builder = SuiteBuilder<Modules>;
`;

/**
 * The generated files that are out of date with lab.ts, with their new text. `undefined` means that
 * the file must be removed.
 */
export function staleFiles(
  folder: string,
  lab: Pick<LabDefinition, "id" | "files">,
): Map<string, string | undefined> {
  if (isVitestLab(folder)) return new Map();
  const derived = derivedFiles(lab);
  const textOf = (file: string) => readText(path.join(folder, file));
  if (existsSync(path.join(folder, "behaviours"))) derived["behaviours/student.ts"] = studentTypes;
  const stale = new Map<string, string | undefined>(
    Object.entries(derived).filter(([file, text]) => textOf(file) !== text),
  );
  for (const name of readdirSync(path.join(folder, "solution"))) {
    const file = `solution/${name}`;
    if (!(file in derived) && /^export \* from "[^"]*";\s*$/.test(textOf(file) ?? ""))
      stale.set(file, undefined);
  }
  return stale;
}

/**
 * Returns the files that it wrote or removed.
 * @throws LabError instead of overwriting an author's own code
 */
export function writeDerived(folder: string, lab: Pick<LabDefinition, "id" | "files">): string[] {
  const stale = staleFiles(folder, lab);
  const handWritten = [...stale].find(
    ([file, text]) =>
      text?.startsWith(header) && readText(path.join(folder, file))?.startsWith(header) === false,
  );
  if (handWritten) {
    throw new LabError(
      `labs/${lab.id}/${handWritten[0]} is written by hand, but its name is that of a generated file. Move your own code to another file, delete this one, and run this again.`,
    );
  }

  for (const [file, text] of stale) {
    if (text === undefined) rmSync(path.join(folder, file));
    else writeFileSync(path.join(folder, file), text);
  }
  return [...stale.keys()];
}
