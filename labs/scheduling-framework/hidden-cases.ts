import type { FrameworkPlugin, PluginStatus } from "@reconcile/api";
import { MapCycleState } from "@/labs/scheduler/framework/cycle_state";
import { comparedCases, hiddenCase } from "@/labs/world/testing/hidden-case";
import { binder, reserves } from "./behaviours/cycle-plugins";
import { direct, json, pluginGives, scores } from "./behaviours/extender-calls";
import { schedule } from "./behaviours/extender-scene";
import { nodes, onlyOn, pod, podInfo, SchedulerScene } from "./behaviours/scene";
import { outcome, says, shown } from "./behaviours/statuses";
import type { Builder } from "./behaviours/student";
import * as reference from "./solution";

/** The visible rules of each stage, with other names and numbers. */
export function hiddenCases(lab: Builder): void {
  const compared = comparedCases(lab, reference);

  compared(
    "filter",
    {
      en: "Other plugins are run, skipped and named in the status",
      zh: "其他插件同样能被执行、跳过，并记入状态",
    },
    async ({ pre_filter, filter, post_filter, pre_score }) => {
      const state = new MapCycleState();
      const render = pod("render", 40);
      const infos = nodes("k7", "k8", "k9");

      const narrowing = (name: string, ...names: string[]) => ({
        name,
        preFilter: () => ({ result: { nodeNames: new Set(names) } }),
      });
      const { result, plugins } = pre_filter.runPreFilterPlugins(
        [
          narrowing("Row", "k7", "k9"),
          { name: "Heat", preFilter: () => ({ status: says("Skip") }) },
          narrowing("Cost", "k8", "k9"),
        ],
        state,
        render,
        infos,
      );

      const filters = ["Heat", "Cost"].map((name) => ({
        name,
        filter: () => says("Unschedulable", `${name} says no`),
      }));
      const withNominated = filter.runFilterPluginsWithNominatedPods(
        {
          nominatedPodsForNode: () =>
            [pod("mail", 39), pod("cron", 40), pod("dns", 70)].map(podInfo),
          runPreFilterExtensionAddPod: () => undefined,
          runFilterPlugins: (_state, _pod, { pods }) =>
            pods.length > 0 ? says("Pending", `${pods.length} ahead`) : undefined,
        },
        state,
        render,
        infos[0]!,
      );

      const helped = await post_filter.runPostFilterPlugins(
        ["Drain", "Grow"].map((name) => ({
          name,
          postFilter: async () => ({
            status: says("Unschedulable", `${name} gave up`),
            nominatingInfo: {
              nominatedNodeName: `for-${name}`,
              nominatingMode: "override" as const,
            },
          }),
        })),
        state,
        render,
        {
          nodeToStatus: new Map(),
          unschedulablePlugins: new Set(),
          pendingPlugins: new Set(),
          preFilterMsg: "",
          postFilterMsg: "",
        },
      );

      const scored = pre_score.runPreScorePlugins(
        [{ name: "Noise", preScore: () => says("Skip") }],
        state,
        render,
        infos,
      );

      return [
        [[...(result?.nodeNames ?? [])], [...plugins].sort(), [...state.skipFilterPlugins]],
        shown(filter.runFilterPlugins(filters, state, render, infos[0]!)),
        withNominated?.reasons,
        [shown(helped.status), helped.nominatingInfo?.nominatedNodeName],
        [outcome(scored), [...state.skipScorePlugins]],
      ];
    },
  );

  hiddenCase(
    lab,
    "reserve",
    { en: "Other plugins reserve, delay and bind a pod", zh: "其他插件同样能预留、推迟和绑定 Pod" },
    async (t, same) => {
      const { reserve, permit, bind, waiting_pods } = t.student;
      const sim = t.sim();
      const state = new MapCycleState();
      const render = pod("render");
      const calls: string[] = [];

      const plugin = (name: string, status?: PluginStatus) => {
        const answer = () => {
          calls.push(name);
          return status;
        };
        return {
          name,
          reserve: answer,
          unreserve: () => void answer(),
          preBind: async () => answer(),
          bind: async () => answer(),
        };
      };
      const plugins = [
        plugin("Row"),
        plugin("Heat"),
        plugin("Cost", says("Pending", "no budget")),
        plugin("Noise"),
      ];

      same(
        shown(reserve.runReservePluginsReserve(plugins, state, render, "k7")),
        "Pending of Cost: no budget",
      );
      reserve.runReservePluginsUnreserve(plugins, state, render, "k7");
      same(calls.splice(0), ["Row", "Heat", "Cost", "Noise", "Cost", "Heat", "Row"]);

      same(outcome(await bind.runPreBindPlugins(plugins, state, render, "k7")), "Pending of Cost");
      await bind.runBindPlugins([plugin("Edge", says("Skip")), ...plugins], state, render, "k7");
      same(calls, ["Row", "Heat", "Cost", "Edge", "Row"]);

      const waitingPods = new waiting_pods.WaitingPodsMap();
      const waits = (name: string, timeout: number) => ({
        name,
        permit: () => ({ status: says("Wait"), timeout }),
      });
      permit.runPermitPlugins(
        [waits("Row", 340), waits("Heat", 8_700), waits("Cost", 4_100)],
        sim.clock,
        waitingPods,
        state,
        render,
        "k7",
      );
      waitingPods.get("render")?.allow("Row");
      same(
        [outcome(await sim.drive(() => permit.waitOnPermit(waitingPods, render))), sim.now],
        ["Unschedulable of Cost", 4_100],
      );
    },
  );

  hiddenCase(
    lab,
    "cycle",
    { en: "Other pods go through both cycles", zh: "其他 Pod 同样能走完两个周期" },
    async (t, same) => {
      const scene = new SchedulerScene(t, [onlyOn("k8"), reserves("Row"), binder], {
        names: ["k7", "k8", "k9"],
      });
      scene.create(pod("mail", 9), pod("cron", 4));
      await scene.pass(100);
      same(
        [scene.onNodes, scene.cache.finished],
        [{ k7: [], k8: ["mail", "cron"], k9: [] }, ["mail", "cron"]],
      );
      same(scene.calls.lines("bind"), ["bind DefaultBinder on k8", "bind DefaultBinder on k8"]);
    },
  );

  hiddenCase(
    lab,
    "failures",
    { en: "Other failures are reported with their reasons", zh: "其他失败同样连同原因一起上报" },
    async (t, same) => {
      const helper: FrameworkPlugin = {
        name: "Grow",
        postFilter: async () => ({ status: says("Unschedulable", "no budget") }),
      };
      const scene = new SchedulerScene(t, [onlyOn(), helper, binder], {
        names: ["k7", "k8", "k9"],
      });
      scene.create(pod("render"));
      await scene.pass(100);
      same(scene.reports, [
        {
          pod: "render",
          reason: "Unschedulable",
          message: "0/3 nodes are available: 3 node(s) are not allowed. no budget",
        },
      ]);
    },
  );

  hiddenCase(
    lab,
    "extender",
    {
      en: "Other extenders filter and score other nodes",
      zh: "其他 Extender 同样能过滤节点并打分",
    },
    async (t, same) => {
      const { scene, sent, extender } = direct(t);
      const power = extender(
        "power",
        { filterVerb: "check", prioritizeVerb: "rate", weight: 4 },
        (verb) =>
          verb === "check"
            ? json({ NodeNames: ["k7", "k9"], FailedNodes: { k8: "too hot" } })
            : scores({ k7: 5, k9: 7 }),
      );
      const { host } = await schedule(
        scene,
        t,
        [power],
        ["k7", "k8", "k9"],
        pluginGives({ k7: 77, k8: 100 }),
      );
      same([host, sent], ["k9", ["power/check: k7 k8 k9", "power/rate: k7 k9"]]);
    },
  );
}
