import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { reportInputs } from "@/lib/config/bundle.mjs";
import { digest, readBytes, readText, writeFileAtomic } from "../../files";
import { recordedDigest } from "./tool-digests";

/** Records the inputs of a build product in a file, so that it is rebuilt only when they change. */
export class Inputs {
  readonly #root: string;
  readonly #record: string;
  readonly #others: readonly string[];

  /** @param others the inputs that are not files below `root` */
  constructor(root: string, record: string, others: readonly string[]) {
    this.#root = root;
    this.#record = record;
    this.#others = others;
  }

  unchanged(): boolean {
    const last = JSON.parse(readText(this.#record) ?? "{}") as {
      digest?: string;
      files?: string[];
    };
    if (!last.files || this.#digestOf(last.files) !== last.digest) return false;
    // The bundler will not run, but the build step still depends on these files.
    reportInputs(this.#root, last.files);
    return true;
  }

  /**
   * @param files relative to the root. The bundler's virtual files, in angle brackets, are skipped.
   */
  remember(files: readonly string[]): void {
    const real = files.filter((file) => !file.startsWith("<"));
    writeFileAtomic(this.#record, JSON.stringify({ digest: this.#digestOf(real), files: real }));
  }

  #digestOf(files: readonly string[]): string {
    return digest(
      ...this.#others,
      ...files.map((file) => readBytes(path.join(this.#root, file)) ?? ""),
    );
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
