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
