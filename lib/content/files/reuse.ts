/** This cache lets the preview, the build and the checks redo only the work that an edit affects. Plain files bypass it. */
import { hasErrors, type ContentIssue } from "../issues/issue";
import type { ContentFiles } from "./files";

/**
 * Returns `compute(files)`, or its last result in this process, if no file that it read has changed.
 * @param name identifies the computation
 * @param given a key for the inputs that are not files. Another key computes the result again
 * @param compute must read only through the files that it is passed
 */
export function reuse<T>(
  files: ContentFiles,
  name: string,
  compute: (files: ContentFiles) => Promise<T>,
  given = "",
): Promise<T> {
  return files.reuse ? files.reuse(name, compute, given) : compute(files);
}

/**
 * Like {@link reuse}, and keeps the result on disk for later processes, so it must be plain data.
 * A result with errors is not saved, because a failed bundle does not say which files it needs.
 */
export function reuseSaved<T extends { readonly issues: readonly ContentIssue[] }>(
  files: ContentFiles,
  name: string,
  compute: (files: ContentFiles) => Promise<T>,
  given = "",
): Promise<T> {
  const canSave = ({ issues }: T) => !hasErrors(issues);
  return files.reuse ? files.reuse(name, compute, given, canSave) : compute(files);
}

/**
 * Keeps the result of a pure computation on disk. The result must be plain data.
 * @param kind a word that identifies the computation
 * @param key stands for all its arguments
 */
export async function remember<T>(
  files: ContentFiles | undefined,
  kind: string,
  key: string,
  compute: () => T | Promise<T>,
): Promise<T> {
  return files?.remember ? files.remember(kind, key, compute) : compute();
}

/**
 * Makes the running computation depend on files that esbuild has read by itself.
 * @param inputs their paths from the project's root, as in esbuild's metafile
 */
export async function dependOn(
  files: ContentFiles | undefined,
  inputs: readonly string[],
): Promise<void> {
  if (!files?.reuse) return;
  // The lock file or the course's record stands for packages, and a plugin's modules are not files.
  const projectFiles = inputs.filter(
    (input) => !/(?:^|\/)node_modules\/|^[\w()-]+:|^</.test(input),
  );
  for (const input of projectFiles) {
    const file = input.replace(/\?raw$| with \{.*$/, "");
    for (const each of [file, ...listPreferredFiles(file)]) await files.readBytes(each);
  }
}

/** The extensions that esbuild tries for an import without one, in its order. */
const extensions = [".tsx", ".ts", ".jsx", ".js", ".css", ".json"];

/** The files to which an import of this one would lead instead, if an author added them. */
function listPreferredFiles(file: string): string[] {
  const [, stem, extension = ""] = /^((?:content|labs)\/.+)(\.\w+)$/.exec(file) ?? [];
  if (!stem || !extensions.includes(extension)) return [];

  const siblings = extensions.slice(0, extensions.indexOf(extension)).map((each) => stem + each);
  const folder = /^(.+)\/index$/.exec(stem)?.[1];
  return folder ? [...siblings, ...extensions.map((each) => folder + each)] : siblings;
}

/** Makes a function run once for each object. An unchanged text keeps its objects across edits. */
export function memoizePerObject<K extends object, T>(compute: (key: K) => T): (key: K) => T {
  const results = new WeakMap<K, T>();
  return (key) => {
    if (!results.has(key)) results.set(key, compute(key));
    return results.get(key) as T;
  };
}

/** Makes a function run only when its text differs from that of the previous call. */
export function memoizeLast<T>(compute: (text: string) => T): (text: string) => T {
  let latest: { text: string; result: T } | undefined;
  return (text) => {
    if (latest?.text !== text) latest = { text, result: compute(text) };
    return latest.result;
  };
}
