import { Scene, nodeAdd, pod } from "./scene";
import type { Builder } from "./student";

/** An idle scheduler takes pods out of backoff early. */
export function idleTests(lab: Builder): void {
  lab.test(
    "events.idle",
    {
      en: "An idle scheduler takes pods out of backoff early if they were refused, but not if they failed with an error",
      zh: "空闲的调度器会提前取走退避中的 Pod，但不取出错的",
    },
    async (t) => {
      const scene = new Scene(t, { popFromBackoffQ: true });
      scene.add(pod("refused", 3), pod("important", 2), pod("broken", 1));
      await scene.pass(300);
      await scene.tryInVain(t, "refused", "Fit");
      await scene.pass(50);
      const important = await scene.take(t, "important");
      scene.refuse(important, "Fit");
      scene.refuse(await scene.take(t, "broken"));
      important.podInfo.pod.spec!.priority = 100;
      scene.event(nodeAdd);
      t.expect([await scene.popName(), await scene.popName(), await scene.popName()], {
        en: 'popFromBackoffQ is on. The pods "refused" and "important" were refused by Fit, and "broken" is in backoff after an error. A node is added, so the first two go to backoff too, with Fit still in their unschedulablePlugins. What three pops return. The backoffs end in the same second, so priority decides',
        zh: "popFromBackoffQ 打开。refused 和 important 被 Fit 拒绝，broken 出错退避中。新增节点，refused 和 important 也开始退避，unschedulablePlugins 里仍有 Fit。立刻 pop 三次：它们的退避在同一秒结束，由优先级决定",
      }).toEqual(["important", "refused", "waiting"]);
    },
  );

  lab.test(
    "events.idle-last",
    {
      en: "While a pod is in the active queue, none is taken out of backoff early",
      zh: "active 队列里还有 Pod，就不取退避中的",
    },
    async (t) => {
      const scene = new Scene(t, { popFromBackoffQ: true });
      scene.add(pod("refused", 5));
      await scene.pass(300);
      await scene.tryInVain(t, "refused", "Fit");
      scene.event(nodeAdd);
      scene.add(pod("new", 1));
      t.expect([await scene.popName(), await scene.popName()], {
        en: 'The pod "refused" (priority 5) is in backoff, and "new" (priority 1) is in the active queue. What two pops return',
        zh: "refused（优先级 5）在退避，new（优先级 1）在 active 队列。两次 pop 的结果",
      }).toEqual(["new", "refused"]);
    },
  );

  lab.test(
    "events.idle-earliest",
    {
      en: "An idle scheduler first takes the pod whose backoff ends first",
      zh: "空闲的调度器先取退避最早结束的 Pod",
    },
    async (t) => {
      const scene = new Scene(t, { run: false, popFromBackoffQ: true });
      scene.add(pod("often", 5), pod("once", 1));
      await scene.pass(300);
      const often = await scene.take(t, "often");
      often.unschedulableCount = 1;
      scene.refuse(often, "Fit");
      await scene.tryInVain(t, "once", "Fit");
      scene.event(nodeAdd);
      const info = await scene.pop();
      t.expect(
        {
          pod: info?.podInfo.pod.metadata?.name,
          unschedulablePlugins: [...(info?.unschedulablePlugins ?? [])],
          inFlight: [...scene.queue.inFlightPods()],
          places: scene.places,
        },
        {
          en: 'The backoff of "often" (priority 5) ends a second later than that of "once" (priority 1). What pop() returns, and the queue after that. A pod that is taken early is in flight like any other',
          zh: "often（优先级 5）的退避比 once（优先级 1）晚一秒结束。pop() 的结果，以及之后队列的状态。提前取出的 Pod 同样算在途",
        },
      ).toEqual({
        pod: "once",
        unschedulablePlugins: [],
        inFlight: ["once"],
        places: { often: "backoffQ" },
      });
    },
  );
}
