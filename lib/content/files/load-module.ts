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
  /** The same files, by their paths from the root. */
  readonly names: readonly string[];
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
  const { exports, names } = known && isCurrent ? known : await load(root, file, entry, files);
  await dependOn(files, names);
  return exports;
}

async function load(
  root: string,
  file: string,
  entry: string,
  files?: ContentFiles,
): Promise<Loaded> {
  const started = Date.now();
  const { code, inputs, names } = await bundleModule(root, file, files);
  const module = { exports: {} };
  new Function("require", "module", "exports", code)(createRequire(entry), module, module.exports);
  const sources = inputs.map((input) => new FileSnapshot(input));
  const result = { exports: module.exports, names, sources };
  // A file that was saved during the bundling may be newer than what esbuild read.
  if (sources.some((source) => source.wasSavedSince(started))) loaded.delete(entry);
  else loaded.set(entry, result);
  return result;
}

/**
 * Compiles a TypeScript file of the course with everything that it imports. An error names the file and line of the first problem.
 * @param file its path from `root`
 * @param files the files of a computation that depends on the result, even if that is an error
 */
export async function bundleModule(
  root: string,
  file: string,
  files?: ContentFiles,
): Promise<Bundle> {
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
    const names = Object.keys(metafile.inputs);
    await dependOn(files, names);

    const inputs = names.map((name) => path.resolve(/* turbopackIgnore: true */ root, name));
    return { code: outputFiles[0]?.text ?? "", inputs, names };
  } catch (error) {
    throw await noteBuildError(error, file, files);
  }
}

/**
 * Makes the running computation depend on the files in which an error of esbuild can be repaired, so
 * that a preview recovers. Returns the error, shortened to the file, line and text of its first problem.
 */
export async function noteBuildError(
  error: unknown,
  entry: string,
  files: ContentFiles | undefined,
): Promise<unknown> {
  const { errors = [] } = error as Partial<BuildFailure>;
  await dependOn(files, [entry, ...errors.flatMap(({ location }) => location?.file ?? [])]);

  const [first] = errors;
  if (!first) return error;
  const place = first.location ? `${first.location.file}:${first.location.line}: ` : "";
  return new Error(place + first.text, { cause: error });
}
