import { MapCycleState } from "@/labs/scheduler/framework/cycle_state";
import type { Diagnosis, PluginStatus, PostFilterReturn } from "@reconcile/api";
import { frozen, requireThis } from "@/labs/world/testing/given";
import { CallLog } from "./call-log";
import { nodes, pod } from "./scene";
import { says, shown } from "./statuses";
import type { Builder } from "./student";

/** PostFilter and PreScore, of which one comes after Filter. */
export function afterFilterTests(lab: Builder): void {
  lab.test(
    "filter.post",
    {
      en: "PostFilter stops at the first plugin that makes room",
      zh: "PostFilter：有插件腾出位置之后，不再调用其他插件",
    },
    async (t) => {
      const log = new CallLog(t);
      const diagnosis: Diagnosis = frozen({
        nodeToStatus: new Map(),
        unschedulablePlugins: new Set(),
        pendingPlugins: new Set(),
        preFilterMsg: "",
        postFilterMsg: "",
      });

      const run = async (...answers: PostFilterReturn[]) => {
        log.clear();
        const { status, nominatingInfo } = await t.student.post_filter.runPostFilterPlugins(
          frozen(
            answers.map((answer, i) =>
              log.recorded({ name: `P${i + 1}`, postFilter: () => Promise.resolve(answer) }),
            ),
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
          en: "The second of three PostFilter plugins made room on n1. The result should be Success with n1 nominated, and the third should not be called",
          zh: "三个 PostFilter 插件中，第二个在 n1 上腾出了位置。结果应为 Success 并提名 n1，不应再调用第三个",
        },
      ).toEqual({ status: "Success of nobody: ", asked: 2, nominated: "n1" });

      t.expect(
        await run(
          { status: says("Unschedulable", "one") },
          { status: says("Unschedulable", "two"), ...override("") },
        ),
        {
          en: "Neither PostFilter plugin made room, and the second cleared the nomination. The result should include both plugins' reasons, and an empty nomination",
          zh: "两个 PostFilter 插件都没有腾出位置，第二个清除了提名。结果应包含两者的原因，提名为空",
        },
      ).toEqual({ status: "Unschedulable of P1: one, two", asked: 2, nominated: "" });

      t.expect(
        await run(
          { status: says("UnschedulableAndUnresolvable", "hopeless") },
          { status: says("Success") },
        ),
        {
          en: "The first PostFilter plugin returned UnschedulableAndUnresolvable, which should be the final result",
          zh: "第一个 PostFilter 插件返回 UnschedulableAndUnresolvable，这应是最终结果",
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
          en: "The first PostFilter plugin returned Error, which should be the final result",
          zh: "第一个 PostFilter 插件返回 Error，这应是最终结果",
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
          en: "Four PostFilter plugins rejected the pod, one of them with Pending. The first two nominated n1 and n2 in override mode, and the third nominated n3 in noop mode. The result should have all the reasons, and nominate n2",
          zh: "四个 PostFilter 插件都拒绝了 Pod，其中一个返回 Pending。前两个以 override 模式提名 n1、n2，第三个以 noop 模式提名 n3。结果应包含所有原因，并提名 n2",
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
          en: "A PostFilter plugin returned UnschedulableAndUnresolvable and cleared the nomination. The result should also have an empty nomination",
          zh: "PostFilter 插件返回 UnschedulableAndUnresolvable，并清除了提名。结果中的提名也应为空",
        },
      ).toBe("");
      t.expect((await run()).status.split(" ")[0], {
        en: "Without PostFilter plugins, the status should be Unschedulable",
        zh: "没有 PostFilter 插件时，状态应为 Unschedulable",
      }).toBe("Unschedulable");
    },
  );

  lab.test(
    "filter.pre-score",
    {
      en: "In PreScore, Skip leaves a plugin out of scoring, and a rejection is an error",
      zh: "PreScore 返回 Skip 的插件不打分；这里的拒绝是错误",
    },
    (t) => {
      const state = new MapCycleState();
      const plugin = (name: string, status?: PluginStatus) =>
        requireThis(t, { name, preScore: () => status });
      const run = (...plugins: ReturnType<typeof plugin>[]) =>
        shown(
          t.student.pre_score.runPreScorePlugins(
            frozen(plugins),
            state,
            pod("p"),
            frozen(nodes("n1")),
          ),
        );
      t.expect(
        {
          status: run(plugin("Image", says("Skip")), plugin("Fit")),
          skipped: [...state.skipScorePlugins],
        },
        {
          en: "In PreScore, the plugin Image returned Skip and Fit returned nothing. The status should be Success, with Image in state.skipScorePlugins",
          zh: "在 PreScore，Image 插件返回 Skip，Fit 返回 undefined。状态应为 Success，Image 应记入 state.skipScorePlugins",
        },
      ).toEqual({ status: "Success", skipped: ["Image"] });
      t.expect(run(plugin("Fit", says("Unschedulable", "no"))), {
        en: "Fit rejected the pod in PreScore, which should become an Error",
        zh: "Fit 在 PreScore 拒绝了 Pod，这应转成 Error",
      }).toBe('Error of Fit: running PreScore plugin "Fit": no');
      const next = new MapCycleState();
      t.student.pre_score.runPreScorePlugins(
        frozen([
          plugin("Taints", says("Skip")),
          plugin("Fit", says("Success")),
          plugin("Spread", says("Skip")),
        ]),
        next,
        pod("q"),
        frozen(nodes("n1")),
      );
      t.expect([...next.skipScorePlugins].sort(), {
        en: "For a second pod, Taints and Spread returned Skip, and Fit returned Success. That pod's skipScorePlugins should contain only the first two",
        zh: "对第二个 Pod，Taints 和 Spread 返回 Skip，Fit 返回 Success。它的 skipScorePlugins 应只包含前两个",
      }).toEqual(["Spread", "Taints"]);
    },
  );
}
