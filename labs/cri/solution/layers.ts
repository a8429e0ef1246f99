import type { FileNode, FileTree, TarEntry } from "@reconcile/api";
import { childrenOf, join, locate, put, remove, split } from "./files";

const whiteout = ".wh.";
const opaque = ".wh..wh..opq";

/** Merges an image's layers, lowest first, into one file system. Given. */
export function unpack(layers: readonly (readonly TarEntry[])[]): FileTree {
  return layers.reduce<FileTree>(applyLayer, new Map());
}

/**
 * Applies a layer and returns the resulting file system, without changing `lower` (image-spec,
 * layer.md). Whiteouts are applied first, wherever they appear in the archive, because they affect
 * only lower layers.
 */
export function applyLayer(lower: FileTree, layer: readonly TarEntry[]): FileTree {
  const tree: FileTree = new Map(lower);
  for (const { path } of layer) if (isWhiteout(path)) hide(tree, locate(tree, path));
  for (const entry of layer) if (!isWhiteout(entry.path)) extract(tree, entry);
  return tree;
}

function isWhiteout(path: string): boolean {
  return split(path)[1].startsWith(whiteout);
}

function hide(tree: FileTree, path: string): void {
  const [directory, name] = split(path);
  if (name === opaque) {
    for (const child of childrenOf(tree, directory)) remove(tree, child);
    return;
  }
  const hidden = name.slice(whiteout.length);
  if (["", ".", ".."].includes(hidden)) throw new Error(`invalid whiteout: ${path}`);
  remove(tree, join(directory, hidden));
}

/**
 * A directory is merged with an existing directory. Anything else at the path is removed first, so
 * that nothing is written through a symlink.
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
