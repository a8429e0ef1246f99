import { MapCycleState } from "@/labs/scheduler/framework/cycle_state";
import type { Code, FilterPlugin, NodeInfo, PluginStatus, PreFilterPlugin } from "@reconcile/api";
import { CallLog } from "./call-log";
import { nodes, pod } from "./scene";
import { says, shown } from "./statuses";
import type { Builder, Context } from "./student";

const logOf = (t: Context) => new CallLog(t.sim());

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
      const log = logOf(t);
      const state = new MapCycleState();
      const both = (name: string, code?: Code) =>
        log.recorded({ ...pre(name, code && { status: says(code) }), ...filter(name) });
      const plugins = [
        both("Ports", "Skip"),
        both("Fit"),
        both("Volumes", "Success"),
        both("Spread", "Skip"),
      ];
      const [n1] = nodes("n1") as [NodeInfo];
      const outcome = t.student.pre_filter.runPreFilterPlugins(plugins, state, pod("p"), [n1]);
      t.expect(
        { status: shown(outcome.status), skipped: [...state.skipFilterPlugins] },
        {
          en: "Ports and Spread return Skip, Fit returns nothing, Volumes returns Success. The status, and state.skipFilterPlugins",
          zh: "Ports 和 Spread 返回 Skip，Fit 返回 undefined，Volumes 返回 Success。状态，以及 state.skipFilterPlugins",
        },
      ).toEqual({ status: "Success", skipped: ["Ports", "Spread"] });
      const status = t.student.filter.runFilterPlugins(plugins, state, pod("p"), n1);
      t.expect(
        { status: shown(status), calls: log.lines("filter") },
        {
          en: "runFilterPlugins with the same state. The status, and the calls",
          zh: "用同一个 state 调用 runFilterPlugins。状态，以及调用了哪些插件",
        },
      ).toEqual({ status: "Success", calls: ["filter Fit on n1", "filter Volumes on n1"] });
      const next = new MapCycleState();
      t.student.pre_filter.runPreFilterPlugins([both("Fit", "Skip")], next, pod("q"), [n1]);
      t.expect(
        { first: [...state.skipFilterPlugins], second: [...next.skipFilterPlugins] },
        {
          en: "For a second pod with its own state, only Fit returns Skip. skipFilterPlugins in both states",
          zh: "第二个 Pod 有自己的 state，只有 Fit 对它返回 Skip。两个 state 里的 skipFilterPlugins",
        },
      ).toEqual({ first: ["Ports", "Spread"], second: ["Fit"] });
    },
  );

  lab.test(
    "filter.first",
    {
      en: "The first refusal is the result, with the plugin's name",
      zh: "返回第一个拒绝，并带上插件名",
    },
    (t) => {
      const log = logOf(t);
      const plugins = [
        filter("Taints"),
        filter("Fit", says("Unschedulable", "Insufficient cpu")),
        filter("Affinity", says("UnschedulableAndUnresolvable", "no match")),
      ].map((one) => log.recorded(one));
      const status = t.student.filter.runFilterPlugins(
        plugins,
        new MapCycleState(),
        pod("p"),
        nodes("n1")[0] as NodeInfo,
      );
      t.expect(
        { status: shown(status), calls: log.lines() },
        {
          en: "Taints returns nothing, Fit refuses, and Affinity would refuse too. The status, and the calls",
          zh: "Taints 返回 undefined，Fit 拒绝，Affinity 也会拒绝。状态，以及调用了哪些插件",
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
      en: "Anything but success and refusal becomes an Error that names the plugin and the extension point",
      zh: "既非允许也非拒绝的状态都是 Error，并写明来自哪个插件",
    },
    (t) => {
      const status = t.student.filter.runFilterPlugins(
        [filter("Fit", says("Error", "the lister is broken"))],
        new MapCycleState(),
        pod("p"),
        nodes("n1")[0] as NodeInfo,
      );
      t.expect(shown(status), {
        en: "Filter returns Error. The status",
        zh: "Filter 返回 Error 时的状态",
      }).toBe('Error of Fit: running Filter plugin "Fit": the lister is broken');
      t.expect(
        t.student.filter.runFilterPlugins(
          [filter("Fit", says("Wait", "hm"))],
          new MapCycleState(),
          pod("p"),
          nodes("n1")[0] as NodeInfo,
        )?.code,
        {
          en: "Filter returns Wait, which only Permit may do. The code that the framework turns it into",
          zh: "Filter 返回 Wait，而只有 Permit 能返回它。框架给出的 code",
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
        { en: "PreFilter returns Error. The status", zh: "PreFilter 返回 Error 时的状态" },
      ).toBe('Error of Fit: running PreFilter plugin "Fit": the lister is broken');
    },
  );

  lab.test(
    "filter.pre-refuses",
    {
      en: "If a PreFilter refuses the pod, no other plugin is called",
      zh: "PreFilter 拒绝 Pod，对所有节点到此为止",
    },
    (t) => {
      const log = logOf(t);
      const plugins = [
        pre("A"),
        pre("Volumes", { status: says("UnschedulableAndUnresolvable", "claim not found") }),
        pre("C"),
      ].map((one) => log.recorded(one));
      const outcome = t.student.pre_filter.runPreFilterPlugins(
        plugins,
        new MapCycleState(),
        pod("p"),
        nodes("n1"),
      );
      t.expect(
        { status: shown(outcome.status), calls: log.lines() },
        {
          en: "The second of three plugins refuses. The status, and the calls",
          zh: "三个插件里的第二个拒绝。状态，以及调用了哪些插件",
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
      en: "If several PreFilter plugins name nodes, only those that all of them name remain",
      zh: "各个 PreFilter 指定的节点取交集",
    },
    (t) => {
      const log = logOf(t);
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
        en: "One plugin returns nothing, another a result without nodeNames",
        zh: "一个返回 undefined，另一个的结果没有 nodeNames",
      }).toEqual({ nodes: "all", by: [], status: "Success" });
      t.expect(run(naming("A", "n1", "n2", "n3"), pre("Quiet"), naming("B", "n4", "n3", "n2")), {
        en: "A names n1 to n3, and B names n2 to n4",
        zh: "A 指定 n1 到 n3，B 指定 n2 到 n4",
      }).toEqual({ nodes: ["n2", "n3"], by: ["A", "B"], status: "Success" });
      log.clear();
      t.expect(run(naming("B", "n1"), naming("A", "n2"), naming("C", "n1")), {
        en: "B names n1, and A names n2, so no node is left",
        zh: "B 指定 n1，A 指定 n2：没有剩下任何节点",
      }).toEqual({
        nodes: [],
        by: ["A", "B"],
        status:
          "UnschedulableAndUnresolvable of A: node(s) didn't satisfy plugin(s) [A B] simultaneously",
      });
      t.expect(log.lines(), { en: "Which plugins were called", zh: "调用了哪些插件" }).toEqual([
        "preFilter B",
        "preFilter A",
      ]);
      t.expect(
        run(
          log.recorded(
            pre("Skipping", { status: says("Skip"), result: { nodeNames: new Set(["n1"]) } }),
          ),
        ),
        {
          en: "Skip together with a result, which must be ignored",
          zh: "Skip 同时带结果：结果忽略",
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
          en: "A names n1 to n3 with the status Success, B names n1 and n2, the next result has no nodeNames, and C names n2 and n3. The set that A returned must not change",
          zh: "A 指定 n1 到 n3 并返回 Success，B 指定 n1、n2，下一个结果没有 nodeNames，C 指定 n2、n3。A 返回的集合不应被修改",
        },
      ).toEqual({
        nodes: ["n2"],
        by: ["A", "B", "C"],
        status: "Success",
        setOfA: ["n1", "n2", "n3"],
      });
      t.expect(run(naming("A"), naming("B", "n1")), {
        en: "The first plugin returns an empty set, which means no node rather than all nodes",
        zh: "第一个插件返回空集合，这表示没有节点，而不是所有节点",
      }).toEqual({
        nodes: [],
        by: ["A"],
        status: "UnschedulableAndUnresolvable of A: node(s) didn't satisfy plugin A",
      });
    },
  );
}
