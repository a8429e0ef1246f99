import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { reportInputs } from "@/lib/config/bundle.mjs";
import { digest, readBytes } from "../../files";
import { SavedValue } from "../../files/saved-value";
import { recordedDigest } from "./tool-digests";

/** Records the inputs of a build product in a file, so that it is rebuilt only when they change. */
export class Inputs {
  readonly #root: string;
  /** It lists the inputs that are files. */
  readonly #record: SavedValue<readonly string[]>;

  /** @param others the inputs that are not files below `root` */
  constructor(root: string, record: string, others: readonly string[]) {
    this.#root = root;
    this.#record = new SavedValue(record, (files) =>
      digest(...others, ...files.map((file) => readBytes(path.join(root, file)) ?? "")),
    );
  }

  unchanged(): boolean {
    const files = this.#record.read();
    // The bundler will not run, but the build step still depends on these files.
    if (files) reportInputs(this.#root, files);
    return files !== undefined;
  }

  /** Call this before writing the product, so that a build that is killed midway is repeated. */
  forget(): void {
    this.#record.remove();
  }

  /**
   * @param files relative to the root. The bundler's virtual files, in angle brackets, are skipped.
   */
  remember(files: readonly string[]): void {
    this.#record.write(files.filter((file) => !file.startsWith("<")));
  }
}

/** A digest of this folder's sources and of the bundler's version. */
export function publisherDigest(root: string): string {
  const recorded = recordedDigest(root, "publisher");
  if (recorded) return recorded;
  const folder = path.join(root, "lib", "grader", "publish");
  const sources = readdirSync(folder, { recursive: true, encoding: "utf8" })
    .map((name) => name.replaceAll(path.sep, "/"))
    .filter((name) => name.endsWith(".ts") && !name.endsWith(".test.ts"))
    .sort();
  return digest(
    ...sources.map((name) => readFileSync(path.join(folder, name))),
    readFileSync(path.join(root, "lib/files/index.ts")),
    readFileSync(path.join(root, "node_modules/esbuild/package.json")),
  );
}
