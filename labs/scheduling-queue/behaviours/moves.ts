import { ActionType, wildCardEvent, type ClusterEvent } from "@reconcile/api";
import { Scene, fit, namesake, nodeAdd, places, plugin, pod, podDelete, volumeAdd } from "./scene";
import type { Builder } from "./student";

const labelChange: ClusterEvent = { resource: "Node", actionType: ActionType.UpdateNodeLabel };

/** What else moves a pod: what came while it was in flight, the wildcard event, the time. */
export function moveTests(lab: Builder): void {
  lab.test(
    "events.in-flight",
    {
      en: "Events that arrive while a pod is in flight are not lost",
      zh: "Pod 在途期间发生的事件不会丢失",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.add(pod("a", 2), pod("b", 1));
      const a = await scene.take(t, "a");
      scene.event(nodeAdd);
      const b = await scene.take(t, "b");
      await scene.pass(100);
      scene.refuse(b, "Fit");
      t.expect(scene.places["b"], {
        en: 'Pod "b" was popped after the node was added, and was still rejected. That event can\'t help it, so it should go to unschedulablePods',
        zh: "b 是在新增节点之后才被 pop 的，仍被拒绝。这个事件对它没有帮助，它应进入 unschedulablePods",
      }).toBe("unschedulablePods");
      scene.refuse(a, "Fit");
      t.expect(scene.places["a"], {
        en: 'A node was added while pod "a" was in flight, and Fit rejected the pod without seeing that node. The pod should go to backoffQ',
        zh: "a 在途期间新增了节点，Fit 拒绝它时没有看到这个节点。它应进入 backoffQ",
      }).toBe("backoffQ");
    },
  );

  lab.test(
    "events.in-flight-others",
    {
      en: "A pod in flight sees all events since its own pop, even if other pods finish first",
      zh: "在途的 Pod 能看到自己被 pop 之后的所有事件，即使其他 Pod 先结束",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.add(pod("a", 3), pod("b", 2), pod("c", 1));
      await scene.take(t, "a");
      scene.event(volumeAdd);
      const b = await scene.take(t, "b");
      scene.event(nodeAdd);
      const c = await scene.take(t, "c");
      scene.act("done a", () => scene.queue.done("a"));
      scene.event(volumeAdd);
      scene.refuse(b, "Fit");
      scene.refuse(c, "Fit");
      t.expect(
        scene.places,
        places(
          'The sequence was: pop "a", add a volume, pop "b", add a node, pop "c", done for "a", add a volume. Fit then rejected "b" and "c". Only "b" was in flight when the node was added, so only it should be retried.',
          "依次发生：pop a、新增卷、pop b、新增节点、pop c、a 结束、新增卷。随后 Fit 拒绝了 b 和 c。两者中只有 b 在新增节点时在途，所以只有它应当重试。",
        ),
      ).toEqual({ b: "backoffQ", c: "unschedulablePods" });
    },
  );

  lab.test(
    "events.in-flight-strongest",
    {
      en: "If several events arrive during an attempt, the strongest result wins",
      zh: "在途期间有多个事件时，取最强的结果",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.add(pod("a"));
      const info = await scene.take(t, "a");
      scene.event(nodeAdd);
      scene.event(volumeAdd);
      info.pendingPlugins.add("Volumes");
      scene.refuse(info, "Fit");
      t.expect(
        scene.places,
        places(
          'A node and then a volume were added while pod "a" was in flight. Fit rejected it, and Volumes returned Pending. The volume event should let it skip its backoff.',
          "a 在途时，先后新增了节点和存储卷。Fit 拒绝了它，Volumes 返回 Pending。存储卷事件应让它跳过退避。",
        ),
      ).toEqual({ a: "activeQ" });
      const again = await scene.take(t, "a");
      scene.event(labelChange);
      scene.event(volumeAdd);
      scene.event(nodeAdd);
      again.pendingPlugins.add("Volumes");
      scene.refuse(again, "Fit");
      t.expect(
        scene.places,
        places(
          'While pod "a" was in flight, a node label changed, a volume was added, and then a node was added. Volumes returned Pending, so the volume event should let it skip its backoff.',
          "a 在途时，先是节点标签变化，然后新增存储卷，最后新增节点。Volumes 返回 Pending，所以存储卷事件应让它跳过退避。",
        ),
      ).toEqual({ a: "activeQ" });
    },
  );

  lab.test(
    "events.in-flight-trimmed",
    {
      en: "Dropping old events doesn't affect the events of other pods in flight",
      zh: "删除旧事件不会让其他 Pod 的事件错位",
    },
    async (t) => {
      const scene = new Scene(t, { run: false });
      scene.add(pod("a", 5), pod("b", 4), pod("c", 3), pod("d", 2), namesake(pod("d", 1)));
      await scene.pass(300);
      await scene.take(t, "a");
      scene.event(nodeAdd);
      scene.event(nodeAdd);
      scene.act("done a", () => scene.queue.done("a"));
      await scene.take(t, "b");
      scene.event(nodeAdd);
      const c = await scene.take(t, "c");
      scene.event(volumeAdd);
      scene.act("done b", () => scene.queue.done("b"));
      const d = await scene.take(t, "d");
      scene.refuse(c, "Volumes");
      scene.event(nodeAdd);
      const last = await scene.take(t, "other/d");
      scene.act("done b again", () => scene.queue.done("b"));
      scene.refuse(d, "Fit");
      scene.refuse(last, "Fit");
      t.expect(
        scene.places,
        places(
          'Pods "a" and "b" finished, and old events were dropped. Pods "c" and "d" each got a useful event while in flight, and should back off. other/d was popped after the last event, and should keep waiting.',
          "a 和 b 先后结束，旧事件随之删除。c 和 d 在途期间各有一个有帮助的事件，应开始退避；other/d 在最后一个事件之后才被 pop，应继续等待。",
        ),
      ).toEqual({ c: "backoffQ", d: "backoffQ", "other/d": "unschedulablePods" });
    },
  );

  lab.test(
    "events.in-flight-again",
    {
      en: "Events from an earlier attempt do not count again",
      zh: "上一次调度期间的事件不会再算一次",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.add(pod("slow", 2), pod("a", 1));
      await scene.take(t, "slow");
      const info = await scene.take(t, "a");
      scene.event(nodeAdd);
      scene.refuse(info, "Fit");
      await scene.pass(3_000);
      await scene.tryInVain(t, "a", "Fit");
      t.expect(
        scene.places,
        places(
          'A node was added during the first attempt of pod "a", but nothing happened during its second. The old event should not count again, even though the pod "slow" is still in flight.',
          "a 第一次调度期间新增了节点，第二次期间没有事件。即使 slow 一直在途，旧事件也不应再算一次。",
        ),
      ).toEqual({ a: "unschedulablePods" });
    },
  );

  lab.test(
    "events.in-flight-kept",
    {
      en: "A recorded event keeps its oldObj and newObj until the pod returns",
      zh: "记录的事件要保留 oldObj 和 newObj，直到 Pod 归队",
    },
    async (t) => {
      const told: unknown[] = [];
      const scene = new Scene(t, {
        run: false,
        enqueueExtensions: [
          plugin("Fit", nodeAdd, (one, oldObj, newObj) => {
            if (one.metadata?.name === "a") told.push(oldObj, newObj);
            return "Queue";
          }),
        ],
      });
      scene.add(pod("waiting", 2), pod("a", 1));
      await scene.pass(300);
      await scene.tryInVain(t, "waiting", "Fit");
      const info = await scene.take(t, "a");
      scene.event(nodeAdd, { cpu: 8 }, { cpu: 1 }, () => true);
      scene.add(pod("a", 1));
      await scene.pop();
      scene.refuse(info, "Fit");
      t.expect(
        { told: told.slice(0, 2), places: scene.places },
        {
          en: 'While pod "a" was in flight, an event with a preCheck moved the pod "waiting". Then "a" was added again, and a pop dropped the duplicate. When "a" returns, its hint should still receive the event\'s oldObj and newObj',
          zh: "a 在途时，一个带 preCheck 的事件移动了 waiting。随后 a 又被加入一次，pop 丢弃了这个重复项。a 归队时，它的 hint 仍应收到该事件的 oldObj 和 newObj",
        },
      ).toEqual({ told: [{ cpu: 1 }, { cpu: 8 }], places: { waiting: "backoffQ", a: "backoffQ" } });
    },
  );

  lab.test(
    "events.precheck",
    { en: "Pods for which preCheck returns false are not moved", zh: "预检排除的 Pod 不移动" },
    async (t) => {
      const scene = new Scene(t);
      scene.add(pod("a", 2), pod("b", 1));
      await scene.tryInVain(t, "a", "Fit");
      await scene.tryInVain(t, "b", "Fit");
      await scene.pass(3_000);
      scene.event(podDelete, undefined, {}, (one) => one.metadata?.name !== "a");
      t.expect(
        scene.places,
        places(
          'Fit rejected pods "a" and "b". preCheck returned false for "a", so only "b" should move.',
          "Fit 拒绝了 a 和 b。preCheck 对 a 返回 false，所以只应移动 b。",
        ),
      ).toEqual({ a: "unschedulablePods", b: "activeQ" });
    },
  );

  lab.test(
    "events.errors-forgotten",
    { en: "Errors and rejections are counted separately", zh: "出错与被拒绝分开计数" },
    async (t) => {
      const scene = new Scene(t);
      scene.add(pod("a"));
      const info = await scene.take(t, "a");
      info.consecutiveErrorsCount = 4;
      scene.refuse(info, "Fit");
      t.expect(
        {
          consecutiveErrorsCount: info.consecutiveErrorsCount,
          unschedulableCount: info.unschedulableCount,
        },
        {
          en: 'After four errors, Fit rejected pod "a". That should reset consecutiveErrorsCount, and count as one rejection',
          zh: "a 出错四次之后被 Fit 拒绝。consecutiveErrorsCount 应归零，并计为一次拒绝",
        },
      ).toEqual({ consecutiveErrorsCount: 0, unschedulableCount: 1 });
      await scene.pass(2_500);
      scene.event(nodeAdd);
      t.expect(
        scene.places,
        places(
          "A node was added 2.5 s after the pod's first rejection. That backoff is 1 s regardless of earlier errors, so it should be over.",
          "Pod 第一次被拒绝，2.5 秒后新增了节点。这次退避只有 1 秒，与之前的错误无关，所以应已结束。",
        ),
      ).toEqual({ a: "activeQ" });
    },
  );

  lab.test(
    "events.wildcard",
    { en: "The wildcard event moves all rejected pods", zh: "通配事件移动所有被拒绝的 Pod" },
    async (t) => {
      const scene = new Scene(t);
      scene.add(pod("a", 2), pod("b", 1));
      await scene.tryInVain(t, "a", "Fit");
      await scene.tryInVain(t, "b", "SomethingElse");
      await scene.pass(3_000);
      scene.event(wildCardEvent);
      t.expect(
        scene.places,
        places(
          'Fit rejected pod "a", and a plugin with no registered events rejected "b". The wildcard event should move both.',
          "Fit 拒绝了 a，一个没有注册任何事件的插件拒绝了 b。通配事件应移动这两个 Pod。",
        ),
      ).toEqual({ a: "activeQ", b: "activeQ" });
    },
  );

  lab.test(
    "events.wildcard-pending",
    {
      en: "The wildcard event doesn't shorten a backoff, even after a Pending result",
      zh: "通配事件不会缩短退避，即使有插件返回过 Pending",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.add(pod("a"));
      const info = await scene.take(t, "a");
      info.pendingPlugins.add("Volumes");
      scene.act("a is back: Volumes is pending", () =>
        scene.queue.addUnschedulableIfNotPresent(info),
      );
      scene.event(wildCardEvent);
      t.expect(
        scene.places,
        places(
          "Volumes returned Pending, and the wildcard event followed at once. That isn't the event Volumes is waiting for, so the pod should back off.",
          "Volumes 返回 Pending，紧接着来了通配事件。这不是 Volumes 等待的事件，所以 Pod 仍应退避。",
        ),
      ).toEqual({ a: "backoffQ" });
    },
  );

  lab.test(
    "events.leftover",
    {
      en: "After five minutes, a pod is tried again without any event",
      zh: "五分钟之后，没有事件也会重试",
    },
    async (t) => {
      const scene = new Scene(t, { enqueueExtensions: [fit] });
      scene.add(pod("a"));
      await scene.pass(29_999);
      await scene.tryInVain(t, "a", "Fit");
      await scene.pass(300_000);
      t.expect(
        scene.places,
        places(
          'Pod "a" was rejected at 29,999 ms, exactly five minutes ago. It should not have moved yet.',
          "a 在 29999 ms 被拒绝，现在恰好过了五分钟，还不应移动。",
        ),
      ).toEqual({
        a: "unschedulablePods",
      });
      await scene.pass(1);
      t.expect(
        scene.places,
        places(
          "At 330 s, the pod has waited just over five minutes. The flush that runs every 30 s should move it.",
          "第 330 秒时，Pod 的等待刚超过五分钟，每 30 秒一次的检查应移走它。",
        ),
      ).toEqual({ a: "activeQ" });
    },
  );

  lab.test(
    "events.leftover-config",
    {
      en: "podMaxInUnschedulablePods sets how long a pod stays in unschedulablePods",
      zh: "Pod 在 unschedulablePods 里最多停留多久，由 podMaxInUnschedulablePods 决定",
    },
    async (t) => {
      const scene = new Scene(t, { enqueueExtensions: [fit], podMaxInUnschedulablePods: 60_000 });
      scene.add(pod("a"));
      await scene.tryInVain(t, "a", "Fit");
      await scene.pass(95_000);
      t.expect(
        scene.places,
        places(
          "podMaxInUnschedulablePods is 60,000 ms, and the pod was rejected 95 s ago, so it should have moved.",
          "podMaxInUnschedulablePods 为 60000 ms，Pod 在 95 秒前被拒绝，应已被移走。",
        ),
      ).toEqual({ a: "activeQ" });
    },
  );

  lab.test(
    "events.leftover-each",
    {
      en: "Each flush moves the pods that have waited too long since their last rejection",
      zh: "每次检查都移动自上次被拒绝以来停留过久的 Pod",
    },
    async (t) => {
      const scene = new Scene(t, { podMaxInUnschedulablePods: 5_000 });
      scene.add(pod("a", 4), pod("b", 3), pod("often", 2), pod("exact", 1));
      await scene.tryInVain(t, "a", "Fit");
      await scene.tryInVain(t, "b", "Volumes");
      await scene.pass(24_999);
      const often = await scene.take(t, "often");
      often.unschedulableCount = 4;
      scene.refuse(often, "Fit");
      await scene.pass(1);
      await scene.tryInVain(t, "exact", "Fit");
      await scene.pass(5_000);
      t.expect(
        scene.places,
        places(
          'podMaxInUnschedulablePods is 5000 ms. Pods "a" and "b" were rejected at 0 ms, "often" at 24,999 ms (with a 10 s backoff), and "exact" at 25,000 ms. The flush at 30,000 ms should move all but "exact".',
          "podMaxInUnschedulablePods 为 5000 ms。a 和 b 在 0 ms 被拒绝，often 在 24999 ms（退避 10 秒），exact 在 25000 ms。30000 ms 的检查应移走 exact 以外的所有 Pod。",
        ),
      ).toEqual({ a: "activeQ", b: "activeQ", often: "backoffQ", exact: "unschedulablePods" });
    },
  );
}
