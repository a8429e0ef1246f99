import { RpcError, type Clock } from "@reconcile/api";

/** The delay before retrying a sync that failed with a runtime error, in ms. */
const retryDelay = 10_000;

/**
 * Runs at most one sync at a time for each pod, while different pods sync concurrently
 * (pkg/kubelet/pod_workers.go). Given.
 */
export class PodWorkers {
  readonly #clock: Clock;
  readonly #pass: (uid: string) => Promise<void>;
  readonly #busy = new Set<string>();
  readonly #again = new Set<string>();

  constructor(clock: Clock, pass: (uid: string) => Promise<void>) {
    this.#clock = clock;
    this.#pass = pass;
  }

  /**
   * Schedules a sync of the pod. If one is already running, another follows, because the first may
   * have missed the change.
   */
  wake(uid: string): void {
    if (this.#busy.has(uid)) this.#again.add(uid);
    else void this.#work(uid);
  }

  async #work(uid: string): Promise<void> {
    this.#busy.add(uid);
    do {
      this.#again.delete(uid);
      try {
        await this.#pass(uid);
      } catch (error) {
        if (!(error instanceof RpcError)) throw error;
        this.#clock.setTimer(retryDelay, () => this.wake(uid));
      }
    } while (this.#again.has(uid));
    this.#busy.delete(uid);
  }
}
