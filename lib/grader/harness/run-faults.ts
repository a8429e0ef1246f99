import type { LinkOptions, Schedule, Simulation } from "@/lib/sim";
import {
  type DescribedFault,
  type KernelFault,
  listTracedFaults,
  type ReportedSchedule,
} from "../../contract/fault-list";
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
