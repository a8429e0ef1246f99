import {
  ActionType,
  wildCardEvent,
  type EnqueueExtensions,
  type Pod,
  type PreEnqueuePlugin,
} from "@reconcile/api";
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
      en: "A gated pod is not tried, whatever happens",
      zh: "被门控的 Pod 不会调度，无论发生什么事件",
    },
    async (t) => {
      const scene = gatedScene(t);
      scene.add(gated("a"));
      t.expect(await scene.popName(), {
        en: "pop() after a pod with a scheduling gate was added",
        zh: "加入一个带 schedulingGates 的 Pod 之后的 pop()",
      }).toBe("waiting");
      t.expect(
        scene.queue.unschedulablePods().map(({ gatingPlugin }) => gatingPlugin),
        {
          en: "Which plugin gates the pod, according to unschedulablePods()",
          zh: "unschedulablePods()：被谁拦住",
        },
      ).toEqual(["SchedulingGates"]);
      scene.event(nodeAdd);
      scene.event(wildCardEvent);
      await scene.pass(31_000);
      t.expect(await scene.popName(), {
        en: "pop() after a node was added, everything was moved, and the check for pods that have waited too long has run",
        zh: "新增节点、移动全部，又检查过停留过久的 Pod 之后的 pop()",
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
          "An update removes the gate of pod a, which was never tried, so it has no backoff.",
          "一次更新移除了门控。它从未失败过，不必退避。",
        ),
      ).toEqual({ a: "activeQ" });
      const info = await scene.take(t, "a");
      t.expect(info.gatingPlugin, {
        en: "Which plugin gates the pod now",
        zh: "现在被谁拦住",
      }).toBe(undefined);
    },
  );

  lab.test(
    "gate.asks",
    {
      en: "The plugin that gates a pod is asked first, and the others only if it agrees",
      zh: "先问当前拦住它的插件，通过了再问其他的",
    },
    (t) => {
      const asked: string[] = [];
      const open = new Set<string>();
      const gate = (name: string) => ({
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
          [gate("first"), gate("second"), gate("third")],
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
          en: 'The plugin "second" gates the pod and still refuses. Which plugins were asked, which one gates the pod, and which ones have refused it',
          zh: "second 拦着它，仍然不放行。问了哪些插件，被谁拦住，哪些算作拒绝它的插件",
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
          en: 'The plugins "second" and "first" agree ("first" returns the code Success), and "third" refuses. Which plugins were asked, which one gates the pod, and whose events count',
          zh: "second、first 放行（first 返回 Success），third 不放行。问了哪些插件，被谁拦住，要等谁注册的事件",
        },
      ).toEqual({ asked: ["second", "first", "third"], gate: "third", events: ["third"] });
      asked.length = 0;
      open.clear();
      Object.assign(info, newQueuedPodInfo(info.podInfo, 0));
      run();
      t.expect(
        { asked: [...asked], gate: info.gatingPlugin },
        {
          en: "No plugin gates the pod yet, and all three would refuse. Which plugins were asked, and which one gates the pod",
          zh: "Pod 还没有被拦住，三个插件都不会放行。问了哪些插件，被谁拦住",
        },
      ).toEqual({ asked: ["first"], gate: "first" });
    },
  );

  lab.test(
    "gate.its-event",
    {
      en: "Only an event that the gating plugin has registered can move a gated pod",
      zh: "只有拦住它的插件所注册的事件，才会再检查一次门控",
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
          "a is gated by Quota, which waits for volumes. Quota would agree by now. But only a node is added, the wildcard event arrives, and the check for pods that have waited too long runs.",
          "Quota 拦着 a，在等存储卷。它现在愿意放行，但发生的只是节点事件、通配事件，以及对停留过久的 Pod 的检查。",
        ),
      ).toEqual({ a: "unschedulablePods" });
      scene.event(volumeAdd);
      t.expect(scene.places, places("A volume is added.", "新增一个存储卷。")).toEqual({
        a: "activeQ",
      });
    },
  );

  lab.test(
    "gate.any-event",
    {
      en: "Any of the gating plugin's events can move the pod, if a hint agrees",
      zh: "拦住它的插件注册的任何一个事件都能移动 Pod，前提是 hint 同意",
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
          "Quota gates a and would agree by now. It has registered added volumes, with a hint that returns QueueSkip. A volume is added.",
          "Quota 拦着 a，现在愿意放行。它注册了存储卷新增事件，但 hint 返回 QueueSkip。新增一个存储卷。",
        ),
      ).toEqual({ a: "unschedulablePods" });
      scene.event(nodeAdd);
      t.expect(
        scene.places,
        places(
          "Quota has also registered added and deleted nodes. A node is added.",
          "Quota 还注册了节点的新增和删除。新增一个节点。",
        ),
      ).toEqual({ a: "activeQ" });
    },
  );

  lab.test(
    "gate.others",
    {
      en: "A gated pod does not hold up the pods behind it",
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
        en: 'A gated pod is the first in unschedulablePods. Where the pod "helped" is after the node that it waits for was added',
        zh: "unschedulablePods 里的第一个 Pod 被门控。helped 等待的节点新增之后，它所在的位置",
      }).toBe("activeQ");
      await scene.pass(28_000);
      t.expect(scene.places["leftover"], {
        en: 'Where the pod "leftover" is after the check for pods that have waited too long',
        zh: "检查过停留过久的 Pod 之后，leftover 所在的位置",
      }).toBe("activeQ");
    },
  );
}
