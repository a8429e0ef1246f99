import { MapCycleState } from "@/labs/scheduler/framework/cycle_state";
import type { Code, PluginStatus } from "@reconcile/api";
import { CallLog } from "./call-log";
import { pod } from "./scene";
import { outcome, says, shown } from "./statuses";
import type { Builder } from "./student";

export function bindingTests(lab: Builder): void {
  lab.test(
    "bind.first",
    {
      en: "The first Bind plugin that does not return Skip binds the pod",
      zh: "由第一个不返回 Skip 的 Bind 插件完成绑定",
    },
    async (t) => {
      const log = new CallLog(t.sim());
      const run = async (...statuses: (PluginStatus | undefined)[]) => {
        log.clear();
        const plugins = statuses.map((status, i) =>
          log.recorded({ name: `B${i + 1}`, bind: () => Promise.resolve(status) }),
        );
        return [
          shown(await t.student.bind.runBindPlugins(plugins, new MapCycleState(), pod("p"), "n1")),
          ...log.lines(),
        ];
      };
      t.expect(await run(says("Skip"), undefined, undefined), {
        en: "B1 returns Skip, B2 binds, and there is a B3. The status, and the calls",
        zh: "B1 返回 Skip，B2 绑定，后面还有 B3。状态，以及调用了哪些插件",
      }).toEqual(["Success", "bind B1 on n1", "bind B2 on n1"]);
      t.expect(await run(says("Error", "conflict"), undefined), {
        en: "B1 fails. No other plugin may try",
        zh: "B1 失败，不能再交给其他插件。状态，以及调用了哪些插件",
      }).toEqual(['Error of B1: running Bind plugin "B1": conflict', "bind B1 on n1"]);
      t.expect((await run(says("Skip")))[0]?.split(" ")[0], {
        en: "All plugins return Skip. The status",
        zh: "全都返回 Skip 时的状态",
      }).toBe("Skip");
      t.expect((await run(says("Success"), undefined)).slice(1), {
        en: "B1 returns the status Success. The calls",
        zh: "B1 返回 Success。调用了哪些插件",
      }).toEqual(["bind B1 on n1"]);
      t.expect(
        outcome(
          await t.student.bind.runBindPlugins(
            [{ name: "B1", bind: async () => says("Success") }],
            new MapCycleState(),
            pod("p"),
            "n1",
          ),
        ),
        {
          en: "The only plugin returns the status Success. The status",
          zh: "唯一的插件返回 Success 时的状态",
        },
      ).toBe("Success");
      t.expect(await run(says("Skip"), says("Unschedulable", "taken"), undefined), {
        en: "B1 returns Skip, and B2 refuses, which is final too. The status, and the calls",
        zh: "B1 返回 Skip，B2 拒绝，这同样是最终结果。状态，以及调用了哪些插件",
      }).toEqual(["Unschedulable of B2: taken", "bind B1 on n1", "bind B2 on n1"]);
      t.expect((await run())[0]?.split(" ")[0], {
        en: "The status if there is no Bind plugin",
        zh: "没有 Bind 插件时的状态",
      }).toBe("Skip");
    },
  );

  lab.test(
    "bind.pre",
    {
      en: "PreBind: plugins with nothing to do are left out, and the first failure ends it",
      zh: "PreBind：没有事要做的插件不调用，遇到第一个失败就终止",
    },
    async (t) => {
      const log = new CallLog(t.sim());
      const cycle = new MapCycleState();
      const plugin = (name: string, flight?: Code, status?: PluginStatus) =>
        log.recorded({
          name,
          preBindPreFlight: () => (flight === undefined ? undefined : { status: says(flight) }),
          preBind: () => Promise.resolve(status),
        });
      const status = await t.student.bind.runPreBindPlugins(
        [
          plugin("Idle", "Skip"),
          plugin("Attach"),
          plugin("Claim", "Success", says("Error", "gone")),
          plugin("Last"),
        ],
        cycle,
        pod("p"),
        "n1",
      );
      t.expect(
        {
          status: shown(status),
          calls: log.lines("preBind"),
          skipped: [...cycle.skipPreBindPlugins],
        },
        {
          en: "Idle's PreBindPreFlight returns Skip, and Claim's PreBind fails",
          zh: "Idle 的 preBindPreFlight 返回 Skip，Claim 的 PreBind 失败",
        },
      ).toEqual({
        status: 'Error of Claim: running PreBind plugin "Claim": gone',
        calls: ["preBind Attach on n1", "preBind Claim on n1"],
        skipped: ["Idle"],
      });
    },
  );

  lab.test(
    "bind.pre-flight",
    {
      en: "All plugins are asked with preBindPreFlight before the first PreBind",
      zh: "先对所有插件调用 preBindPreFlight，再开始 PreBind",
    },
    async (t) => {
      const log = new CallLog(t.sim());
      const run = async (...codes: Code[]) => {
        log.clear();
        const plugins = codes.map((code, i) =>
          log.recorded({
            name: `P${i + 1}`,
            preBindPreFlight: () => ({ status: says(code) }),
            preBind: async () => undefined,
          }),
        );
        return [
          outcome(
            await t.student.bind.runPreBindPlugins(plugins, new MapCycleState(), pod("p"), "n1"),
          ),
          ...log.lines().map((line) => line.replace(" on n1", "")),
        ];
      };
      t.expect(await run("Skip", "Success", "Skip"), {
        en: "preBindPreFlight returns Skip for P1 and P3, and Success for P2. The status, and the calls",
        zh: "P1 和 P3 的 preBindPreFlight 返回 Skip，P2 的返回 Success。状态，以及各次调用",
      }).toEqual([
        "Success",
        "preBindPreFlight P1",
        "preBindPreFlight P2",
        "preBindPreFlight P3",
        "preBind P2",
      ]);
      t.expect(await run("Success", "Error"), {
        en: "For the next pod, preBindPreFlight returns Success for P1 and Error for P2. The status, and the calls",
        zh: "对下一个 Pod，P1 的 preBindPreFlight 返回 Success，P2 的返回 Error。状态，以及各次调用",
      }).toEqual(["Error of P2", "preBindPreFlight P1", "preBindPreFlight P2"]);
      t.expect((await run("Success")).at(-1), {
        en: "For a third pod, P1 has something to do, although it skipped the first pod. The last call",
        zh: "P1 跳过了第一个 Pod，但对第三个 Pod 有事要做。最后一次调用",
      }).toBe("preBind P1");
    },
  );
}
