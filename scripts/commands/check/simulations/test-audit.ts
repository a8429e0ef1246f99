/** Watches the simulations of one test while the reference runs it. */
import type { SchedulePlan } from "@/lib/grader/harness/api";
import type { SimulationObserver } from "@/lib/grader/harness/observed-run";
import type {
  Capabilities,
  LinkOptions,
  RelayedEvent,
  Simulation,
  SimulationOptions,
} from "@/lib/sim";
import { findCall, type Place } from "./calls";
import { FaultCounts } from "./fault-counts";
import { findInvariantMistake } from "./invariants";
import {
  findLinkMistakes,
  findMissingFaults,
  findPlanMistakes,
  findUnknownOptions,
  type SearchOutcome,
} from "./plans";

export interface Mistake {
  readonly at: Place | undefined;
  readonly message: string;
}

export interface AuditHost {
  /** Returns the line of test code that is running. */
  locate(): Place | undefined;
  /** Calls `start`, and returns the copies of the student's modules whose exports it has called. */
  listCopiesUsed(start: () => void): ReadonlySet<object>;
  readonly isVitest: boolean;
  /** Whether each process starts with an empty disk, even after a crash. */
  readonly erasesDisks: boolean;
}

/** A condition that a line of a test should meet. It is a mistake if it holds in none of the line's calls. */
interface Expectation extends Mistake {
  readonly checks: (() => boolean)[];
}

interface Invariant {
  readonly at: Place | undefined;
  /** The text of its function in the bundle. */
  readonly code: string;
  /** The types of the values that it has returned. */
  readonly returned: Set<string>;
}

const simulationOptions: readonly (keyof SimulationOptions)[] = [
  "seed",
  "network",
  "trace",
  "drain",
  "whenDrained",
  "onRejected",
];

const mistakeMessages = {
  neverRuns:
    "This simulation never runs, so no message arrives and no fault happens. Call `await sim.advance(ms)` or `await sim.run(…)`.",
  notAwaited: "Nothing waits for this run, so the test goes on before it. Add `await`.",
  sync: "This refuses a correct solution that uses promises. Use `await sim.run(…)` or `await sim.advance(ms)`.",
  noFaults: "This injects no faults. Does the plan have `faults`?",
  lateFaults: "The simulation ends before these faults begin. Run it for longer.",
  lateScript: "The simulation ends before this is due. Run it for longer.",
  idlePartition: "This partition loses no message. Send one across it before it heals.",
  noLoss: "This network never lost a message. Raise `loss`, or run with more seeds.",
  sameObject:
    "The process restarts with the same object, so a crash loses nothing. Create the component inside the factory.",
  sameModules:
    "The process restarts with the same copy of the student's modules, so their variables survive a crash.",
  noAssertion: "With the solution, this test reaches no assertion and has no invariant.",
};

export class TestAudit implements SimulationObserver {
  readonly counts = new FaultCounts();
  runs = 0;
  /** Whether a process has restarted with data on its disk. */
  hasRecovered = false;
  readonly #host: AuditHost;
  readonly #mistakes: Mistake[] = [];
  readonly #expectations = new Map<string, Expectation>();
  /** By line. */
  readonly #invariants = new Map<string, Invariant>();
  #search: SearchOutcome | undefined;
  #firstSimulation: Place | undefined;

  constructor(host: AuditHost) {
    this.#host = host;
  }

