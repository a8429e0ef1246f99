import type { FileNode, FileTree } from "@reconcile/api";

/** The most links that are followed for one path. Linux stops at 40, too. */
const mostLinks = 40;

/**
 * Resolves a path from an archive to its key in `tree`: `./etc/` becomes `etc`. Links in the
 * directory part are followed, but a link at the very end is not. If `bin` is a link to `usr/bin`,
 * then `bin/sh` becomes `usr/bin/sh`, and `bin` stays `bin`. `..` cannot escape the root.
 */
export function locate(tree: ReadonlyMap<string, FileNode>, path: string): string {
  const parts: string[] = [];
  for (const part of path.split("/")) {
    if (part === "..") parts.pop();
    else if (part !== "" && part !== ".") parts.push(part);
  }
  const last = parts.pop();
  return last === undefined ? "" : join(follow(tree, parts.join("/")), last);
}

/** Like `locate`, but also follows a link at the very end. A program is looked up like this. */
export function follow(tree: ReadonlyMap<string, FileNode>, path: string): string {
  const left = path.split("/");
  let at: string[] = [];
  for (let links = 0; left.length > 0;) {
    const part = left.shift()!;
    if (part === "..") at.pop();
    if (part === "" || part === "." || part === "..") continue;
    at.push(part);
    const node = tree.get(at.join("/"));
    if (node?.type !== "symlink") continue;
    if (++links > mostLinks) throw new Error(`${path}: too many levels of symbolic links`);
    const target = node.linkname ?? "";
    at = target.startsWith("/") ? [] : at.slice(0, -1);
    left.unshift(...target.split("/"));
  }
  return at.join("/");
}

/** `etc/hosts` is `["etc", "hosts"]`, `hosts` is `["", "hosts"]`. */
export function split(path: string): [directory: string, name: string] {
  const slash = path.lastIndexOf("/");
  return [path.slice(0, Math.max(slash, 0)), path.slice(slash + 1)];
}

/** `hosts` in the directory `etc` is `etc/hosts`; the root is `""`. */
export function join(directory: string, name: string): string {
  return directory === "" ? name : `${directory}/${name}`;
}

/** The paths of a directory's direct children. */
export function childrenOf(tree: ReadonlyMap<string, FileNode>, directory: string): string[] {
  return [...tree.keys()].filter((path) => split(path)[0] === directory);
}

/** `rm -rf`: removes a path and everything below it. No error if nothing is there. */
export function remove(tree: FileTree, path: string): void {
  for (const key of [...tree.keys()])
    if (key === path || key.startsWith(`${path}/`)) tree.delete(key);
}

/**
 * Stores a node at a path, replacing any existing one, and creates missing parent directories.
 * Entries below the path are kept. An entry for the root itself (`./`), which many archives start
 * with, changes nothing.
 */
export function put(tree: FileTree, path: string, node: FileNode): void {
  if (path === "") return;
  const [directory] = split(path);
  const above = tree.get(directory);
  if (directory !== "" && above === undefined) put(tree, directory, { type: "dir" });
  else if (directory !== "" && above?.type !== "dir")
    throw new Error(`${directory} is not a directory`);
  tree.set(path, node);
}
