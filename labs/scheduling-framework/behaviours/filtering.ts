import { MapCycleState } from "@/labs/scheduler/framework/cycle_state";
import type { Code, FilterPlugin, NodeInfo, PluginStatus, PreFilterPlugin } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { CallLog } from "./call-log";
import { nodes, pod } from "./scene";
import { says, shown } from "./statuses";
import type { Builder } from "./student";

const pre = (name: string, answer?: ReturnType<PreFilterPlugin["preFilter"]>): PreFilterPlugin => ({
  name,
  preFilter: () => answer,
});
const filter = (name: string, status?: PluginStatus): FilterPlugin => ({
  name,
  filter: () => status,
});

export function filteringTests(lab: Builder): void {
  lab.test(
    "filter.skip",
    {
      en: "If PreFilter returns Skip, the plugin's Filter is not called",
      zh: "PreFilter 返回 Skip 的插件，不再调用它的 Filter",
    },
    (t) => {
      const log = new CallLog(t);
      const state = new MapCycleState();
      const both = (name: string, code?: Code) =>
        log.recorded({ ...pre(name, code && { status: says(code) }), ...filter(name) });
      const plugins = frozen([
        both("Ports", "Skip"),
        both("Fit"),
        both("Volumes", "Success"),
        both("Spread", "Skip"),
      ]);
      const [n1] = nodes("n1") as [NodeInfo];
      const outcome = t.student.pre_filter.runPreFilterPlugins(
        plugins,
        state,
        pod("p"),
        frozen([n1]),
      );
      t.expect(
        { status: shown(outcome.status), skipped: [...state.skipFilterPlugins] },
        {
          en: "In PreFilter, Ports and Spread returned Skip, and the other plugins passed. The status should be Success, with those two in state.skipFilterPlugins",
          zh: "在 PreFilter，Ports 和 Spread 返回 Skip，其他插件通过。状态应为 Success，这两个插件应记入 state.skipFilterPlugins",
        },
      ).toEqual({ status: "Success", skipped: ["Ports", "Spread"] });
      const status = t.student.filter.runFilterPlugins(plugins, state, pod("p"), n1);
      t.expect(
        { status: shown(status), calls: log.lines("filter") },
        {
          en: "runFilterPlugins should not call the plugins that returned Skip in PreFilter",
          zh: "runFilterPlugins 不应调用在 PreFilter 返回 Skip 的插件",
        },
      ).toEqual({ status: "Success", calls: ["filter Fit on n1", "filter Volumes on n1"] });
      const next = new MapCycleState();
      t.student.pre_filter.runPreFilterPlugins([both("Fit", "Skip")], next, pod("q"), frozen([n1]));
      t.expect(
        { first: [...state.skipFilterPlugins], second: [...next.skipFilterPlugins] },
        {
          en: "For a second pod, only Fit returned Skip. Each pod's state should have its own skipFilterPlugins",
          zh: "对第二个 Pod，只有 Fit 返回 Skip。每个 Pod 的 state 应各有自己的 skipFilterPlugins",
        },
      ).toEqual({ first: ["Ports", "Spread"], second: ["Fit"] });
    },
  );

  lab.test(
    "filter.first",
    {
      en: "Filter returns the first rejection, with the plugin's name",
      zh: "Filter 返回第一个拒绝，并带上插件名",
    },
    (t) => {
      const log = new CallLog(t);
      const plugins = frozen(
        [
          filter("Taints"),
          filter("Fit", says("Unschedulable", "Insufficient cpu")),
          filter("Affinity", says("UnschedulableAndUnresolvable", "no match")),
        ].map((one) => log.recorded(one)),
      );
      const status = t.student.filter.runFilterPlugins(
        plugins,
        new MapCycleState(),
        pod("p"),
        nodes("n1")[0] as NodeInfo,
      );
      t.expect(
        { status: shown(status), calls: log.lines() },
        {
          en: "The Taints plugin accepted the node, and Fit rejected it. The result should be Fit's status, and Affinity should not be called",
          zh: "Taints 通过，Fit 拒绝。结果应是 Fit 的状态，不应再调用 Affinity",
        },
      ).toEqual({
        status: "Unschedulable of Fit: Insufficient cpu",
        calls: ["filter Taints on n1", "filter Fit on n1"],
      });
    },
  );

  lab.test(
    "filter.error",
    {
      en: "An unexpected status becomes an Error that names the plugin and the extension point",
      zh: "意外的状态都转成 Error，并写明插件和扩展点",
    },
    (t) => {
      const status = t.student.filter.runFilterPlugins(
        [filter("Fit", says("Error", "the lister is broken"))],
        new MapCycleState(),
        pod("p"),
        nodes("n1")[0] as NodeInfo,
      );
      t.expect(shown(status), {
        en: "Filter returned Error. The result should name the plugin and the extension point",
        zh: "Filter 返回 Error，结果应写明插件和扩展点",
      }).toBe('Error of Fit: running Filter plugin "Fit": the lister is broken');
      t.expect(
        t.student.filter.runFilterPlugins(
          [filter("Fit", says("Wait", "hm"))],
          new MapCycleState(),
          pod("p"),
          nodes("n1")[0] as NodeInfo,
        )?.code,
        {
          en: "Filter returned Wait, which only Permit may do, so the result should be an Error",
          zh: "Filter 返回了只有 Permit 才能返回的 Wait，结果应为 Error",
        },
      ).toBe("Error");
      t.expect(
        shown(
          t.student.pre_filter.runPreFilterPlugins(
            [pre("Fit", { status: says("Error", "the lister is broken") })],
            new MapCycleState(),
            pod("p"),
            nodes("n1"),
          ).status,
        ),
        {
          en: "PreFilter returned Error. The result should name the plugin and the extension point",
          zh: "PreFilter 返回 Error，结果应写明插件和扩展点",
        },
      ).toBe('Error of Fit: running PreFilter plugin "Fit": the lister is broken');
    },
  );

  lab.test(
    "filter.pre-refuses",
    {
      en: "PreFilter stops at the first plugin that rejects the pod",
      zh: "PreFilter 遇到第一个拒绝就停止",
    },
    (t) => {
      const log = new CallLog(t);
      const plugins = frozen(
        [
          pre("A"),
          pre("Volumes", { status: says("UnschedulableAndUnresolvable", "claim not found") }),
          pre("C"),
        ].map((one) => log.recorded(one)),
      );
      const outcome = t.student.pre_filter.runPreFilterPlugins(
        plugins,
        new MapCycleState(),
        pod("p"),
        nodes("n1"),
      );
      t.expect(
        { status: shown(outcome.status), calls: log.lines() },
        {
          en: "The second of three PreFilter plugins rejected the pod. That should be the result, and the third should not be called",
          zh: "三个 PreFilter 插件中的第二个拒绝了 Pod。这应是最终结果，不应再调用第三个",
        },
      ).toEqual({
        status: "UnschedulableAndUnresolvable of Volumes: claim not found",
        calls: ["preFilter A", "preFilter Volumes"],
      });
    },
  );

  lab.test(
    "filter.narrow",
    {
      en: "The node sets from several PreFilter plugins are intersected",
      zh: "各个 PreFilter 指定的节点取交集",
    },
    (t) => {
      const log = new CallLog(t);
      const naming = (name: string, ...names: string[]) =>
        log.recorded(pre(name, { result: { nodeNames: new Set(names) } }));

      const run = (...plugins: PreFilterPlugin[]) => {
        const {
          result,
          status,
          plugins: by,
        } = t.student.pre_filter.runPreFilterPlugins(
          plugins,
          new MapCycleState(),
          pod("p"),
          nodes("n1", "n2", "n3", "n4"),
        );
        return {
          nodes: result?.nodeNames === undefined ? "all" : [...result.nodeNames].sort(),
          by: [...by].sort(),
          status: shown(status),
        };
      };

      t.expect(run(pre("Quiet"), pre("All", { result: {} })), {
        en: "One plugin returned nothing, and another a result without nodeNames. All nodes should remain",
        zh: "一个插件返回 undefined，另一个的结果没有 nodeNames，应保留所有节点",
      }).toEqual({ nodes: "all", by: [], status: "Success" });
      t.expect(run(naming("A", "n1", "n2", "n3"), pre("Quiet"), naming("B", "n4", "n3", "n2")), {
        en: "Plugin A allows n1 to n3, and B allows n2 to n4. Only n2 and n3 should remain",
        zh: "插件 A 指定 n1 到 n3，B 指定 n2 到 n4，应只剩下 n2 和 n3",
      }).toEqual({ nodes: ["n2", "n3"], by: ["A", "B"], status: "Success" });

      log.clear();
      t.expect(run(naming("B", "n1"), naming("A", "n2"), naming("C", "n1")), {
        en: "Plugin B allows only n1, and A allows only n2. No node is left, so the pod should be rejected",
        zh: "插件 B 只指定 n1，A 只指定 n2。没有剩下任何节点，应拒绝 Pod",
      }).toEqual({
        nodes: [],
        by: ["A", "B"],
        status:
          "UnschedulableAndUnresolvable of A: node(s) didn't satisfy plugin(s) [A B] simultaneously",
      });
      t.expect(log.lines(), {
        en: "Once no node is left, no more plugins should be called",
        zh: "候选节点为空之后，不应再调用其他插件",
      }).toEqual(["preFilter B", "preFilter A"]);

      t.expect(
        run(
          log.recorded(
            pre("Skipping", { status: says("Skip"), result: { nodeNames: new Set(["n1"]) } }),
          ),
        ),
        {
          en: "A plugin returned Skip together with a set of nodes. The set should be ignored",
          zh: "插件返回 Skip 的同时指定了节点，这些节点应被忽略",
        },
      ).toEqual({ nodes: "all", by: [], status: "Success" });

      const shared = new Set(["n1", "n2", "n3"]);
      t.expect(
        {
          ...run(
            pre("A", { status: says("Success"), result: { nodeNames: shared } }),
            naming("B", "n1", "n2"),
            pre("All", { result: {} }),
            naming("C", "n2", "n3"),
          ),
          setOfA: [...shared],
        },
        {
          en: "Plugin A allows n1 to n3, B allows n1 and n2, a third plugin has no nodeNames, and C allows n2 and n3. Only n2 should remain, and A's set should not be modified",
          zh: "插件 A 指定 n1 到 n3，B 指定 n1、n2，第三个插件没有 nodeNames，C 指定 n2、n3。应只剩下 n2，并且不能修改 A 返回的集合",
        },
      ).toEqual({
        nodes: ["n2"],
        by: ["A", "B", "C"],
        status: "Success",
        setOfA: ["n1", "n2", "n3"],
      });

      t.expect(run(naming("A"), naming("B", "n1")), {
        en: "The first plugin returned an empty set. That should mean no nodes, not all nodes",
        zh: "第一个插件返回空集合，这应表示没有节点，而不是所有节点",
      }).toEqual({
        nodes: [],
        by: ["A"],
        status: "UnschedulableAndUnresolvable of A: node(s) didn't satisfy plugin A",
      });
    },
  );
}
