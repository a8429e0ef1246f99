/** Tells on behalf of which process the code inside `simulate` runs, in a lab and under Vitest. */
import type { Life, LifeTracker } from "@/lib/sim/life";
import { createTimers, type ModuleTimers } from "../module-timers";

type Modules = Record<string, object>;

/**
 * A life is a process's run from a start or restart until it crashes. Each life has its own copy of
 * the student's modules, and its own timers.
 */
export class Lives implements LifeTracker {
  /** This is set while `simulate` runs. */
  static active: Lives | undefined;
  current: Life | undefined;
  private readonly copies = new WeakMap<Life, Modules>();
  private readonly evaluateModules: (timers: ModuleTimers) => Modules;

  constructor(evaluateModules: (timers: ModuleTimers) => Modules) {
    this.evaluateModules = evaluateModules;
  }

  /** Returns the current life's modules, or undefined while the test itself runs. */
  findModules(): Modules | undefined {
    const life = this.current;
    if (!life) return undefined;
    const modules = this.copies.get(life) ?? this.evaluateFor(life);
    this.copies.set(life, modules);
    return modules;
  }

  /** A timer that these modules set belongs to the life, even if the test has called them. */
  evaluateFor(life: Life): Modules {
    const timers = createTimers((setTimer) => {
      const caller = this.current;
      this.current = life;
      try {
        return setTimer();
      } finally {
        this.current = caller;
      }
    });
    return this.evaluateModules(timers);
  }
}

/**
 * Makes code that waits for a promise continue on behalf of the life for which it ran before.
 *
 * The language requires `await` and `then` to read a promise's `constructor` just before they add
 * their handler. A getter there adds an earlier handler, which restores the life.
 */
export function followAwaits(): void {
  const { then } = Promise.prototype;
  let isAdding = false;
  Reflect.defineProperty(Promise.prototype, "constructor", {
    configurable: true,
    get(this: unknown) {
      const lives = Lives.active;
      if (!lives || isAdding || !(this instanceof Promise)) return Promise;
      const life = lives.current;
      const restoreLife = (): void => void (lives.current = life);
      isAdding = true;
      try {
        void then.call(this, restoreLife, restoreLife);
      } finally {
        isAdding = false;
      }
      return Promise;
    },
  });
}
