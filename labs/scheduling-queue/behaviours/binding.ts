import type { Pod } from "@reconcile/api";
import { asking, attempt, cacheOf } from "./cache-scene";
import { given, places, plugin, pod, podDelete, Scene } from "./scene";
import { SmallScheduler, type Binding } from "./small-scheduler";
import type { Builder, Context } from "./student";

export function bindingTests(lab: Builder): void {
  lab.test(
    "failure.latest",
    {
      en: "The latest version of a failed pod is requeued, not the version that was popped",
      zh: "归队时使用 Pod 的最新状态，而不是 pop 时的旧对象",
    },
    async (t) => {
      const scheduler = new SmallScheduler(t);
      scheduler.addNode("n1", "1");
      scheduler.create(asking("a", "4"));
      scheduler.pods.set("a", asking("a", "500m"));
      await scheduler.pass(0);
      t.expect(
        scheduler.queue.unschedulablePods().map(({ podInfo }) => podInfo.requests.milliCPU),
        {
          en: 'Pod "a" requested 4 CPUs when it was popped. It was then changed to 500m and rejected. The queue should hold the new version. Its request in millicores',
          zh: "a 被 pop 时请求 4 核，随后改成 500m 并被拒绝。队列里应是新的版本。它的请求量（毫核）",
        },
      ).toEqual([500]);
    },
  );

  lab.test(
    "failure.refusers",
    {
      en: "A requeued pod records every plugin that returned Unschedulable or Pending",
      zh: "归队的 Pod 记录所有拒绝它的插件，包括返回 Pending 的",
    },
    async (t) => {
      const { cache } = cacheOf(t, "n1");
      const { queue } = new Scene(t, { run: false });
      queue.add(pod("a"));
      const info = await queue.pop();
      const context = { queue, cache, newPodInfo: given.newPodInfo, getPod: (one: Pod) => one };
      if (info !== undefined) {
        t.student.failure_handler.handleSchedulingFailure(context, info, {
          unschedulablePlugins: new Set(["Fit", "Ports"]),
          pendingPlugins: new Set(["Volumes", "Claims"]),
        });
      }
      t.expect(
        queue.unschedulablePods().map(({ unschedulablePlugins, pendingPlugins }) => ({
          unschedulablePlugins: [...unschedulablePlugins].sort(),
          pendingPlugins: [...pendingPlugins].sort(),
        })),
        {
          en: "Fit and Ports returned Unschedulable, and Volumes and Claims returned Pending. The requeued pod should record both sets",
          zh: "Fit 和 Ports 返回 Unschedulable，Volumes 和 Claims 返回 Pending。归队的 Pod 应记下这两个集合",
        },
      ).toEqual([
        { unschedulablePlugins: ["Fit", "Ports"], pendingPlugins: ["Claims", "Volumes"] },
      ]);
    },
  );

  lab.test(
    "failure.gone",
    {
      en: "A pod that was deleted, replaced or bound in the meantime does not return to the queue",
      zh: "已删除、已重建或已有节点的 Pod 不再归队",
    },
    async (t) => {
      const scheduler = new SmallScheduler(t);
      const now: Record<string, Pod | undefined> = {
        gone: undefined,
        replaced: asking("replaced", "4", undefined, "another uid"),
        placed: asking("placed", "4", "n9"),
      };
      for (const name of Object.keys(now)) scheduler.create(asking(name, "4"));
      for (const [name, latest] of Object.entries(now)) {
        if (latest === undefined) scheduler.pods.delete(name);
        else scheduler.pods.set(name, latest);
      }
      await scheduler.pass(0);
      t.expect(
        {
          unschedulablePods: scheduler.queue
            .unschedulablePods()
            .map(({ podInfo: { pod: one } }) => one.metadata?.name),
          inFlight: [...scheduler.queue.inFlightPods()],
        },
        {
          en: 'Three pods were rejected. In the meantime, "gone" was deleted, "replaced" was recreated, and "placed" was bound. None should be requeued or stay in flight',
          zh: "三个 Pod 被拒绝。在此期间，gone 被删除，replaced 被重建，placed 已绑定。它们都不应归队，也不应仍处于在途状态",
        },
      ).toEqual({ unschedulablePods: [], inFlight: [] });
    },
  );

  lab.test(
    "binding.fails",
    {
      en: "If a binding fails, the pod's resources are freed and it backs off",
      zh: "绑定失败就释放资源，Pod 开始退避",
    },
    async (t) => {
      const outcomes: Binding[] = ["error"];
      const scheduler = new SmallScheduler(t, () => outcomes.shift() ?? "bound");
      scheduler.addNode("n1", "1");
      scheduler.create(asking("a", "700m"));
      await scheduler.pass(300);
      t.expect(
        {
          nodes: scheduler.nodes,
          backoff: scheduler.queue
            .podsInBackoffQ()
            .map(({ podInfo: { pod: one } }) => one.metadata?.name),
        },
        {
          en: "The binding failed at 200 ms. By 300 ms, the node's CPU should be free and the pod should be in backoffQ",
          zh: "绑定在 200 ms 时失败。到 300 ms 时，节点的 CPU 应已释放，Pod 应在 backoffQ 里",
        },
      ).toEqual({ nodes: { n1: 0 }, backoff: ["a"] });
      await scheduler.pass(3_000);
      t.expect(scheduler.pods.get("a")?.spec?.nodeName, {
        en: 'Pod "a" should have been retried and bound to n1 within 3 s',
        zh: "3 秒之内，a 应当重试并绑定到 n1",
      }).toBe("n1");
    },
  );

  lab.test(
    "binding.others",
    {
      en: "Freeing a pod's resources requeues other pods, but not that pod itself",
      zh: "Pod 释放资源会触发其他 Pod 重试，但不会触发它自己重试",
    },
    async (t) => {
      const outcomes: Binding[] = ["refused"];
      const scheduler = new SmallScheduler(t, () => outcomes.shift() ?? "bound");
      scheduler.addNode("n1", "1");
      scheduler.create(asking("a", "700m"));
      await scheduler.pass(0);
      scheduler.create(asking("b", "700m"));
      await scheduler.pass(300);
      const names = (list: readonly { podInfo: { pod: Pod } }[]) =>
        list.map(({ podInfo }) => podInfo.pod.metadata?.name);
      t.expect(
        {
          unschedulablePods: names(scheduler.queue.unschedulablePods()),
          backoffQ: names(scheduler.queue.podsInBackoffQ()),
        },
        {
          en: 'Pod "b" didn\'t fit because pod "a" was assumed. Pod "a" was then rejected in its binding cycle and forgotten. "b" should move to backoffQ. "a" should wait in unschedulablePods, because nothing has changed for it',
          zh: "a 已被 assume，所以 b 放不下。随后 a 在绑定周期被拒绝，并从缓存中移除。b 应移到 backoffQ；对 a 来说什么都没变，它应留在 unschedulablePods",
        },
      ).toEqual({ unschedulablePods: ["a"], backoffQ: ["b"] });
      await scheduler.pass(2_500);
      t.expect(scheduler.pods.get("b")?.spec?.nodeName, {
        en: 'Pod "b" should have been bound to n1 within 2.5 s',
        zh: "2.5 秒之内，b 应当绑定到 n1",
      }).toBe("n1");
    },
  );

  lab.test(
    "binding.tells",
    {
      en: "The event after a failed binding identifies the pod whose resources were freed",
      zh: "绑定失败后的事件要指明是哪个 Pod 释放了资源",
    },
    async (t) => {
      const { cache } = cacheOf(t, "n1");
      const told: string[] = [];
      const name = (one: object | undefined) =>
        one === undefined
          ? "nothing"
          : `${(one as Pod).metadata?.name ?? ""} on ${(one as Pod).spec?.nodeName ?? "no node"}`;
      const scene = new Scene(t, {
        run: false,
        enqueueExtensions: [
          plugin("Fit", podDelete, (_one, oldObj, newObj) => {
            told.push(`old: ${name(oldObj)}, new: ${name(newObj)}`);
            return "Queue";
          }),
        ],
      });
      scene.add(pod("b", 2), asking("a", "500m"));
      await scene.tryInVain(t, "b", "Fit");
      const info = await scene.take(t, "a");
      const assumed = asking("a", "500m", "n1");
      cache.assumePod(assumed);
      t.student.failure_handler.handleBindingCycleFailure(
        { queue: scene.queue, cache, newPodInfo: given.newPodInfo, getPod: () => info.podInfo.pod },
        info,
        assumed,
        undefined,
      );
      t.expect(told, {
        en: 'Fit rejected pod "b", and has registered for the deletion of assigned pods. Then the binding of pod "a" to n1 failed. Fit\'s hint should receive the assumed pod as oldObj, and no newObj',
        zh: "Fit 拒绝了 b，并且注册了“已调度的 Pod 被删除”这一事件。随后 a 绑定到 n1 时出错。Fit 的 hint 收到的 oldObj 应是 assume 的 Pod，没有 newObj",
      }).toEqual(["old: a on n1, new: nothing"]);
    },
  );

  lab.test(
    "binding.confirmed",
    {
      en: "If a binding succeeded but its response was lost, the pod keeps its resources",
      zh: "响应丢失但其实已绑定的 Pod，资源不释放",
    },
    async (t) => {
      const { cache, used } = cacheOf(t, "n1");
      const scene = new Scene(t, { run: false });
      const { queue } = scene;
      scene.add(pod("b", 2), asking("a", "500m"));
      await scene.tryInVain(t, "b", "Fit");
      const info = await queue.pop();
      const bound = asking("a", "500m", "n1");
      cache.assumePod(bound);
      cache.addPod(bound);
      const context = { queue, cache, newPodInfo: given.newPodInfo, getPod: () => bound };
      const call =
        info === undefined
          ? "no pod"
          : attempt(() =>
              t.student.failure_handler.handleBindingCycleFailure(context, info, bound, undefined),
            );
      t.expect(
        { call, used: used(), inFlight: [...queue.inFlightPods()] },
        {
          en: 'The informer confirmed pod "a" before the binding request failed, so forgetPod throws. handleBindingCycleFailure should catch that, keep the pod counted, and mark it as done',
          zh: "绑定请求报错之前，Informer 已经确认了 a，所以 forgetPod 抛出异常。handleBindingCycleFailure 应捕获异常，保留 Pod 占用的资源，并标记为 done",
        },
      ).toEqual({ call: "accepted", used: { n1: "500m, 1 pods" }, inFlight: [] });
      t.expect(
        scene.places,
        places(
          'Fit rejected pod "b", and is waiting for a pod to be deleted. No resources were freed, so the queue should get no event.',
          "Fit 拒绝了 b，在等待有 Pod 被删除。并没有资源释放，所以不应向队列发送事件。",
        ),
      ).toEqual({ b: "unschedulablePods" });
    },
  );
}

