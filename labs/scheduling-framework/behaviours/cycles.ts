import { Fixed } from "@/labs/scheduler/starter/fixed";
import type { CycleState, FrameworkPlugin, Pod } from "@reconcile/api";
import { binder, everywhere, reserves } from "./cycle-plugins";
import { namesake, onlyOn, pod, podInfo, SchedulerScene } from "./scene";
import type { Builder } from "./student";

export function cycleTests(lab: Builder): void {
  lab.test(
    "cycle.order",
    {
      en: "A pod goes through the extension points in order, and plugins run in the profile's order",
      zh: "Pod 依次经过各个扩展点，插件按 profile 中的顺序执行",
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
          en: "Plugins A and B implement every extension point but Bind, and both nodes fit. The calls should be in this order (Filter and Score aren't shown)",
          zh: "插件 A 和 B 实现了 Bind 以外的所有扩展点，两个节点都可行。各次调用应按以下顺序发生（不含 Filter 和 Score）",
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
          en: "After a successful binding, PostFilter and Unreserve should not have been called, and no pod should be in flight",
          zh: "绑定成功时，不应调用 PostFilter 和 Unreserve，最后也不应有在途的 Pod",
        },
      ).toEqual({ postFilter: [], unreserve: [], inFlight: [] });
      t.expect(scene.cache.finished, {
        en: "cache.finishBinding should be called for the bound pod",
        zh: "应对绑定完成的 Pod 调用 cache.finishBinding",
      }).toEqual(["p"]);
    },
  );

  lab.test(
    "cycle.slow-algorithm",
    {
      en: "The cycle waits for an algorithm that returns a promise",
      zh: "调度算法返回 Promise 时，调度周期会等待它的结果",
    },
    async (t) => {
      const scene = new SchedulerScene(t, [onlyOn("n2"), binder], { algorithmMs: 20 });
      scene.create(pod("p"));
      await scene.pass(100);
      t.expect(scene.calls.lines("bind"), {
        en: "schedulePod returns a promise, and chooses n2 after 20 ms. The pod should then be bound to n2. Calls of Bind",
        zh: "schedulePod 返回 Promise，20 ms 后选中 n2。随后 Pod 应绑定到 n2。Bind 的调用记录",
      }).toEqual(["bind DefaultBinder on n2"]);
    },
  );

  lab.test(
    "cycle.assume",
    {
      en: "The pod is assumed on its node before Reserve, and stays there",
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
        en: "When Reserve runs, the pod's spec.nodeName should be n2, and the pod should already be on n2 in the cache",
        zh: "执行 Reserve 时，Pod 的 spec.nodeName 应为 n2，并且已经计入 n2",
      }).toEqual(["n2 of n2: p"]);
      t.expect(scene.onNodes, {
        en: "After binding, the cache should list the pod only on n2",
        zh: "绑定之后，Pod 应只计入 n2",
      }).toEqual({
        n1: [],
        n2: ["p"],
      });
      t.expect(scene.queue.nominatedPodsForNode("n1").length, {
        en: "The pod was assumed on n2, so its nomination for n1 should be removed. Number of pods nominated for n1",
        zh: "Pod 已被 assume 到 n2，它在 n1 上的提名应被移除。提名到 n1 的 Pod 数",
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
        en: "Scheduling should set spec.nodeName on a copy, not on the pod object from the queue",
        zh: "应在副本上设置 spec.nodeName，不能修改队列里的 Pod 对象",
      }).toBe(undefined);
      t.expect(seen, {
        en: "From Reserve on, plugins should receive a complete copy of the pod, with spec.nodeName set",
        zh: "从 Reserve 起，插件收到的应是 Pod 的完整副本，并且设置了 spec.nodeName",
      }).toEqual(
        ["reserve", "permit", "preBind", "bind", "postBind"].map(
          (point) => `${point}: other-p, priority 7, 1 container, on n1`,
        ),
      );
      t.expect([...scene.queue.inFlightPods()], {
        en: "No pod should be in flight at the end. Call queue.done with the pod's uid (other-p), not its name",
        zh: "最后不应有在途的 Pod。done 的参数是 Pod 的 uid（other-p），不是名字",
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
      for (const name of ["a", "b"]) {
        t.expect(seen[name], {
          en: `PreFilter writes the pod's name into the state. For the pod ${name}, the state should start empty, and every later extension point should find that name`,
          zh: `PreFilter 把 Pod 的名字写进 state。调度 ${name} 时，state 起初应为空，之后的每个扩展点都应读到这个名字`,
        }).toEqual([
          "preFilter: nothing",
          ...["reserve", "permit", "preBind", "bind", "postBind"].map(
            (point) => `${point}: ${name}`,
          ),
        ]);
      }
    },
  );

  lab.test(
    "cycle.waits",
    {
      en: "Each step of the binding cycle waits for the previous one",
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
        en: "While the pod waits in Permit on n1, it is already assumed. Its nomination should be gone, or it would count twice. Number of pods nominated for n1",
        zh: "Pod 在 n1 上等待 Permit 时已被 assume，提名应已移除，否则会重复计入。提名到 n1 的 Pod 数",
      }).toBe(0);
      scene.framework.getWaitingPod("p")?.allow("Slow");
      await scene.pass(300);
      t.expect(done, {
        en: "Permit allowed the pod at 100 ms, and PreBind and Bind take 100 ms each. Each step should start when the previous one ends",
        zh: "Permit 在 100 ms 放行，PreBind 和 Bind 各需 100 ms。每一步都应在上一步结束时才开始",
      }).toEqual(["100 ms: preBind", "200 ms: bind", "300 ms: finishBinding", "300 ms: postBind"]);
    },
  );
}
