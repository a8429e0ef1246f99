import {
  keptVisits,
  type Moment,
  type Observation,
  type Totals,
  type Watch,
} from "../../contract/inspection";
import type { RunObserver } from "../harness/observed-run";
import { type OpenVisit, openVisit, type Reader, skippedVisit } from "./open-visit";
import { applyPlaceholders } from "./placeholders";
import { registerFields } from "./reflect";
import { takeSnapshot } from "./snapshot";

export interface RecorderOptions {
  readonly siteCount: number;
  readonly watch: Watch | undefined;
}

export interface Recording {
  readonly observations: readonly Observation[];
  readonly totals: Totals;
}

/** Sets the observation at an index or, without one, drops all from that index on. */
export type Change = readonly [index: number, observation?: Observation];

/** The limits on a test's console: its lines, and the entries of each line's values. */
const printLimits = { lines: 200, room: 1_000 };

/** Asking for the process at each visit would make an endless loop time out before its last visits. */
const maxAttributedVisits = 1_000_000;

/**
 * Collects what the probes and the console report. It runs in the realm of the student's code, as
 * its `__probe`, but is no part of a lab's bundle.
 */
export class Recorder implements RunObserver {
  /** The probes write these two directly, so that counting adds no call to the stack. */
  readonly visits: Float64Array;
  lastSite = -1;
  readonly registerFields = registerFields;
  readonly skippedVisit = skippedVisit;
  readonly #process: string | undefined;
  readonly #countsProcesses: boolean;
  /**
   * The rank of the first visit of each batch to record. A visit's rank counts from 1, among the
   * watched process's visits if a process is watched.
   */
  readonly #batchStarts: readonly number[];
  /** The ranks from `#gapStart` up to, but not including, `#gapEnd` are known to be in no batch. */
  #gapStart = 0;
  #gapEnd = 0;
  readonly #onChange: ((change: Change) => void) | undefined;
  readonly #observations: Observation[] = [];
  #printed = 0;
  #processes = new Map<string, number>();
  /** The running test, or "" while the modules load. */
  #test = "";
  #testStart = 0;
  /** The recording of the code that ran while the modules were first loaded. */
  #loading: Recording | undefined;
  #readMoment: () => Omit<Moment, "test"> = () => ({});

  constructor({ siteCount, watch }: RecorderOptions, onChange?: (change: Change) => void) {
    this.visits = new Float64Array(siteCount);
    const { process, total = 0, starts = [] } = watch ?? {};
    this.#process = process;
    this.#countsProcesses = process !== undefined || (total > 0 && total <= maxAttributedVisits);
    this.#batchStarts = [1, ...starts, total - keptVisits + 1];
    this.#onChange = onChange;
  }

  begin(test: string, now: () => Omit<Moment, "test">): void {
    this.#loading ??= this.finish();
    // Each run of a test loads the modules again.
    if (this.#test === "" || this.#test === test) this.#truncate(this.#testStart);
    this.#test = test;
    this.#testStart = this.#observations.length;
    this.#readMoment = now;
    this.#printed = 0;
    this.lastSite = -1;
    this.visits.fill(0);
    this.#processes.clear();
  }

  /** Returns a function that discards everything that was recorded after this call. */
  mark(): () => void {
    const { length } = this.#observations;
    const { visits, printed, lastSite, processes } = this.#copyTotals();
    return () => {
      this.#truncate(length);
      this.visits.set(visits);
      this.#printed = printed;
      this.lastSite = lastSite;
      this.#processes = new Map(processes);
    };
  }

  print(...[values, describe]: Parameters<RunObserver["print"]>): void {
    if (++this.#printed > printLimits.lines) return;
    const copies = values.map((value) => takeSnapshot(value, printLimits.room));
    this.#put(this.#observations.length, {
      type: "printed",
      test: this.#test,
      ...this.#readMoment(),
      ...describe(),
      values: applyPlaceholders(copies),
    });
  }

  /** The watched site asks this after counting a visit, perhaps millions of times. */
  keepsVisit(site: number): boolean {
    if (this.#countsProcesses && !this.#countProcess()) return false;
    const rank = this.#rankOfLatest(site);
    if (this.#gapStart <= rank && rank < this.#gapEnd) return false;
    return this.#findBatch(rank);
  }

  enter(site: number, readers: readonly Reader[]): OpenVisit {
    const number = this.visits[site] ?? 0;
    const rank = this.#rankOfLatest(site);
    const index = this.#observations.length;
    const moment = { test: this.#test, ...this.#readMoment() };
    let recorded: Observation | undefined;
    return openVisit(readers, (values) => {
      // The test may have discarded this attempt while the visit was waiting.
      if (this.#observations[index] !== recorded) return;
      recorded = { type: "visit", number, rank, ...moment, ...values };
      this.#put(index, recorded);
    });
  }

  /** Gives a function that redeclared.ts has renamed its original name. */
  restoreName(renamed: object, name: string): object {
    return Object.defineProperty(renamed, "name", { value: name });
  }

  /** Code that runs when a module loads has run, even if that was in a discarded attempt. */
  finish(): Recording {
    const loading = this.#loading;
    const totals = this.#copyTotals();
    const visits = totals.visits.map((count, site) => count || (loading?.totals.visits[site] ?? 0));
    const isVisit = ({ type }: Observation): boolean => type === "visit";
    const earlier = this.#observations.some(isVisit) ? [] : (loading?.observations ?? []);
    const observations = [...earlier.filter(isVisit), ...this.#observations];
    return { observations, totals: { ...totals, visits } };
  }

  /** Counts a visit for its process, and returns whether the watch selects that process. */
  #countProcess(): boolean {
    const { process = "" } = this.#readMoment();
    this.#processes.set(process, (this.#processes.get(process) ?? 0) + 1);
    return this.#process === undefined || this.#process === process;
  }

  /** Whether a rank is in a batch. If it is not, this remembers the gap up to the next batch. */
  #findBatch(rank: number): boolean {
    if (this.#batchStarts.some((start) => start <= rank && rank < start + keptVisits)) return true;
    this.#gapStart = rank;
    this.#gapEnd = Math.min(...this.#batchStarts.filter((start) => start > rank));
    return false;
  }

  #rankOfLatest(site: number): number {
    const process = this.#process;
    return (process === undefined ? this.visits[site] : this.#processes.get(process)) ?? 0;
  }

  #copyTotals(): Totals {
    return {
      visits: Array.from(this.visits),
      printed: this.#printed,
      lastSite: this.lastSite,
      processes: [...this.#processes],
    };
  }

  #put(index: number, observation: Observation): void {
    this.#observations[index] = observation;
    this.#onChange?.([index, observation]);
  }

  #truncate(length: number): void {
    this.#observations.splice(length);
    this.#onChange?.([length]);
  }
}
