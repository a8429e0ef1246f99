import type { FileNode, FileTree, TarEntry } from "@reconcile/api";
import { join, split } from "./files";

/**
 * Returns the layer that turns `lower` into `upper`, sorted by path. `docker build` writes one
 * after each instruction (image-spec, layer.md).
 */
export function changesBetween(lower: FileTree, upper: FileTree): TarEntry[] {
  const layer: TarEntry[] = [];
  for (const [path, node] of upper)
    if (!sameNode(node, lower.get(path)))
      layer.push({ ...node, path: node.type === "dir" ? `${path}/` : path });
  for (const path of lower.keys()) {
    const [directory, name] = split(path);
    // A path needs no whiteout if its directory was deleted or replaced.
    const directoryStays = directory === "" || upper.get(directory)?.type === "dir";
    if (!upper.has(path) && directoryStays)
      layer.push({ path: join(directory, `.wh.${name}`), type: "file", content: "" });
  }
  return layer.sort((a, b) => (a.path < b.path ? -1 : 1));
}

function sameNode(a: FileNode, b: FileNode | undefined): boolean {
  return (
    a.type === b?.type &&
    a.content === b.content &&
    a.linkname === b.linkname &&
    a.mode === b.mode &&
    a.uid === b.uid
  );
}