  listMistakes(): Mistake[] {
    const unmet = [...this.#expectations.values()].filter(
      ({ checks }) => !checks.some((holds) => holds()),
    );
    const invariants = this.listInvariants().flatMap(({ at, returned }) => {
      const message = findInvariantMistake(returned, at);
      return message ? { at, message } : [];
    });
    return [...this.#mistakes, ...unmet.filter((each) => !isDeadline(each)), ...invariants];
  }

  listInvariants(): Invariant[] {
    return [...this.#invariants.values()];
  }

  async watchSearch(plan: SchedulePlan, search: () => Promise<void>): Promise<void> {
    const at = this.#host.locate();
    const mistakes = findPlanMistakes(plan);
    const outcome = { counts: new FaultCounts(), injected: 0, begun: 0 };
    this.#search = outcome;
    try {
      await search();
    } finally {
      this.#search = undefined;
    }
    this.#report(mistakes.length > 0 ? mistakes : findMissingFaults(plan, outcome), at);
  }

  noteNoAssertion(): void {
    if (this.#invariants.size === 0)
      this.#report([mistakeMessages.noAssertion], this.#firstSimulation);
  }

  createSimulation(
    options: Partial<SimulationOptions>,
    create: (options: Partial<SimulationOptions>) => Simulation,
  ): Simulation {
    const search = this.#search;
    const activity = { hasWork: false, hasRun: false, lost: 0, begun: 0 };
    const listener = (event: RelayedEvent): void => {
      options.trace?.listener?.(event);
      this.counts.add(event);
      search?.counts.add(event);
      if (event.kind === "send") activity.hasWork = true;
      if (event.kind === "drop" && event.payload === "partition") activity.lost++;
      if (event.kind !== "fault") return;
      activity.begun++;
      if (search) search.begun++;
    };
    const sim = create({ ...options, trace: { ...options.trace, listener } });
    this.runs++;
    this.#firstSimulation ??= this.#host.locate();
    this.#report(findUnknownOptions(options, simulationOptions, "`t.sim`"));
    this.#watchLink(options.network ?? {});
    this.#expect(mistakeMessages.neverRuns, () => activity.hasRun || !activity.hasWork);
    this.#watchRuns(sim, () => (activity.hasRun = true));
    this.#watchProcesses(sim);
    this.#watchInvariants(sim);
    intercept(sim, "inject", (inject, faults) => {
      const before = activity.begun;
      if (search) search.injected += faults.length;
      else if (faults.length > 0)
        this.#expect(mistakeMessages.lateFaults, () => activity.begun > before);
      if (this.#mistakes.length === 0)
        this.#expect(mistakeMessages.noFaults, () => faults.length > 0);
      inject(faults);
    });
    intercept(sim, "partition", (partition, ...args) => {
      const before = activity.lost;
      this.#expect(mistakeMessages.idlePartition, () => activity.lost > before);
      return partition(...args);
    });
    intercept(sim, "at", (at, time, script) => {
      let hasRun = false;
      this.#expect(mistakeMessages.lateScript, () => hasRun);
      at(time, () => {
        hasRun = true;
        return script();
      });
    });
    return sim;
  }

  #report(messages: readonly string[], at?: Place): void {
    for (const message of messages) this.#mistakes.push({ at: at ?? this.#host.locate(), message });
  }

  #expect(message: string, holds: () => boolean, at = this.#host.locate()): void {
    const key = `${at?.path}:${at?.line} ${message}`;
    const expectation = this.#expectations.get(key) ?? { at, message, checks: [] };
    this.#expectations.set(key, expectation);
    expectation.checks.push(holds);
  }

  #watchLink(options: LinkOptions): void {
    this.#report(findLinkMistakes(options));
    if (options.loss) this.#expect(mistakeMessages.noLoss, () => this.counts.lost > 0);
  }

  #watchRuns(sim: Simulation, noteRun: () => void): void {
    const watch = <T>(run: Promise<T>): Promise<T> => {
      noteRun();
      const at = this.#host.locate();
      if (!at || /\bvoid\b/.test(at.text.split("\n")[at.line - 1] ?? "")) return run;
      let isAwaited = false;
      this.#expect(mistakeMessages.notAwaited, () => isAwaited, at);
      // `await` and `then` read this property.
      const get = (): unknown => {
        isAwaited = true;
        return Reflect.get(Object.getPrototypeOf(run) as object, "constructor", run);
      };
      return Object.defineProperty(run, "constructor", { get });
    };
    intercept(sim, "run", (run, options) => watch(run(options)));
    intercept(sim, "advance", (advance, ms) => watch(advance(ms)));
    intercept(sim, "drive", (drive, ...args) => watch(drive(...args)));
    intercept(sim, "runSync", (runSync, options) => {
      noteRun();
      if (this.#host.isVitest) this.#expect(mistakeMessages.sync, () => false);
      return runSync(options);
    });
  }

  #watchProcesses(sim: Simulation): void {
    const spawned = new Set<string>();
    intercept(sim, "link", (link, from, to, options) => {
      for (const name of [from, to])
        this.#expect(`No process is named "${name}", so this link is never used.`, () =>
          spawned.has(name),
        );
      this.#watchLink(options);
      link(from, to, options);
    });
    intercept(sim, "spawn", (spawn, name, factory, options) => {
      spawned.add(name);
      return spawn(name, this.#watchRestarts(factory), options);
    });
  }

