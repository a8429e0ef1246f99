import {
  copyFileSync,
  linkSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  statSync,
  symlinkSync,
} from "node:fs";
import path from "node:path";
import { decodeText } from "@/lib/content/files/decode";
import { readBytes, readText, writeWhole } from "@/lib/grader/publish/files";

/** The content of a folder, by paths with forward slashes. */
export type Tree = Map<string, Buffer>;

/** A file's text, which is empty if the tree has no such file. */
export const textIn = (tree: Tree, file: string): string =>
  decodeText(tree.get(file) ?? Buffer.of());

/** The paths of a folder's files, relative to it. */
export function filesIn(tree: Tree, folder: string): string[] {
  const prefix = `${folder}/`;
  return [...tree.keys()]
    .filter((file) => file.startsWith(prefix))
    .map((file) => file.slice(prefix.length));
}

/** Reads the named files and folders of `root`, where they exist. */
export function readTree(root: string, names: readonly string[]): Tree {
  const tree: Tree = new Map();
  const add = (name: string) => {
    const place = path.join(root, name);
    const stat = statSync(place, { throwIfNoEntry: false });
    if (stat?.isFile()) tree.set(name, readFileSync(place));
    else if (stat?.isDirectory())
      for (const entry of readdirSync(place)) if (!entry.startsWith(".")) add(`${name}/${entry}`);
  };
  names.forEach(add);
  return tree;
}

/** Writes only the files that differ, so that watchers hear of nothing else. */
export function writeTree(target: string, tree: Tree): void {
  for (const [name, bytes] of tree) {
    const present = readBytes(path.join(target, name));
    if (!present || !bytes.equals(present)) writeWhole(path.join(target, name), bytes);
  }
}

/** Like {@link writeTree}, and removes what the last call wrote that is no longer in the tree. */
export function mirror(target: string, tree: Tree): void {
  const record = path.join(target, "mirrored.json");
  for (const name of JSON.parse(readText(record) ?? "[]") as string[])
    if (!tree.has(name)) rmSync(path.join(target, name), { force: true });
  writeWhole(record, JSON.stringify([...tree.keys()]));
  writeTree(target, tree);
}

/** Gives `target` the platform's packages as hard links. Next's bundler refuses a symbolic link that leaves the project. */
export function sharePackages(platform: string, target: string): void {
  const mark = path.join("node_modules", ".reconcile-lock");
  const installed = readText(path.join(platform, mark)) ?? "";
  if (readText(path.join(target, mark)) === installed) return;
  rmSync(path.join(target, "node_modules"), { recursive: true, force: true });
  const share = (folder: string) => {
    mkdirSync(path.join(target, folder), { recursive: true });
    for (const entry of readdirSync(path.join(platform, folder), { withFileTypes: true })) {
      const name = path.join(folder, entry.name);
      const [from, to] = [path.join(platform, name), path.join(target, name)];
      if (entry.isDirectory()) share(name);
      else if (entry.isSymbolicLink()) symlinkSync(readlinkSync(from), to);
      else if (name !== mark) linkOrCopy(from, to);
    }
  };
  share("node_modules");
  // Last, so that an interrupted run starts over.
  writeWhole(path.join(target, mark), installed);
}

function linkOrCopy(from: string, to: string): void {
  try {
    linkSync(from, to);
  } catch {
    // Hard links do not cross file systems.
    copyFileSync(from, to);
  }
}
