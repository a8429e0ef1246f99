import {
  Simulation,
  type Capabilities,
  type Clock,
  type Component,
  type ProcessHandle,
  type RelayedEvent,
  type SimulationOptions,
  type SpawnOptions,
  type Timers,
} from "@/lib/sim";
import { shownEvents } from "./shown-trace";

/**
 * A simulation that keeps a call stack for each event that a report could show: the one that made
 * the event or, for a timer, the one that set it. Its events are those of a plain simulation.
 */
export class StackedSimulation extends Simulation {
  /** The stacks of the latest events, in a ring. They are parsed only if the trace is shown. */
  readonly #stacks: (Error | undefined)[] = [];
  /** The stacks that last set the named timers, by the process and then by the timer's name. */
  readonly #namedTimerStacks = new Map<string, Map<string, Error>>();
  /** The id of the timer event that is being handled, if the trace has room for it. */
  #firingTimerEvent: number | undefined;
  #testClock: Clock | undefined;

  constructor(options: SimulationOptions) {
    const listener = (event: RelayedEvent): void => {
      options.trace?.listener?.(event);
      this.#recordStack(event);
    };
    super({ ...options, trace: { ...options.trace, listener } });
  }

  /** An error whose stack led to the event, if that is among the last that were kept. */
  errorAt(id: number): unknown {
    // The kernel records a failure after the code that threw has left the stack.
    if (this.failure?.event === id) return this.failure.error;
    const isInRing = this.event(id) !== undefined && this.event(id + shownEvents) === undefined;
    return isInRing ? this.#stacks[id % shownEvents] : undefined;
  }

  override get clock(): Clock {
    return (this.#testClock ??= this.#clockWithStacks(super.clock));
  }

  override spawn<C extends Component | Promise<void>>(
    name: string,
    factory: (capabilities: Capabilities) => C,
    options?: SpawnOptions<Awaited<C>>,
  ): ProcessHandle<Awaited<C>> {
    const withStacks = (given: Capabilities): C => {
      const clock = this.#clockWithStacks(given.clock);
      return factory(Object.freeze({ ...given, clock, timers: this.#timersWithStacks(given) }));
    };
    return super.spawn(name, withStacks, options);
  }

  #recordStack({ id, kind, process, payload }: RelayedEvent): void {
    const isKept = this.event(id) !== undefined;
    if (kind === "timer") this.#firingTimerEvent = isKept ? id : undefined;
    if (!isKept) return;
    let stack: Error | undefined;
    // The kernel starts timers and deliveries, so the present stack says nothing about them.
    if (kind !== "timer" && kind !== "deliver") stack = new Error();
    else if (typeof payload === "string") stack = this.#namedTimerStacks.get(process)?.get(payload);
    this.#stacks[id % shownEvents] = stack;
  }

  #clockWithStacks(clock: Clock): Clock {
    const recordFiring = (stack: Error): void => {
      if (this.#firingTimerEvent !== undefined)
        this.#stacks[this.#firingTimerEvent % shownEvents] = stack;
    };
    return Object.freeze({
      now: () => clock.now(),
      sleep(ms: number) {
        const stack = new Error();
        const sleeping = clock.sleep(ms);
        // The caller gets the kernel's own promise, because a chained one would resume it later.
        void sleeping.then(() => recordFiring(stack));
        return sleeping;
      },
      setTimer(ms: number, fn: () => void) {
        if (typeof fn !== "function") return clock.setTimer(ms, fn);
        const stack = new Error();
        return clock.setTimer(ms, () => {
          recordFiring(stack);
          return fn();
        });
      },
    });
  }

  #timersWithStacks({ name: process, timers }: Capabilities): Timers {
    // Each life has a map of its own, because a past life can set no timer.
    const stacks = new Map<string, Error>();
    this.#namedTimerStacks.set(process, stacks);
    return Object.freeze({
      ...timers,
      set(name: string, ms: number) {
        timers.set(name, ms);
        stacks.set(String(name), new Error());
      },
    });
  }
}