  #watchRestarts<C>(factory: (capabilities: Capabilities) => C): typeof factory {
    const at = this.#host.locate();
    const remedy = this.#host.isVitest
      ? "Use the imported name inside the factory, and do not subclass it."
      : "Use `t.afresh()` inside the factory.";
    let previous: { component: C; copies: ReadonlySet<object> } | undefined;
    return (capabilities) => {
      const { disk } = capabilities;
      const keys = previous ? disk.keys() : [];
      this.hasRecovered ||= keys.length > 0;
      if (this.#host.erasesDisks) for (const key of keys) disk.delete(key);
      let component!: C;
      const copies = this.#host.listCopiesUsed(() => (component = factory(capabilities)));
      if (component && component === previous?.component)
        this.#expect(mistakeMessages.sameObject, () => false, at);
      else if ([...copies].some((copy) => previous?.copies.has(copy)))
        this.#expect(`${mistakeMessages.sameModules} ${remedy}`, () => false, at);
      previous = { component, copies };
      return component;
    };
  }

  #watchInvariants(sim: Simulation): void {
    intercept(sim, "invariant", (invariant, name, check) => {
      const at = this.#host.locate();
      const key = at ? `${at.path}:${at.line}` : name;
      // The realm's own `toString` hides the text.
      const code = Function.prototype.toString.call(check);
      const record = this.#invariants.get(key) ?? { at, code, returned: new Set<string>() };
      this.#invariants.set(key, record);
      invariant(name, (touched) => {
        const result = check(touched);
        record.returned.add(nameType(result));
        return result;
      });
    });
  }
}

/** A script that causes no fault may be a deadline, which the solution is not meant to reach. */
function isDeadline({ at, message }: Mistake): boolean {
  if (message !== mistakeMessages.lateScript) return false;
  const script = at && findCall(at, "at")?.getText();
  return !/crash|restart|pause|resume|partition|heal|link|inject|send/i.test(script ?? "");
}

function nameType(value: unknown): string {
  if (value === undefined || value === null) return "nothing";
  if (typeof value === "boolean" || typeof value === "string") return typeof value;
  return typeof (value as PromiseLike<unknown>).then === "function" ? "promise" : "other";
}

type Method =
  | "at"
  | "advance"
  | "drive"
  | "inject"
  | "invariant"
  | "link"
  | "partition"
  | "run"
  | "runSync"
  | "spawn";

/** The class is frozen, so the replacement becomes a property of the instance. */
function intercept<Name extends Method>(
  sim: Simulation,
  name: Name,
  replacement: (original: Simulation[Name], ...args: Parameters<Simulation[Name]>) => unknown,
): void {
  const original = (sim[name] as (...args: unknown[]) => unknown).bind(sim) as Simulation[Name];
  const value = (...args: Parameters<Simulation[Name]>): unknown => replacement(original, ...args);
  Object.defineProperty(sim, name, { value });
}
