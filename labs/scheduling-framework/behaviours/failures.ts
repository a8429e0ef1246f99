import type { FrameworkPlugin, PluginStatus, Pod } from "@reconcile/api";
import { binder, everywhere, no, reserves } from "./cycle-plugins";
import { onlyOn, pod, SchedulerScene } from "./scene";
import type { Builder } from "./student";

export function failureTests(lab: Builder): void {
  lab.test(
    "cycle.no-node",
    {
      en: "If no node passes, PostFilter is called, and the pod returns with the plugins that refused it",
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
          en: "OnlyOn refuses both nodes. Where the pod is, which plugins refused it, and which pods are in flight",
          zh: "OnlyOn 拒绝两个节点。Pod 在哪里，谁拒绝了它，谁在途",
        },
      ).toEqual({ places: { p: "unschedulablePods" }, refusers: [["OnlyOn"]], inFlight: [] });
      t.expect(scene.reports, {
        en: "The report. PostFilter's reasons must come last in the message",
        zh: "上报的内容：PostFilter 的消息接在后面",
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
      zh: "PostFilter 腾出的位置，在调度下一个 Pod 之前就要提名",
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
        en: 'A slow PostFilter nominates the pod "first" for n2, and then the cycle of the pod "second" begins. The pods nominated for n2 at the start of each cycle',
        zh: "PostFilter 过了一会儿才提名 first 到 n2，然后 second 的周期开始。每个周期开始时，n2 的提名",
      }).toEqual(["first: ", "second: first"]);
    },
  );

  lab.test(
    "cycle.error",
    {
      en: "An error is not a refusal: PostFilter is not called, and the pod goes to backoff",
      zh: "出错不是拒绝：不调用 PostFilter，Pod 开始退避",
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
          en: "Filter returns Error. The calls of PostFilter, where the pod is, and the reason in the report",
          zh: "Filter 返回 Error。对 PostFilter 的调用、Pod 在哪里、上报的原因",
        },
      ).toEqual({ postFilter: [], places: { p: "backoffQ" }, reasons: ["SchedulerError"] });
      t.expect(scene.reports[0]?.message, {
        en: "The message in the report, which must keep the cause",
        zh: "上报的消息，其中应当保留出错的原因",
      }).toContain("the lister is broken");
    },
  );

  lab.test(
    "cycle.reserve-fails",
    { en: "If a plugin cannot reserve, everything is undone", zh: "有插件无法预留，就全部撤销" },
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
          en: "B cannot reserve. The calls of Reserve, Unreserve, Permit and Bind",
          zh: "B 预留失败。Reserve、Unreserve、Permit 和 Bind",
        },
      ).toEqual(["reserve A", "reserve B", "unreserve C", "unreserve B", "unreserve A"]);
      t.expect(
        { onNodes: scene.onNodes, places: scene.places },
        { en: "The pods on each node, and where p is", zh: "节点上有谁，p 在哪里" },
      ).toEqual({ onNodes: { n1: [], n2: [] }, places: { p: "unschedulablePods" } });
    },
  );

  lab.test(
    "cycle.permit-refuses",
    {
      en: "If Permit refuses the pod, everything is undone too",
      zh: "Permit 拒绝时，同样要全部撤销",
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
          en: "Quota refuses the pod. How often Unreserve was called, the calls of Bind, the pods on each node, and which plugins refused p",
          zh: "Quota 拒绝。Unreserve 的次数、Bind、节点上有谁、谁拒绝了 p",
        },
      ).toEqual({ unreserve: 1, bind: [], onNodes: { n1: [], n2: [] }, refusers: [["Quota"]] });
      t.expect(scene.reports, {
        en: "The report. Its reason must be Unschedulable, not SchedulerError",
        zh: "上报的内容：拒绝不是错误",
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
          en: "The plugin Later returns Pending in Permit. The sets of plugins with which p returns to the queue",
          zh: "Later 在 Permit 返回 Pending：p 归队时的两个插件集合",
        },
      ).toEqual([{ unschedulablePlugins: [], pendingPlugins: ["Later"] }]);
    },
  );

  lab.test(
    "cycle.throws",
    {
      en: "If something throws in the scheduling cycle, only this pod fails, and the scheduler carries on",
      zh: "调度周期里抛出的异常只让这个 Pod 失败，不会让调度器停下",
    },
    async (t) => {
      const broken = (one: Pod, where: string): undefined => {
        if (one.metadata?.name === "p") throw new Error(`${where} is broken`);
      };
      for (const [what, zh, plugin] of [
        [
          "Reserve throws",
          "Reserve 抛出异常",
          { ...reserves("Broken"), reserve: (_state, one) => broken(one, "Reserve") },
        ],
        [
          "Permit throws",
          "Permit 抛出异常",
          { name: "Broken", permit: (_state, one) => broken(one, "Permit") },
        ],
        ["The cache's assumePod throws", "缓存的 assumePod 抛出异常", reserves("Fine")],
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
            en: `${what} for p, and then comes a pod named "next". The bindings, the pods on nodes, where p is, the pods in flight, and the reports`,
            zh: `${zh}（Pod 为 p）；next 排在后面。绑定了什么、节点上有谁、p 在哪里、谁在途，以及上报的内容`,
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
          en: 'The pod "slow" is waiting in Permit, and "quick" comes after it. Which pods are bound, in flight, and on a node',
          zh: "slow 在 Permit 等待，quick 跟在后面。谁绑定了，谁在途，谁计入了节点",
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
          en: 'The same after 10 s, when the timeout of "slow" is over',
          zh: "slow 的 10 秒到期之后，同上",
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
        en: "A plugin lets pods wait until there are three. There are two. The bound pods",
        zh: "插件让 Pod 等到三个都在。现在有两个：谁绑定了",
      }).toEqual([]);
      scene.create(pod("c"));
      await scene.pass(1_000);
      t.expect(bound(), {
        en: "The bound pods after the third has arrived",
        zh: "第三个来了之后，谁绑定了",
      }).toEqual(["a", "b", "c"]);
    },
  );

  lab.test(
    "cycle.bind-fails",
    {
      en: "If a binding fails or throws, it is undone, and the pod goes to backoff",
      zh: "绑定失败或抛出异常都要撤销，Pod 开始退避",
    },
    async (t) => {
      for (const [what, failing] of [
        [
          "Bind fails",
          {
            name: "Binder",
            bind: () => Promise.resolve<PluginStatus>({ code: "Error", reasons: ["conflict"] }),
          },
        ],
        [
          "All Bind plugins skip",
          {
            name: "Binder",
            bind: () => Promise.resolve<PluginStatus>({ code: "Skip", reasons: [] }),
          },
        ],
        [
          "PreBind throws",
          { ...binder, preBind: () => Promise.reject(new Error("the volume is gone")) },
        ],
      ] as [string, FrameworkPlugin][]) {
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
            en: `${what}. The calls of Unreserve, the pods on nodes, where p is, the calls of PostBind, and the reports`,
            zh: `${what}。撤销了谁，节点上有谁，p 在哪里，PostBind，上报了什么`,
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
      en: "Once the binding cycle has passed Permit, the queue does not remember events for the pod",
      zh: "绑定期间不再保留事件：此后不会再有插件拒绝这个 Pod",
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
        en: "PreBind is still busy, for example with a volume. The pods that the queue considers in flight",
        zh: "PreBind 很慢（在等卷就绪）。对队列来说谁在途",
      }).toEqual([]);
      release();
      await scene.pass(100);
      t.expect(scene.calls.lines("bind").length, {
        en: "How often Bind was called after PreBind had finished",
        zh: "PreBind 结束。Bind 的次数",
      }).toBe(1);
    },
  );
}
