import type { Disk } from "@reconcile/api";

export type UsageEvent = {
  /** The sender. Each source picks its own ids. */
  readonly source: string;
  readonly id: string;
  readonly customer: string;
  /** When the usage happened, in ms. */
  readonly time: number;
  readonly units: number;
};

export interface Calendar {
  /** The length of a billing period, in ms. Period 0 starts at time 0. */
  readonly periodLength: number;
  /** How long a period stays open after it ends, in ms. */
  readonly grace: number;
}

export type Receipt = "counted" | "duplicate" | "late";

/** Builds a disk key. Different parts always give different keys. */
const keyOf = (...parts: (string | number)[]) => JSON.stringify(parts);

export class Meter {
  readonly #disk: Disk;
  readonly #calendar: Calendar;

  constructor(disk: Disk, calendar: Calendar) {
    this.#disk = disk;
    this.#calendar = calendar;
  }

  /**
   * The sender gets an acknowledgment as soon as this method returns, and may then discard the
   * event.
   */
  record(event: UsageEvent): Receipt {
    throw new Error("not written yet: Meter.record");
  }

  /** The units billed to this customer in this period. */
  usage(customer: string, period: number): number {
    throw new Error("not written yet: Meter.usage");
  }

  /** Stage 2: freezes this period and all earlier ones. Returns false if it's too early. */
  close(period: number, now: number): boolean {
    throw new Error("not written yet: Meter.close");
  }
}
