import type { PopProcessFunc, Queue } from "@reconcile/api";
import { Stop } from "./stop";

export interface ControllerConfig<T> {
  readonly queue: Queue<T>;
  /** Fills the queue. */
  readonly reflector: { run(): Promise<void>; stop(): void; lastSyncResourceVersion(): string };
  readonly process: PopProcessFunc<T>;
  /**
   * Called and awaited before each pop. Simulates a busy machine, so that changes pile up in the
   * queue.
   */
  readonly beforePop?: (() => Promise<void>) | undefined;
}

/**
 * Runs an informer's two loops (client-go's tools/cache/controller.go). The Reflector fills the
 * queue, and a second loop pops and processes one key at a time.
 */
export class Controller<T> {
  readonly #config: ControllerConfig<T>;
  readonly #stop = new Stop();

  constructor(config: ControllerConfig<T>) {
    this.#config = config;
  }

  /** Runs both loops until `stop` is called. */
  async run(): Promise<void> {
    await Promise.all([this.#config.reflector.run(), this.#processLoop()]);
  }

  stop(): void {
    this.#stop.stop();
    this.#config.reflector.stop();
    this.#config.queue.close();
  }

  hasSynced(): boolean {
    return this.#config.queue.hasSynced();
  }

  lastSyncResourceVersion(): string {
    return this.#config.reflector.lastSyncResourceVersion();
  }

  async #processLoop(): Promise<void> {
    while (!this.#stop.stopped) {
      if (this.#config.beforePop !== undefined)
        await this.#stop.orStopped(this.#config.beforePop());
      if (this.#stop.stopped) return;
      await this.#config.queue.pop(this.#config.process);
    }
  }
}
