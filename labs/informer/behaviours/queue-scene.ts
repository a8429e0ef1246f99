import { metaNamespaceKeyFunc, type KeyListerGetter, type Pod } from "@reconcile/api";
import type { Simulation } from "@/lib/sim";
import { informerStateJson } from "@/labs/world/pod-watch/observe";
import { keyOfName, nameOf, showDelta } from "@/labs/world/pod-watch/pods";
import { requireThis } from "@/labs/world/testing/given";
import type { Context } from "./student";

/** A student's queue as a process, and what it was asked. */
export class QueueScene {
  readonly sim: Simulation;
  readonly queue: ReturnType<typeof make>;
  readonly #show: () => void;
  readonly #popped: string[][] = [];
  #asked = false;

  /** @param known what the store has; without it, there is no store */
  constructor(t: Context, known?: readonly Pod[]) {
    this.sim = t.sim();
    const host = this.sim.spawn("queue", () => ({ start() {}, queue: make(t, known) }), {
      observe: ({ queue }) => informerStateJson(queue),
    });
    this.queue = host.component!.queue;
    this.#show = () => host.observe();
  }

  act(what: string, action: (queue: ReturnType<typeof make>) => void): void {
    this.sim.note(what);
    action(this.queue);
    this.#show();
  }

  /** Pops once, at this moment: `["Added web@1", …]`; "waiting" if nothing came. A pop that still waits is not made twice. */
  async pop(): Promise<string | readonly string[]> {
    if (!this.#asked) {
      this.sim.note("pop");
      this.#asked = true;
      void this.queue
        .pop((deltas) => {
          this.#popped.push(deltas.map(showDelta));
        })
        .then(
          () => {
            this.#asked = false;
          },
          (error: unknown) => this.sim.reportUnhandled(error),
        );
    }
    await this.sim.advance(0);
    this.#show();
    return this.#popped.shift() ?? "waiting";
  }

  /** Pops everything that is queued. */
  async popAll(): Promise<(string | readonly string[])[]> {
    const popped: (string | readonly string[])[] = [];
    for (let i = 0; i < 20; i++) {
      const got = await this.pop();
      if (got === "waiting") break;
      popped.push(got);
    }
    return popped;
  }
}

function make(t: Context, known?: readonly Pod[]) {
  const knownObjects: KeyListerGetter<Pod> | undefined = known && {
    listKeys: () => known.map((obj) => keyOfName(nameOf(obj))),
    getByKey: (key) => known.find((obj) => keyOfName(nameOf(obj)) === key),
  };
  return new t.student.delta_fifo.DeltaFIFO<Pod>({
    keyFunc: metaNamespaceKeyFunc,
    ...(knownObjects ? { knownObjects: requireThis(t, knownObjects) } : {}),
  });
}
