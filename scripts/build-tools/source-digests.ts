import { createHash, hash } from "node:crypto";
import { readFileSync } from "node:fs";
import path from "node:path";
import { isVitestLab } from "@/lib/grader/publish/vitest/folder";
import { platformRecord, recordedDigest } from "@/lib/grader/publish/tool-digests";
import { readText } from "@/lib/files";
import { isUnitTest, sourceFiles } from "./project-files";

/**
 * Digests of what sources contain, never of their modification times: those are wrong after a clone or a change of branch. Each file and folder is read once.
 *
 * @param root absolute path of the checkout
 * @returns for files and folders, relative to the root, a digest of all that is in them. `without`
 *   leaves files out.
 */
export function sourceDigests(
  root: string,
): (sources: readonly string[], without?: RegExp) => string {
  const known = new Map<string, Buffer>();
  const digestOf = (file: string): Buffer => {
    const digest = known.get(file) ?? hash("sha256", readFileSync(`${root}/${file}`), "buffer");
    known.set(file, digest);
    return digest;
  };
  const listed = new Map<string, string[]>();
  const filesOf = (source: string): string[] =>
    listed.get(source) ?? listed.set(source, sourceFiles(root, [source])).get(source)!;
  return (sources, without) => {
    const total = createHash("sha256");
    for (const file of sources.flatMap(filesOf)) {
      const counts = !isUnitTest(file) || isInVitestLab(root, file);
      if (counts && !without?.test(file)) total.update(file).update("\0").update(digestOf(file));
    }
    return total.digest("hex");
  };
}

function isInVitestLab(root: string, file: string): boolean {
  const folder = /^labs\/[^/]+\//.exec(file)?.[0];
  return folder !== undefined && isVitestLab(path.join(root, folder));
}

/** Matches texts, and a lab's tests and drawings. No starter, solution or mutant is among them. */
export const notLabCode =
  /\.mdx?$|^labs\/[^/]+\/(?:tests\.ts|hidden(?:-cases)?\.ts|(?:behaviours|scenes|view)\/.*)$/;

/** A digest of the code that compiles and indexes lessons. */
export function textCompilerDigest(root: string): string {
  const sources = [
    "lib/content",
    "lib/i18n/punctuation.ts",
    "lib/search",
    "lib/yaml",
    "package-lock.json",
  ];
  return recordedDigest(root, "texts") ?? sourceDigests(root)(sources);
}

/** The folders of lib/content and of all that it imports. */
export const contentCheckerFolders: readonly string[] = [
  ...["lib/config", "lib/content", "lib/contract", "lib/files"],
  ...["lib/i18n", "lib/search", "lib/sim", "lib/yaml"],
];

/** A digest of the code that checks lessons. A course's workspace has a record of the platform's build instead. */
export function contentCheckerDigest(root: string): string {
  const configuration = ["package-lock.json", "tsconfig.json", "tsconfig.paths.json"];
  const record = readText(path.join(root, platformRecord));
  return record ?? sourceDigests(root)([...contentCheckerFolders, ...configuration]);
}
