import { Scene, nodeAdd, pod } from "./scene";
import type { Builder } from "./student";

/** An idle scheduler takes pods out of backoff early. */
export function idleTests(lab: Builder): void {
  lab.test(
    "events.idle",
    {
      en: "An idle scheduler pops rejected pods from backoffQ early, but not pods that failed with an error",
      zh: "空闲的调度器会提前取走退避中的 Pod，但不取出错的",
    },
    async (t) => {
      const scene = new Scene(t, { popFromBackoffQ: true });
      scene.add(pod("refused", 3), structuredClone(pod("important", 2)), pod("broken", 1));
      await scene.pass(300);
      await scene.tryInVain(t, "refused", "Fit");
      await scene.pass(50);
      const important = await scene.take(t, "important");
      scene.refuse(important, "Fit");
      scene.refuse(await scene.take(t, "broken"));
      important.podInfo.pod.spec!.priority = 100;
      scene.event(nodeAdd);
      t.expect([await scene.popName(), await scene.popName(), await scene.popName()], {
        en: 'popFromBackoffQ is on. The pods "refused" and "important" are in backoffQ after Fit rejected them, and "broken" is there after an error. The first two backoffs end in the same second, so priority should decide. "broken" should not be popped. Results of three pops',
        zh: "已开启 popFromBackoffQ。refused 和 important 被 Fit 拒绝后在退避，broken 出错后在退避。前两个的退避在同一秒结束，应按优先级取出；broken 不应取出。三次 pop 的结果",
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
        en: 'The pod "new" (priority 1) is in activeQ, so it should be popped before "refused" (priority 5), which is in backoffQ. Results of two pops',
        zh: "new（优先级 1）在 activeQ 里，应先于退避中的 refused（优先级 5）取出。两次 pop 的结果",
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
          en: 'The backoff of "once" (priority 1) ends a second before that of "often" (priority 5), so pop() should return "once". It should then be in flight like any other popped pod',
          zh: "once（优先级 1）的退避比 often（优先级 5）早一秒结束，所以 pop() 应返回 once。提前取出的 Pod 同样应进入在途状态",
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
