import {
  ActionType,
  wildCardEvent,
  type EnqueueExtensions,
  type Pod,
  type PreEnqueuePlugin,
} from "@reconcile/api";
import { frozen, requireThis } from "@/labs/world/testing/given";
import { newQueuedPodInfo } from "../starter/queued_pod";
import { Scene, fit, gates, given, nodeAdd, places, plugin, pod, volumeAdd } from "./scene";
import type { Builder, Context } from "./student";

export const gated = (name: string): Pod =>
  pod(name, 0, { spec: { schedulingGates: [{ name: "quota" }] } });
export const gatedScene = (t: Context) =>
  new Scene(t, {
    preEnqueuePlugins: [gates],
    enqueueExtensions: [gates, fit],
    podMaxInUnschedulablePods: 10_000,
  });

export function gateTests(lab: Builder): void {
  lab.test(
    "gate.closed",
    {
      en: "A gated pod is never popped, whatever events occur",
      zh: "被门控的 Pod 不会调度，无论发生什么事件",
    },
    async (t) => {
      const scene = gatedScene(t);
      scene.add(gated("a"));
      t.expect(await scene.popName(), {
        en: "The only pod has a scheduling gate, so pop() should keep waiting",
        zh: "唯一的 Pod 带有 schedulingGates，pop() 应继续等待",
      }).toBe("waiting");
      t.expect(
        scene.queue.unschedulablePods().map(({ gatingPlugin }) => gatingPlugin),
        {
          en: "The pod should be in unschedulablePods, with gatingPlugin set to the plugin that gates it",
          zh: "Pod 应在 unschedulablePods 里，gatingPlugin 应是拦住它的插件",
        },
      ).toEqual(["SchedulingGates"]);
      scene.event(nodeAdd);
      scene.event(wildCardEvent);
      await scene.pass(31_000);
      t.expect(await scene.popName(), {
        en: "The pod is still gated, so pop() should keep waiting after a node event, a wildcard event and the five-minute flush",
        zh: "Pod 仍被门控，所以即使发生了节点事件、通配事件和五分钟的超时检查，pop() 也应继续等待",
      }).toBe("waiting");
    },
  );

  lab.test(
    "gate.opens",
    { en: "When its last gate is removed, a pod is tried at once", zh: "门控一移除就立即调度" },
    async (t) => {
      const scene = gatedScene(t);
      await scene.pass(1_200);
      scene.add(gated("a"));
      await scene.pass(500);
      scene.act("gates eliminated", () => scene.queue.update(gated("a"), pod("a")));
      t.expect(
        scene.places,
        places(
          'An update removed the gate from pod "a". It has never been tried, so it should go straight to activeQ.',
          "一次更新移除了 a 的门控。它从未失败过，应直接进入 activeQ。",
        ),
      ).toEqual({ a: "activeQ" });
      const info = await scene.take(t, "a");
      t.expect(info.gatingPlugin, {
        en: "gatingPlugin should be cleared once the pod's gates are removed",
        zh: "门控移除之后，应清除 gatingPlugin",
      }).toBe(undefined);
    },
  );

  lab.test(
    "gate.asks",
    {
      en: "The plugin that gates a pod runs first, and the others only if it passes the pod",
      zh: "先调用当前拦住 Pod 的插件，它放行后再调用其他插件",
    },
    (t) => {
      const asked: string[] = [];
      const open = new Set<string>();
      const gate = (name: string) =>
        requireThis(t, {
          name,
          preEnqueue: () => {
            asked.push(name);
            return open.has(name)
              ? name === "first"
                ? { code: "Success" as const, reasons: [] }
                : undefined
              : { code: "Unschedulable" as const, reasons: [] };
          },
        });

      const info = newQueuedPodInfo(given.newPodInfo(pod("a")), 0);
      info.gatingPlugin = "second";
      const run = () =>
        t.student.pre_enqueue.runPreEnqueuePlugins(
          frozen([gate("first"), gate("second"), gate("third")]),
          info,
          (name) => [{ resource: "Node", actionType: 1, customLabel: name }],
        );
      run();
      t.expect(
        {
          asked: [...asked],
          gate: info.gatingPlugin,
          unschedulablePlugins: [...info.unschedulablePlugins],
        },
        {
          en: 'The plugin "second" gates the pod and still rejects it. It should be the only plugin called, and should be recorded in unschedulablePlugins',
          zh: "插件 second 拦着 Pod，并且仍不放行。应只调用它，并把它记入 unschedulablePlugins",
        },
      ).toEqual({ asked: ["second"], gate: "second", unschedulablePlugins: ["second"] });

      asked.length = 0;
      open.add("second");
      open.add("first");
      run();
      t.expect(
        {
          asked: [...asked],
          gate: info.gatingPlugin,
          events: info.gatingPluginEvents.map(({ customLabel }) => customLabel),
        },
        {
          en: 'The gating plugin "second" now passes the pod, and so does "first" (with Success). "third" rejects it, so it should become the gating plugin, and its events should be recorded',
          zh: "原先拦住 Pod 的 second 放行了，first 也放行（返回 Success）。third 不放行，所以应改记为被 third 拦住，并记下它注册的事件",
        },
      ).toEqual({ asked: ["second", "first", "third"], gate: "third", events: ["third"] });

      asked.length = 0;
      open.clear();
      Object.assign(info, newQueuedPodInfo(info.podInfo, 0));
      run();
      t.expect(
        { asked: [...asked], gate: info.gatingPlugin },
        {
          en: "The pod isn't gated yet, and all three plugins would reject it. Only the first should be called",
          zh: "Pod 还没有被拦住，三个插件都不会放行。应只调用第一个",
        },
      ).toEqual({ asked: ["first"], gate: "first" });
    },
  );

  lab.test(
    "gate.its-event",
    {
      en: "Only an event that the gating plugin has registered for can move a gated pod",
      zh: "被门控的 Pod 只会因门控插件注册过的事件而移动",
    },
    async (t) => {
      let open = false;
      const quota = {
        ...plugin("Quota", { resource: "PersistentVolume", actionType: ActionType.Add }),
        preEnqueue: () => (open ? undefined : { code: "Unschedulable" as const, reasons: [] }),
      };
      const scene = new Scene(t, {
        preEnqueuePlugins: [quota],
        enqueueExtensions: [quota, fit],
        podMaxInUnschedulablePods: 10_000,
      });
      scene.add(pod("a"));
      open = true;
      scene.event(nodeAdd);
      scene.event(wildCardEvent);
      await scene.pass(31_000);
      t.expect(
        scene.places,
        places(
          'The plugin Quota gates pod "a", and has registered for volume events. It would now pass the pod, but a node event, the wildcard event and the five-minute flush should not move it.',
          "Quota 插件拦着 a，它注册的是存储卷事件。即使它现在会放行，节点事件、通配事件和五分钟的超时检查也都不应移动 a。",
        ),
      ).toEqual({ a: "unschedulablePods" });
      scene.event(volumeAdd);
      t.expect(
        scene.places,
        places(
          "A volume was added. The gating plugin has registered for that event, so the pod should move.",
          "新增了存储卷。门控插件注册了这个事件，所以应移动 Pod。",
        ),
      ).toEqual({
        a: "activeQ",
      });
    },
  );

  lab.test(
    "gate.any-event",
    {
      en: "Any of the gating plugin's events can move the pod, if a hint returns Queue",
      zh: "只要 hint 返回 Queue，门控插件注册的任何事件都能移动 Pod",
    },
    async (t) => {
      let open = false;
      const quota: PreEnqueuePlugin & EnqueueExtensions = {
        name: "Quota",
        preEnqueue: () => (open ? undefined : { code: "Unschedulable", reasons: [] }),
        eventsToRegister: () => [
          { event: volumeAdd, queueingHintFn: () => "QueueSkip" },
          { event: { resource: "Node", actionType: ActionType.Add | ActionType.Delete } },
        ],
      };
      const scene = new Scene(t, {
        run: false,
        preEnqueuePlugins: [quota],
        enqueueExtensions: [quota],
      });
      scene.add(pod("a"));
      open = true;
      scene.event(volumeAdd);
      t.expect(
        scene.places,
        places(
          'The plugin Quota gates pod "a", but would now pass it. A volume was added, and Quota\'s hint returned QueueSkip, so the pod should stay.',
          "Quota 插件拦着 a，但现在会放行。新增了存储卷，而 Quota 的 hint 返回 QueueSkip，所以 Pod 不应移动。",
        ),
      ).toEqual({ a: "unschedulablePods" });
      scene.event(nodeAdd);
      t.expect(
        scene.places,
        places(
          "Quota has also registered for added and deleted nodes. A node was added, so the pod should move.",
          "Quota 还注册了节点的新增和删除。现在新增了节点，所以应移动 Pod。",
        ),
      ).toEqual({ a: "activeQ" });
    },
  );

  lab.test(
    "gate.others",
    {
      en: "A gated pod doesn't block the pods behind it",
      zh: "被门控的 Pod 不会挡住后面的 Pod",
    },
    async (t) => {
      const scene = gatedScene(t);
      scene.add(gated("gated"), pod("helped", 2), pod("leftover", 1));
      await scene.tryInVain(t, "helped", "Fit");
      await scene.tryInVain(t, "leftover", "Volumes");
      await scene.pass(3_000);
      scene.event(nodeAdd);
      t.expect(scene.places["helped"], {
        en: 'A gated pod is first in unschedulablePods. The pod "helped" should still move to activeQ when a node is added',
        zh: "unschedulablePods 里的第一个 Pod 被门控。新增节点之后，helped 仍应移到 activeQ",
      }).toBe("activeQ");
      await scene.pass(28_000);
      t.expect(scene.places["leftover"], {
        en: 'The five-minute flush should move the pod "leftover" to activeQ, despite the gated pod',
        zh: "即使前面有被门控的 Pod，五分钟的超时检查也应把 leftover 移到 activeQ",
      }).toBe("activeQ");
    },
  );
}
