import type { LabManifest } from "@/lib/contract/lab";
import type { SourceFiles } from "@/lib/contract/report";
import type { GraderPool } from "@/lib/grader/server/pool";
import type { TrustedResult, TrustedGrader } from "@/lib/grader/trusted/grader";
import { withChange, type Change } from "./changes";

const hourMs = 3_600_000;

/** Finds a test that catches a change to the reference. */
export class Judge {
  readonly #manifest: LabManifest;
  readonly #solution: SourceFiles;
  readonly #sandbox: GraderPool;
  readonly #v8Grader: TrustedGrader;
  /** Tests that caught a change, the latest last. Neighboring changes tend to fail the same test. */
  readonly #recent = new Set<string>();
  /** Loop iterations after which a program counts as endless. */
  #loopLimit = 0;
  /** How long a change may run on V8 before the sandbox takes over. This affects only speed: both give the same verdict. */
  #timeoutMs = 0;

  constructor(
    manifest: LabManifest,
    solution: SourceFiles,
    sandbox: GraderPool,
    v8Grader: TrustedGrader,
  ) {
    this.#manifest = manifest;
    this.#solution = solution;
    this.#sandbox = sandbox;
    this.#v8Grader = v8Grader;
  }

  /** Call this first. It also sets the limits for loops and time, to at least ten times what the reference needs. */
  async referencePasses(): Promise<boolean> {
    const tests = this.#manifest.tests.map(({ id }) => id);
    for (let rounds = 1e4; rounds <= 1e8; rounds *= 10) {
      const started = performance.now();
      const outcome = await this.#v8Grader.firstFailure(this.#solution, tests, rounds, hourMs);
      this.#loopLimit = 10 * rounds;
      this.#timeoutMs = Math.max(30_000, 10 * (performance.now() - started));
      if (outcome?.passed) return true;
    }
    return false;
  }

  /** @param suspect the test to try first */
  async judge(change: Change, suspect?: string): Promise<TrustedResult> {
    const files = withChange(this.#solution, change);
    const outcome =
      (await this.#v8Grader.firstFailure(
        files,
        this.#orderTests(change, suspect),
        this.#loopLimit,
        this.#timeoutMs,
      )) ?? (await this.#gradeInSandbox(files));
    if (outcome.test !== undefined) {
      this.#recent.delete(outcome.test);
      this.#recent.add(outcome.test);
    }
    return outcome;
  }

  /**
   * The likeliest tests first. Those of later stages follow, and hidden ones are last, so each kind
   * is named only if no test before it fails.
   */
  #orderTests({ file, laterStages = [] }: Change, suspect: string | undefined): string[] {
    const { tests, files } = this.#manifest;
    const stage = files.find(({ path }) => path === file)?.stage;
    const recent = [...this.#recent].slice(-3);
    // A higher rank runs earlier: the suspect, the last three tests that caught a change, the tests
    // of the file's stage, and then the other visible tests.
    const rank = ({ id, group, hidden }: LabManifest["tests"][number]): number => {
      if (hidden) return -1;
      if (laterStages.includes(group)) return 0;
      if (id === suspect) return 6;
      return recent.includes(id) ? 3 + recent.indexOf(id) : group === stage ? 2 : 1;
    };
    return tests.toSorted((a, b) => rank(b) - rank(a)).map(({ id }) => id);
  }

  /** Grades a program that hangs or runs out of memory on V8. The sandbox limits fuel, and not time. */
  async #gradeInSandbox(files: SourceFiles): Promise<TrustedResult> {
    const report = await this.#sandbox.grade({ lab: this.#manifest.id, files, seed: 1 });
    if (report.verdict === "error")
      throw new Error(`The sandbox failed: ${report.stop?.message ?? report.stop?.code}`);
    const test = report.tests.find(({ status }) => status === "failed")?.id ?? report.stop?.test;
    return { passed: report.verdict === "passed", test };
  }
}