export function randomTests(lab: Builder): void {
  lab.test(
    "binding.random",
    {
      en: "In random scenarios, no node is overcommitted and no pod is lost",
      zh: "随机场景下，节点不超额分配，Pod 不丢失",
    },
    (t) =>
      t.seeds(3, async (seed) => {
        await randomRun(t, seed);
      }),
  );
}

/** Pods and nodes come and go, a third of the bindings fails; in the end there is room for all. */
export async function randomRun(t: Context, seed: number, steps = 25): Promise<void> {
  const outcomes: Binding[] = ["bound", "bound", "error", "refused"];
  const scheduler: SmallScheduler = new SmallScheduler(t, () => random.pick(outcomes), { seed });
  const { random } = scheduler.sim;
  const over = () =>
    Object.entries(scheduler.nodes)
      .filter(([, used]) => used > 1000)
      .map(([name, used]) => `${name}: ${used}m`);
  scheduler.addNode("n0", "1");
  for (let i = 1; i <= steps; i++) {
    if (random.int(1, 4) > 1)
      scheduler.create(asking(`p${i}`, random.pick(["300m", "500m", "900m"])));
    if (random.int(1, 5) === 1) scheduler.addNode(`n${i}`, "1");
    if (random.int(1, 6) === 1) scheduler.delete(`p${random.int(1, i)}`);
    await scheduler.pass(random.int(0, 700));
    t.expect(over(), {
      en: "No node should ever have more than its 1000m of CPU in use. Overcommitted nodes",
      zh: "节点已用的 CPU 任何时候都不应超过 1000m。超额分配的节点",
    }).toEqual([]);
  }
  for (let i = 0; i < steps; i++) scheduler.addNode(`late${i}`, "1");
  outcomes.length = 2;
  await scheduler.pass(30_000);
  t.expect(
    [...scheduler.pods.values()]
      .filter(({ spec }) => !spec?.nodeName)
      .map(({ metadata }) => metadata?.name),
    {
      en: "There is now room for every pod, and bindings no longer fail, so all pods should be bound within 30 s. Pods still without a node",
      zh: "现在节点足够，绑定也不再失败，所有 Pod 都应在 30 秒内绑定。仍没有节点的 Pod",
    },
  ).toEqual([]);
  t.expect(over(), {
    en: "No node should be overcommitted at the end",
    zh: "最终不应有节点超额分配",
  }).toEqual([]);
}
