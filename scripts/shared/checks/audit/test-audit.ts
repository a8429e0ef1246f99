/** Watches the simulations of one test while the reference runs it. */
import type { SchedulePlan } from "@/lib/grader/harness/api";
import type { SimulationObserver } from "@/lib/grader/harness/observed-run";
import type {
  Capabilities,
  LinkOptions,
  ProcessHandle,
  RelayedEvent,
  Simulation,
  SimulationOptions,
} from "@/lib/sim";
import { hasAssertion } from "@/lib/grader/publish/assertion-syntax";
import { findCall, identifyInvariant, nameLine, type Place } from "./calls";
import { FaultCounts } from "./fault-counts";
import { intercept } from "./intercept";
import { findLinkSlips, findMissingFaults, findPlanSlips, findUnknownOptions } from "./plans";

/** A line of a test that does not do what its author meant. */
interface Slip {
  readonly at: Place | undefined;
  readonly message: string;
  /** Whether it surely keeps a check or a fault from taking effect, so that wrong code passes. */
  readonly isFatal?: boolean;
}

export interface AuditHost {
  /** Returns the line of test code that is running. */
  locate(): Place | undefined;
  /** Calls `start`, and returns the copies of the student's modules whose exports it has called. */
  listCopiesUsed(start: () => void): ReadonlySet<object>;
  readonly isVitest: boolean;
}

/** A condition that a line of a test should meet. It is a slip if it holds in none of the line's calls. */
interface Expectation extends Slip {
  readonly checks: (() => boolean)[];
}

interface Invariant {
  readonly at: Place | undefined;
  readonly name: string;
  /** Whether an event has happened since it was added. */
  isChecked: boolean;
}

const simulationOptions: readonly (keyof SimulationOptions)[] = [
  "seed",
  "network",
  "trace",
  "drain",
  "whenDrained",
  "onRejected",
];

const slipMessages = {
  neverRuns:
    "This simulation never runs, so no message arrives and no fault happens. Call `await sim.advance(ms)` or `await sim.run(…)`.",
  notAwaited: "Nothing waits for this run, so the test goes on before it. Add `await`.",
  sync: "This refuses a correct solution that uses promises. Use `await sim.run(…)` or `await sim.advance(ms)`.",
  lateScript: "The simulation ends before this is due. Run it for longer.",
  lateAssertion:
    "The simulation ends before this is due, so its assertion never runs. Run it for longer.",
  notInjected:
    "The faults of this plan never happen. Call `sim.inject(schedule.faults)` before the run.",
  sameModules:
    "The process restarts with the same copy of the student's modules, so their variables survive a crash.",
  noAssertion: "With the solution, this test reaches no assertion and has no invariant.",
};

const faultCall = /crash|restart|pause|resume|partition|heal|link|inject|send/i;

export class TestAudit implements SimulationObserver {
  readonly counts = new FaultCounts();
  /** By the result of `identifyInvariant`. */
  readonly invariants = new Map<string, Invariant>();
  /** The lines of the assertions that were reached once a simulation existed. */
  readonly assertions = new Set<string>();
  runs = 0;
  events = 0;
  /** Whether the test has asked for a fault in any way, even if none has happened. */
  asksForFaults = false;
  /** Whether a process has restarted with data on its disk. */
  hasRecovered = false;
  readonly #host: AuditHost;
  /** The names of the processes that start the student's code, and of those that sync. */
  readonly #ofStudent = new Set<string>();
  readonly #syncing = new Set<string>();
  readonly #slips: Slip[] = [];
  readonly #expectations = new Map<string, Expectation>();
  /** The faults of the running call of `t.schedules`. */
  #search: FaultCounts | undefined;
  #firstSimulation: Place | undefined;
  #injections = 0;
  /** Whether the student's code decides when some run ends, so that a script may be a deadline. */
  #hasOpenEnd = false;

  constructor(host: AuditHost) {
    this.#host = host;
  }

