import type { RunOptions } from "../../contract/debugging";
import type { TestReport } from "../../contract/report";
import type { ReportOptions } from "../build-report";
import { explainMissingMember } from "../missing-members";
import { placeFailure, type Sources } from "../place";
import { readEarlyEvent } from "../read-events";

type FirstStage = NonNullable<RunOptions["first"]>;
type Run = Pick<ReportOptions, "manifest" | "files" | "seed">;

/**
 * Collects the results of the stage that runs first, and passes them on once it has them all. The
 * events are untrusted, so it accepts only the stage's visible tests, in order.
 */
export class EarlyCollector {
  readonly #first: FirstStage;
  readonly #run: Run;
  /** One object for the whole run, so that its files are read only once. */
  #sources: Sources | undefined;
  readonly #expected: readonly string[];
  readonly #tests: TestReport[] = [];

  constructor(first: FirstStage, run: Run) {
    this.#first = first;
    this.#run = run;
    this.#expected = run.manifest.tests.flatMap(({ id, group, hidden }) =>
      group === first.stage && !hidden ? [id] : [],
    );
  }

  /** The test whose result comes next. Undefined once the stage has finished. */
  get awaited(): string | undefined {
    return this.#expected[this.#tests.length];
  }

  /** Returns false if the pump's result is not the next early event. */
  add(json: string): boolean {
    const event = readEarlyEvent(json);
    if (!event || event.report.id !== this.awaited) return false;
    const { stage } = this.#first;
    const { manifest, files, seed } = this.#run;
    const { failure, ...report } = event.report;
    const sources = (this.#sources ??= { lab: manifest, files });
    const explained = failure && explainMissingMember(sources, failure);
    this.#tests.push({
      ...report,
      group: stage,
      hidden: false,
      realMs: 0,
      ...(explained && { failure: placeFailure(sources, explained) }),
    });
    if (this.#tests.length === this.#expected.length)
      this.#first.onResult({ stage, files, seed, tests: this.#tests });
    return true;
  }
}
