import { ActionType, type Pod, type QueuedPodInfo } from "@reconcile/api";
import { Scene, fit, nameOf, nodeAdd, places, plugin, pod } from "./scene";
import type { Builder } from "./student";

export function changeTests(lab: Builder): void {
  lab.test(
    "update.order",
    {
      en: "An updated pod is reordered in the active queue",
      zh: "Pod 更新后，在 active 队列中重新排序",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.add(pod("a", 1));
      await scene.pass(10);
      scene.add(pod("b", 2));
      scene.act("update a", () => scene.queue.update(pod("a", 1), pod("a", 3)));
      t.expect(
        scene.places,
        places(
          'Pod "a" was updated in activeQ, and should stay there.',
          "a 在 activeQ 里被更新，应留在原队列。",
        ),
      ).toEqual({
        a: "activeQ",
        b: "activeQ",
      });
      t.expect([await scene.popName(), await scene.popName(), await scene.popName()], {
        en: 'The priority of pod "a" was raised from 1 to 3, so it should now come before pod "b" (priority 2). Results of three pops',
        zh: "a 的优先级从 1 提高到 3，应排到 b（优先级 2）前面。三次 pop 的结果",
      }).toEqual(["a", "b", "waiting"]);
    },
  );

  lab.test(
    "update.backoff",
    {
      en: "An updated pod stays in backoffQ, and is reordered there",
      zh: "退避中的 Pod 更新后继续退避，并重新排序",
    },
    async (t) => {
      const scene = new Scene(t, { popFromBackoffQ: true });
      scene.add(pod("a", 2), pod("b", 1));
      await scene.pass(300);
      const a = await scene.take(t, "a");
      const b = await scene.take(t, "b");
      scene.event(nodeAdd);
      scene.refuse(a, "Fit");
      scene.refuse(b, "Fit");
      scene.act("update b", () => scene.queue.update(pod("b", 1), pod("b", 3)));
      t.expect(
        scene.places,
        places(
          'Both pods are backing off. Updating pod "b" should not end its backoff.',
          "两个 Pod 都在退避。更新 b 不应结束它的退避。",
        ),
      ).toEqual({ a: "backoffQ", b: "backoffQ" });
      const again = await scene.pop();
      t.expect(
        {
          pod: again === undefined ? "waiting" : nameOf(again),
          attempts: again?.attempts,
          unschedulableCount: again?.unschedulableCount,
        },
        {
          en: 'Pod "b" now has priority 3, so an idle scheduler should pop it before pod "a" (priority 2). The update should not reset its counts',
          zh: "b 的优先级改成了 3，空闲的调度器应先取它，再取 a（优先级 2）。更新不应重置它的计数",
        },
      ).toEqual({ pod: "b", attempts: 2, unschedulableCount: 1 });
    },
  );

  lab.test(
    "update.helps",
    {
      en: "An update moves a rejected pod only if the change could help it",
      zh: "只有更新可能有帮助时，才移动被拒绝的 Pod",
    },
    async (t) => {
      const label = plugin("Labels", {
        resource: "TargetPod",
        actionType: ActionType.UpdatePodLabel,
      });
      const scene = new Scene(t, { enqueueExtensions: [fit, label] });
      scene.add(pod("a", 2), pod("b", 1));
      await scene.tryInVain(t, "a", "Fit");
      await scene.tryInVain(t, "b", "Labels");
      await scene.pass(3_000);
      for (const name of ["a", "b"]) {
        scene.act(`label ${name}`, () =>
          scene.queue.update(pod(name), pod(name, 0, { labels: { app: "x" } })),
        );
      }
      t.expect(
        scene.places,
        places(
          'Both pods got a new label. Only the plugin that rejected "b" has registered for label changes, so only "b" should move.',
          "两个 Pod 都加了标签。只有拒绝 b 的插件注册了标签变化事件，所以只应移动 b。",
        ),
      ).toEqual({ a: "unschedulablePods", b: "activeQ" });
      t.expect(scene.queue.unschedulablePods()[0]?.podInfo.pod.metadata?.labels, {
        en: 'The queue should store the updated object, even if the pod doesn\'t move. Labels of pod "a"',
        zh: "即使 Pod 没有移动，队列也应保存更新后的对象。a 的标签",
      }).toEqual({ app: "x" });
    },
  );

  lab.test(
    "update.in-place",
    {
      en: "An update replaces the object, but keeps the pod's queue and timestamp",
      zh: "更新只替换对象，Pod 的位置和 timestamp 不变",
    },
    async (t) => {
      const scene = new Scene(t, { run: false, popFromBackoffQ: true });
      scene.add(pod("failed", 3), pod("refused", 2), pod("ready", 1));
      await scene.pass(300);
      await scene.tryInVain(t, "failed");
      await scene.tryInVain(t, "refused", "Fit");
      await scene.pass(100);
      for (const name of ["failed", "refused", "ready"]) {
        scene.act(`label ${name}`, () =>
          scene.queue.update(pod(name), pod(name, 0, { labels: { v: "2" } })),
        );
      }
      const shown = (list: readonly QueuedPodInfo[]) =>
        list.map(
          (info) =>
            `${nameOf(info)}: v=${info.podInfo.pod.metadata?.labels?.["v"] ?? ""}, ${info.timestamp} ms`,
        );
      t.expect(
        {
          activeQ: shown(scene.queue.podsInActiveQ()),
          backoffQ: shown(scene.queue.podsInBackoffQ()),
          unschedulablePods: shown(scene.queue.unschedulablePods()),
        },
        {
          en: 'The pod "ready" was added at 0 ms. At 300 ms, "failed" returned with an error and "refused" was rejected. At 400 ms, each got the label v=2. The labels should change, but the timestamps should not',
          zh: "ready 在 0 ms 加入；300 ms 时，failed 出错归队，refused 被拒绝归队。400 ms 时，三个都加上了标签 v=2。标签应更新，timestamp 应保持不变",
        },
      ).toEqual({
        activeQ: ["ready: v=2, 0 ms"],
        backoffQ: ["failed: v=2, 300 ms"],
        unschedulablePods: ["refused: v=2, 300 ms"],
      });
      t.expect([await scene.popName(), await scene.popName()], {
        en: "A pod that failed with an error should not be popped early, even after an update. Results of two pops",
        zh: "出错的 Pod 即使更新过，也不应提前取出。两次 pop 的结果",
      }).toEqual(["ready", "waiting"]);
    },
  );

  lab.test(
    "update.hint",
    {
      en: "The hint receives the pod before and after the update",
      zh: "hint 拿到更新前和更新后的 Pod",
    },
    async (t) => {
      const told: string[] = [];
      const label = (one: object | undefined) =>
        (one as Pod | undefined)?.metadata?.labels?.["app"] ?? "none";
      const scene = new Scene(t, {
        enqueueExtensions: [
          plugin(
            "Labels",
            { resource: "TargetPod", actionType: ActionType.UpdatePodLabel },
            (_one, oldObj, newObj) => {
              told.push(`${label(oldObj)} → ${label(newObj)}`);
              return "QueueSkip";
            },
          ),
        ],
      });
      scene.add(pod("a"));
      await scene.tryInVain(t, "a", "Labels");
      scene.act("label a", () =>
        scene.queue.update(pod("a"), pod("a", 0, { labels: { app: "x" } })),
      );
      t.expect(told, {
        en: 'Pod "a" got the label app=x. The Labels plugin\'s hint should receive the old pod as oldObj and the new one as newObj. Their labels (old → new)',
        zh: "a 加上了标签 app=x。Labels 插件的 hint 收到的 oldObj 应是旧 Pod，newObj 应是新 Pod。两者的标签（旧 → 新）",
      }).toEqual(["none → x"]);
    },
  );

  lab.test(
    "update.every-change",
    {
      en: "If an update makes two changes, either one can requeue the pod",
      zh: "一次更新改了两处，每一处都可能有帮助",
    },
    async (t) => {
      const of = (name: string, actionType: number) =>
        plugin(name, { resource: "TargetPod", actionType });
      const scene = new Scene(t, {
        enqueueExtensions: [
          of("Labels", ActionType.UpdatePodLabel),
          of("Tolerations", ActionType.UpdatePodToleration),
        ],
      });
      scene.add(pod("a", 2), pod("b", 1));
      await scene.tryInVain(t, "a", "Labels");
      await scene.tryInVain(t, "b", "Tolerations");
      await scene.pass(3_000);
      for (const name of ["a", "b"]) {
        scene.act(`update ${name}`, () =>
          scene.queue.update(
            pod(name),
            pod(name, 0, { labels: { app: "x" }, spec: { tolerations: [{ operator: "Exists" }] } }),
          ),
        );
      }
      t.expect(
        scene.places,
        places(
          'The plugin Labels rejected pod "a", and Tolerations rejected "b". Each pod then got a label and a toleration in one update. That makes two events, and both pods should move.',
          "Labels 插件拒绝了 a，Tolerations 插件拒绝了 b。两个 Pod 都在一次更新里加了标签和容忍。这会产生两个事件，两个 Pod 都应移动。",
        ),
      ).toEqual({ a: "activeQ", b: "activeQ" });
    },
  );

  lab.test(
    "update.in-flight",
    {
      en: "An update to a pod in flight is checked when the pod returns",
      zh: "在途 Pod 的更新，等它归队时再检查",
    },
    async (t) => {
      const label = plugin("Labels", {
        resource: "TargetPod",
        actionType: ActionType.UpdatePodLabel,
      });
      const scene = new Scene(t, { enqueueExtensions: [label] });
      scene.add(pod("a"));
      const info = await scene.take(t, "a");
      scene.act("label a", () =>
        scene.queue.update(pod("a"), pod("a", 0, { labels: { app: "x" } })),
      );
      t.expect(
        scene.places,
        places(
          'Pod "a" was updated while in flight. It should not be queued a second time.',
          "a 在途时被更新，不应再次入队。",
        ),
      ).toEqual({});
      scene.refuse(info, "Labels");
      t.expect(
        scene.places,
        places(
          'Pod "a" was updated while in flight, and then rejected by a plugin that waits for label changes. The update should send it to backoffQ.',
          "a 在途时被更新，随后被等待标签变化的插件拒绝。这次更新应让它进入 backoffQ。",
        ),
      ).toEqual({ a: "backoffQ" });
    },
  );

  lab.test(
    "update.in-flight-changes",
    {
      en: "Every change to a pod in flight is recorded, but none shortens its backoff",
      zh: "在途 Pod 的每处变化都要记下，但不会缩短退避",
    },
    async (t) => {
      const relaxed = (one: object | undefined) =>
        (one as Pod | undefined)?.spec?.tolerations !== undefined;
      const scene = new Scene(t, {
        run: false,
        enqueueExtensions: [
          plugin(
            "Tolerations",
            { resource: "TargetPod", actionType: ActionType.UpdatePodToleration },
            (_one, oldObj, newObj) => (!relaxed(oldObj) && relaxed(newObj) ? "Queue" : "QueueSkip"),
          ),
        ],
      });
      const update = (name: string) =>
        scene.act(`update ${name}`, () =>
          scene.queue.update(
            pod(name),
            pod(name, 0, { labels: { app: "x" }, spec: { tolerations: [{ operator: "Exists" }] } }),
          ),
        );
      scene.add(pod("flying", 2), pod("waiting", 1));
      await scene.pass(300);
      const info = await scene.take(t, "flying");
      update("flying");
      scene.refuse(info, "Tolerations");
      await scene.tryInVain(t, "waiting", "Tolerations");
      update("waiting");
      t.expect(
        scene.places,
        places(
          'Both pods got a label and a toleration in one update: "flying" while in flight, and "waiting" just after it was rejected. The rejecting plugin waits for a new toleration, so both should back off.',
          "两个 Pod 都在一次更新里加了标签和容忍：flying 当时在途，waiting 刚被拒绝。拒绝它们的插件在等待新的容忍，所以两个都应开始退避。",
        ),
      ).toEqual({ flying: "backoffQ", waiting: "backoffQ" });
    },
  );

  lab.test(
    "update.unknown",
    { en: "An update of an unknown pod adds it", zh: "收到未知 Pod 的更新，就加入队列" },
    async (t) => {
      const scene = new Scene(t);
      scene.act("update a", () => scene.queue.update(undefined, pod("a")));
      scene.act("update b", () => scene.queue.update(pod("b"), pod("b", 1)));
      t.expect(
        scene.places,
        places(
          "Updates arrived for two pods that were never added. Both should be added to activeQ.",
          "收到了两个从未加入的 Pod 的更新，它们都应加入 activeQ。",
        ),
      ).toEqual({ a: "activeQ", b: "activeQ" });
      t.expect([await scene.popName(), await scene.popName(), await scene.popName()], {
        en: 'Updates should add the unknown pods "a" and "b", and "b" has the higher priority. Results of three pops',
        zh: "收到未知的 a、b 的更新时，应把它们加入队列，其中 b 的优先级更高。三次 pop 的结果",
      }).toEqual(["b", "a", "waiting"]);
    },
  );
}
