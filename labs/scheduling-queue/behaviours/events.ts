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
      t.expect(
        scene.places,
        places(
          'Fit rejected pod "a", so it should wait in unschedulablePods.',
          "Fit 拒绝了 a，它应在 unschedulablePods 里等待。",
        ),
      ).toEqual({
        a: "unschedulablePods",
      });
      await scene.pass(60_000);
      t.expect(
        scene.places,
        places(
          "A minute has passed without any event, so the rejected pod should not have moved.",
          "过了一分钟，没有任何事件，被拒绝的 Pod 不应移动。",
        ),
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
          'Fit rejected the pod "room", and Volumes rejected the pod "volume". A node label then changed. Neither plugin has registered for that event, so no pod should move.',
          "Fit 拒绝了 room，Volumes 拒绝了 volume。随后节点的标签变了，但两个插件都没有注册这个事件，所以不应移动任何 Pod。",
        ),
      ).toEqual({ room: "unschedulablePods", volume: "unschedulablePods" });
      scene.event(nodeAdd);
      t.expect(
        scene.places,
        places(
          'A node was added. Only Fit has registered for that event, so only the pod "room" should move.',
          "新增了一个节点。只有 Fit 注册了这个事件，所以只应移动 room。",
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
    { en: "An event does not shorten a pod's backoff", zh: "即使事件有帮助，也不能缩短退避" },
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
          'Pod "a" was rejected at 300 ms, and an event arrived at 500 ms. It should still finish its 1 s backoff.',
          "a 在 300 ms 被拒绝，500 ms 时来了事件。它仍应等完 1 秒的退避。",
        ),
      ).toEqual({ a: "backoffQ" });
      await scene.pass(1_800);
      t.expect(
        scene.places,
        places("By 2300 ms, the pod's backoff should be over.", "到 2300 ms，Pod 的退避应已结束。"),
      ).toEqual({ a: "activeQ" });
      await scene.tryInVain(t, "a", "Fit");
      await scene.pass(1_500);
      scene.event(nodeAdd);
      t.expect(
        scene.places,
        places(
          'Pod "a" was rejected a second time, and an event arrived 1.5 s later. Its backoff is now 2 s, so it should still be backing off.',
          "a 第二次被拒绝，1.5 秒后来了事件。这次的退避是 2 秒，所以还不应结束。",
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
          'At 300 ms, the pod "often" (priority 5) started an 8 s backoff, and "once" (priority 1) a 1 s backoff. By 2300 ms, "once" should be active despite its lower priority.',
          "300 ms 时，often（优先级 5）开始 8 秒的退避，once（优先级 1）开始 1 秒的退避。到 2300 ms，once 应结束退避，与优先级无关。",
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
      info.consecutiveErrorsCount = 2;
      scene.refuse(info, "Fit");
      t.expect(info.consecutiveErrorsCount, {
        en: "After two errors, Fit rejected the pod. That should reset consecutiveErrorsCount",
        zh: "Pod 出错两次之后被 Fit 拒绝，consecutiveErrorsCount 应归零",
      }).toBe(0);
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
          'A node with 8 CPUs was added, and the hint returned Queue, so pod "a" should move.',
          "新增了一个 8 核的节点，hint 返回 Queue，所以应移动 a。",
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
      t.expect(
        scene.places,
        places(
          "Fit's hint threw an exception, which should count as Queue.",
          "Fit 的 hint 抛出了异常，应按 Queue 处理。",
        ),
      ).toEqual({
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
          'Fit and Ports rejected pod "a", and then a node was added. Fit\'s hint returned QueueSkip, but the next hint returned Queue, so the pod should move.',
          "Fit 和 Ports 都拒绝了 a，随后新增了节点。Fit 的 hint 返回 QueueSkip，但下一个 hint 返回 Queue，所以应移动 Pod。",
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
          "Fit has registered for new nodes and node label changes, and Spread for the deletion of any pod. A node label changed and an assigned pod was deleted, so both pods should move. Pass the registered event to matchClusterEvents first.",
          "Fit 注册了节点新增和标签变化，Spread 注册了任意 Pod 的删除。一个节点的标签变了，一个已分配的 Pod 被删除，所以两个 Pod 都应移动。注意 matchClusterEvents 的第一个参数是注册的事件。",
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
      en: "A pod skips its backoff if the event helps a plugin that returned Pending",
      zh: "事件对返回 Pending 的插件有帮助时，Pod 跳过退避",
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
          'Fit rejected pod "a", and Volumes returned Pending. A volume was then added, so the pod should skip its backoff.',
          "Fit 拒绝了 a，Volumes 返回 Pending。随后新增了存储卷，Pod 应跳过退避。",
        ),
      ).toEqual({ a: "activeQ" });
      const again = await scene.take(t, "a");
      again.pendingPlugins.add("Volumes");
      scene.refuse(again, "Fit");
      scene.event(nodeAdd);
      t.expect(
        scene.places,
        places(
          'Fit rejected pod "a", and Volumes returned Pending. A node was then added, which helps only Fit, so the pod should back off.',
          "Fit 拒绝了 a，Volumes 返回 Pending。随后新增了节点，这只对 Fit 有帮助，所以 Pod 仍应退避。",
        ),
      ).toEqual({ a: "backoffQ" });
    },
  );

  lab.test(
    "events.pending-strongest",
    {
      en: "If an event helps several plugins, one that returned Pending takes precedence",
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
          'Fit rejected pod "a", and Volumes returned Pending. A new node helps both, so the pod should skip its backoff, even though Fit\'s hint is called first.',
          "Fit 拒绝了 a，Volumes 返回 Pending。新增的节点对两者都有帮助，即使先调用的是 Fit 的 hint，Pod 也应跳过退避。",
        ),
      ).toEqual({ a: "activeQ" });
    },
  );
}