  listSlips(): Slip[] {
    const unmet = [...this.#expectations.values()].filter(
      ({ checks }) => !checks.some((holds) => holds()),
    );
    return [...this.#slips, ...unmet.flatMap((slip) => this.#judgeScript(slip) ?? [])];
  }

  /** A script that causes no fault may be a deadline, which the solution is not meant to reach. */
  #judgeScript(slip: Slip): Slip | undefined {
    if (slip.message !== slipMessages.lateScript) return slip;
    const script = slip.at && findCall(slip.at, "at");
    if (!script) return undefined;
    if (!this.#hasOpenEnd && hasAssertion(script))
      return { ...slip, message: slipMessages.lateAssertion, isFatal: true };
    return faultCall.test(script.getText()) ? slip : undefined;
  }

  /** Lists the processes that run the student's code and store data. */
  listStores(): string[] {
    return [...this.#syncing].filter((name) => this.#ofStudent.has(name));
  }

  async watchSearch(plan: SchedulePlan, search: () => Promise<void>): Promise<void> {
    const at = this.#host.locate();
    const counts = new FaultCounts();
    const injections = this.#injections;
    this.#search = counts;
    if (plan.faults) this.asksForFaults = true;
    try {
      await search();
    } finally {
      this.#search = undefined;
    }
    this.#reportFatal(findPlanSlips(plan), at);
    if (plan.faults && this.#injections === injections && !counts.describe())
      this.#reportFatal([slipMessages.notInjected], at);
    else this.#report(findMissingFaults(plan, counts), at);
  }

  /** A negated assertion, such as "the list is not empty", usually guards the test itself. */
  noteMatcher(path: readonly string[]): void {
    const at = this.runs > 0 && !path.includes("not") && this.#host.locate();
    if (at) this.assertions.add(nameLine(at));
  }

  noteNoAssertion(): void {
    if (this.invariants.size === 0) this.#report([slipMessages.noAssertion], this.#firstSimulation);
  }

  createSimulation(
    options: Partial<SimulationOptions>,
    create: (options: Partial<SimulationOptions>) => Simulation,
  ): Simulation {
    const search = this.#search;
    const activity = { hasWork: false, hasRun: false };
    const listener = (event: RelayedEvent): void => {
      options.trace?.listener?.(event);
      this.counts.add(event);
      search?.add(event);
      this.events++;
      if (event.kind === "send") activity.hasWork = true;
      if (event.kind === "sync") this.#syncing.add(event.process);
    };
    const sim = create({ ...options, trace: { ...options.trace, listener } });
    this.runs++;
    this.#firstSimulation ??= this.#host.locate();
    this.#reportFatal(findUnknownOptions(options, simulationOptions, "`t.sim`"));
    this.#watchLink(options.network ?? {});
    this.#expect(slipMessages.neverRuns, () => activity.hasRun || !activity.hasWork);
    this.#watchRuns(sim, () => (activity.hasRun = true));
    this.#watchProcesses(sim);
    this.#watchInvariants(sim);
    intercept(sim, "inject", (inject, faults) => {
      this.asksForFaults = true;
      this.#injections++;
      inject(faults);
    });
    intercept(sim, "partition", (partition, ...args) => {
      this.asksForFaults = true;
      return partition(...args);
    });
    intercept(sim, "at", (at, time, script) => {
      let hasRun = false;
      this.#expect(slipMessages.lateScript, () => hasRun);
      at(time, () => {
        hasRun = true;
        return script();
      });
    });
    return sim;
  }

  #report(messages: readonly string[], at?: Place): void {
    for (const message of messages) this.#slips.push({ at: at ?? this.#host.locate(), message });
  }

  #reportFatal(messages: readonly string[], at?: Place): void {
    for (const message of messages)
      this.#slips.push({ at: at ?? this.#host.locate(), message, isFatal: true });
  }

  #expect(message: string, holds: () => boolean, at = this.#host.locate()): void {
    const key = `${at?.path}:${at?.line} ${message}`;
    const isFatal = message === slipMessages.notAwaited;
    const expectation = this.#expectations.get(key) ?? { at, message, isFatal, checks: [] };
    this.#expectations.set(key, expectation);
    expectation.checks.push(holds);
  }

