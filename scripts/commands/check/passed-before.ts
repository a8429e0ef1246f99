import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { sourceDigests } from "../../build-tools/source-digests";

/** What the findings on every lab depend on, besides the lab's own folder and what the build made of it. */
const common = [
  "package-lock.json",
  "build/grader",
  "content/course.yaml",
  "labs/api",
  "labs/world",
  "lib/config",
  "lib/content/check/placeholders.ts",
  "lib/contract",
  "lib/grader",
  "lib/i18n/locales.ts",
  "lib/sim",
  "scripts/build-tools/api-types",
  "scripts/build-tools/api-types.ts",
  "scripts/commands/check",
  "scripts/commands/check.ts",
  "scripts/commands/generate",
  "scripts/commands/mutate",
];

/** Remembers on this machine which labs passed, and how many checks, until anything changes that those depend on. */
export class PassedBefore {
  readonly #root: string;
  readonly #digestOf: ReturnType<typeof sourceDigests>;
  /** As they were before the check: what is changed meanwhile has not passed. */
  readonly #digests = new Map<string, string>();

  constructor(root: string) {
    this.#root = root;
    this.#digestOf = sourceDigests(root);
  }

  /** How many checks of the lab passed with the very same sources; undefined if it has to be checked. */
  checks(lab: string): number | undefined {
    const now = this.#digest(lab);
    try {
      const [digest, checks] = readFileSync(this.#record(lab), "utf8").split(" ");
      return digest === now ? Number(checks) : undefined;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === "ENOENT") return undefined;
      throw error;
    }
  }

  /** @param checks how many passed; undefined if any failed */
  remember(lab: string, checks: number | undefined): void {
    if (checks === undefined) return rmSync(this.#record(lab), { force: true });
    mkdirSync(path.dirname(this.#record(lab)), { recursive: true });
    writeFileSync(this.#record(lab), `${this.#digest(lab)} ${checks}`);
  }

  #digest(lab: string): string {
    const digest =
      this.#digests.get(lab) ??
      this.#digestOf([
        ...common,
        `labs/${lab}`,
        // Given files of other labs, and whatever the tests import, are in here.
        `build/labs/${lab}`,
        `public/_reconcile/labs/${lab}`,
      ]);
    this.#digests.set(lab, digest);
    return digest;
  }

  #record(lab: string): string {
    return path.join(this.#root, "build", "checked", lab);
  }
}
