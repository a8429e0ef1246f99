import { setImmediate as nextTurn } from "node:timers/promises";
import { vi } from "vitest";

export interface Task {
  readonly at: number;
  readonly run: () => unknown;
}

/** Virtual time for browsers. One task runs at a time, so a seed always gives the same walk. */
export class Clock {
  readonly #tasks = new Set<Task>();
  /** How many steps IndexedDB has scheduled. It uses `setImmediate` for them. */
  #databaseSteps = 0;

  constructor() {
    vi.stubGlobal("setImmediate", (step: () => void) => {
      this.#databaseSteps += 1;
      void nextTurn().then(() => {
        this.#databaseSteps -= 1;
        step();
      });
    });
  }

  after(ms: number, run: Task["run"]): Task {
    const task = { at: Date.now() + ms, run };
    this.#tasks.add(task);
    return task;
  }

  cancel(task: Task): void {
    this.#tasks.delete(task);
  }

  async pass(ms: number): Promise<void> {
    const end = Date.now() + ms;
    for (;;) {
      do await nextTurn();
      while (this.#databaseSteps > 0);
      const [next] = [...this.#tasks].filter(({ at }) => at <= end).sort((a, b) => a.at - b.at);
      vi.setSystemTime(next?.at ?? end);
      if (!next) return;
      this.#tasks.delete(next);
      await next.run();
    }
  }
}
