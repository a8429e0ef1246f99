/** A lab can use the solution of an earlier lab. That solution may be withheld, so its source is left out. */
import { readFileSync, realpathSync } from "node:fs";
import path from "node:path";
import { transform, type Plugin } from "esbuild";
import ts from "typescript";
import type { BorrowedFiles } from "../../contract/borrowed-files";
import { starterPath, type LabDefinition } from "../../contract/lab";
import type { SourceFiles } from "../../contract/report";
import { shapeOf } from "../compile/imports";
import { loadDefinition } from "./definition";
import { relativePath } from "./exposure";
import { LabError } from "./lab-error";
import { parseFile } from "./syntax";

/** Matches the path from a lab's folder to a script in another lab's solution. */
const inOtherSolution = /^\.\.\/([^/]+)\/solution\/(.+\.[cm]?[jt]s)$/;

/**
 * Finds the given files that students write in another lab.
 * @returns those files, and the starter with their minified code in place of their source
 */
export async function minifyBorrowed(
  root: string,
  folder: string,
  lab: LabDefinition,
  sources: SourceFiles,
): Promise<{ starter: SourceFiles; borrowed: BorrowedFiles }> {
  const starter = { ...sources };
  const borrowed: Record<string, BorrowedFiles[string]> = {};
  for (const file of lab.files) {
    const [, owner, name] = inOtherSolution.exec(relativePath(folder, starterPath(file))) ?? [];
    if (!owner) continue;
    const { files } = await loadDefinition(root, path.join(folder, "..", owner));
    if (files.some((each) => each.path === name && each.readonly)) continue;
    if (!file.readonly) {
      throw new LabError(
        `labs/${lab.id}: students would get the solution of ${owner} as the starter of ${file.path}. Add \`readonly: true\`, or copy the file to starter/ to publish it.`,
      );
    }

    const source = sources[file.path] ?? "";
    const compilerOptions = { removeComments: true };
    const declarations = ts.transpileDeclaration(source, { compilerOptions }).outputText;
    starter[file.path] = await minify(source);
    borrowed[file.path] = { owner, declarations };
  }
  return { starter, borrowed };
}

/** Removes a module's comments and local names. It keeps its imports, and the names that it exports. */
async function minify(source: string): Promise<string> {
  const { code } = await transform(source, {
    loader: "ts",
    minifyWhitespace: true,
    minifyIdentifiers: true,
    legalComments: "none",
    charset: "utf8",
    tsconfigRaw: { compilerOptions: { verbatimModuleSyntax: true } },
  });

  // The compiler refuses an import of a name that the file lacks, even if that is only a type.
  const written = shapeOf(parseFile("source.ts", source));
  const kept = shapeOf(parseFile("minified.ts", code)).exports;
  const erased = [...written.exports].filter((name) => !kept.has(name));
  const types = [...written.types, ...erased].map((name) => `_ as ${name}`);
  return types.length > 0 ? `${code}export type{${types.join()}};\n` : code;
}

/** @param file an absolute path. esbuild resolves symbolic links in those that it reports */
export const isBorrowed = (folder: string, file: string): boolean =>
  inOtherSolution.test(relativePath(realpathSync(folder), file));

/** Minifies the solutions of other labs that a lab's tests import. */
export const createBorrowedPlugin = (folder: string): Plugin => ({
  name: "borrowed",
  setup: (build) =>
    build.onLoad({ filter: /solution/, namespace: "file" }, async ({ path: file }) =>
      isBorrowed(folder, file)
        ? { contents: await minify(readFileSync(file, "utf8")), loader: "ts" }
        : undefined,
    ),
});
