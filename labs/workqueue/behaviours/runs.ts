import { rounded } from "./metrics";
import type { AnyQueue, Scene } from "./scene";

/** No test adds this many items. */
const mostRuns = 300;

/** One worker that takes items as soon as they are ready, is done with them at once, and writes down when it got what. */
export class RecordedRuns {
  /** In order; such as "250 ms: fast". */
  readonly list: string[] = [];

  constructor(scene: Scene<AnyQueue>) {
    const { sim, queue } = scene;
    sim.spawn("worker", async ({ clock, log }) => {
      for (;;) {
        const { item, shutdown } = await queue.get();
        if (shutdown) return;
        // A get() that never waits would keep this loop from ending, and with it the whole run.
        if (this.list.length === mostRuns) scene.failForEndlessItems();
        this.list.push(`${rounded(clock.now())} ms: ${item}`);
        log.info(`got ${item}`);
        queue.done(item);
      }
    });
  }
}
