/** Judges a lab's simulated tests by its wrong solutions, which are its mutants and its starter. */
import type { SourceFiles } from "@/lib/contract/report";
import {
  runAltered,
  withMutedAssertions,
  withMutedInvariants,
  withoutFaults,
  type Alteration,
} from "./altered-run";
import type { Audit, AuditedLab } from "../../../shared/checks/audit/audit";

export interface WrongSolution {
  /** The name in a sentence, such as "mutant no-sync". */
  readonly name: string;
  readonly files: SourceFiles;
  readonly killedBy?: string;
}

/** Tells whether the files fail the test as it is written. It is false for code that had to be stopped. */
export type FailsTest = (files: SourceFiles, test: string) => Promise<boolean>;

/** A test, with the keys of its invariants or its assertions. */
type TestKeys = readonly [test: string, keys: readonly string[]];

export class MistakeTrials {
  readonly #lab: AuditedLab;
  readonly #audit: Audit;
  readonly #wrong: readonly WrongSolution[];
  readonly #fails: FailsTest;

  constructor(lab: AuditedLab, audit: Audit, wrong: readonly WrongSolution[], fails: FailsTest) {
    this.#lab = lab;
    this.#audit = audit;
    this.#wrong = wrong;
    this.#fails = fails;
  }

  /** Finds a wrong solution that fails the test with its faults, and passes it without them. */
  async findCaughtByFaults(test: string): Promise<WrongSolution | undefined> {
    const run = (files: SourceFiles) =>
      runAltered(this.#lab, this.#audit.events, { files, only: [test], alteration: withoutFaults });
    let ownFailure: Promise<string | undefined> | undefined;

    for await (const wrong of this.#listFailing(test)) {
      const failure = await run(wrong.files);
      if (failure === undefined) return wrong;

      // A test may assert that its faults have had an effect, so that no code passes without them.
      ownFailure ??= run(this.#lab.solution);
      if (failure === (await ownFailure)) return wrong;
    }
    return undefined;
  }

  /** Returns the keys of the invariants that a wrong solution violates, in any of the tests that share them. */
  findViolatedInvariants(): Promise<Set<string>> {
    const keys = [...this.#audit.tests].map(([test, { invariants }]): TestKeys => [
      test,
      [...invariants.keys()],
    ]);
    return this.#findViolated(keys, withMutedInvariants);
  }

  /** Lists the lines of the assertions that hold for every wrong solution. Mutants aim only at visible tests. */
  async listIdleAssertions(): Promise<string[]> {
    const lines = this.#lab.manifest.tests
      .filter(({ hidden }) => !hidden)
      .map(({ id }): TestKeys => [id, [...(this.#audit.tests.get(id)?.assertions ?? [])]]);
    const failed = await this.#findViolated(lines, withMutedAssertions);

    const all = new Set(lines.flatMap(([, ofTest]) => ofTest));
    return [...all].filter((line) => !failed.has(line));
  }

  async #findViolated(
    tests: readonly TestKeys[],
    mute: (lab: AuditedLab, report: (key: string) => void) => Alteration,
  ): Promise<Set<string>> {
    const violated = new Set<string>();
    const alteration = mute(this.#lab, (key) => violated.add(key));

    for (const [test, keys] of tests) {
      const isDone = () => keys.every((key) => violated.has(key));
      if (isDone()) continue;

      for await (const { files } of this.#listFailing(test)) {
        await runAltered(this.#lab, this.#audit.events, { files, only: [test], alteration });
        if (isDone()) break;
      }
    }
    return violated;
  }

  /** The test's own mutants come first, because they are the most likely to settle the question. */
  async *#listFailing(test: string): AsyncGenerator<WrongSolution> {
    const own = this.#wrong.filter(({ killedBy }) => killedBy === test);
    for (const wrong of new Set([...own, ...this.#wrong])) {
      if (await this.#fails(wrong.files, test)) yield wrong;
    }
  }
}
