import type { Fault, LinkOptions, Schedule, Simulation, TraceEvent } from "@/lib/sim";
import type { DescribedFault, KernelFault, ReportedSchedule } from "../../contract/fault-list";
import { toText } from "../../contract/text";
import type { MayAddFault } from "./api";

/** A report lists at most this many faults. The last ones are the closest to the failure. */
const maxListed = 1_000;

/** The faults of one run of a schedule, including those that the test adds as it goes. */
export class RunFaults {
  /** How many faults the test has asked to add. */
  askedCount = 0;
  readonly #schedule: Schedule;
  readonly #sim: Simulation;
  readonly #network: LinkOptions;
  readonly #described: DescribedFault[] = [];

  /** @param network what every link does throughout the run */
  constructor(schedule: Schedule, sim: Simulation, network: LinkOptions = {}) {
    this.#schedule = schedule;
    this.#sim = sim;
    this.#network = network;
  }

  readonly mayAdd: MayAddFault = (description) => {
    const number = this.askedCount++;
    const isAllowed = this.#schedule.added?.includes(number) ?? true;
    if (isAllowed && description !== undefined)
      this.#described.push({ kind: "described", at: this.#sim.now, text: toText(description) });
    return isAllowed;
  };

  /** Returns the schedule with the faults that really happened, unless the trace lacks some. */
  report(): ReportedSchedule {
    const { events, truncated } = this.#sim.trace();
    if (truncated) return this.#schedule;
    const faults = [
      ...this.#listNetworkFaults(),
      ...listTracedFaults(events, this.#sim.now),
      ...this.#described,
    ];
    const happened = faults.sort((a, b) => a.at - b.at).slice(-maxListed);
    return { ...this.#schedule, happened };
  }

  /** Delays alone are no fault, because every network has them. */
  #listNetworkFaults(): KernelFault[] {
    const { loss, duplicate, reorder } = this.#network;
    if (!loss && !duplicate && !reorder) return [];
    return [{ kind: "network", ...this.#network, at: 0, for: this.#sim.now, isUnended: true }];
  }
}

/**
 * Reads the faults from a run's events. Crashes and pauses are taken from what happened to the
 * process, because a test can also cause them directly, and because they can overlap.
 */
function listTracedFaults(events: readonly TraceEvent[], endOfRun: number): KernelFault[] {
  const ended: KernelFault[] = [];
  /** The faults in effect, by the name of the process or by the id of the event. */
  const open = new Map<string | number, Fault>();
  const end = (key: string | number, time: number): void => {
    const fault = open.get(key);
    if (fault) ended.push({ ...fault, for: time - fault.at });
    open.delete(key);
  };
  for (const [index, { id, time, process, kind, cause, detail }] of events.entries()) {
    if (kind === "heal") end(cause, time);
    // A crash ends a pause.
    if (kind === "restart" || kind === "resume" || kind === "crash") end(process, time);
    // A crash that the program's own exception caused is no fault of the test's.
    const previous = events[index - 1];
    const hasThrown = previous?.kind === "error" && previous.process === process;
    if (kind === "pause" || (kind === "crash" && !hasThrown))
      open.set(process, { kind, process, at: time, for: 0, ...readAfterSends(previous) });
    if (kind !== "fault") continue;
    const fault = detail as unknown as Fault;
    if (fault.kind !== "crash" && fault.kind !== "pause") open.set(id, { ...fault, at: time });
  }
  const unended = [...open.values()].map((fault) => ({
    ...fault,
    for: endOfRun - fault.at,
    isUnended: true,
  }));
  return [...ended, ...unended];
}

/** The event before a scheduled crash is its fault, which says whether it waited for a message. */
function readAfterSends(previous: TraceEvent | undefined): { afterSends: number } | undefined {
  const fault = previous?.kind === "fault" ? (previous.detail as unknown as Fault) : undefined;
  return fault?.kind === "crash" && fault.afterSends ? { afterSends: fault.afterSends } : undefined;
}
