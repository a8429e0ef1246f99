import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { digest } from "@/lib/files";
import { SavedValue } from "@/lib/files/saved-value";
import { platformRecord } from "@/lib/grader/publish/tool-digests";
import { sourceFiles } from "../../build-tools/project-files";
import { contentCheckerFolders, sourceDigests } from "../../build-tools/source-digests";
import type { Depth } from "./depth";

/** The files that every lab's check depends on, besides the lab's own folder and its build output. */
export const sharedInputs: readonly string[] = [
  ...["package-lock.json", "tsconfig.json", "tsconfig.paths.json", platformRecord],
  ...["child.mjs", "engine.mjs", "quickjs.wasm", "trusted.mjs"].map(
    (name) => `build/grader/${name}`,
  ),
  ...["labs/api", "labs/world"],
  ...contentCheckerFolders,
  ...["lib/grader", "lib/lab-folder", "lib/student-folder"],
  ...["scripts/build-tools", "scripts/commands/check", "scripts/shared"],
];

export const digestSharedInputs = (root: string): string => sourceDigests(root)(sharedInputs);

/** Labs, missions or proofs. */
interface Subjects {
  /** The folder of their records, below build/checked. */
  readonly name: string;
  /** The hash of all inputs of one check. */
  digestOf(id: string): string;
}

/** @param givenFor returns a lab's inputs that are not files */
export function labsIn(
  root: string,
  shared = digestSharedInputs(root),
  givenFor: (lab: string) => readonly string[] = () => [],
): Subjects {
  return {
    name: "",
    digestOf: (lab) =>
      digest(
        // Most grades of a check run on this Node's V8.
        process.version,
        shared,
        ...givenFor(lab),
        sourceDigests(root)([
          "content/course.yaml",
          `labs/${lab}`,
          ...listImportedFiles(root, lab),
          // Given files of other labs, and whatever the tests import, are in here.
          `build/labs/${lab}`,
          `public/_reconcile/labs/${lab}`,
        ]),
      ),
  };
}

/** The files below labs/ that a lab's code imports, however indirectly. No bundle lists those that only give types. */
function listImportedFiles(root: string, lab: string): string[] {
  const found = new Set(sourceFiles(root, [`labs/${lab}`]).filter((file) => file.endsWith(".ts")));
  for (const file of found) {
    const text = readFileSync(path.join(root, file), "utf8");
    for (const [, name = ""] of text.matchAll(
      /["']((?:\.\.?|@\/labs)\/[\w./-]+?)(?:\.[jt]s)?["']/g,
    )) {
      const stem = name.startsWith("@") ? name.slice(2) : path.posix.join(file, "..", name);
      const isShared = sharedInputs.some((folder) => stem.startsWith(`${folder}/`));
      const candidates = isShared ? [] : [`${stem}.ts`, `${stem}/index.ts`];
      for (const each of candidates) if (existsSync(path.join(root, each))) found.add(each);
    }
  }
  return [...found];
}

/** Remembers on this machine the result of each check that has passed, until one of its inputs changes. */
export class PassedBefore<Result> {
  readonly #folder: string;
  readonly #subjects: Subjects;
  /** The digests from before the check. */
  readonly #digests = new Map<string, string>();
  readonly #depthOf: (id: string) => Depth;

  /** @param depthOf each depth has its own record, so that a quick pass never stands for a deep one */
  constructor(
    root: string,
    subjects = labsIn(root),
    depthOf: (id: string) => Depth = () => "deep",
  ) {
    this.#depthOf = depthOf;
    this.#folder = path.join(root, "build", "checked", subjects.name);
    this.#subjects = subjects;
  }

  /** The result of a check with the very same inputs, if it passed. Call this before the check begins. */
  recall(id: string): Result | undefined {
    return this.#recordOf(id).read();
  }

  /** @param result undefined if the check failed */
  remember(id: string, result: Result | undefined): void {
    const record = this.#recordOf(id);
    // If a file was edited during the check, nobody knows which of its versions has passed.
    const wasEdited = this.#subjects.digestOf(id) !== this.#digests.get(id);
    if (result === undefined || wasEdited) record.remove();
    else record.write(result);
  }

  #recordOf(id: string): SavedValue<Result> {
    const known = this.#digests.get(id) ?? this.#subjects.digestOf(id);
    this.#digests.set(id, known);
    return new SavedValue(path.join(this.#folder, `${id}.${this.#depthOf(id)}`), () => known);
  }
}
