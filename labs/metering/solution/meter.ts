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
    const seen = keyOf("seen", event.source, event.id);
    if (this.#disk.read(seen)) return "duplicate";
    const own = Math.floor(event.time / this.#calendar.periodLength);
    const period = Math.max(own, this.#firstOpen());
    const total = this.usage(event.customer, period) + event.units;
    // One sync for both writes, so a crash keeps both or neither.
    this.#disk.write(seen, true);
    this.#disk.write(keyOf("usage", event.customer, period), total);
    this.#disk.sync();
    return period === own ? "counted" : "late";
  }

  /** The units billed to this customer in this period. */
  usage(customer: string, period: number): number {
    return Number(this.#disk.read(keyOf("usage", customer, period)) ?? 0);
  }

  /** Stage 2: freezes this period and all earlier ones. Returns false if it's too early. */
  close(period: number, now: number): boolean {
    const { periodLength, grace } = this.#calendar;
    if (now < (period + 1) * periodLength + grace) return false;
    this.#disk.write("firstOpen", Math.max(period + 1, this.#firstOpen()));
    this.#disk.sync();
    return true;
  }

  #firstOpen(): number {
    return Number(this.#disk.read("firstOpen") ?? 0);
  }
}
