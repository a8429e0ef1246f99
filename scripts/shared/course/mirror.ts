import { existsSync, readdirSync, readFileSync, rmdirSync, rmSync } from "node:fs";
import path from "node:path";
import { decodeText } from "@/lib/content/files/decode";
import { memoizePerObject } from "@/lib/content/files/reuse";
import { readBytes, readText, writeFileAtomic } from "@/lib/files";
import { sourceFiles } from "../../build-tools/project-files";

/** The content of a folder, by paths with forward slashes. */
export type Tree = Map<string, Buffer>;

const textOf = memoizePerObject((bytes: Buffer) => decodeText(bytes));

/** A file's text, which is empty if the tree has no such file. */
export const textIn = (tree: Tree, file: string): string => textOf(tree.get(file) ?? Buffer.of());

/** The paths of a folder's files, relative to it. */
export function filesIn(tree: Tree, folder: string): string[] {
  const prefix = `${folder}/`;
  return [...tree.keys()]
    .filter((file) => file.startsWith(prefix))
    .map((file) => file.slice(prefix.length));
}
/** The folders that a course consists of. */
export const courseParts = ["content", "labs"];

/** Reads the named files and folders of `root`, where they exist. */
export function readTree(root: string, names: readonly string[]): Tree {
  const files = sourceFiles(root, names, { hidden: false });
  return new Map(files.map((name) => [name, readFileSync(path.join(root, name))]));
}

/** Writes only the files that differ, so that watchers hear of nothing else. */
export function writeTree(target: string, tree: Tree): void {
  for (const [name, bytes] of tree) {
    const present = readBytes(path.join(target, name));
    if (!present || !bytes.equals(present)) writeFileAtomic(path.join(target, name), bytes);
  }
}

const recordName = "mirrored.json";

/** Whether {@link mirror} made this folder, or could use it without overwriting anything. */
export function canMirrorInto(target: string): boolean {
  const names = existsSync(target) ? readdirSync(target) : [];
  return (
    names.some((name) => name.startsWith(recordName)) ||
    names.every((name) => name === ".releases" || name === "lost+found")
  );
}

/**
 * Like {@link writeTree}, and removes what the last call wrote that is no longer in the tree.
 * @param previous the tree that this process mirrored last. Buffers that it shares are skipped.
 */
export function mirror(target: string, tree: Tree, previous?: Tree): void {
  const record = path.join(target, recordName);
  const recorded = readText(record) ?? "[]";
  const namesOf = (files: Tree) => JSON.stringify([...files.keys()]);
  if (recorded !== namesOf(tree)) {
    for (const name of JSON.parse(recorded) as string[])
      if (!tree.has(name)) removeFile(target, name);
    writeFileAtomic(record, namesOf(tree));
  }
  // The folder may have been deleted, or written by another command.
  const present = previous && recorded === namesOf(previous) ? previous : undefined;
  writeTree(target, new Map([...tree].filter(([name, bytes]) => present?.get(name) !== bytes)));
}

/** Also removes the folders that this leaves empty, because a folder's existence can decide how a lab is read. */
export function removeFile(target: string, name: string): void {
  rmSync(path.join(target, name), { force: true });

  for (let folder = path.dirname(name); folder !== "."; folder = path.dirname(folder)) {
    try {
      rmdirSync(path.join(target, folder));
    } catch {
      // The folder has other files, or another command has removed it.
      return;
    }
  }
}
