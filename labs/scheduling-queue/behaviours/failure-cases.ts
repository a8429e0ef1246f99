import type { Pod } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { asking, cacheOf } from "./cache-scene";
import { given, namesake, places, plugin, pod, podDelete, Scene } from "./scene";
import type { Builder, Context } from "./student";

const byFit = () => ({ unschedulablePlugins: new Set(["Fit"]), pendingPlugins: new Set<string>() });

/** default/a is assumed on n1 and in flight, and other/a waits for room. `latest` is the informer's version of default/a. */
async function duringBinding(t: Context, latest: Pod | undefined) {
  const { cache, used } = cacheOf(t, "n1");
  const ifFree = plugin("Fit", podDelete, () =>
    used()["n1"] === "0m, 0 pods" ? "Queue" : "QueueSkip",
  );
  const scene = new Scene(t, { run: false, enqueueExtensions: [ifFree] });
  scene.add(namesake(pod("a", 2)), asking("a", "500m"));
  await scene.pass(300);
  await scene.tryInVain(t, "other/a", "Fit");
  const info = await scene.take(t, "a");
  const assumed = asking("a", "500m", "n1");
  cache.assumePod(assumed);
  const context = { queue: scene.queue, cache, newPodInfo: given.newPodInfo, getPod: () => latest };
  return {
    scene,
    fail: (refusal?: ReturnType<typeof byFit>) =>
      scene.act("the binding of default/a fails", () =>
        t.student.failure_handler.handleBindingCycleFailure(
          context,
          info,
          assumed,
          frozen(refusal),
        ),
      ),
  };
}

/** Refusals and errors, combined with what may have happened to the pod meanwhile. */
export function failureCaseTests(lab: Builder): void {
  lab.test(
    "failure.counts",
    {
      en: "A requeued pod keeps its attempt and failure counts",
      zh: "归队的 Pod 保留尝试次数和失败次数",
    },
    async (t) => {
      const scene = new Scene(t, { run: false });
      scene.add(pod("a"));
      await scene.pass(300);
      const info = await scene.take(t, "a");
      info.consecutiveErrorsCount = 2;
      const context = {
        queue: scene.queue,
        cache: cacheOf(t).cache,
        newPodInfo: given.newPodInfo,
        getPod: () => asking("a", "1", ""),
      };
      scene.act("a fails", () =>
        t.student.failure_handler.handleSchedulingFailure(context, info, undefined),
      );
      t.expect(
        scene.queue
          .podsInBackoffQ()
          .map(({ attempts, consecutiveErrorsCount }) => ({ attempts, consecutiveErrorsCount })),
        {
          en: 'Pod "a" failed with its third consecutive error. Its latest nodeName is "", which means no node. It should return to backoffQ with its counts intact',
          zh: 'a 连续第三次出错。它最新的 nodeName 是 ""，表示没有节点。它应回到 backoffQ，并保留各个计数',
        },
      ).toEqual([{ attempts: 1, consecutiveErrorsCount: 3 }]);
    },
  );

  lab.test(
    "binding.frees-first",
    {
      en: "Resources are freed before the event is sent, and the event excludes only the failed pod",
      zh: "先释放资源再发事件，事件只排除 Pod 自己",
    },
    async (t) => {
      const { scene, fail } = await duringBinding(t, asking("a", "500m"));
      fail(byFit());
      t.expect(
        scene.places,
        places(
          "default/a was rejected in its binding cycle, and only other/a should be retried. Fit's hint returns Queue only if the cache already shows n1 as empty.",
          "default/a 在绑定周期被拒绝，只有 other/a 应当重试。只有缓存里的 n1 已经空了，Fit 的 hint 才返回 Queue。",
        ),
      ).toEqual({ a: "unschedulablePods", "other/a": "backoffQ" });
    },
  );

  lab.test(
    "binding.deleted",
    {
      en: "A pod that was deleted during binding still frees its resources",
      zh: "绑定期间被删除的 Pod 同样要释放资源",
    },
    async (t) => {
      for (const refusal of [undefined, byFit()]) {
        const { scene, fail } = await duringBinding(t, undefined);
        fail(refusal);
        t.expect(
          { places: scene.places, inFlight: [...scene.queue.inFlightPods()] },
          {
            en: `default/a was deleted, and its binding ended with ${refusal ? "a rejection" : "an error"}. other/a needs its resources, so it should move to backoffQ. No pod should stay in flight`,
            zh: `default/a 已被删除，它的绑定${refusal ? "被拒绝" : "出了错"}。other/a 在等待它的资源，应移到 backoffQ。不应再有在途的 Pod`,
          },
        ).toEqual({ places: { "other/a": "backoffQ" }, inFlight: [] });
      }
    },
  );
}
