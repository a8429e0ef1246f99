import type { FileNode, FileTree, TarEntry } from "@reconcile/api";
import { childrenOf, join, locate, put, remove, split } from "./files";

/** Merges an image's layers, lowest first, into one file system. Given. */
export function unpack(layers: readonly (readonly TarEntry[])[]): FileTree {
  return layers.reduce<FileTree>(applyLayer, new Map());
}

/**
 * Stage 2. Applies a layer on top of `lower`, and returns the resulting file system. Must not
 * change `lower`.
 */
export function applyLayer(lower: FileTree, layer: readonly TarEntry[]): FileTree {
  throw new Error("not written yet: applyLayer");
}

/**
 * Writes one ordinary entry into the tree. It replaces whatever is at its path, except that two
 * directories are merged. Given.
 */
function extract(tree: FileTree, { path, ...entry }: TarEntry): void {
  const at = locate(tree, path);
  if (at === "") return;
  const node = entry.type === "hardlink" ? linked(tree, entry.linkname) : (entry as FileNode);
  if (node.type !== "dir" || tree.get(at)?.type !== "dir") remove(tree, at);
  put(tree, at, node);
}

/** Returns the file that a hard link points to. */
function linked(tree: FileTree, target = ""): FileNode {
  const node = tree.get(locate(tree, target));
  if (node === undefined || node.type === "dir") throw new Error(`no file to link to at ${target}`);
  return node;
}
