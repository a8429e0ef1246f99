import type { Capabilities, Json } from "@reconcile/api";
import type { Simulation } from "@/lib/sim";
import { frozen } from "@/labs/world/testing/given";
import type * as solution from "./solution";
import type { Meter, Receipt, UsageEvent } from "./solution/meter";

export const calendar = Object.freeze({ periodLength: 1_000, grace: 200 });
export const customer = "acme";

const periods = [0, 1, 2];
const retryInterval = 150;

export function usageEvent(id: string, time: number, units: number, source = "agent"): UsageEvent {
  return frozen({ source, id, customer, time, units });
}

/** A meter as a process, next to a record of what really happened. */
export class Billing {
  readonly #sim: Simulation;
  readonly #used = new Set<UsageEvent>();
  readonly #received: UsageEvent[] = [];
  /** What each period's total was when it was closed. */
  readonly invoiced: number[] = [];
  meter!: Meter;

  /** @param load evaluates the modules for one life of the process */
  constructor(sim: Simulation, load: () => typeof solution) {
    this.#sim = sim;
    sim.spawn("meter", ({ disk, net }) => {
      const modules = load();
      this.meter = new modules.meter.Meter(disk, calendar);
      return {
        onMessage: (from: string, message: Json) => {
          const event = message as UsageEvent;
          net.send(from, { id: event.id, receipt: String(this.#receive(event)) });
        },
      };
    });
  }

  /** Hands an event straight to the meter. To retry it, pass the same object again. */
  deliver(event: UsageEvent): Receipt {
    this.#used.add(event);
    return this.#receive(event);
  }

  close(period: number, now: number): boolean {
    const closed = this.meter.close(period, now);
    if (closed) this.invoiced.push(...this.totals().slice(this.invoiced.length, period + 1));
    this.#show();
    return closed;
  }

  restart(): void {
    this.#sim.process("meter").crash();
    this.#sim.process("meter").restart();
    this.#show();
  }

  totals(): number[] {
    return periods.map((period) => this.meter.usage(customer, period));
  }

  /**
   * Starts an agent that sends each event until it's acknowledged, and closes the first two
   * periods when they're due.
   */
  start(events: readonly UsageEvent[]): void {
    this.#sim.spawn("agent", (capabilities) => this.#agent(capabilities, events));
    for (const period of [0, 1])
      this.#closeAt(period, (period + 1) * calendar.periodLength + calendar.grace);
    this.#show();
  }

  #agent({ clock, timers, net }: Capabilities, events: readonly UsageEvent[]) {
    return {
      // After a crash, it replays everything up to now.
      onStart: () =>
        events.forEach(({ id, time }) => timers.set(id, Math.max(0, time - clock.now()))),
      onTimer: (id: string) => {
        const event = events.find((each) => each.id === id)!;
        this.#used.add(event);
        net.send("meter", event);
        timers.set(id, retryInterval);
        this.#show();
      },
      onMessage: (_: string, ack: Json) => void timers.cancel((ack as { id: string }).id),
    };
  }

  #closeAt(period: number, time: number): void {
    this.#sim.at(time, () => {
      const { running, paused } = this.#sim.process("meter");
      if (running && !paused) this.close(period, time);
      else this.#closeAt(period, time + retryInterval);
    });
  }

  #receive(event: UsageEvent): Receipt {
    this.#received.push(event);
    const receipt = this.meter.record({ ...event });
    this.#show();
    return receipt;
  }

  #show(): void {
    if (!this.#sim.process("meter").running) return;
    const unitsIn = (period: number, events: Iterable<UsageEvent>) =>
      [...events]
        .filter(({ time }) => Math.floor(time / calendar.periodLength) === period)
        .reduce((sum, { units }) => sum + units, 0);
    this.#sim.state("meter", {
      periods: this.totals().map((billed, period) => ({
        used: unitsIn(period, this.#used),
        received: unitsIn(period, this.#received),
        billed: Number.isFinite(billed) ? billed : null,
        closed: period < this.invoiced.length,
      })),
    });
  }
}
