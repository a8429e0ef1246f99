/** Lets the preview redo only the work that an edit affects. A build does everything once. */
import type { FileCache, Input } from "./file-cache";
import type { ContentFiles } from "./files";

/**
 * Returns `compute(files)`, or in the preview its last result, if no file that it read has changed.
 * @param name identifies the computation
 * @param given stands for everything besides files that the result depends on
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

/** Makes a function run once for each object. An unchanged text keeps its objects across edits. */
export function oncePer<K extends object, T>(compute: (key: K) => T): (key: K) => T {
  const results = new WeakMap<K, T>();
  return (key) => {
    if (!results.has(key)) results.set(key, compute(key));
    return results.get(key) as T;
  };
}

/** Makes a function run only when its text differs from that of the previous call. */
export function unlessSame<T>(compute: (text: string) => T): (text: string) => T {
  let latest: { text: string; result: T } | undefined;
  return (text) => {
    if (latest?.text !== text) latest = { text, result: compute(text) };
    return latest.result;
  };
}

class Result implements Input {
  readonly inputs = new Set<Input>();
  readonly given: string;
  readonly value: Promise<unknown>;

  constructor(given: string, compute: (inputs: Set<Input>) => Promise<unknown>) {
    this.given = given;
    this.value = compute(this.inputs);
    // A failure may be temporary, so it is not kept.
    this.value.catch(() => this.inputs.add({ isStale: true }));
  }

  get isStale(): boolean {
    for (const input of this.inputs) if (input.isStale) return true;
    return false;
  }
}

/** The cache's files, with the bookkeeping that {@link reuse} needs. */
export function reusingFiles(cache: FileCache): ContentFiles {
  const results = new Map<string, Result>();
  function recordingIn(inputs?: Set<Input>): ContentFiles {
    const used = <T extends Input>(input: T): T => {
      inputs?.add(input);
      return input;
    };
    return {
      read: async (file) => used(cache.file(file)).text(),
      readBytes: async (file) => used(cache.file(file)).bytes,
      list: async (folder, depth) => used(cache.listing(folder, depth)).files,
      reuse<T>(name: string, compute: (files: ContentFiles) => Promise<T>, given: string) {
        let result = results.get(name);
        if (result?.given !== given || result.isStale) {
          result = new Result(given, (own) => compute(recordingIn(own)));
          results.set(name, result);
        }
        return used(result).value as Promise<T>;
      },
    };
  }
  return recordingIn();
}
