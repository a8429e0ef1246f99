import type { QueuedPodInfo } from "@reconcile/api";
import { bindingCycle, schedulingCycle, type CycleContext } from "./cycle";

/** The main loop of kube-scheduler (scheduleOne in pkg/scheduler/schedule_one.go). */
export class Scheduler {
  readonly #context: CycleContext;

  constructor(context: CycleContext) {
    this.#context = context;
  }

  /** Schedules pods until the queue is closed. */
  async run(): Promise<void> {
    for (;;) {
      const info = await this.#context.queue.pop();
      if (info === undefined) return;
      await this.scheduleOne(info);
    }
  }

  /**
   * Runs one pod's scheduling cycle. Its binding cycle continues in the background, and `bound`
   * resolves when it ends.
   */
  async scheduleOne(info: QueuedPodInfo): Promise<{ readonly bound: Promise<void> }> {
    const { queue, cache, getPod } = this.#context;
    const { pod } = info.podInfo;
    if (getPod(pod) === undefined || cache.isAssumedPod(pod)) {
      queue.done(pod.metadata?.uid ?? "");
      return { bound: Promise.resolve() };
    }
    const placed = await schedulingCycle(this.#context, info);
    return {
      bound: placed === undefined ? Promise.resolve() : bindingCycle(this.#context, info, placed),
    };
  }
}
