import type { Inspect, Inspection, Watch } from "@/lib/contract/inspection";
import type { SourceFiles, Stop, TestReport } from "@/lib/contract/report";

/** A visible test's result, and the input from which it can be repeated. */
export interface InspectedTest {
  readonly files: SourceFiles;
  readonly seed: number;
  /** Its status is "not-run" if the run was stopped in this test, or while the code loaded. */
  readonly result: TestReport;
  readonly stop?: Stop | undefined;
}

export interface InspectorState {
  /** The sites, their counts and the console. They are the same whichever site is watched. */
  readonly survey?: Inspection;
  /** The latest run that watched a site. */
  readonly answer?: Inspection & { readonly watch: Watch };
  readonly hasFailed?: boolean;
}

/** Repeats one test for the parts of the page that show it. It runs only while one subscribes. */
export class TestInspector {
  readonly test: InspectedTest;
  readonly #inspect: Inspect;
  readonly #listeners = new Set<() => void>();
  #state: InspectorState = {};
  #watch: Watch | undefined;
  #running: AbortController | undefined;

  constructor(inspect: Inspect, test: InspectedTest) {
    this.#inspect = inspect;
    this.test = test;
  }

  readonly getState = (): InspectorState => this.#state;

  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    if (!this.#running && !this.#state.survey?.report) this.start();
    return () => {
      this.#listeners.delete(listener);
      if (this.#listeners.size > 0 || !this.#running) return;
      this.#running.abort();
      this.#running = undefined;
      this.#watch = undefined;
    };
  };

  watch(watch: Watch): void {
    if (JSON.stringify(watch) === JSON.stringify(this.#watch)) return;
    this.#watch = watch;
    this.start();
  }

  /** Runs the test, in place of a run that is in progress. */
  readonly start = (): void => {
    this.#running?.abort();
    this.#running = new AbortController();
    if (this.#state.hasFailed) this.#update({ hasFailed: false });
    void this.#run(this.#watch, this.#running.signal);
  };

  async #run(watch: Watch | undefined, signal: AbortSignal): Promise<void> {
    const { files, seed, result } = this.test;
    const show = (inspection: Inspection): void => {
      if (signal.aborted) return;
      const survey = this.#state.survey?.report ? this.#state.survey : inspection;
      // A run in progress has no totals yet, but they are the same in each run that watches a site.
      const { answer } = this.#state;
      const known = answer?.watch.site === watch?.site ? answer?.totals : undefined;
      const totals = inspection.totals ?? known;
      this.#update({ survey, answer: watch && { ...inspection, totals, watch } });
    };
    const onProgress = result.status === "not-run" ? show : undefined;
    try {
      show(await this.#inspect(files, { seed, only: [result.id], watch, signal, onProgress }));
    } catch {
      if (!signal.aborted) this.#update({ hasFailed: true });
    }
    if (!signal.aborted) this.#running = undefined;
  }

  #update(change: InspectorState): void {
    this.#state = { ...this.#state, ...change };
    for (const listener of this.#listeners) listener();
  }
}

const inspectors = new WeakMap<TestReport, TestInspector>();

/** Returns the same inspector for the same result. */
export function getInspector(inspect: Inspect, test: InspectedTest): TestInspector {
  const inspector = inspectors.get(test.result) ?? new TestInspector(inspect, test);
  inspectors.set(test.result, inspector);
  return inspector;
}
