import type { Code, CycleState, FrameworkPlugin, PluginStatus } from "@reconcile/api";
import { binder, reserves } from "./cycle-plugins";
import { onlyOn, pod, SchedulerScene } from "./scene";
import { says } from "./statuses";
import type { Builder } from "./student";

/** Where p went after a failure, and what was reported. */
function aftermath(scene: SchedulerScene) {
  return {
    placeAtReport: scene.placesAtReport?.["p"],
    plugins: scene.queue
      .unschedulablePods()
      .flatMap(({ unschedulablePlugins, pendingPlugins }) => [
        ...unschedulablePlugins,
        ...[...pendingPlugins].map((name) => `${name} (pending)`),
      ]),
    inFlight: [...scene.queue.inFlightPods()],
    reports: scene.reports.map(({ reason }) => reason),
  };
}

const afterError = {
  placeAtReport: "backoffQ",
  plugins: [],
  inFlight: [],
  reports: ["SchedulerError"],
};
const afterRefusal = (plugin: string) => ({
  placeAtReport: "unschedulablePods",
  plugins: [plugin],
  inFlight: [],
  reports: ["Unschedulable"],
});

/** Every step of the two cycles can fail, in every way. */
export function undoTests(lab: Builder): void {
  lab.test(
    "cycle.any-step",
    {
      en: "Any failure after the pod is assumed rolls everything back",
      zh: "assume 之后无论哪一步失败，都要全部撤销",
    },
    async (t) => {
      const ways: [Code | "an exception", object][] = [
        ["an exception", afterError],
        ["Error", afterError],
        ["UnschedulableAndUnresolvable", afterRefusal("Flaky")],
        ["Pending", afterRefusal("Flaky (pending)")],
      ];

      for (const [way, expected] of ways) {
        await t.failEachCall(async (calls) => {
          const steps: string[] = [];
          let reservedIn: CycleState | undefined;
          const step = (point: string): PluginStatus | undefined => {
            if (calls.failed !== undefined) steps.push(point);
            if (calls.next(point) === undefined) return undefined;
            if (way === "an exception") throw new Error("out of disks, try later");
            return says(way, "out of disks", "try later");
          };

          const flaky: FrameworkPlugin = {
            name: "Flaky",
            reserve: (state) => {
              reservedIn = state;
              return step("Reserve");
            },
            unreserve: (state, _pod, node) =>
              void steps.push(
                `Unreserve${state === reservedIn ? "" : " with another state"} while ${node} has [${scene.onNodes[node]?.join() ?? ""}]`,
              ),
            permit: () => ({ status: step("Permit") }),
            preBind: async () => step("PreBind"),
            bind: async () => step("Bind"),
            postBind: () => void steps.push("PostBind"),
          };

          const scene: SchedulerScene = new SchedulerScene(t, [flaky], { names: ["n1"] });
          scene.create(pod("p"));
          await scene.pass(0);
          if (calls.failed === undefined) return;

          const how = {
            en: `The step failed with ${way}.`,
            zh: way === "an exception" ? "失败的方式是抛出异常。" : `失败的方式是返回 ${way}。`,
          };
          t.expect(
            { steps, onNode: scene.onNodes["n1"], events: scene.queue.events },
            {
              en: `${how.en} Unreserve should run first, while the pod is still on n1. Then handleBindingCycleFailure should free its resources and send the queue one event`,
              zh: `${how.zh}应先在 Pod 还在 n1 上时执行 Unreserve，再由 handleBindingCycleFailure 释放资源，并向队列发送一个事件`,
            },
          ).toEqual({ steps: ["Unreserve while n1 has [p]"], onNode: [], events: 1 });
          t.expect<object>(aftermath(scene), {
            en: `${how.en} The pod should be back in the queue before report is called, with any rejecting plugin recorded. It should no longer be in flight`,
            zh: `${how.zh}调用 report 之前，Pod 应已归队，记下拒绝它的插件（如果有），并且不再处于在途状态`,
          }).toEqual(expected);

          const message = scene.reports[0]?.message ?? "";
          t.expect(message.includes("out of disks") && message.includes("try later"), {
            en: `${how.en} The reported message should contain both "out of disks" and "try later", but it was: ${message}`,
            zh: `${how.zh}上报的消息应包含 "out of disks" 和 "try later" 两个原因，实际是：${message}`,
          }).toBe(true);
        });
      }
    },
  );

  lab.test(
    "cycle.rejected-later",
    {
      en: "A pod that is rejected while waiting in Permit is requeued with that plugin recorded",
      zh: "在 Permit 等待时被拒绝的 Pod，归队时记录这个插件",
    },
    async (t) => {
      const gang: FrameworkPlugin = {
        ...binder,
        name: "Gang",
        permit: () => ({ status: says("Wait"), timeout: 10_000 }),
      };
      const scene = new SchedulerScene(t, [gang], { names: ["n1"] });
      scene.create(pod("p"));
      await scene.pass(100);
      scene.framework.getWaitingPod("p")?.reject("Gang", "the group is too small");
      await scene.pass(0);
      t.expect(
        {
          ...aftermath(scene),
          message: scene.reports[0]?.message,
          bind: scene.calls.lines("bind"),
        },
        {
          en: "The plugin Gang rejected the waiting pod. The pod should be requeued with Gang recorded, and then reported. Bind should not run",
          zh: "Gang 插件拒绝了等待中的 Pod。Pod 应先归队并记下 Gang，然后上报；不应执行 Bind",
        },
      ).toEqual({ ...afterRefusal("Gang"), message: "the group is too small", bind: [] });
    },
  );

  lab.test(
    "cycle.assume-fails",
    {
      en: "If assumePod throws, there is nothing to undo",
      zh: "assumePod 抛出异常时，没有什么需要撤销",
    },
    async (t) => {
      const scene = new SchedulerScene(t, [reserves("A"), binder], { names: ["n1"] });
      scene.cache.assumePod = () => {
        throw new Error("the pod is in the cache");
      };
      scene.create(pod("p"));
      await scene.pass(0);
      t.expect(
        { ...aftermath(scene), calls: scene.calls.lines(), events: scene.queue.events },
        {
          en: "assumePod threw. The pod should go to backoffQ and then be reported. No plugin should be called, and the queue should get no event",
          zh: "assumePod 抛出了异常。Pod 应先进入 backoffQ，然后上报；不应调用任何插件，也不应向队列发送事件",
        },
      ).toEqual({ ...afterError, calls: [], events: 0 });
    },
  );

  lab.test(
    "cycle.post-filter-fails",
    {
      en: "If PostFilter fails or throws, the pod is still requeued with the plugins that rejected it",
      zh: "PostFilter 失败或抛出异常时，Pod 仍然归队，并记下拒绝它的插件",
    },
    async (t) => {
      const ways: [string, string, NonNullable<FrameworkPlugin["postFilter"]>][] = [
        [
          "returned Error",
          "返回 Error",
          async () => ({ status: says("Error", "the lister is broken") }),
        ],
        [
          "threw an exception",
          "抛出异常",
          () => Promise.reject(new Error("PostFilter threw: the lister is broken")),
        ],
      ];
      for (const [en, zh, postFilter] of ways) {
        const scene = new SchedulerScene(
          t,
          [onlyOn(), { name: "Preemption", postFilter }, binder],
          { names: ["n1"] },
        );
        scene.create(pod("p"));
        await scene.pass(0);
        t.expect(aftermath(scene), {
          en: `The plugin OnlyOn rejected the only node, and PostFilter ${en}. The pod should still be requeued with OnlyOn recorded, and then reported as Unschedulable`,
          zh: `OnlyOn 插件拒绝了唯一的节点，PostFilter ${zh}。Pod 仍应归队并记下 OnlyOn，然后上报为 Unschedulable`,
        }).toEqual(afterRefusal("OnlyOn"));
        t.expect(scene.reports[0]?.message, {
          en: `PostFilter ${en}. The reported message should contain its reason`,
          zh: `PostFilter ${zh}。上报的消息应当包含它的原因`,
        }).toContain("the lister is broken");
      }
    },
  );

  lab.test(
    "cycle.post-filter-state",
    {
      en: "PostFilter gets the state of the cycle, and its result does not replace the diagnosis",
      zh: "PostFilter 拿到的是本周期的 state，它的结果不会取代诊断结果",
    },
    async (t) => {
      let filtered: CycleState | undefined;
      const volumes: FrameworkPlugin = {
        name: "Volumes",
        filter: (state) => {
          filtered = state;
          return says("Pending", "no volume yet");
        },
      };
      const helper: FrameworkPlugin = {
        name: "Preemption",
        postFilter: async (state) => ({
          status: says(
            "Unschedulable",
            state === filtered ? "same state" : "another state",
            "no victims",
          ),
          nominatingInfo: { nominatedNodeName: "n1", nominatingMode: "noop" },
        }),
      };
      const scene = new SchedulerScene(t, [volumes, helper, binder], { names: ["n1"] });
      scene.create(pod("p"));
      await scene.pass(0);
      t.expect(
        { ...aftermath(scene), nominated: scene.queue.nominatedPodsForNode("n1").length },
        {
          en: "Volumes returned Pending in Filter. PostFilter then rejected the pod, and named n1 in noop mode. The pod should be requeued with Volumes recorded, and should not be nominated",
          zh: "Volumes 在 Filter 返回 Pending。随后 PostFilter 拒绝了 Pod，并以 noop 模式给出 n1。Pod 应归队并记下 Volumes，不应被提名",
        },
      ).toEqual({ ...afterRefusal("Volumes (pending)"), nominated: 0 });
      for (const reason of ["same state", "no victims"]) {
        t.expect(scene.reports[0]?.message, {
          en: "PostFilter should get the same state as Filter, and both of its reasons should be in the reported message",
          zh: "PostFilter 应拿到与 Filter 相同的 state，它的两个原因都应出现在上报的消息里",
        }).toContain(reason);
      }
    },
  );
}