  #watchLink(options: LinkOptions): void {
    this.#reportFatal(findLinkSlips(options));
    if (options.loss || options.duplicate || options.reorder) this.asksForFaults = true;
  }

  #watchRuns(sim: Simulation, noteRun: () => void): void {
    const watch = <T>(run: Promise<T>): Promise<T> => {
      noteRun();
      const at = this.#host.locate();
      if (!at || /\bvoid\b/.test(at.text.split("\n")[at.line - 1] ?? "")) return run;
      let isAwaited = false;
      this.#expect(slipMessages.notAwaited, () => isAwaited, at);
      // `await` and `then` read this property.
      const get = (): unknown => {
        isAwaited = true;
        return Reflect.get(Object.getPrototypeOf(run) as object, "constructor", run);
      };
      return Object.defineProperty(run, "constructor", { get });
    };
    intercept(sim, "run", (run, options) => {
      this.#hasOpenEnd ||= typeof options?.until !== "number";
      return watch(run(options));
    });
    intercept(sim, "advance", (advance, ms) => watch(advance(ms)));
    intercept(sim, "drive", (drive, ...args) => watch(drive(...args)));
    intercept(sim, "runSync", (runSync, options) => {
      this.#hasOpenEnd ||= typeof options?.until !== "number";
      noteRun();
      if (this.#host.isVitest) this.#expect(slipMessages.sync, () => false);
      return runSync(options);
    });
  }

  #watchProcesses(sim: Simulation): void {
    const spawned = new Set<string>();
    intercept(sim, "link", (link, from, to, options) => {
      for (const name of [from, to]) {
        this.#expect(`No process is named "${name}", so this link is never used.`, () =>
          spawned.has(name),
        );
      }
      this.#watchLink(options);
      link(from, to, options);
    });
    intercept(sim, "spawn", (spawn, name, factory, options) => {
      spawned.add(name);
      const handle = spawn(name, this.#watchRestarts(factory), options);
      this.#watchHandle(handle);
      return handle;
    });
  }

  /** A test that only names one of these methods, and forgets to call it, has meant a fault too. */
  #watchHandle(handle: ProcessHandle<unknown>): void {
    for (const name of ["crash", "restart", "pause", "resume"] as const) {
      const method = handle[name];
      const get = (): unknown => {
        this.asksForFaults = true;
        return method;
      };
      Object.defineProperty(handle, name, { get });
    }
  }

  #watchRestarts<C>(factory: (capabilities: Capabilities) => C): typeof factory {
    const at = this.#host.locate();
    const remedy = this.#host.isVitest
      ? "Use the imported name inside the factory, and do not subclass it."
      : "Use `t.afresh()` inside the factory.";
    let previous: ReadonlySet<object> | undefined;
    return (capabilities) => {
      this.hasRecovered ||= capabilities.disk.keys().length > 0;
      let component!: C;
      const copies = this.#host.listCopiesUsed(() => (component = factory(capabilities)));
      if ([...copies].some((copy) => previous?.has(copy)))
        this.#expect(`${slipMessages.sameModules} ${remedy}`, () => false, at);
      if (copies.size > 0) this.#ofStudent.add(capabilities.name);
      previous = copies;
      return component;
    };
  }

  #watchInvariants(sim: Simulation): void {
    intercept(sim, "invariant", (invariant, name, check) => {
      const at = this.#host.locate();
      const key = identifyInvariant(name, at);
      const watched = this.invariants.get(key) ?? { at, name, isChecked: false };
      this.invariants.set(key, watched);
      invariant(name, (touched) => {
        watched.isChecked = true;
        return check(touched);
      });
    });
  }
}
