import { deepCopy, newServiceUnavailable } from "@reconcile/api";
import type { Job, Json, Pod } from "@reconcile/api";
import { isDeliberate } from "@/labs/world/rejections";
import { frozen } from "@/labs/world/testing/given";
import { JobStore } from "../play/store";
import type { CountingApi, PodCounter } from "../solution/counting";
import type { Context } from "./student";

export const unavailable = () => newServiceUnavailable("try again");

/** Whether the call was rejected. A mistake in the code, such as a TypeError, fails the test. */
export function isRejected(call: Promise<unknown>): Promise<boolean> {
  return Promise.resolve(call).then(
    () => false,
    (error: unknown) => {
      if (isDeliberate(error)) return true;
      throw error;
    },
  );
}

/** Returns a function that adds a state of the API server to the trace, 1 ms after the previous one. */
export function tracer(t: Context): (state: () => Json) => void {
  const sim = t.sim();
  return (state) => {
    if (!sim.keepsTrace) return;
    sim.runSync({ until: sim.now + 1 });
    sim.state("apiserver", state());
  };
}

/** A store whose changes appear in the trace. */
export function storeOf(t: Context, job: Job, pods: readonly Pod[]): JobStore {
  const store = new JobStore(job, pods);
  const trace = tracer(t);
  store.onChange = (event) => trace(() => store.show(event));
  store.onChange("start");
  return store;
}

/** Calls `count` with copies of the stored objects, unless `instead` has stale ones or another API. */
export function count(
  counter: PodCounter,
  store: JobStore,
  instead: { job?: Job; pods?: readonly Pod[]; api?: CountingApi } = {},
): Promise<void> {
  const { job = store.job, pods = store.pods, api = store } = instead;
  return counter.count(frozen(deepCopy(job)), frozen(deepCopy(pods)), api);
}

/** The books of a Job that has nothing left to count. */
export function settled(succeeded: number, failed: number, ...finalizers: string[]) {
  return { succeeded, failed, uncounted: [], finalizers };
}
