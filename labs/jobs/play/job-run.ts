import { deepCopy } from "@reconcile/api";
import type { Clock, Job, Pod } from "@reconcile/api";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import type { Simulation } from "@/lib/sim";
import { isDeliberate } from "@/labs/world/rejections";
import type { JobHost, JobSyncer } from "../solution/job_sync";
import { finishedCondition, nameOf, type Outcome } from "../solution/objects";
import { JobStore, newPod } from "./store";

/** A request takes this long to reach the API server, and so does its response. In ms. */
const latency = 150;

export interface JobRunOptions {
  readonly job: Job;
  /** Called at each start of the controller. */
  readonly syncer: () => Pick<JobSyncer, "sync">;
  /** The program in the nth pod, counted from 1. It resolves to whether the pod succeeds. */
  readonly program: (n: number, pod: string) => Promise<boolean>;
  /** The ms by which each of the controller's caches is behind. */
  readonly lag?: { readonly job: number; readonly pods: number };
  /** Whether each pod is deleted as soon as it ends, as an eager cleanup script would do. */
  readonly deletesPods?: boolean;
}

/** One Job in a simulation: its controller as the process `controller`, and pods that run a program. */
export class JobRun {
  readonly store: JobStore;
  /** The time at which each pod was created. */
  readonly starts: number[] = [];
  /** The numbers of programs that really ended, by outcome. */
  readonly ended: Record<Outcome, number> = { succeeded: 0, failed: 0 };
  /** The most programs that ran at once. */
  mostAtOnce = 0;
  readonly #sim: Simulation;
  readonly #options: JobRunOptions;
  readonly #history: { time: number; job: Job; pods: readonly Pod[] }[] = [];
  readonly #unreachable = new Set<string>();
  /** The last time at which the controller created or deleted a pod. */
  #scaledAt = -Infinity;
  #wake = () => {};

  constructor(sim: Simulation, options: JobRunOptions) {
    this.#sim = sim;
    this.#options = options;
    const store = (this.store = new JobStore(options.job));
    const { job = 0, pods = 0 } = options.lag ?? {};
    this.#history.push({ time: 0, job: store.job, pods: store.pods });
    store.onChange = (event) => {
      this.#history.push({ time: sim.now, job: store.job, pods: store.pods });
      sim.state("apiserver", sim.keepsTrace ? store.show(event) : null);
      sim.clock.setTimer(event === "updateStatus" ? job : pods, () => this.#wake());
    };
    sim.spawn("controller", ({ clock }) => ({ start: () => this.#control(clock) }));
  }

  /** The type of the Job's final condition, or "Running". */
  get result(): string {
    return finishedCondition(this.store.job)?.type ?? "Running";
  }

  /** Deletes a pod whose node is cut off. Its program keeps running, and nobody hears the result. */
  evictFromLostNode(name: string): void {
    this.#unreachable.add(name);
    this.#delete(name);
  }

  async #control(clock: Clock): Promise<void> {
    const syncer = this.#options.syncer();
    const { job: jobLag = 0, pods: podLag = 0 } = this.#options.lag ?? {};
    // A new process lists its objects, so its caches begin up to date.
    const listed = this.#history.at(-1)!;
    const cacheAt = (time: number) =>
      time <= listed.time ? listed : this.#history.findLast((one) => one.time <= time)!;
    let wake = () => {};
    this.#wake = () => void clock.setTimer(0, wake);
    const host = this.#hostOn(clock, () => wake());
    this.#scaledAt = -Infinity;
    while (this.result === "Running") {
      const woken = new Promise<void>((resolve) => (wake = resolve));
      const now = clock.now();
      // This condition stands for the controller's expectations.
      if (now - podLag >= this.#scaledAt) {
        await syncer
          .sync(deepCopy(cacheAt(now - jobLag).job), cacheAt(now - podLag).pods, host)
          .catch((error: unknown) => {
            if (!isDeliberate(error)) throw error;
          });
      }
      await woken;
    }
  }

  #hostOn(clock: Clock, wake: () => void): JobHost {
    const request = async <T>(effect: () => T | Promise<T>): Promise<T> => {
      await clock.sleep(latency);
      const result = await effect();
      await clock.sleep(latency);
      return result;
    };
    const scale = async <T>(items: readonly T[], change: (item: T) => void): Promise<void> => {
      if (items.length === 0) return;
      await request(() => {
        this.#scaledAt = clock.now();
        items.forEach(change);
      });
    };
    return {
      now: () => clock.now(),
      updateStatus: (job) => request(() => this.store.updateStatus(job)),
      removeFinalizer: (pod) => request(() => this.store.removeFinalizer(pod)),
      createPods: (indexes) => scale(indexes, () => this.#start()),
      deletePods: (pods) => scale(pods, (pod) => this.#delete(nameOf(pod))),
      rank: (pods) => pods,
      syncAfter: (delay) => void (delay < Infinity && clock.setTimer(delay, wake)),
      announce: () => {},
    };
  }

  #start(): void {
    const n = this.starts.push(this.#sim.now);
    const name = `p${n}`;
    this.mostAtOnce = Math.max(this.mostAtOnce, n - this.ended.succeeded - this.ended.failed);
    this.store.add(newPod(name, "Running", { creationTimestamp: timestamp(this.#sim.now) }));
    this.#sim.clock.setTimer(0, async () => {
      const hasSucceeded = await this.#options.program(n, name);
      this.ended[hasSucceeded ? "succeeded" : "failed"]++;
      if (this.#unreachable.has(name)) return;
      const phase = hasSucceeded ? "Succeeded" : "Failed";
      const lastTransitionTime = timestamp(this.#sim.now);
      const conditions = [{ type: "Ready", status: "False" as const, lastTransitionTime }];
      this.store.change(name, phase, { status: { phase, conditions } });
      if (this.#options.deletesPods) this.#delete(name);
    });
  }

  #delete(name: string): void {
    const metadata = { deletionTimestamp: timestamp(this.#sim.now), deletionGracePeriodSeconds: 0 };
    this.store.change(name, "delete", { metadata });
  }
}
