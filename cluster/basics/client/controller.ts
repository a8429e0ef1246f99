import type {
  Capabilities,
  Clock,
  KubernetesObject,
  TypedRateLimitingInterface,
} from "@reconcile/api";
import { metaNamespaceKeyFunc } from "@reconcile/api";
import type { InformerFactory } from "./informer-factory";
import type { ControllerTools } from "./parts";

/** The dependencies that each controller of the cluster gets. */
export interface ControllerContext {
  readonly clock: Clock;
  readonly log: Capabilities["log"];
  readonly parts: ControllerTools;
  readonly informers: InformerFactory;
}

/** The control loop: workers take keys from a queue and reconcile them. A key that fails is requeued with a delay. */
export abstract class Controller {
  protected readonly context: ControllerContext;
  protected readonly queue: TypedRateLimitingInterface<string>;

  constructor(context: ControllerContext) {
    this.context = context;
    this.queue = context.parts.workQueue(context.clock);
  }

  /** Brings the actual state in line with the object that has this key. If it throws, the key is retried. */
  protected abstract reconcile(key: string): Promise<void>;

  async run(workers = 2): Promise<void> {
    await this.context.informers.waitForSync(this.context.clock);
    await Promise.all(Array.from({ length: workers }, () => this.#work()));
  }

  protected enqueue(object: KubernetesObject): void {
    this.queue.add(metaNamespaceKeyFunc(object));
  }

  async #work(): Promise<void> {
    for (;;) {
      const { item: key, shutdown } = await this.queue.get();
      if (shutdown) return;
      const { parts, clock } = this.context;
      const probed = parts.probe?.reconcile(clock, this.constructor.name);
      try {
        const done = this.reconcile(key);
        probed?.suspend();
        await done;
        this.queue.forget(key);
      } catch (error) {
        this.context.log.warn(
          `${this.constructor.name} ${key}: ${error instanceof Error ? error.message : String(error)}`,
        );
        this.queue.addRateLimited(key);
      } finally {
        probed?.end();
        this.queue.done(key);
      }
    }
  }
}
