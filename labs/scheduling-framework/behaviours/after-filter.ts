import { MapCycleState } from "@/labs/scheduler/framework/cycle_state";
import type { Diagnosis, PluginStatus, PostFilterReturn } from "@reconcile/api";
import { CallLog } from "./call-log";
import { nodes, pod } from "./scene";
import { says, shown } from "./statuses";
import type { Builder } from "./student";

/** PostFilter and PreScore, of which one comes after Filter. */
export function afterFilterTests(lab: Builder): void {
  lab.test(
    "filter.post",
    {
      en: "No more PostFilter plugins are called after the first one that makes room",
      zh: "PostFilter：有插件腾出位置之后，不再调用其他插件",
    },
    async (t) => {
      const log = new CallLog(t.sim());
      const diagnosis: Diagnosis = {
        nodeToStatus: new Map(),
        unschedulablePlugins: new Set(),
        pendingPlugins: new Set(),
        preFilterMsg: "",
        postFilterMsg: "",
      };
      const run = async (...answers: PostFilterReturn[]) => {
        log.clear();
        const { status, nominatingInfo } = await t.student.post_filter.runPostFilterPlugins(
          answers.map((answer, i) =>
            log.recorded({ name: `P${i + 1}`, postFilter: () => Promise.resolve(answer) }),
          ),
          new MapCycleState(),
          pod("p"),
          diagnosis,
        );
        return {
          status: shown(status),
          asked: log.calls.length,
          nominated: nominatingInfo?.nominatedNodeName ?? "nothing",
        };
      };
      const override = (nominatedNodeName: string) => ({
        nominatingInfo: { nominatedNodeName, nominatingMode: "override" as const },
      });
      t.expect(
        await run(
          { status: says("Unschedulable", "no victims") },
          { status: says("Success"), ...override("n1") },
          { status: says("Unschedulable") },
        ),
        {
          en: "The first plugin finds nothing, the second makes room on n1, and there is a third. The status, how many were called, and the nominated node",
          zh: "第一个不行，第二个在 n1 腾出位置，还有第三个。状态、调用了几个插件、提名的节点",
        },
      ).toEqual({ status: "Success of nobody: ", asked: 2, nominated: "n1" });
      t.expect(
        await run(
          { status: says("Unschedulable", "one") },
          { status: says("Unschedulable", "two"), ...override("") },
        ),
        {
          en: "Neither plugin finds anything, and the second clears the nomination",
          zh: "都不行；第二个撤回提名",
        },
      ).toEqual({ status: "Unschedulable of P1: one, two", asked: 2, nominated: "" });
      t.expect(
        await run(
          { status: says("UnschedulableAndUnresolvable", "hopeless") },
          { status: says("Success") },
        ),
        {
          en: "The first plugin says that nothing can help",
          zh: "第一个返回 UnschedulableAndUnresolvable",
        },
      ).toEqual({
        status: "UnschedulableAndUnresolvable of P1: hopeless",
        asked: 1,
        nominated: "nothing",
      });
      t.expect(
        await run(
          { status: says("Error", "broken") },
          { status: says("Success"), ...override("n1") },
        ),
        {
          en: "The first plugin returns Error",
          zh: "第一个插件返回 Error",
        },
      ).toEqual({
        status: 'Error of P1: running PostFilter plugin "P1": broken',
        asked: 1,
        nominated: "nothing",
      });
      t.expect(
        await run(
          { status: says("Unschedulable", "one", "two"), ...override("n1") },
          { status: says("Pending", "three"), ...override("n2") },
          {
            status: says("Unschedulable", "four"),
            nominatingInfo: { nominatedNodeName: "n3", nominatingMode: "noop" },
          },
          { status: says("Unschedulable", "five") },
        ),
        {
          en: "Four plugins refuse, the first with two reasons and the second with Pending. They nominate n1 and n2 with the mode override, n3 with noop, and nothing",
          zh: "四个插件都拒绝，第一个有两个原因，第二个返回 Pending。它们依次以 override 提名 n1、n2，以 noop 提名 n3，最后一个不提名",
        },
      ).toEqual({
        status: "Unschedulable of P1: one, two, three, four, five",
        asked: 4,
        nominated: "n2",
      });
      t.expect(
        (await run({ status: says("UnschedulableAndUnresolvable", "hopeless"), ...override("") }))
          .nominated,
        {
          en: "A plugin says that nothing can help, and clears the nomination. The nominated node",
          zh: "插件返回 UnschedulableAndUnresolvable，同时撤回提名。提名的节点",
        },
      ).toBe("");
      t.expect((await run()).status.split(" ")[0], {
        en: "The code if there is no PostFilter plugin",
        zh: "没有 PostFilter 插件时的 code",
      }).toBe("Unschedulable");
    },
  );

  lab.test(
    "filter.pre-score",
    {
      en: "If PreScore returns Skip, the plugin does not score; if it refuses, that is an error",
      zh: "PreScore 返回 Skip 的插件不打分；这里的拒绝是错误",
    },
    (t) => {
      const state = new MapCycleState();
      const plugin = (name: string, status?: PluginStatus) => ({ name, preScore: () => status });
      const run = (...plugins: ReturnType<typeof plugin>[]) =>
        shown(t.student.pre_score.runPreScorePlugins(plugins, state, pod("p"), nodes("n1")));
      t.expect(
        {
          status: run(plugin("Image", says("Skip")), plugin("Fit")),
          skipped: [...state.skipScorePlugins],
        },
        {
          en: "Image returns Skip, Fit returns nothing. The status, and state.skipScorePlugins",
          zh: "Image 返回 Skip，Fit 返回 undefined。状态，以及 state.skipScorePlugins",
        },
      ).toEqual({ status: "Success", skipped: ["Image"] });
      t.expect(run(plugin("Fit", says("Unschedulable", "no"))), {
        en: "Fit refuses in PreScore. The status",
        zh: "Fit 在 PreScore 拒绝时的状态",
      }).toBe('Error of Fit: running PreScore plugin "Fit": no');
      const next = new MapCycleState();
      t.student.pre_score.runPreScorePlugins(
        [
          plugin("Taints", says("Skip")),
          plugin("Fit", says("Success")),
          plugin("Spread", says("Skip")),
        ],
        next,
        pod("q"),
        nodes("n1"),
      );
      t.expect([...next.skipScorePlugins].sort(), {
        en: "For a second pod with its own state, Taints and Spread return Skip, and Fit returns Success. skipScorePlugins in that state",
        zh: "第二个 Pod 有自己的 state，Taints 和 Spread 返回 Skip，Fit 返回 Success。这个 state 里的 skipScorePlugins",
      }).toEqual(["Spread", "Taints"]);
    },
  );
}
