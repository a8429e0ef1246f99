import type { Pod } from "@reconcile/api";
import { asking, attempt, cacheOf } from "./cache-scene";
import { given, places, plugin, pod, podDelete, Scene } from "./scene";
import { SmallScheduler, type Binding } from "./small-scheduler";
import type { Builder, Context } from "./student";

export function bindingTests(lab: Builder): void {
  lab.test(
    "failure.latest",
    {
      en: "A pod returns to the queue in its latest version, not as it was popped",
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
          en: "a requests 4 CPUs when it is popped. Then it is changed to 500m, and refused. The request of the pod in unschedulablePods",
          zh: "a 请求 4 核并被 pop，其间改成 500m，随后被拒绝。unschedulablePods 里的 Pod 请求多少",
        },
      ).toEqual([500]);
    },
  );

  lab.test(
    "failure.refusers",
    {
      en: "A pod returns with all plugins that refused it, including pending ones",
      zh: "归队的 Pod 记录所有拒绝它的插件，包括返回 Pending 的",
    },
    async (t) => {
      const { cache } = cacheOf(t, "n1");
      const { queue } = new Scene(t, { run: false });
      queue.add(pod("a"));
      const info = await queue.pop();
      const context = { queue, cache, newPodInfo: given.newPodInfo, getPod: (one: Pod) => one };
      if (info !== undefined)
        t.student.failure_handler.handleSchedulingFailure(context, info, {
          unschedulablePlugins: new Set(["Fit", "Ports"]),
          pendingPlugins: new Set(["Volumes", "Claims"]),
        });
      t.expect(
        queue.unschedulablePods().map(({ unschedulablePlugins, pendingPlugins }) => ({
          unschedulablePlugins: [...unschedulablePlugins].sort(),
          pendingPlugins: [...pendingPlugins].sort(),
        })),
        {
          en: "Fit and Ports returned Unschedulable for a, and Volumes and Claims returned Pending. The two sets of the pod in unschedulablePods",
          zh: "a 被拒绝：Fit 和 Ports 返回 Unschedulable，Volumes 和 Claims 返回 Pending。unschedulablePods 里各 Pod 的这两个集合",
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
      for (const [name, latest] of Object.entries(now))
        if (latest === undefined) scheduler.pods.delete(name);
        else scheduler.pods.set(name, latest);
      await scheduler.pass(0);
      t.expect(
        {
          unschedulablePods: scheduler.queue
            .unschedulablePods()
            .map(({ podInfo: { pod: one } }) => one.metadata?.name),
          inFlight: [...scheduler.queue.inFlightPods()],
        },
        {
          en: 'Three pods are refused. Before they return, "gone" is deleted, "replaced" is created again under the same name, and "placed" gets a node. The pods in unschedulablePods, and those in flight',
          zh: "三个 Pod 被拒绝。归队时，gone 已删除，replaced 是同名的新 Pod，placed 已有节点。队列里有什么，还有谁在途",
        },
      ).toEqual({ unschedulablePods: [], inFlight: [] });
    },
  );

  lab.test(
    "binding.fails",
    {
      en: "If a binding fails, the space is free again, and the pod goes to backoff",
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
          en: "At 200 ms the API server answers with an error. At 300 ms: the mCPU in use, and the pods in backoff",
          zh: "API Server 在 200 ms 返回错误。300 ms 时已用 mCPU，以及谁在退避",
        },
      ).toEqual({ nodes: { n1: 0 }, backoff: ["a"] });
      await scheduler.pass(3_000);
      t.expect(scheduler.pods.get("a")?.spec?.nodeName, {
        en: "a's node, 3 s later",
        zh: "3 秒之后。a 的节点",
      }).toBe("n1");
    },
  );

  lab.test(
    "binding.others",
    {
      en: "The space that a pod frees can help other pods, but not the pod itself",
      zh: "释放资源的事件可以帮到其他 Pod，但不能帮到自己",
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
          en: "Pod b found no room, because pod a was assumed. At 200 ms pod a is refused in its binding cycle and forgotten. Pod b may try again, but for pod a nothing has changed. The pods in unschedulablePods and in backoffQ",
          zh: "b 放不下，因为 a 已被 assume。200 ms 时 a 在绑定周期被拒绝并 forget：b 可以重试，a 不能因此重试。谁在 unschedulablePods，谁在 backoffQ",
        },
      ).toEqual({ unschedulablePods: ["a"], backoffQ: ["b"] });
      await scheduler.pass(2_500);
      t.expect(scheduler.pods.get("b")?.spec?.nodeName, {
        en: "b's node, 2.5 s later",
        zh: "2.5 秒之后，b 的节点",
      }).toBe("n1");
    },
  );

  lab.test(
    "binding.tells",
    {
      en: "The event after a failed binding says which pod has freed its space",
      zh: "事件里要包含释放资源的是哪个 Pod",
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
        en: "Fit has refused pod b and waits for assigned pods to be deleted. Pod a was assumed on n1, and its binding fails with an error. What Fit's hint receives for b",
        zh: "Fit 拒绝了 b，在等已分配的 Pod 被删除。a 已 assume 到 n1，绑定出错。Fit 的 hint 为 b 收到的内容",
      }).toEqual(["old: a on n1, new: nothing"]);
    },
  );

  lab.test(
    "binding.confirmed",
    {
      en: "If a pod was bound and only the answer was lost, it keeps its space",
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
          en: "a is assumed, bound and confirmed by the informer. Only then does the binding request fail, so forgetPod throws. The result of handleBindingCycleFailure, the resources in use, and the pods in flight",
          zh: "a 已 assume、已绑定，也被 Informer 确认；此后绑定请求才出错，于是 forgetPod 抛出异常。handleBindingCycleFailure 的结果、已用量、谁还在途",
        },
      ).toEqual({ call: "accepted", used: { n1: "500m, 1 pods" }, inFlight: [] });
      t.expect(
        scene.places,
        places(
          "b was refused by Fit, which waits for deleted pods. No space has become free, so the queue must not get an event.",
          "b 被 Fit 拒绝，Fit 在等 Pod 离开。并没有资源空出来，所以不用通知。",
        ),
      ).toEqual({ b: "unschedulablePods" });
    },
  );
}

export function randomTests(lab: Builder): void {
  lab.test(
    "binding.random",
    {
      en: "Whatever happens, no node is overcommitted and no pod is lost",
      zh: "无论发生什么，节点不超额分配，Pod 不丢失",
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
  const chance: { pick: (list: readonly Binding[]) => Binding } = { pick: () => "bound" };
  const scheduler = new SmallScheduler(t, () => chance.pick(outcomes), { seed });
  const { random } = scheduler.sim;
  chance.pick = (list) => random.pick(list);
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
      en: "The mCPU in use on nodes with 1000m, whenever it was more than that",
      zh: "1000m 的节点上，超过总量时的已用 mCPU",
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
      en: "In the end there is a node for every pod, and no binding fails any more. Pods that still have no node 30 s later",
      zh: "最后节点足够每个 Pod 用，绑定也不再失败。30 秒后仍没有节点的 Pod",
    },
  ).toEqual([]);
  t.expect(over(), {
    en: "Nodes that are overcommitted at the end",
    zh: "最终超额分配的节点",
  }).toEqual([]);
}
