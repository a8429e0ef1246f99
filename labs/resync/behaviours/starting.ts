import type { Pod } from "@reconcile/api";
import { Recorder } from "@/labs/world/pod-watch/recorder";
import { Scene } from "@/labs/world/pod-watch/scene";
import { Storage } from "@/labs/world/pod-watch/storage";
import type { Context } from "./student";

/** A handler that notes when it hears of what has not changed, in seconds. */
class Resynced extends Recorder {
  readonly seconds: number[] = [];
  readonly #now: () => number;

  constructor(now: () => number) {
    super();
    this.#now = now;
  }

  override onUpdate(oldObj: Pod, newObj: Pod): void {
    void super.onUpdate(oldObj, newObj);
    if (oldObj.metadata?.resourceVersion === newObj.metadata?.resourceVersion)
      this.seconds.push(Math.round(this.#now() / 1_000));
  }
}

interface Setting {
  /** The informer's own period, in ms; none unless given. */
  readonly resyncPeriod?: number;
  /** A handler for each: the period it asks for, or "default". */
  readonly handlers: readonly (number | "default")[];
  readonly beforePop?: number;
}

/** An informer of web@101. */
export function starting(t: Context, { resyncPeriod, handlers, beforePop }: Setting) {
  const storage = new Storage();
  storage.create("web");
  const recorders: Resynced[] = [];
  const scene = new Scene(
    t.sim(),
    (world) => {
      const informer = new t.student.shared_informer.SharedInformer<Pod>({
        ...world,
        ...(resyncPeriod === undefined ? {} : { resyncPeriod }),
        ...(beforePop === undefined ? {} : { beforePop: () => world.clock.sleep(beforePop) }),
      });
      for (const period of handlers) {
        const recorder = new Resynced(() => world.clock.now());
        recorders.push(recorder);
        if (period === "default") informer.addEventHandler(recorder);
        else informer.addEventHandlerWithResyncPeriod(recorder, period);
      }
      return informer;
    },
    { storage },
  );
  /** What each handler has heard of, unchanged, since the last call: seconds. */
  const seconds = () => recorders.map((recorder) => recorder.seconds.splice(0));
  const add = (period: number) => {
    const recorder = new Resynced(() => scene.sim.now);
    recorders.push(recorder);
    return scene.subject.addEventHandlerWithResyncPeriod(recorder, period);
  };
  return { scene, storage, recorders, seconds, add, informer: scene.subject };
}
