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
      en: "Whichever step fails after the pod is assumed, everything is undone",
      zh: "assume 之后无论哪一步失败，都要全部撤销",
    },
    async (t) => {
      const ways: [Code | "an exception", object][] = [
        ["an exception", afterError],
        ["Error", afterError],
        ["UnschedulableAndUnresolvable", afterRefusal("Flaky")],
        ["Pending", afterRefusal("Flaky (pending)")],
      ];
      for (const [way, expected] of ways)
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
            en: `It failed with ${way}.`,
            zh: way === "an exception" ? "失败的方式是抛出异常。" : `失败的方式是返回 ${way}。`,
          };
          t.expect(
            { steps, onNode: scene.onNodes["n1"], events: scene.queue.events },
            {
              en: `${how.en} The calls after that, the pods on n1, and how many events the queue got. Unreserve comes first, and then handleBindingCycleFailure frees the space and tells the queue`,
              zh: `${how.zh}之后的调用、n1 上的 Pod，以及队列收到的事件数。应当先 Unreserve，再由 handleBindingCycleFailure 释放资源并通知队列`,
            },
          ).toEqual({ steps: ["Unreserve while n1 has [p]"], onNode: [], events: 1 });
          t.expect<object>(aftermath(scene), {
            en: `${how.en} Where p is when report is called, the plugins that refused it, the pods in flight, and the reports`,
            zh: `${how.zh}调用 report 时 p 在哪里、谁拒绝了它、谁在途，以及上报的原因`,
          }).toEqual(expected);
          const message = scene.reports[0]?.message ?? "";
          t.expect(message.includes("out of disks") && message.includes("try later"), {
            en: `${how.en} Whether the report has both reasons, "out of disks" and "try later". Its message was: ${message}`,
            zh: `${how.zh}上报的消息是否包含 "out of disks" 和 "try later" 两个原因；实际：${message}`,
          }).toBe(true);
        });
    },
  );

  lab.test(
    "cycle.rejected-later",
    {
      en: "A pod that is rejected while it waits in Permit returns with that plugin",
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
          en: "Gang rejects the waiting pod. Where p is when report is called, the plugins that refused it, the pods in flight, the report, and the calls of Bind",
          zh: "Gang 拒绝了等待中的 Pod。调用 report 时 p 在哪里、谁拒绝了它、谁在途、上报的内容，以及对 Bind 的调用",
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
          en: "assumePod throws. Where p is when report is called, the pods in flight, the reports, the calls of plugins, and how many events the queue got",
          zh: "assumePod 抛出异常。调用 report 时 p 在哪里、谁在途、上报的原因、对插件的调用，以及队列收到的事件数",
        },
      ).toEqual({ ...afterError, calls: [], events: 0 });
    },
  );

  lab.test(
    "cycle.post-filter-fails",
    {
      en: "If PostFilter fails or throws, the pod still returns with the plugins that refused it",
      zh: "PostFilter 失败或抛出异常时，Pod 照样带着拒绝它的插件归队",
    },
    async (t) => {
      const ways: [string, string, NonNullable<FrameworkPlugin["postFilter"]>][] = [
        [
          "returns Error",
          "返回 Error",
          async () => ({ status: says("Error", "the lister is broken") }),
        ],
        [
          "throws",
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
          en: `OnlyOn refuses the only node, and PostFilter ${en}. Where p is when report is called, the plugins that refused it, the pods in flight, and the reports`,
          zh: `OnlyOn 拒绝了唯一的节点，PostFilter ${zh}。调用 report 时 p 在哪里、谁拒绝了它、谁在途，以及上报的原因`,
        }).toEqual(afterRefusal("OnlyOn"));
        t.expect(scene.reports[0]?.message, {
          en: `PostFilter ${en}. The message, which must contain its reason`,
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
          en: "Volumes returns Pending in Filter, and PostFilter refuses and names n1 with the mode noop. Where p is, the plugins that refused it, and how many pods are nominated for n1",
          zh: "Volumes 在 Filter 返回 Pending；PostFilter 拒绝，并以 noop 模式给出 n1。p 在哪里、谁拒绝了它，以及 n1 的提名数",
        },
      ).toEqual({ ...afterRefusal("Volumes (pending)"), nominated: 0 });
      for (const reason of ["same state", "no victims"])
        t.expect(scene.reports[0]?.message, {
          en: "PostFilter gives two reasons, of which the first says whether it got the same state as Filter. The message",
          zh: "PostFilter 给出两个原因，第一个说明它拿到的 state 是否与 Filter 的相同。上报的消息",
        }).toContain(reason);
    },
  );
}
