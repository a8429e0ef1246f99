import type { Pod } from "@reconcile/api";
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
        t.student.failure_handler.handleBindingCycleFailure(context, info, assumed, refusal),
      ),
  };
}

/** Refusals and errors, combined with what may have happened to the pod meanwhile. */
export function failureCaseTests(lab: Builder): void {
  lab.test(
    "failure.counts",
    { en: "A pod that returns keeps its counts", zh: "归队的 Pod 保留各个计数" },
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
          en: 'a fails with its third error in a row. Its latest version has the nodeName "", which means no node. The counts of the pod in backoffQ',
          zh: 'a 连续第三次出错。它最新版本的 nodeName 是 ""，表示没有节点。backoffQ 里这个 Pod 的各个计数',
        },
      ).toEqual([{ attempts: 1, consecutiveErrorsCount: 3 }]);
    },
  );

  lab.test(
    "binding.frees-first",
    {
      en: "The space is free before the event, which leaves out only the pod itself",
      zh: "先释放资源再发事件，事件只排除 Pod 自己",
    },
    async (t) => {
      const { scene, fail } = await duringBinding(t, asking("a", "500m"));
      fail(byFit());
      t.expect(
        scene.places,
        places(
          "default/a is refused in its binding cycle. other/a waits for room, and Fit's hint returns Queue only if the cache shows n1 as empty.",
          "default/a 在绑定周期被拒绝。other/a 在等空位，只有缓存里 n1 已经空了，Fit 的 hint 才返回 Queue。",
        ),
      ).toEqual({ a: "unschedulablePods", "other/a": "backoffQ" });
    },
  );

  lab.test(
    "binding.deleted",
    {
      en: "A pod that was deleted during its binding still frees its space",
      zh: "绑定期间被删除的 Pod 同样要释放资源",
    },
    async (t) => {
      for (const refusal of [undefined, byFit()]) {
        const { scene, fail } = await duringBinding(t, undefined);
        fail(refusal);
        t.expect(
          { places: scene.places, inFlight: [...scene.queue.inFlightPods()] },
          {
            en: `default/a is deleted, and its binding ends with ${refusal ? "a refusal" : "an error"}. other/a waits for its space. Where each pod is, and the pods in flight`,
            zh: `default/a 已被删除，它的绑定以${refusal ? "拒绝" : "出错"}告终。other/a 在等它的位置。各个 Pod 在哪里，还有谁在途`,
          },
        ).toEqual({ places: { "other/a": "backoffQ" }, inFlight: [] });
      }
    },
  );
}
