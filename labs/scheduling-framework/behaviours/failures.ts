import type { FrameworkPlugin, PluginStatus, Pod } from "@reconcile/api";
import { binder, everywhere, no, reserves } from "./cycle-plugins";
import { onlyOn, pod, SchedulerScene } from "./scene";
import type { Builder } from "./student";

export function failureTests(lab: Builder): void {
  lab.test(
    "cycle.no-node",
    {
      en: "If no node passes, PostFilter runs, and the pod is requeued with the plugins that rejected it",
      zh: "没有节点通过，就调用 PostFilter；归队时记录拒绝 Pod 的插件",
    },
    async (t) => {
      const helper: FrameworkPlugin = {
        name: "Preemption",
        postFilter: (_state, _pod, { nodeToStatus }) =>
          Promise.resolve({ status: no(`looked at ${[...nodeToStatus.keys()].join(" ")}`) }),
      };
      const scene = new SchedulerScene(t, [onlyOn(), helper, binder]);
      scene.create(pod("p"));
      await scene.pass(100);
      t.expect(
        {
          places: scene.places,
          refusers: scene.queue
            .unschedulablePods()
            .map(({ unschedulablePlugins }) => [...unschedulablePlugins]),
          inFlight: [...scene.queue.inFlightPods()],
        },
        {
          en: "The plugin OnlyOn rejected both nodes. The pod should be in unschedulablePods with OnlyOn recorded as the rejecting plugin, and should no longer be in flight",
          zh: "OnlyOn 插件拒绝了两个节点。Pod 应进入 unschedulablePods，记下拒绝它的插件 OnlyOn，并且不再处于在途状态",
        },
      ).toEqual({ places: { p: "unschedulablePods" }, refusers: [["OnlyOn"]], inFlight: [] });
      t.expect(scene.reports, {
        en: "report should be called with the reason Unschedulable, and a message that ends with PostFilter's reasons",
        zh: "应以 Unschedulable 调用 report，消息以 PostFilter 给出的原因结尾",
      }).toEqual([
        {
          pod: "p",
          reason: "Unschedulable",
          message: "0/2 nodes are available: 2 node(s) are not allowed. looked at n1 n2",
        },
      ]);
    },
  );

  lab.test(
    "cycle.nominates",
    {
      en: "If PostFilter makes room, the pod is nominated before the next cycle begins",
      zh: "PostFilter 腾出位置后，要在调度下一个 Pod 之前记录提名",
    },
    async (t) => {
      const seen: string[] = [];
      const helper: FrameworkPlugin = {
        name: "Preemption",
        async postFilter() {
          for (let step = 0; step < 20; step++) await Promise.resolve();
          return {
            status: { code: "Success", reasons: [] },
            nominatingInfo: { nominatedNodeName: "n2", nominatingMode: "override" },
          };
        },
        preFilter: (_state, one) => {
          seen.push(
            `${one.metadata?.name ?? ""}: ${scene.queue
              .nominatedPodsForNode("n2")
              .map(({ pod: other }) => other.metadata?.name)
              .join(" ")}`,
          );
          return undefined;
        },
      };
      const scene: SchedulerScene = new SchedulerScene(t, [onlyOn(), helper, binder]);
      scene.create(pod("first", 2), pod("second", 1));
      await scene.pass(100);
      t.expect(seen, {
        en: 'A slow PostFilter nominated the pod "first" for n2. That nomination should be in place before the pod "second" starts its cycle. Pods nominated for n2 at the start of each cycle',
        zh: "较慢的 PostFilter 把 first 提名到了 n2。second 的周期开始之前，提名应已生效。每个周期开始时提名到 n2 的 Pod",
      }).toEqual(["first: ", "second: first"]);
    },
  );

  lab.test(
    "cycle.error",
    {
      en: "After an error, PostFilter doesn't run and the pod backs off",
      zh: "出错时不调用 PostFilter，Pod 进入退避",
    },
    async (t) => {
      const broken: FrameworkPlugin = {
        ...everywhere("Broken"),
        filter: () => ({ code: "Error", reasons: ["the lister is broken"] }),
      };
      const scene = new SchedulerScene(t, [broken, binder]);
      scene.create(pod("p"));
      await scene.pass(100);
      t.expect(
        {
          postFilter: scene.calls.lines("postFilter"),
          places: scene.places,
          reasons: scene.reports.map(({ reason }) => reason),
        },
        {
          en: "Filter returned Error. PostFilter should not run, the pod should go to backoffQ, and the report's reason should be SchedulerError",
          zh: "Filter 返回 Error。不应执行 PostFilter，Pod 应进入 backoffQ，上报的原因应为 SchedulerError",
        },
      ).toEqual({ postFilter: [], places: { p: "backoffQ" }, reasons: ["SchedulerError"] });
      t.expect(scene.reports[0]?.message, {
        en: "The reported message should contain the cause of the error",
        zh: "上报的消息应包含出错的原因",
      }).toContain("the lister is broken");
    },
  );

  lab.test(
    "cycle.reserve-fails",
    { en: "If Reserve fails, everything is rolled back", zh: "Reserve 失败时，全部撤销" },
    async (t) => {
      const scene = new SchedulerScene(t, [
        reserves("A"),
        { ...reserves("B"), reserve: () => no("taken") },
        reserves("C"),
        { ...binder, permit: () => undefined },
      ]);
      scene.create(pod("p"));
      await scene.pass(100);
      t.expect(
        scene.calls
          .lines("reserve", "unreserve", "permit", "bind")
          .map((line) => line.replace(/ on n\d/, "")),
        {
          en: "Plugin B failed in Reserve. Unreserve should run for every plugin, in reverse order, and Permit and Bind should not run",
          zh: "插件 B 预留失败。应按相反的顺序对所有插件调用 Unreserve，不应执行 Permit 和 Bind",
        },
      ).toEqual(["reserve A", "reserve B", "unreserve C", "unreserve B", "unreserve A"]);
      t.expect(
        { onNodes: scene.onNodes, places: scene.places },
        {
          en: "After Reserve fails, the pod should be removed from its node and put back in the queue",
          zh: "Reserve 失败之后，Pod 应从节点上移除并归队",
        },
      ).toEqual({ onNodes: { n1: [], n2: [] }, places: { p: "unschedulablePods" } });
    },
  );

  lab.test(
    "cycle.permit-refuses",
    {
      en: "If Permit rejects the pod, everything is rolled back",
      zh: "Permit 拒绝时，全部撤销",
    },
    async (t) => {
      const scene = new SchedulerScene(t, [
        reserves("A"),
        { name: "Quota", permit: () => ({ status: no("quota") }) },
        binder,
      ]);
      scene.create(pod("p"));
      await scene.pass(100);
      t.expect(
        {
          unreserve: scene.calls.lines("unreserve").length,
          bind: scene.calls.lines("bind"),
          onNodes: scene.onNodes,
          refusers: scene.queue
            .unschedulablePods()
            .map(({ unschedulablePlugins }) => [...unschedulablePlugins]),
        },
        {
          en: "The plugin Quota rejected the pod in Permit. Unreserve should run once, and Bind not at all. The pod should be removed from its node, and requeued with Quota recorded",
          zh: "Quota 插件在 Permit 拒绝了 Pod。应调用一次 Unreserve，不调用 Bind；Pod 应从节点上移除，归队时记下 Quota",
        },
      ).toEqual({ unreserve: 1, bind: [], onNodes: { n1: [], n2: [] }, refusers: [["Quota"]] });
      t.expect(scene.reports, {
        en: "A rejection should be reported as Unschedulable, not SchedulerError",
        zh: "拒绝应上报为 Unschedulable，而不是 SchedulerError",
      }).toEqual([{ pod: "p", reason: "Unschedulable", message: "quota" }]);
      const pending = new SchedulerScene(t, [
        reserves("A"),
        { name: "Later", permit: () => ({ status: { code: "Pending", reasons: ["not yet"] } }) },
        binder,
      ]);
      pending.create(pod("p"));
      await pending.pass(100);
      t.expect(
        pending.queue.unschedulablePods().map(({ unschedulablePlugins, pendingPlugins }) => ({
          unschedulablePlugins: [...unschedulablePlugins],
          pendingPlugins: [...pendingPlugins],
        })),
        {
          en: "The plugin Later returned Pending in Permit, so it should be recorded in pendingPlugins, not unschedulablePlugins",
          zh: "Later 插件在 Permit 返回 Pending，应记入 pendingPlugins，而不是 unschedulablePlugins",
        },
      ).toEqual([{ unschedulablePlugins: [], pendingPlugins: ["Later"] }]);
    },
  );

  lab.test(
    "cycle.throws",
    {
      en: "An exception in the scheduling cycle fails only that pod",
      zh: "调度周期里抛出的异常只让这个 Pod 失败，不会让调度器停下",
    },
    async (t) => {
      const broken = (one: Pod, where: string): undefined => {
        if (one.metadata?.name === "p") throw new Error(`${where} is broken`);
      };

      for (const [what, zh, plugin] of [
        [
          "Reserve threw an exception",
          "Reserve 抛出异常",
          { ...reserves("Broken"), reserve: (_state, one) => broken(one, "Reserve") },
        ],
        [
          "Permit threw an exception",
          "Permit 抛出异常",
          { name: "Broken", permit: (_state, one) => broken(one, "Permit") },
        ],
        ["The cache's assumePod threw an exception", "缓存的 assumePod 抛出异常", reserves("Fine")],
      ] as [string, string, FrameworkPlugin][]) {
        const scene = new SchedulerScene(t, [reserves("A"), plugin, binder]);
        if (plugin.name === "Fine") {
          const assume = scene.cache.assumePod.bind(scene.cache);
          scene.cache.assumePod = (one) => {
            broken(one, "the cache");
            assume(one);
          };
        }

        scene.create(pod("p", 2), pod("next", 1));
        await scene.pass(100);

        t.expect(
          {
            bound: scene.calls.lines("bind").map((line) => line.replace(/ on n\d/, "")),
            onNodes: Object.values(scene.onNodes).flat(),
            places: scene.places,
            inFlight: [...scene.queue.inFlightPods()],
            reports: scene.reports.map(
              ({ pod: one, reason, message }) => `${one}: ${reason}: ${message}`,
            ),
          },
          {
            en: `${what} for pod "p". It should be rolled back, requeued and reported, and the pod "next" should still be bound`,
            zh: `调度 p 时，${zh}。p 应被撤销、归队并上报，后面的 next 仍应完成绑定`,
          },
        ).toEqual({
          bound: ["bind DefaultBinder"],
          onNodes: ["next"],
          places: { p: "backoffQ" },
          inFlight: [],
          reports: [
            `p: SchedulerError: ${what.startsWith("The") ? "the cache" : what.split(" ")[0]} is broken`,
          ],
        });
      }
    },
  );

  lab.test(
    "cycle.parallel",
    {
      en: "While one pod waits in Permit, the next one is scheduled",
      zh: "一个 Pod 在 Permit 等待时，下一个照常调度",
    },
    async (t) => {
      const slow: FrameworkPlugin = {
        name: "Slow",
        permit: (_state, one) =>
          one.metadata?.name === "slow"
            ? { status: { code: "Wait", reasons: [] }, timeout: 10_000 }
            : undefined,
      };
      const scene = new SchedulerScene(t, [reserves("A"), slow, binder]);
      scene.create(pod("slow", 2), pod("quick", 1));
      await scene.pass(1_000);
      t.expect(
        {
          bound: scene.calls.calls
            .filter(({ point }) => point === "bind")
            .map(({ pod: one }) => one),
          inFlight: [...scene.queue.inFlightPods()],
          placed: Object.values(scene.onNodes).flat().sort(),
        },
        {
          en: 'The pod "slow" is waiting in Permit. It should stay in flight and keep its node, while the next pod, "quick", is bound',
          zh: "slow 在 Permit 等待。它应保持在途并继续占用节点，而后面的 quick 应完成绑定",
        },
      ).toEqual({ bound: ["quick"], inFlight: ["slow"], placed: ["quick", "slow"] });
      await scene.pass(10_000);
      t.expect(
        {
          places: scene.places,
          placed: Object.values(scene.onNodes).flat(),
          unreserved: scene.calls.lines("unreserve").length,
        },
        {
          en: 'After its 10 s timeout, "slow" should be removed from its node and put in unschedulablePods',
          zh: "10 秒超时之后，slow 应从节点上移除，进入 unschedulablePods",
        },
      ).toEqual({ places: { slow: "unschedulablePods" }, placed: ["quick"], unreserved: 1 });
    },
  );

  lab.test(
    "cycle.group",
    { en: "Pods of a group are bound together", zh: "同一组的 Pod 一起绑定" },
    async (t) => {
      const gang: FrameworkPlugin = {
        name: "Gang",
        permit: () => {
          const waiting: string[] = [];
          scene.framework.iterateOverWaitingPods(({ pod: one }) =>
            waiting.push(one.metadata?.uid ?? ""),
          );
          if (waiting.length < 2) return { status: { code: "Wait", reasons: [] }, timeout: 60_000 };
          for (const uid of waiting) scene.framework.getWaitingPod(uid)?.allow("Gang");
          return undefined;
        },
      };
      const scene: SchedulerScene = new SchedulerScene(t, [gang, binder]);
      const bound = () =>
        scene.calls.calls
          .filter(({ point }) => point === "bind")
          .map(({ pod: one }) => one)
          .sort();
      scene.create(pod("a"), pod("b"));
      await scene.pass(1_000);
      t.expect(bound(), {
        en: "A plugin holds pods in Permit until there are three. Only two have arrived, so none should be bound",
        zh: "插件让 Pod 在 Permit 等待，直到凑齐三个。现在只有两个，不应绑定任何 Pod",
      }).toEqual([]);
      scene.create(pod("c"));
      await scene.pass(1_000);
      t.expect(bound(), {
        en: "Once the third pod arrives, all three should be bound",
        zh: "第三个 Pod 到来之后，三个都应完成绑定",
      }).toEqual(["a", "b", "c"]);
    },
  );

  lab.test(
    "cycle.bind-fails",
    {
      en: "If a binding fails or throws, it is rolled back and the pod backs off",
      zh: "绑定失败或抛出异常都要撤销，Pod 开始退避",
    },
    async (t) => {
      for (const [what, zh, failing] of [
        [
          "Bind failed",
          "Bind 失败",
          {
            name: "Binder",
            bind: () => Promise.resolve<PluginStatus>({ code: "Error", reasons: ["conflict"] }),
          },
        ],
        [
          "All Bind plugins returned Skip",
          "所有 Bind 插件都返回 Skip",
          {
            name: "Binder",
            bind: () => Promise.resolve<PluginStatus>({ code: "Skip", reasons: [] }),
          },
        ],
        [
          "PreBind threw an exception",
          "PreBind 抛出异常",
          { ...binder, preBind: () => Promise.reject(new Error("the volume is gone")) },
        ],
      ] as [string, string, FrameworkPlugin][]) {
        const scene = new SchedulerScene(t, [
          reserves("A"),
          reserves("B"),
          failing,
          { name: "Notes", postBind: () => {} },
        ]);

        scene.create(pod("p"));
        await scene.pass(100);

        t.expect(
          {
            unreserve: scene.calls.lines("unreserve").map((line) => line.split(" ")[1]),
            onNodes: Object.values(scene.onNodes).flat(),
            places: scene.places,
            postBind: scene.calls.lines("postBind"),
            reasons: scene.reports.map(({ reason }) => reason),
          },
          {
            en: `${what}. Unreserve should run in reverse order, and PostBind should not run. The pod should be removed from its node, put in backoffQ, and reported`,
            zh: `${zh}。应按相反的顺序调用 Unreserve，不调用 PostBind；Pod 应从节点上移除，进入 backoffQ，并上报失败`,
          },
        ).toEqual({
          unreserve: ["B", "A"],
          onNodes: [],
          places: { p: "backoffQ" },
          postBind: [],
          reasons: ["SchedulerError"],
        });
      }
    },
  );

  lab.test(
    "cycle.done",
    {
      en: "Once a pod has passed Permit, the queue stops recording events for it",
      zh: "Pod 通过 Permit 之后，队列不再为它记录事件",
    },
    async (t) => {
      let release = () => {};
      const slow: FrameworkPlugin = {
        ...binder,
        preBind: () =>
          new Promise((resolve) => {
            release = () => resolve(undefined);
          }),
      };
      const scene = new SchedulerScene(t, [slow]);
      scene.create(pod("p"));
      await scene.pass(100);
      t.expect([...scene.queue.inFlightPods()], {
        en: "PreBind is still running, but the pod has passed Permit, so it should no longer be in flight",
        zh: "PreBind 还在执行，但 Pod 已通过 Permit，不应再处于在途状态",
      }).toEqual([]);
      release();
      await scene.pass(100);
      t.expect(scene.calls.lines("bind").length, {
        en: "Bind should be called once after PreBind finishes",
        zh: "PreBind 结束之后，应调用一次 Bind",
      }).toBe(1);
    },
  );
}
