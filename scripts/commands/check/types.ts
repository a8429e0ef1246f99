import { execFile } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { createRequire } from "node:module";
import path from "node:path";
import { tsconfigOptions } from "@/lib/grader/compile/options";
import { digest } from "@/lib/files";
import type { LabFile } from "@/lib/contract/lab";
import { toModuleId } from "@/lib/contract/module-ids";
import { findAliased } from "@/lib/contract/path-aliases";
import type { SourceFiles } from "@/lib/contract/report";

/** Sources to check together, apart from all others; read-only files and imports are among them. */
export interface Variant {
  readonly name: string;
  readonly files: SourceFiles;
  /** An error in a file that several labs have is reported for each of them. */
  readonly lab?: string;
}

/**
 * Type-checks many variants in one run of the native compiler, each in a folder of its own, with the options and the
 * declarations that the editor has. The compiler in JavaScript takes ten times as long.
 *
 * @param declarations text of reconcile-api.d.ts
 * @returns for each variant its errors, as "file:line:column message"
 */
export async function typeErrors(
  variants: readonly Variant[],
  declarations: string,
): Promise<Map<string, string[]>> {
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile-types-"));
  try {
    const write = (file: string, text: string) => {
      mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
      writeFileSync(path.join(folder, file), text);
    };
    write("tsconfig.json", JSON.stringify({ compilerOptions: tsconfigOptions }));
    write("reconcile-api.d.ts", declarations);
    // Mutants share most files with the reference. Each is checked once, and its errors go to the first variant that has it.
    const written = new Map<string, string>();
    variants.forEach(({ files, lab = "" }, index) => {
      for (const [file, text] of Object.entries(files)) {
        const key = digest(
          lab,
          ...withImports(files, file).flatMap((each) => [each, files[each] ?? ""]),
        );
        const first = /\b(export|as) default\b/.test(text) ? undefined : written.get(key);
        write(`${index}/${file}`, first ? `export * from ${JSON.stringify(first)};` : text);
        if (!first) written.set(key, path.join(folder, `${index}`, file.replace(/\.ts$/, "")));
      }
    });
    const errors = variants.map((): string[] => []);
    for (const { index, said } of parseErrors(await compilerOutput(folder)))
      errors[index]?.push(said);
    return new Map(variants.map(({ name }, index) => [name, errors[index] ?? []]));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Turns imports by aliases into relative ones, because all variants share one tsconfig.json. */
export function replaceAliases(sources: SourceFiles, files: readonly LabFile[]): SourceFiles {
  const entries = Object.entries(sources).map(([name, text]) => {
    const replaced = text.replace(/(?<=\b(?:from|import)[\s(]*["'])[^"'\n]+/g, (specifier) => {
      const file = findAliased(files, specifier);
      return file
        ? `./${path.posix.relative(path.posix.dirname(name), toModuleId(file.path))}`
        : specifier;
    });
    return [name, replaced] as const;
  });
  return Object.fromEntries(entries);
}

/** A file, and all the files that it imports directly or indirectly. */
function withImports(files: SourceFiles, file: string): string[] {
  const found = new Set([file]);
  for (const each of found) {
    for (const [, name] of (files[each] ?? "").matchAll(/["'](\.\.?\/[\w./-]+?)(?:\.[jt]s)?["']/g))
      found.add(path.posix.join(path.posix.dirname(each), `${name}.ts`));
  }
  return [...found];
}

/** The compiler is in the project's node_modules, or beside the project if that is an installed package. */
const compiler = createRequire(import.meta.url).resolve("typescript7/package.json");

/** Runs the compiler on the tsconfig.json of a folder. */
export function compilerOutput(folder: string): Promise<string> {
  return new Promise((resolve, reject) => {
    execFile(
      process.execPath,
      // The grades keep all cores busy meanwhile, and each further thread would check the declarations again.
      [path.join(path.dirname(compiler), "bin", "tsc"), "--pretty", "false", "--singleThreaded"],
      { cwd: folder, maxBuffer: 256 << 20 },
      (error, stdout, stderr) => {
        if (error && !stdout)
          reject(new Error(`The type checker failed: ${stderr || error.message}`));
        else resolve(stdout);
      },
    );
  });
}

/** @throws Error if a line of the output is not an error in one of the variants */
function parseErrors(output: string): { index: number; said: string }[] {
  // A long message continues on indented lines.
  return output
    .trim()
    .replace(/\r?\n +/g, " ")
    .split(/\r?\n/)
    .filter(Boolean)
    .map((line) => {
      const [, index, file, row, column, message] =
        /^(\d+)\/(.+?)\((\d+),(\d+)\): error TS\d+: (.*)$/.exec(line) ?? [];
      if (index === undefined) throw new Error(line);
      return { index: Number(index), said: `${file}:${row}:${column} ${message}` };
    });
}
