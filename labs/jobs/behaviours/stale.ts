import type { Job, Pod } from "@reconcile/api";
import { deleted, newJob, newPod } from "../play/store";
import { count, isRejected, settled, storeOf, unavailable } from "./scene";
import type { Builder, Context } from "./student";

/** Six pods finish one by one, while both caches lag at random and some writes are refused. */
export async function countWithLag(t: Context, seed: number) {
  const { random } = t.sim({ seed });
  const names = [..."abcdef"];
  const store = storeOf(
    t,
    newJob(),
    names.map((name) => newPod(name, "Running")),
  );
  const history = [{ job: store.job, pods: store.pods }];
  const trace = store.onChange;
  store.onChange = (event) => {
    history.push({ job: store.job, pods: store.pods });
    trace(event);
  };
  const flaky = <T>(write: () => Promise<T>) =>
    random.int(0, 5) === 0 ? Promise.reject(unavailable()) : write();
  const api = {
    updateStatus: (job: Job) => flaky(() => store.updateStatus(job)),
    removeFinalizer: (pod: Pod) => flaky(() => store.removeFinalizer(pod)),
  };
  const counter = new t.student.counting.PodCounter();
  let jobAt = 0;
  let podsAt = 0;
  for (const [i, name] of names.entries()) {
    const phase = i % 3 === 0 ? "Failed" : "Succeeded";
    store.change(name, phase, { status: { phase }, metadata: i % 2 === 0 ? deleted : {} });
    for (let syncs = 0; syncs < 3; syncs++) {
      jobAt = random.int(jobAt, history.length - 1);
      podsAt = random.int(podsAt, history.length - 1);
      const cached = { job: history[jobAt]!.job, pods: history[podsAt]!.pods };
      await isRejected(count(counter, store, { ...cached, api }));
    }
  }
  await count(counter, store);
  return store.books();
}

export function staleTests(lab: Builder): void {
  lab.test(
    "stale.pods",
    {
      en: "A cached pod that still shows its finalizer isn't counted again",
      zh: "缓存里还带着 finalizer 的 Pod 不会被重复计数",
    },
    async (t) => {
      const pods = [newPod("a", "Succeeded")];
      const store = storeOf(t, newJob(), pods);
      const counter = new t.student.counting.PodCounter();
      for (let calls = 1; calls <= 3; calls++) {
        await count(counter, store, { pods });
        t.expect(store.books(), {
          en: `The Job in the cache is up to date, but the cached pod a keeps showing its finalizer. After call ${calls} of count, the pod should be counted once`,
          zh: `缓存里的 Job 是最新的，但 Pod a 一直显示带有 finalizer。第 ${calls} 次调用 count 之后，这个 Pod 应该恰好计数一次`,
        }).toEqual(settled(1, 0));
      }
    },
  );

  lab.test(
    "stale.new-pods",
    { en: "New pods are counted beside stale ones", zh: "缓存过期时，新结束的 Pod 照常计数" },
    async (t) => {
      const pods = [newPod("a", "Failed"), newPod("b", "Running"), newPod("c", "Running")];
      const store = storeOf(t, newJob(), pods);
      const counter = new t.student.counting.PodCounter();
      await count(counter, store);
      for (const i of [1, 2]) {
        const name = "abc"[i]!;
        store.change(name, "Succeeded", { status: { phase: "Succeeded" } });
        await count(counter, store, {
          pods: pods.map((pod, j) =>
            j > 0 && j <= i ? { ...pod, status: { phase: "Succeeded" } } : pod,
          ),
        });
      }
      t.expect(store.books(), {
        en: "Pod a failed, and then b and c succeeded, with a call of count after each. The cache showed none of the removed finalizers. Each pod should be counted once",
        zh: "Pod a 失败，随后 b 和 c 先后成功，每次之后都调用 count。缓存始终没有反映 finalizer 的移除。每个 Pod 都应该恰好计数一次",
      }).toEqual(settled(2, 1));
    },
  );

  lab.test(
    "stale.same-name",
    { en: "A new pod with an old pod's name is counted", zh: "与旧 Pod 同名的新 Pod 也会被计数" },
    async (t) => {
      const store = storeOf(t, newJob(), [newPod("a", "Failed", deleted)]);
      const counter = new t.student.counting.PodCounter();
      await count(counter, store);
      store.add(newPod("a", "Succeeded", { uid: "uid-second-a" }));
      await count(counter, store);
      t.expect(store.books(), {
        en: "Pod a failed and was counted. Then another pod with the name a and a new UID succeeded. Both should be counted",
        zh: "Pod a 失败并被计数。之后另一个同样叫 a、UID 不同的 Pod 成功了。两个都应该被计数",
      }).toEqual(settled(1, 1));
    },
  );

  lab.test(
    "stale.job",
    {
      en: "A stale Job causes a conflict, and no damage",
      zh: "过期的 Job 只会引发冲突，不会造成破坏",
    },
    async (t) => {
      const job = newJob();
      const store = storeOf(t, job, [newPod("a", "Succeeded")]);
      const counter = new t.student.counting.PodCounter();
      await count(counter, store);
      store.add(newPod("b", "Succeeded", deleted));
      await isRejected(count(counter, store, { job }));
      await count(counter, store);
      t.expect(store.books(), {
        en: "Pod a was counted, and then b succeeded. count was called with the Job from before a was counted, and then with the current one. Both pods should be counted",
        zh: "Pod a 计数之后 b 成功了。先用 a 计数之前的旧 Job 调用 count，再用最新的 Job 调用。两个 Pod 都应该被计数",
      }).toEqual(settled(2, 0));
    },
  );

  lab.test(
    "stale.any-failure",
    { en: "The pod cache is stale, and a write fails", zh: "Pod 缓存过期，同时有写入失败" },
    (t) =>
      t.failEachCall(
        async (calls) => {
          const pods = [newPod("a", "Succeeded"), newPod("b", "Failed", deleted)];
          const store = storeOf(t, newJob(), pods);
          const counter = new t.student.counting.PodCounter();
          await isRejected(count(counter, store, { api: calls.wrap("api", store, unavailable) }));
          await count(counter, store, { pods });
          await count(counter, store, { pods });
          t.expect(store.books(), {
            en: "Pod a has succeeded and b has failed, and the cache keeps showing their finalizers. After two more calls of count, each should be counted once",
            zh: "Pod a 成功，b 失败，缓存里它们一直带着 finalizer。再调用两次 count 之后，每个 Pod 都应该恰好计数一次",
          }).toEqual(settled(1, 1));
        },
        { lostResponses: /api/ },
      ),
  );

  lab.test(
    "stale.random",
    { en: "Both caches lag at random, and writes fail", zh: "两个缓存随机滞后，写入随机失败" },
    (t) =>
      t.seeds(3, async (seed) => {
        t.expect(await countWithLag(t, seed), {
          en: "Four pods succeeded and two failed. Once the caches have caught up, each should be counted once",
          zh: "四个 Pod 成功，两个失败。缓存追上之后，每个 Pod 都应该恰好计数一次",
        }).toEqual(settled(4, 2));
      }),
  );
}
