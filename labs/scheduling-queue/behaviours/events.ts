import { ActionType, type QueueingHint } from "@reconcile/api";
import { Scene, fit, nodeAdd, places, plugin, pod, podDelete, volumeAdd, volumes } from "./scene";
import type { Builder } from "./student";

export function eventTests(lab: Builder): void {
  lab.test(
    "events.lies",
    {
      en: "A rejected pod stays in unschedulablePods until an event could help it",
      zh: "被拒绝的 Pod 一直等待，直到发生对它有帮助的事件",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.add(pod("a"));
      await scene.tryInVain(t, "a", "Fit");
      t.expect(scene.places, places("a was refused by Fit.", "被 Fit 拒绝。")).toEqual({
        a: "unschedulablePods",
      });
      await scene.pass(60_000);
      t.expect(
        scene.places,
        places("A minute later, without any event.", "过了一分钟，什么也没发生。"),
      ).toEqual({ a: "unschedulablePods" });
    },
  );

  lab.test(
    "events.helps",
    {
      en: "An event moves a pod only if a plugin that rejected the pod has registered for it",
      zh: "只有拒绝 Pod 的插件注册了该事件，才移动这个 Pod",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.add(pod("room", 2), pod("volume", 1));
      await scene.tryInVain(t, "room", "Fit");
      await scene.tryInVain(t, "volume", "Volumes");
      await scene.pass(3_000);
      scene.event({ resource: "Node", actionType: ActionType.UpdateNodeLabel });
      t.expect(
        scene.places,
        places(
          'The pod "room" was refused by Fit, the pod "volume" by Volumes. A node\'s label changes, but no plugin has registered that.',
          "room 被 Fit 拒绝，volume 被 Volumes 拒绝。节点的标签变了：没人注册过。",
        ),
      ).toEqual({ room: "unschedulablePods", volume: "unschedulablePods" });
      scene.event(nodeAdd);
      t.expect(
        scene.places,
        places(
          "A node is added, which Fit has registered and Volumes has not.",
          "新增一个节点：Fit 注册了此事件，Volumes 没有。",
        ),
      ).toEqual({ room: "activeQ", volume: "unschedulablePods" });
      scene.event(volumeAdd);
      t.expect(scene.places["volume"], {
        en: 'A volume was added, so the pod "volume" should move to activeQ',
        zh: "新增了存储卷，名为 volume 的 Pod 应移到 activeQ",
      }).toBe("activeQ");
    },
  );

  lab.test(
    "events.backoff",
    { en: "An event does not shorten a pod's backoff", zh: "有帮助的事件也不能缩短退避" },
    async (t) => {
      const scene = new Scene(t);
      scene.add(pod("a"));
      await scene.pass(300);
      await scene.tryInVain(t, "a", "Fit");
      await scene.pass(200);
      scene.event(nodeAdd);
      t.expect(
        scene.places,
        places(
          "a was refused at 300 ms, and an event comes at 500 ms. Its backoff of 1 s is not over yet.",
          "300 ms 被拒绝，500 ms 来了事件：1 秒的退避还没结束。",
        ),
      ).toEqual({ a: "backoffQ" });
      await scene.pass(1_800);
      t.expect(scene.places, places("It is 2300 ms.", "现在 2300 ms。")).toEqual({ a: "activeQ" });
      await scene.tryInVain(t, "a", "Fit");
      await scene.pass(1_500);
      scene.event(nodeAdd);
      t.expect(
        scene.places,
        places(
          "a was refused for the second time, and an event comes 1.5 s later. Its backoff is 2 s now.",
          "第二次被拒绝，1.5 秒后来了事件：现在退避是 2 秒。",
        ),
      ).toEqual({ a: "backoffQ" });
    },
  );

  lab.test(
    "events.backoff-order",
    {
      en: "A rejected pod with a long backoff doesn't block others, whatever its priority",
      zh: "退避时间长的 Pod 优先级再高，也不挡住其他 Pod",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.add(pod("often", 5), pod("once", 1));
      const often = await scene.take(t, "often");
      often.unschedulableCount = 3;
      await scene.pass(300);
      scene.refuse(often, "Fit");
      await scene.tryInVain(t, "once", "Fit");
      scene.event(nodeAdd);
      await scene.pass(2_000);
      t.expect(
        scene.places,
        places(
          'At 300 ms the pod "often" (priority 5) is refused for the fourth time (8 s), the pod "once" (priority 1) for the first time (1 s), and a node is added. Now it is 2300 ms. Pods leave backoff when their time is over, whatever their priority.',
          "300 ms 时 often（优先级 5）第四次被拒绝（8 秒），once（优先级 1）第一次被拒绝（1 秒），随后新增节点。现在 2300 ms：先看退避何时结束，再看优先级。",
        ),
      ).toEqual({ often: "backoffQ", once: "activeQ" });
    },
  );

  lab.test(
    "events.attempts",
    {
      en: "Each pop counts as an attempt, and clears the results of the previous one",
      zh: "每次 pop 计为一次调度，并清除上次的结果",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.add(pod("a"));
      const info = await scene.take(t, "a");
      t.expect(info.attempts, {
        en: "attempts should be 1 after the first pop",
        zh: "第一次 pop 之后，attempts 应为 1",
      }).toBe(1);
      info.pendingPlugins.add("Volumes");
      scene.refuse(info, "Fit");
      await scene.pass(3_000);
      scene.event(nodeAdd);
      for (const queued of scene.queue.podsInActiveQ()) queued.backoffExpiration = 1_000;
      const again = await scene.take(t, "a");
      t.expect(again.backoffExpiration, {
        en: "Popping a pod again after a backoff should clear its backoffExpiration",
        zh: "退避之后再次 pop，应清除 Pod 的 backoffExpiration",
      }).toBe(undefined);
      t.expect(
        {
          attempts: again.attempts,
          unschedulablePlugins: [...again.unschedulablePlugins],
          pendingPlugins: [...again.pendingPlugins],
        },
        {
          en: "Fit rejected the pod, and Volumes returned Pending. After an event and a second pop, attempts should be 2 and both plugin sets should be empty",
          zh: "Fit 拒绝了 Pod，Volumes 返回 Pending。事件触发第二次 pop 之后，attempts 应为 2，两个插件集合都应为空",
        },
      ).toEqual({ attempts: 2, unschedulablePlugins: [], pendingPlugins: [] });
    },
  );

  lab.test(
    "events.hint",
    {
      en: "The plugin's hint receives the event's objects and decides whether the pod moves",
      zh: "插件的 hint 根据事件中的对象，决定是否移动 Pod",
    },
    async (t) => {
      const asked: string[] = [];
      const big = { cpu: 8 };
      const hinting = plugin("Fit", nodeAdd, (one, oldObj, newObj): QueueingHint => {
        asked.push(
          `${one.metadata?.name ?? ""}, ${JSON.stringify(oldObj)}, ${JSON.stringify(newObj)}`,
        );
        return newObj === big ? "Queue" : "QueueSkip";
      });
      const scene = new Scene(t, { enqueueExtensions: [hinting, volumes] });
      scene.add(pod("a", 2), pod("other", 1));
      await scene.tryInVain(t, "a", "Fit");
      await scene.tryInVain(t, "other", "Volumes");
      await scene.pass(3_000);
      scene.event(nodeAdd, { cpu: 1 });
      t.expect(
        { asked, places: scene.places },
        {
          en: "A node with 1 CPU was added, and Fit's hint returned QueueSkip. The hint should be called only for the pod that Fit rejected, and no pod should move",
          zh: "新增了一个 1 核的节点，Fit 的 hint 返回 QueueSkip。hint 应只对 Fit 拒绝的 Pod 调用，并且不应移动任何 Pod",
        },
      ).toEqual({
        asked: ['a, undefined, {"cpu":1}'],
        places: { a: "unschedulablePods", other: "unschedulablePods" },
      });
      scene.event(nodeAdd, big);
      t.expect(
        scene.places,
        places(
          "A node with 8 CPUs is added, and the hint returns Queue.",
          "新增一个 8 核的节点，hint 返回 Queue。",
        ),
      ).toEqual({ a: "activeQ", other: "unschedulablePods" });
    },
  );

  lab.test(
    "events.hint-fails",
    {
      en: "If a hint throws, the pod is moved so that it can't get stuck",
      zh: "hint 抛出异常时移动 Pod，以免它一直等下去",
    },
    async (t) => {
      const scene = new Scene(t, {
        enqueueExtensions: [
          plugin("Fit", nodeAdd, () => {
            throw new Error("the hint is broken");
          }),
        ],
      });
      scene.add(pod("a"));
      await scene.tryInVain(t, "a", "Fit");
      await scene.pass(3_000);
      scene.event(nodeAdd);
      t.expect(scene.places, places("Fit's hint throws.", "Fit 的 hint 抛出异常。")).toEqual({
        a: "activeQ",
      });
    },
  );

  lab.test(
    "events.hint-again",
    {
      en: "If one hint returns QueueSkip, the others are still called",
      zh: "一个 hint 返回 QueueSkip，不影响其他 hint",
    },
    async (t) => {
      const scene = new Scene(t, {
        enqueueExtensions: [
          plugin("Fit", nodeAdd, () => "QueueSkip"),
          plugin("Ports", nodeAdd, () => "Queue"),
        ],
      });
      scene.add(pod("a"));
      await scene.tryInVain(t, "a", "Fit", "Ports");
      await scene.pass(3_000);
      scene.event(nodeAdd);
      t.expect(
        scene.places,
        places(
          "a was refused by Fit and Ports. A node is added. Fit's hint returns QueueSkip, and the hint of Ports, which is called after it, returns Queue.",
          "Fit 和 Ports 都拒绝了 a。新增一个节点：Fit 的 hint 返回 QueueSkip，随后问到的 Ports 返回 Queue。",
        ),
      ).toEqual({ a: "activeQ" });
    },
  );

  lab.test(
    "events.registered-wider",
    {
      en: "A registration for several actions matches an event with any one of them",
      zh: "注册了多种动作时，其中任何一种事件都能匹配",
    },
    async (t) => {
      const scene = new Scene(t, {
        enqueueExtensions: [
          plugin("Fit", {
            resource: "Node",
            actionType: ActionType.Add | ActionType.UpdateNodeLabel,
          }),
          plugin("Spread", { resource: "Pod", actionType: ActionType.Delete }),
        ],
      });
      scene.add(pod("a", 2), pod("b", 1));
      await scene.tryInVain(t, "a", "Fit");
      await scene.tryInVain(t, "b", "Spread");
      await scene.pass(3_000);
      scene.event({ resource: "Node", actionType: ActionType.UpdateNodeLabel });
      scene.event(podDelete);
      t.expect(
        scene.places,
        places(
          "Fit has registered added nodes and changed node labels, and Spread the deletion of any pod. A node's label changes, and an assigned pod is deleted. The first argument of matchClusterEvents is the registered event.",
          "Fit 注册了节点新增和标签变化，Spread 注册了任意 Pod 的删除。一个节点的标签变了，一个已分配的 Pod 被删除。matchClusterEvents 的第一个参数是注册的事件。",
        ),
      ).toEqual({ a: "activeQ", b: "activeQ" });
    },
  );

  lab.test(
    "events.pending-alone",
    {
      en: "A Pending result counts as a rejection, not as an error",
      zh: "返回 Pending 算被拒绝，不算出错",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.add(pod("a"));
      const info = await scene.take(t, "a");
      info.pendingPlugins.add("Volumes");
      scene.act("a is back: Volumes is pending", () =>
        scene.queue.addUnschedulableIfNotPresent(info),
      );
      t.expect(
        {
          places: scene.places,
          consecutiveErrorsCount: info.consecutiveErrorsCount,
          unschedulableCount: info.unschedulableCount,
        },
        {
          en: 'Pod "a" returned with Volumes in pendingPlugins, and no unschedulablePlugins. It should go to unschedulablePods and count as rejected',
          zh: "a 归队时，pendingPlugins 里有 Volumes，unschedulablePlugins 为空。它应进入 unschedulablePods，并计为一次拒绝",
        },
      ).toEqual({
        places: { a: "unschedulablePods" },
        consecutiveErrorsCount: 0,
        unschedulableCount: 1,
      });
    },
  );

  lab.test(
    "events.pending",
    {
      en: "An event that a Pending plugin is waiting for skips the pod's backoff",
      zh: "返回 Pending 的插件等到了事件，Pod 跳过退避",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.add(pod("a"));
      const info = await scene.take(t, "a");
      info.pendingPlugins.add("Volumes");
      scene.refuse(info, "Fit");
      scene.event(volumeAdd);
      t.expect(
        scene.places,
        places(
          "Volumes has returned Pending, and Fit has refused a. A volume is added right after that.",
          "Volumes 返回 Pending，Fit 拒绝。紧接着新增一个存储卷。",
        ),
      ).toEqual({ a: "activeQ" });
      const again = await scene.take(t, "a");
      again.pendingPlugins.add("Volumes");
      scene.refuse(again, "Fit");
      scene.event(nodeAdd);
      t.expect(
        scene.places,
        places(
          "The same again, but a node is added. That only helps Fit, so the pod has to wait for its backoff.",
          "同样的情形，但新增的是节点：有帮助的是 Fit 等待的事件，而被 Fit 拒绝要退避。",
        ),
      ).toEqual({ a: "backoffQ" });
    },
  );

  lab.test(
    "events.pending-strongest",
    {
      en: "If an event helps several plugins, the Pending one takes precedence",
      zh: "几个插件都在等同一个事件时，以返回 Pending 的为准",
    },
    async (t) => {
      const scene = new Scene(t, { enqueueExtensions: [fit, plugin("Volumes", nodeAdd)] });
      scene.add(pod("a"));
      const info = await scene.take(t, "a");
      info.pendingPlugins.add("Volumes");
      scene.refuse(info, "Fit");
      scene.event(nodeAdd);
      t.expect(
        scene.places,
        places(
          "Fit has refused a, Volumes has returned Pending, and both wait for nodes. A node is added, and Fit is asked before Volumes.",
          "Fit 拒绝，Volumes 返回 Pending，两个都在等节点。新增一个节点；先问 Fit，再问 Volumes。",
        ),
      ).toEqual({ a: "activeQ" });
    },
  );
}
