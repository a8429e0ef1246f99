import path from "node:path";
import { digest } from "@/lib/files";
import { SavedValue } from "@/lib/files/saved-value";
import { platformRecord } from "@/lib/grader/publish/tool-digests";
import { sourceDigests } from "../../build-tools/source-digests";
import type { Depth } from "./depth";

/** The files that every lab's check depends on, besides the lab's own folder and its build output. */
const sharedInputs = [
  "package-lock.json",
  platformRecord,
  "build/grader/child.mjs",
  "build/grader/engine.mjs",
  "build/grader/quickjs.wasm",
  "build/grader/trusted.mjs",
  "content/course.yaml",
  "labs/api",
  "labs/world",
  "lib/config",
  "lib/content/check/placeholders.ts",
  "lib/content/schema/built-in.json",
  "lib/contract",
  "lib/files",
  "lib/grader",
  "lib/i18n/locales.ts",
  "lib/lab-folder",
  "lib/sim",
  "lib/student-folder",
  "lib/yaml",
  "scripts/build-tools/api-types",
  "scripts/build-tools/api-types.ts",
  "scripts/build-tools/known-mistakes.ts",
  "scripts/commands/check",
  "scripts/commands/generate",
  "scripts/commands/mutate",
  "scripts/shared",
];

/** Labs or missions. */
interface Subjects {
  /** The folder of their records, below build/checked. */
  readonly name: string;
  /** The hash of all inputs of one check. */
  digestOf(id: string): string;
}

export function labsIn(root: string): Subjects {
  const digestOf = sourceDigests(root);
  return {
    name: "",
    digestOf: (lab) =>
      digest(
        // Most grades of a check run on this Node's V8.
        process.version,
        digestOf([
          ...sharedInputs,
          `labs/${lab}`,
          // Given files of other labs, and whatever the tests import, are in here.
          `build/labs/${lab}`,
          `public/_reconcile/labs/${lab}`,
        ]),
      ),
  };
}

/** Remembers on this machine which labs or missions passed, until one of their inputs changes. */
export class PassedBefore {
  readonly #folder: string;
  readonly #subjects: Subjects;
  /** The digests from before the check, so that a file that is edited during it does not count as passed. */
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

  /** How many checks passed with the very same sources; undefined if it has to be checked. */
  checks(id: string): number | undefined {
    return this.#recordOf(id).read();
  }

  /** @param checks how many passed; undefined if any failed */
  remember(id: string, checks: number | undefined): void {
    if (checks === undefined) this.#recordOf(id).remove();
    else this.#recordOf(id).write(checks);
  }

  #recordOf(id: string): SavedValue<number> {
    const known = this.#digests.get(id) ?? this.#subjects.digestOf(id);
    this.#digests.set(id, known);
    return new SavedValue(path.join(this.#folder, `${id}.${this.#depthOf(id)}`), () => known);
  }
}
