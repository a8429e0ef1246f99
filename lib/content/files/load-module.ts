import { createRequire } from "node:module";
import path from "node:path";
import type { BuildFailure } from "esbuild";
import { bundle } from "@/lib/config/bundle.mjs";
import type { ContentFiles } from "./files";
import { dependOn } from "./reuse";
import { FileSnapshot } from "./snapshot";

type Exports = Readonly<Record<string, unknown>>;

interface Loaded {
  readonly exports: Exports;
  /** The files in the bundle, by their paths from the root. */
  readonly names: readonly string[];
  readonly sources: readonly FileSnapshot[];
}

interface Bundle {
  /** One CommonJS module. */
  readonly code: string;
  /** The absolute paths of the files that it contains. */
  readonly inputs: readonly string[];
}

const loaded = new Map<string, Loaded>();

/**
 * Runs a TypeScript file of the course with everything that it imports, and returns its exports. The result is reused until one of
 * those files changes.
 * @param file its path from `root`
 * @param files the files of a computation that depends on the module
 */
export async function loadModule(
  root: string,
  file: string,
  files?: ContentFiles,
): Promise<Exports> {
  const entry = path.join(/* turbopackIgnore: true */ root, file);
  const known = loaded.get(entry);
  const isCurrent = known?.sources.every((source) => source.isCurrent());
  const { exports, names } = known && isCurrent ? known : await load(root, file, entry);
  await dependOn(files, names);
  return exports;
}

async function load(root: string, file: string, entry: string): Promise<Loaded> {
  const started = Date.now();
  const { code, inputs } = await bundleModule(root, file);
  const module = { exports: {} };
  new Function("require", "module", "exports", code)(createRequire(entry), module, module.exports);
  const sources = inputs.map((input) => new FileSnapshot(input));
  const names = inputs.map((input) => path.relative(root, input).replaceAll(path.sep, "/"));
  const result = { exports: module.exports, names, sources };
  // A file that was saved during the bundling may be newer than what esbuild read.
  if (sources.some((source) => source.wasSavedSince(started))) loaded.delete(entry);
  else loaded.set(entry, result);
  return result;
}

/**
 * Compiles a TypeScript file of the course with everything that it imports. An error names the file and line of the first problem.
 * @param file its path from `root`
 */
export async function bundleModule(root: string, file: string): Promise<Bundle> {
  try {
    const { outputFiles, metafile } = await bundle({
      absWorkingDir: root,
      entryPoints: [`./${file}`],
      bundle: true,
      write: false,
      metafile: true,
      platform: "node",
      format: "cjs",
      logLevel: "silent",
    });
    const inputs = Object.keys(metafile.inputs).map((input) =>
      path.resolve(/* turbopackIgnore: true */ root, input),
    );
    return { code: outputFiles[0]?.text ?? "", inputs };
  } catch (error) {
    throw shortenBuildError(error);
  }
}

/** Shortens an error of esbuild to the file, line and text of its first problem. */
export function shortenBuildError(error: unknown): unknown {
  const [first] = (error as BuildFailure).errors ?? [];
  if (!first) return error;
  const place = first.location ? `${first.location.file}:${first.location.line}: ` : "";
  return new Error(place + first.text, { cause: error });
}
