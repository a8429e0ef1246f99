/** Records which files each computation of reuse.ts reads, and keeps its result until one of them changes. */
import { digestOf } from "./digest";
import type { FileCache, Source } from "./file-cache";
import type { ContentFiles } from "./files";
import type { SavedResults } from "./saved-results";

type Compute<T> = (files: ContentFiles) => Promise<T>;

class Result {
  /** A key for the inputs that are not files. See `reuse`. */
  readonly given: string;
  readonly value: Promise<unknown>;
  readonly sources = new Set<Source>();
  /** The results that it was computed from. */
  readonly results = new Set<Result>();
  /** The ids of the saved results that it needs, without those of {@link results}. */
  readonly savedIds = new Set<string>();
  #hasFailed = false;

  constructor(given: string, compute: (result: Result) => Promise<unknown>) {
    this.given = given;
    this.value = compute(this);
    // A failure may be temporary, so it is not kept.
    this.value.catch(() => (this.#hasFailed = true));
  }

  get isStale(): boolean {
    if (this.#hasFailed) return true;
    for (const source of this.sources) if (source.isStale) return true;
    for (const result of this.results) if (result.isStale) return true;
    return false;
  }

  /** This result, and all those that it was computed from, however indirectly. */
  withParts(): Result[] {
    const found = new Set<Result>([this]);
    for (const { results } of found) for (const result of results) found.add(result);
    return [...found];
  }
}

/**
 * The cache's files, with the bookkeeping that reuse.ts needs.
 * @param saved without it, results last only as long as the returned object
 */
export function reusingFiles(cache: FileCache, saved?: SavedResults): ContentFiles {
  const results = new Map<string, Result>();

  function recordingIn(parent?: Result): ContentFiles {
    function recordSource<T extends Source>(source: T): T {
      parent?.sources.add(source);
      return source;
    }
    return {
      read: async (file) => recordSource(cache.file(file)).text(),
      readBytes: async (file) => recordSource(cache.file(file)).bytes,
      list: async (folder, depth) => recordSource(cache.listing(folder, depth)).files,
      reuse<T>(name: string, compute: Compute<T>, given: string, canSave?: (value: T) => boolean) {
        let result = results.get(name);
        if (result?.given !== given || result.isStale) {
          result = new Result(given, (newResult) =>
            saved && canSave
              ? loadOrCompute(saved, name, newResult, compute, canSave)
              : compute(recordingIn(newResult)),
          );
          results.set(name, result);
        }
        parent?.results.add(result);
        return result.value as Promise<T>;
      },
      async remember<T>(kind: string, key: string, compute: () => T | Promise<T>) {
        if (!saved) return compute();
        const { compiler, fallback } = saved.options;
        const id = saved.idOf(kind, compiler, key);
        saved.markUsed([id]);
        parent?.savedIds.add(id);
        const savedResult = saved.load(id) ?? (fallback ? saved.load(id, fallback) : undefined);
        if (savedResult) return savedResult.value as T;
        const value = await compute();
        saved.save(id, { value, inputs: [], parts: [] });
        return value;
      },
    };
  }

  async function loadOrCompute<T>(
    saved: SavedResults,
    name: string,
    result: Result,
    compute: Compute<T>,
    canSave: (value: T) => boolean,
  ): Promise<T> {
    const id = saved.idOf(name);
    const key = digestOf(`${saved.options.checker}\0${result.given}`);
    saved.markUsed([id]);
    result.savedIds.add(id);
    const savedResult = saved.options.checksAll ? undefined : saved.load(id);
    if (
      savedResult?.key === key &&
      savedResult.inputs.every(([place, digest]) => cache.source(place).digest() === digest)
    ) {
      for (const [place] of savedResult.inputs) result.sources.add(cache.source(place));
      for (const part of savedResult.parts) result.savedIds.add(part);
      saved.markUsed(savedResult.parts);
      saved.hasReusedCheck = true;
      return savedResult.value as T;
    }

    const started = Date.now();
    const value = await compute(recordingIn(result));
    if (result.isStale || !canSave(value)) return value;
    const all = result.withParts();
    const sources = [...new Set(all.flatMap((each) => [...each.sources]))];
    // esbuild reads files by itself, and may have seen another version of one that was being edited.
    if (sources.some((source) => source.hasChangedSince(started))) return value;
    const inputs = sources.map((source) => [source.place, source.digest()] as const);
    const parts = [...new Set(all.flatMap((each) => [...each.savedIds]))];
    saved.save(id, { value, key, inputs, parts });
    return value;
  }

  return recordingIn();
}
