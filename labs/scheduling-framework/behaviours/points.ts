import { MapCycleState } from "@/labs/scheduler/framework/cycle_state";
import type { Code, CycleState, NodeInfo, PluginStatus, Pod } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { nodes, pod } from "./scene";
import { outcome, says } from "./statuses";
import type { Builder, Context } from "./student";

/** A plugin for any extension point: `answer` is its method. */
interface Scripted {
  readonly name: string;
  answer(state: CycleState, pod: Pod): PluginStatus | undefined;
}

type Run = (
  plugins: readonly Scripted[],
  state: CycleState,
  pod: Pod,
) => PluginStatus | undefined | Promise<PluginStatus | undefined>;

/** Runs plugins A, B and C at one extension point. A returns the status Success, and B each of the codes in turn. */
async function expectCodes(
  t: Context,
  point: string,
  run: Run,
  results: Partial<Record<Code, Code>>,
): Promise<void> {
  for (const [code, result] of Object.entries(results) as [Code, Code][]) {
    const state = new MapCycleState();
    const called: string[] = [];
    const plugins = ["A", "B", "C"].map((name): Scripted => ({
      name,
      answer: (given, one) => {
        called.push(
          given === state && one.metadata?.name === "p"
            ? name
            : `${name} with another state or pod`,
        );
        return name === "B" ? says(code, "why") : says("Success");
      },
    }));
    const status = await run(plugins, state, pod("p"));
    t.expect(
      { status: outcome(status), called },
      {
        en: `In ${point}, plugins A and C return Success, and B returns ${code}. The resulting status or the list of called plugins is wrong`,
        zh: `在 ${point}，插件 A 和 C 返回 Success，B 返回 ${code}。得到的状态或调用的插件不对`,
      },
    ).toEqual(
      result === "Success"
        ? { status: "Success", called: ["A", "B", "C"] }
        : { status: `${result} of B`, called: ["A", "B"] },
    );
    if (result === "Error") {
      t.expect(status?.reasons.join(), {
        en: `Plugin B returned ${code} in ${point}. The reason should name the plugin and the extension point`,
        zh: `插件 B 在 ${point} 返回 ${code}，原因里应写明插件和扩展点`,
      }).toBe(`running ${point} plugin "B": why`);
    }
  }
}

/** The result of a status code at most extension points. */
const usual = {
  Success: "Success",
  Unschedulable: "Unschedulable",
  UnschedulableAndUnresolvable: "UnschedulableAndUnresolvable",
  Pending: "Pending",
  Error: "Error",
} as const;

export function filterCodeTests(lab: Builder): void {
  lab.test(
    "filter.codes",
    {
      en: "PreFilter, Filter and PreScore handle every status code",
      zh: "PreFilter、Filter 和 PreScore 能处理每一种状态码",
    },
    async (t) => {
      const [n1] = nodes("n1") as [NodeInfo];
      await expectCodes(
        t,
        "PreFilter",
        (plugins, state, one) =>
          t.student.pre_filter.runPreFilterPlugins(
            frozen(
              plugins.map(({ name, answer }) => ({
                name,
                preFilter: (given, other) => ({ status: answer(given, other) }),
              })),
            ),
            state,
            one,
            frozen([n1]),
          ).status,
        { ...usual, Wait: "Error" },
      );
      await expectCodes(
        t,
        "Filter",
        (plugins, state, one) =>
          t.student.filter.runFilterPlugins(
            frozen(plugins.map(({ name, answer }) => ({ name, filter: answer }))),
            state,
            one,
            n1,
          ),
        { ...usual, Skip: "Error" },
      );
      const broken = t.student.pre_score.runPreScorePlugins(
        frozen([
          { name: "A", preScore: () => says("Success") },
          { name: "B", preScore: () => says("Error", "why", "and why") },
        ]),
        new MapCycleState(),
        pod("p"),
        frozen([n1]),
      );
      t.expect(
        broken?.code === "Error" &&
          /^running PreScore plugin "B": why\W+and why$/.test(broken.reasons.join()),
        {
          en: `In PreScore, plugin B returned Error with two reasons. The result should be an Error that names B and both reasons, but it was: ${JSON.stringify(broken)}`,
          zh: `在 PreScore，插件 B 返回了带两个原因的 Error。结果应是写明 B 和这两个原因的 Error，实际是：${JSON.stringify(broken)}`,
        },
      ).toBe(true);
    },
  );
}

export function reserveCodeTests(lab: Builder): void {
  lab.test(
    "reserve.codes",
    {
      en: "Reserve, Permit and PreBind handle every status code",
      zh: "Reserve、Permit 和 PreBind 能处理每一种状态码",
    },
    async (t) => {
      await expectCodes(
        t,
        "Reserve",
        (plugins, state, one) =>
          t.student.reserve.runReservePluginsReserve(
            frozen(
              plugins.map(({ name, answer }) => ({ name, reserve: answer, unreserve: () => {} })),
            ),
            state,
            frozen(one),
            "n1",
          ),
        { ...usual, Skip: "Error", Wait: "Error" },
      );
      const { clock } = t.sim();
      await expectCodes(
        t,
        "Permit",
        (plugins, state, one) =>
          t.student.permit.runPermitPlugins(
            frozen(
              plugins.map(({ name, answer }) => ({
                name,
                permit: (given, other) => ({ status: answer(given, other), timeout: 1_000 }),
              })),
            ),
            clock,
            new t.student.waiting_pods.WaitingPodsMap(),
            state,
            frozen(one),
            "n1",
          ),
        { ...usual, Skip: "Error" },
      );
      await expectCodes(
        t,
        "PreBind",
        (plugins, state, one) =>
          t.student.bind.runPreBindPlugins(
            frozen(
              plugins.map(({ name, answer }) => ({
                name,
                preBind: async (given, other) => answer(given, other),
              })),
            ),
            state,
            frozen(one),
            "n1",
          ),
        { ...usual, Skip: "Error" },
      );
    },
  );
}
