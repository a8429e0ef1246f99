import { Fixed } from "@/labs/scheduler/starter/fixed";
import type { CycleState, FrameworkPlugin, Pod } from "@reconcile/api";
import { binder, everywhere, reserves } from "./cycle-plugins";
import { namesake, onlyOn, pod, podInfo, SchedulerScene } from "./scene";
import type { Builder } from "./student";

export function cycleTests(lab: Builder): void {
  lab.test(
    "cycle.order",
    {
      en: "A pod goes through the extension points in order, and through the plugins in the order of the profile",
      zh: "Pod 依次经过各个扩展点，插件按 profile 的顺序",
    },
    async (t) => {
      const scene = new SchedulerScene(t, [everywhere("A"), everywhere("B"), binder]);
      scene.create(pod("p"));
      await scene.pass(100);
      t.expect(
        scene.calls.lines(
          "preFilter",
          "preScore",
          "reserve",
          "permit",
          "preBind",
          "bind",
          "postBind",
        ),
        {
          en: "Two plugins at all extension points, a Bind plugin, and two nodes that both fit. The calls, without Filter and Score",
          zh: "两个插件，所有扩展点都有，外加一个 binder；两个节点都合适。依次发生的调用，不含 Filter 和 Score",
        },
      ).toEqual([
        "preFilter A",
        "preFilter B",
        "preScore A",
        "preScore B",
        ...[
          "reserve A",
          "reserve B",
          "permit A",
          "permit B",
          "preBind A",
          "preBind B",
          "bind DefaultBinder",
          "postBind A",
          "postBind B",
        ].map((line) => `${line} on ${scene.calls.calls.at(-1)?.node ?? ""}`),
      ]);
      t.expect(
        {
          postFilter: scene.calls.lines("postFilter"),
          unreserve: scene.calls.lines("unreserve"),
          inFlight: [...scene.queue.inFlightPods()],
        },
        {
          en: "The calls of PostFilter and Unreserve, which must not happen if all goes well, and the pods in flight at the end",
          zh: "一切顺利时不该出现的调用（PostFilter、Unreserve），以及最后谁在途",
        },
      ).toEqual({ postFilter: [], unreserve: [], inFlight: [] });
      t.expect(scene.cache.finished, {
        en: "The pods for which the cache was told that the binding has finished (finishBinding)",
        zh: "通知缓存哪些 Pod 的绑定已结束（finishBinding）",
      }).toEqual(["p"]);
    },
  );

  lab.test(
    "cycle.assume",
    {
      en: "The pod counts on its node before Reserve is called, and stays there",
      zh: "调用 Reserve 之前 Pod 就已记在节点上，并留在那里",
    },
    async (t) => {
      const seen: unknown[] = [];
      const looking: FrameworkPlugin = {
        name: "Looking",
        reserve: (_state, one, node) => {
          seen.push(
            `${one.spec?.nodeName ?? "nowhere"} of ${node}: ${scene.onNodes[node]?.join(" ") ?? ""}`,
          );
          return undefined;
        },
        unreserve: () => {},
      };
      const scene: SchedulerScene = new SchedulerScene(t, [onlyOn("n2"), looking, binder]);
      scene.queue.addNominatedPod(podInfo(pod("p")), {
        nominatedNodeName: "n1",
        nominatingMode: "override",
      });
      scene.create(pod("p"));
      await scene.pass(100);
      t.expect(seen, {
        en: "During Reserve: the pod's spec.nodeName, the node's name, and the pods on it",
        zh: "在 Reserve 里：Pod 的 spec.nodeName、节点，以及节点上有谁",
      }).toEqual(["n2 of n2: p"]);
      t.expect(scene.onNodes, {
        en: "The pods on each node at the end",
        zh: "最后各节点上有谁",
      }).toEqual({
        n1: [],
        n2: ["p"],
      });
      t.expect(scene.queue.nominatedPodsForNode("n1").length, {
        en: "How many pods are nominated for n1. The pod was, but now it has its place on n2",
        zh: "它曾被提名到 n1。现在 n1 的提名数：在 n2 有了位置，提名就结束了",
      }).toBe(0);
    },
  );

  lab.test(
    "cycle.copy",
    {
      en: "The assumed pod is a complete copy, and the informer's pod does not change",
      zh: "assume 的是完整的副本，Informer 里的 Pod 不变",
    },
    async (t) => {
      const seen: string[] = [];
      const look =
        (point: string) =>
        (_state: CycleState, one: Pod): undefined => {
          seen.push(
            `${point}: ${one.metadata?.uid ?? ""}, priority ${one.spec?.priority ?? 0}, ${one.spec?.containers.length ?? 0} container, on ${one.spec?.nodeName ?? "no node"}`,
          );
        };
      const looking: FrameworkPlugin = {
        ...reserves("Looking"),
        reserve: look("reserve"),
        permit: look("permit"),
        preBind: async (state, one) => look("preBind")(state, one),
        bind: async (state, one) => look("bind")(state, one),
        postBind: look("postBind"),
      };
      const scene = new SchedulerScene(t, [looking], { names: ["n1"] });
      const original = namesake(pod("p", 7, { containers: [{ name: "web" }] }));
      scene.create(original);
      await scene.pass(100);
      t.expect(original.spec?.nodeName, {
        en: "spec.nodeName of the pod that was in the queue, after it was scheduled",
        zh: "调度之后，原先在队列里的那个 Pod 对象的 spec.nodeName",
      }).toBe(undefined);
      t.expect(seen, {
        en: "The pod that a plugin receives from Reserve on",
        zh: "从 Reserve 起，插件收到的 Pod",
      }).toEqual(
        ["reserve", "permit", "preBind", "bind", "postBind"].map(
          (point) => `${point}: other-p, priority 7, 1 container, on n1`,
        ),
      );
      t.expect([...scene.queue.inFlightPods()], {
        en: "The pods in flight at the end. done takes the pod's uid, which is other-p",
        zh: "最后还在途的 Pod。done 的参数是 Pod 的 uid，这里是 other-p",
      }).toEqual([]);
    },
  );

  lab.test(
    "cycle.state",
    {
      en: "Each pod has one state, which lasts from PreFilter to PostBind",
      zh: "每个 Pod 有一份 state，从 PreFilter 一直用到 PostBind",
    },
    async (t) => {
      const seen: Record<string, string[]> = { a: [], b: [] };
      const look =
        (point: string) =>
        (state: CycleState, one: Pod): undefined => {
          seen[one.metadata?.name ?? ""]?.push(
            `${point}: ${state.read<Fixed<string>>("owner")?.value ?? "nothing"}`,
          );
          if (point === "preFilter") state.write("owner", new Fixed(one.metadata?.name ?? ""));
        };
      const noting: FrameworkPlugin = {
        ...reserves("Noting"),
        preFilter: look("preFilter"),
        reserve: look("reserve"),
        permit: look("permit"),
        preBind: async (state, one) => look("preBind")(state, one),
        bind: async (state, one) => look("bind")(state, one),
        postBind: look("postBind"),
      };
      const scene = new SchedulerScene(t, [noting], { names: ["n1"] });
      scene.create(pod("a", 2), pod("b", 1));
      await scene.pass(100);
      for (const name of ["a", "b"])
        t.expect(seen[name], {
          en: `PreFilter writes the pod's name into the state. What each extension point finds there for the pod ${name}`,
          zh: `PreFilter 把 Pod 的名字写进 state。调度 ${name} 时，各扩展点读到的内容`,
        }).toEqual([
          "preFilter: nothing",
          ...["reserve", "permit", "preBind", "bind", "postBind"].map(
            (point) => `${point}: ${name}`,
          ),
        ]);
    },
  );

  lab.test(
    "cycle.waits",
    {
      en: "Each step of the binding cycle waits for the one before",
      zh: "绑定周期的每一步都要等上一步结束",
    },
    async (t) => {
      const done: string[] = [];
      const takes = (point: string) => async (): Promise<undefined> => {
        done.push(`${scene.sim.now} ms: ${point}`);
        await scene.sim.clock.sleep(100);
      };
      const slow: FrameworkPlugin = {
        name: "Slow",
        permit: () => ({ status: { code: "Wait", reasons: [] }, timeout: 10_000 }),
        preBind: takes("preBind"),
        bind: takes("bind"),
        postBind: () => void done.push(`${scene.sim.now} ms: postBind`),
      };
      const scene: SchedulerScene = new SchedulerScene(t, [slow], { names: ["n1"] });
      scene.cache.finishBinding = () => void done.push(`${scene.sim.now} ms: finishBinding`);
      scene.queue.addNominatedPod(podInfo(pod("p")), {
        nominatedNodeName: "n1",
        nominatingMode: "override",
      });
      scene.create(pod("p"));
      await scene.pass(100);
      t.expect(scene.queue.nominatedPodsForNode("n1").length, {
        en: "How many pods are nominated for n1 while p waits there in Permit. It is assumed, so it would count twice",
        zh: "p 在 n1 上等待 Permit 时，n1 的提名数。它已经被 assume，再保留提名就会重复计入",
      }).toBe(0);
      scene.framework.getWaitingPod("p")?.allow("Slow");
      await scene.pass(300);
      t.expect(done, {
        en: "Permit allows the pod at 100 ms, and PreBind and Bind take 100 ms each. When each step begins",
        zh: "Permit 在 100 ms 放行，PreBind 和 Bind 各需 100 ms。每一步开始的时刻",
      }).toEqual(["100 ms: preBind", "200 ms: bind", "300 ms: finishBinding", "300 ms: postBind"]);
    },
  );
}
