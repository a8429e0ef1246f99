import { wildCardEvent, type QueueingHint, type QueueingHintFunction } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { newQueuedPodInfo } from "../starter/queued_pod";
import { attempt } from "./cache-scene";
import { Scene, given, namesake, nodeAdd, places, pod, volumeAdd } from "./scene";
import type { Builder } from "./student";

/** Pod a, as these plugins have left it. */
function refusedBy(unschedulable: readonly string[], pending: readonly string[] = []) {
  return {
    ...newQueuedPodInfo(given.newPodInfo(pod("a")), 0),
    unschedulablePlugins: new Set(unschedulable),
    pendingPlugins: new Set(pending),
  };
}

function hint(pluginName: string, result: QueueingHint | "throws"): QueueingHintFunction {
  return {
    pluginName,
    event: nodeAdd,
    queueingHintFn: () => {
      if (result === "throws") throw new Error("the hint is broken");
      return result;
    },
  };
}

/** Which pods an event moves, if there are several pods, plugins or hints. */
export function requeueTests(lab: Builder): void {
  lab.test(
    "events.strategy",
    {
      en: "Each hint counts only for its own plugin, and the strongest result wins",
      zh: "每个 hint 只代表自己的插件，取最强的结果",
    },
    (t) => {
      const happened = { event: nodeAdd, oldObj: undefined, newObj: {} };
      for (const [answers, expected] of [
        [
          [
            ["Volumes", "Queue"],
            ["Fit", "Queue"],
          ],
          "QueueImmediately",
        ],
        [
          [
            ["Volumes", "QueueSkip"],
            ["Fit", "Queue"],
          ],
          "QueueAfterBackoff",
        ],
        [
          [
            ["Fit", "Queue"],
            ["Volumes", "QueueSkip"],
          ],
          "QueueAfterBackoff",
        ],
        [
          [
            ["Fit", "QueueSkip"],
            ["Fit", "Queue"],
          ],
          "QueueAfterBackoff",
        ],
        [
          [
            ["Fit", "throws"],
            ["Volumes", "Queue"],
          ],
          "QueueImmediately",
        ],
        [[["Volumes", "throws"]], "QueueImmediately"],
        [
          [
            ["Ports", "Queue"],
            ["Fit", "QueueSkip"],
          ],
          "QueueSkip",
        ],
      ] as const) {
        const hints = frozen(answers.map(([name, result]) => hint(name, result)));
        const listed = answers.map(([name, result]) => `${name}: ${result}`).join(", ");
        t.expect(
          t.student.queueing_hints.isPodWorthRequeuing(
            refusedBy(["Fit"], ["Volumes"]),
            happened,
            hints,
          ),
          {
            en: `Fit rejected the pod, and Volumes returned Pending. The hints for the event are, in order: ${listed}. Result of isPodWorthRequeuing`,
            zh: `Fit 拒绝了 Pod，Volumes 返回 Pending。这个事件的 hint 依次是 ${listed}。isPodWorthRequeuing 的结果`,
          },
        ).toBe(expected);
      }

      t.expect(t.student.queueing_hints.isPodWorthRequeuing(refusedBy([]), happened, []), {
        en: "isPodWorthRequeuing should return QueueAfterBackoff for a pod that no plugin rejected",
        zh: "没有插件拒绝过的 Pod，isPodWorthRequeuing 应返回 QueueAfterBackoff",
      }).toBe("QueueAfterBackoff");
    },
  );

  lab.test(
    "events.wildcard-one",
    {
      en: "A wildcard event with a newObj counts only for that pod",
      zh: "带 newObj 的通配事件只对那个 Pod 有效",
    },
    (t) => {
      for (const [newObj, en, zh, expected] of [
        [undefined, "undefined", " undefined ", "QueueAfterBackoff"],
        [pod("a"), "a copy of the pod", "这个 Pod 的副本", "QueueAfterBackoff"],
        [
          namesake(pod("a")),
          "a pod with the same name in another namespace",
          "另一个命名空间里的同名 Pod",
          "QueueSkip",
        ],
        [
          pod("a", 0, { uid: "new" }),
          "a pod with the same name and another uid",
          "同名但 uid 不同的 Pod",
          "QueueSkip",
        ],
      ] as const) {
        t.expect(
          t.student.queueing_hints.isPodWorthRequeuing(
            refusedBy(["Fit"]),
            { event: wildCardEvent, oldObj: undefined, newObj },
            [],
          ),
          {
            en: `isPodWorthRequeuing returned the wrong result for a wildcard event whose newObj is ${en}`,
            zh: `通配事件的 newObj 是${zh}时，isPodWorthRequeuing 的结果不对`,
          },
        ).toBe(expected);
      }
    },
  );

  lab.test(
    "events.every-pod",
    { en: "An event is checked for every waiting pod", zh: "事件要对每个等待中的 Pod 都检查一遍" },
    async (t) => {
      const scene = new Scene(t, { run: false });
      scene.add(pod("a", 3), namesake(pod("a", 2)), pod("b", 1));
      await scene.pass(300);
      await scene.tryInVain(t, "a", "Fit");
      await scene.tryInVain(t, "other/a", "Volumes");
      await scene.tryInVain(t, "b", "Volumes");
      await scene.pass(3_000);
      scene.event(volumeAdd);
      t.expect(
        scene.places,
        places(
          'Fit rejected default/a, and Volumes rejected other/a and "b". A volume added 3 s later should move both of the last two.',
          "Fit 拒绝了 default/a，Volumes 拒绝了 other/a 和 b。3 秒后新增存储卷，后两个都应移动。",
        ),
      ).toEqual({ a: "unschedulablePods", "other/a": "activeQ", b: "activeQ" });
    },
  );

  lab.test(
    "events.twice",
    {
      en: "A pod that is already in unschedulablePods can't be requeued",
      zh: "已经在 unschedulablePods 里的 Pod 不能再次归队",
    },
    async (t) => {
      const scene = new Scene(t, { run: false });
      scene.add(pod("a"));
      const info = await scene.tryInVain(t, "a", "Fit");
      t.expect(
        attempt(() => scene.refuse(info, "Fit")),
        {
          en: "addUnschedulableIfNotPresent should throw for a pod that is already in unschedulablePods",
          zh: "对已经在 unschedulablePods 里的 Pod，addUnschedulableIfNotPresent 应抛出异常",
        },
      ).toBe("an exception");
    },
  );

  lab.test(
    "events.backoff-mixed",
    {
      en: "In backoffQ, rejected pods and pods with errors don't block each other",
      zh: "退避中，被拒绝的 Pod 和出错的 Pod 互不阻挡",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.add(
        pod("refused-often", 4),
        pod("failed-often", 3),
        pod("refused", 2),
        pod("failed", 1),
      );
      await scene.pass(300);
      const first = await scene.take(t, "refused-often");
      const second = await scene.take(t, "failed-often");
      first.unschedulableCount = 3;
      second.consecutiveErrorsCount = 3;
      scene.refuse(first, "Fit");
      scene.refuse(second);
      await scene.tryInVain(t, "refused", "Fit");
      await scene.tryInVain(t, "failed");
      scene.event(nodeAdd);
      await scene.pass(2_000);
      t.expect(
        scene.places,
        places(
          'At 300 ms, two pods started an 8 s backoff, and then "refused" and "failed" started a 1 s backoff. By 2300 ms, the last two should be active.',
          "300 ms 时，两个 Pod 开始 8 秒的退避，随后 refused 和 failed 开始 1 秒的退避。到 2300 ms，后两个应结束退避。",
        ),
      ).toEqual({
        "refused-often": "backoffQ",
        "failed-often": "backoffQ",
        refused: "activeQ",
        failed: "activeQ",
      });
    },
  );
}
