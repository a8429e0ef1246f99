import type { Simulation, SimulationOptions } from "@/lib/sim";
import type { Moment, Printed } from "../../contract/inspection";
import type { LogLine } from "../../contract/report";
import { type ManualClock, observeManualClocks } from "../../sim/manual-clock";
import type { SchedulePlan } from "./api";
import type { AssertionObserver } from "./assertion-observer";
import type { ConsoleTarget } from "./console";
import { TestRun } from "./context";
import { Lines } from "./lines";
import { type Sources, studentFrames } from "./stack";

/** Follows a run from outside the lab's bundle. Only an inspection in the browser and `check` have one. */
export interface RunObserver {
  /** A test starts, or starts again. */
  begin(test: string, now: () => Omit<Moment, "test">): void;
  /** Returns a function that forgets everything after this call, because the test discards it. */
  mark(): () => void;
  /** @param describe is slow, so call it only for a line that is kept */
  print(values: readonly unknown[], describe: () => Pick<Printed, "level" | "depth" | "at">): void;
  findSimulationObserver?(test: string): SimulationObserver | undefined;
}

/** Watches how one run of a test uses simulations. */
export interface SimulationObserver extends AssertionObserver {
  createSimulation(
    options: Partial<SimulationOptions>,
    create: (options: Partial<SimulationOptions>) => Simulation,
  ): Simulation;
  watchSearch(plan: SchedulePlan, search: () => Promise<void>): Promise<void>;
  /** A Vitest test has called `simulate`, and made no assertion. */
  noteNoAssertion(): void;
}

class ObservedLines extends Lines {
  private readonly observer: RunObserver;
  private readonly sources: Sources;

  constructor(observer: RunObserver, sources: Sources) {
    super();
    this.observer = observer;
    this.sources = sources;
  }

  observe(level: LogLine["level"], values: readonly unknown[]): void {
    this.observer.print(values, () => {
      const [at] = studentFrames(new Error(), this.sources);
      return { level, depth: this.state.depth, at };
    });
  }

  override add(level: LogLine["level"], values: readonly unknown[], virtualMs: number): void {
    this.observe(level, values);
    super.add(level, values, virtualMs);
  }

  override mark(): () => void {
    const forgetLines = super.mark();
    const forgetObservations = this.observer.mark();
    return () => {
      forgetLines();
      forgetObservations();
    };
  }
}

/** A run that tells an observer what it does. It is a subclass to keep grading fast. */
export class ObservedRun extends TestRun {
  override readonly lines: Lines;
  private readonly simulations: SimulationObserver | undefined;

  constructor(
    options: ConstructorParameters<typeof TestRun>[0],
    test: string,
    observer: RunObserver,
  ) {
    super(options);
    this.lines = new ObservedLines(observer, this.sources);
    let manual: ManualClock | undefined;
    observeManualClocks((clock) => {
      manual = clock;
    });
    let previous: unknown;
    let simulation = 0;
    observer.begin(test, () => {
      const sim = this.sims.last;
      // A test with a manual clock may create a simulation only for its random numbers.
      const isSimulating = sim && (sim.now > 0 || sim.activeProcess !== undefined);
      const clock = isSimulating ? undefined : manual;
      const source = clock ?? sim;
      if (!source) return {};
      if (source !== previous) simulation++;
      previous = source;
      return { simulation, virtualMs: clock?.now() ?? sim?.now, process: sim?.activeProcess };
    });
    this.simulations = observer.findSimulationObserver?.(test);
  }

  override noteNoAssertion(): void {
    this.simulations?.noteNoAssertion();
  }

  override findAssertionObserver(): AssertionObserver | undefined {
    return this.simulations;
  }

  protected override sim(options: Partial<SimulationOptions> = {}): Simulation {
    const create = (all: Partial<SimulationOptions>): Simulation => super.sim(all);
    return this.simulations?.createSimulation(options, create) ?? create(options);
  }

  protected override schedules(...args: Parameters<TestRun["schedules"]>): Promise<void> {
    const search = (): Promise<void> => super.schedules(...args);
    return this.simulations?.watchSearch(args[0], search) ?? search();
  }
}

/** The console for the time before the first test, in which a module may fail to load. */
export function observeLoading(observer: RunObserver, sources: Sources): ConsoleTarget {
  const lines = new ObservedLines(observer, sources);
  return { state: lines.state, now: 0, write: (level, values) => lines.observe(level, values) };
}
