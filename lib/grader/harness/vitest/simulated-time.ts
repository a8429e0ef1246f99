/** Timers, the time and random numbers inside `simulate`, both in a lab and under Vitest. */
import type { Clock, Simulation, Timer } from "@/lib/sim";
import { stream } from "@/lib/sim/random/streams";
import { Lives } from "./lives";

/** The date at which virtual time starts. */
export const startTime = Date.UTC(2026, 0, 1);

const streams = new WeakMap<Simulation, ReturnType<typeof stream>>();

export class SimulatedTime {
  private readonly timers = new Map<number, Timer>();
  private lastId = 0;
  private readonly findSimulation: () => Simulation | undefined;

  constructor(findSimulation: () => Simulation | undefined) {
    this.findSimulation = findSimulation;
  }

  private findClock(): Clock | undefined {
    const sim = this.findSimulation();
    // A test that follows the earlier rules has no lives.
    if (!Lives.active) return sim?.activeClock;
    return Lives.active.current?.clock ?? sim?.clock;
  }

  /** A timer belongs to the process that sets it, so a crash cancels it and a pause delays it. */
  setTimer(callback: () => void, ms: number, repeats: boolean): number {
    const clock = this.findClock();
    if (!clock)
      throw new Error("Inside simulate(), timers need a simulation. Call t.sim() before this.");
    const id = ++this.lastId;
    const start = (): void => void this.timers.set(id, clock.setTimer(ms, fire));
    const fire = (): unknown => {
      if (repeats) start();
      else this.timers.delete(id);
      return callback();
    };
    start();
    return id;
  }

  clearTimer(id: number): void {
    this.timers.get(id)?.stop();
    this.timers.delete(id);
  }

  /** The active process's time in ms, which a fault may have skewed. */
  readElapsed(): number {
    return this.findClock()?.now() ?? 0;
  }

  readDate(): number {
    return startTime + Math.floor(this.readElapsed());
  }

  /** Each simulation has its own stream, so that a schedule runs again in the same way. */
  drawRandom(): number | undefined {
    const sim = this.findSimulation();
    if (!sim) return undefined;
    const random = streams.get(sim) ?? stream(sim.seed, "Math.random");
    streams.set(sim, random);
    return random.next();
  }
}

/** Node's shortest delay is 1 ms, and that is also its delay for one that overflows. */
export function toDelay(ms: unknown): number {
  const delay = Number(ms);
  return delay >= 1 && delay < 2 ** 31 ? delay : 1;
}
