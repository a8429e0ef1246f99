import { MapCycleState } from "@/labs/scheduler/framework/cycle_state";
import type { Code, PluginStatus } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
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
      const log = new CallLog(t);

      const run = async (...statuses: (PluginStatus | undefined)[]) => {
        log.clear();
        const plugins = frozen(
          statuses.map((status, i) =>
            log.recorded({ name: `B${i + 1}`, bind: () => Promise.resolve(status) }),
          ),
        );
        return [
          shown(await t.student.bind.runBindPlugins(plugins, new MapCycleState(), pod("p"), "n1")),
          ...log.lines(),
        ];
      };

      t.expect(await run(says("Skip"), undefined, undefined), {
        en: "The Bind plugin B1 returned Skip, and B2 bound the pod, so B3 should not be called. The status, followed by the calls",
        zh: "Bind 插件 B1 返回 Skip，B2 完成了绑定，不应再调用 B3。状态及各次调用",
      }).toEqual(["Success", "bind B1 on n1", "bind B2 on n1"]);
      t.expect(await run(says("Error", "conflict"), undefined), {
        en: "The Bind plugin B1 failed, so no other plugin should be tried. The status, followed by the calls",
        zh: "Bind 插件 B1 失败，不应再尝试其他插件。状态及各次调用",
      }).toEqual(['Error of B1: running Bind plugin "B1": conflict', "bind B1 on n1"]);
      t.expect((await run(says("Skip")))[0]?.split(" ")[0], {
        en: "If every Bind plugin returns Skip, the status should be Skip",
        zh: "所有 Bind 插件都返回 Skip 时，状态应为 Skip",
      }).toBe("Skip");
      t.expect((await run(says("Success"), undefined)).slice(1), {
        en: "The Bind plugin B1 returned Success, so no other plugin should be called",
        zh: "Bind 插件 B1 返回 Success，不应再调用其他插件",
      }).toEqual(["bind B1 on n1"]);

      t.expect(
        outcome(
          await t.student.bind.runBindPlugins(
            frozen([{ name: "B1", bind: async () => says("Success") }]),
            new MapCycleState(),
            pod("p"),
            "n1",
          ),
        ),
        {
          en: "The only Bind plugin returned Success, so the result should be Success",
          zh: "唯一的 Bind 插件返回 Success，结果应为 Success",
        },
      ).toBe("Success");

      t.expect(await run(says("Skip"), says("Unschedulable", "taken"), undefined), {
        en: "The Bind plugin B1 returned Skip, and B2 rejected the pod, which should be final. The status, followed by the calls",
        zh: "Bind 插件 B1 返回 Skip，B2 拒绝了 Pod，这应是最终结果。状态及各次调用",
      }).toEqual(["Unschedulable of B2: taken", "bind B1 on n1", "bind B2 on n1"]);
      t.expect((await run())[0]?.split(" ")[0], {
        en: "Without Bind plugins, the status should be Skip",
        zh: "没有 Bind 插件时，状态应为 Skip",
      }).toBe("Skip");
    },
  );

  lab.test(
    "bind.pre",
    {
      en: "PreBind skips plugins with nothing to do, and stops at the first failure",
      zh: "PreBind：没有事要做的插件不调用，遇到第一个失败就终止",
    },
    async (t) => {
      const log = new CallLog(t);
      const cycle = new MapCycleState();
      const plugin = (name: string, flight?: Code, status?: PluginStatus) =>
        log.recorded({
          name,
          preBindPreFlight: () => (flight === undefined ? undefined : { status: says(flight) }),
          preBind: () => Promise.resolve(status),
        });
      const status = await t.student.bind.runPreBindPlugins(
        frozen([
          plugin("Idle", "Skip"),
          plugin("Attach"),
          plugin("Claim", "Success", says("Error", "gone")),
          plugin("Last"),
        ]),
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
          en: "The plugin Idle returned Skip from preBindPreFlight, so its PreBind should not run. Claim's PreBind failed, which should be the result",
          zh: "Idle 插件的 preBindPreFlight 返回 Skip，不应执行它的 PreBind。Claim 的 PreBind 失败，这应是最终结果",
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
      en: "preBindPreFlight is called on every plugin before the first PreBind",
      zh: "先对所有插件调用 preBindPreFlight，再开始 PreBind",
    },
    async (t) => {
      const log = new CallLog(t);
      const run = async (...codes: Code[]) => {
        log.clear();
        const plugins = frozen(
          codes.map((code, i) =>
            log.recorded({
              name: `P${i + 1}`,
              preBindPreFlight: () => ({ status: says(code) }),
              preBind: async () => undefined,
            }),
          ),
        );
        return [
          outcome(
            await t.student.bind.runPreBindPlugins(plugins, new MapCycleState(), pod("p"), "n1"),
          ),
          ...log.lines().map((line) => line.replace(" on n1", "")),
        ];
      };
      t.expect(await run("Skip", "Success", "Skip"), {
        en: "preBindPreFlight returned Skip for P1 and P3, so only P2's PreBind should run. The status, followed by the calls",
        zh: "P1 和 P3 的 preBindPreFlight 返回 Skip，只应执行 P2 的 PreBind。状态及各次调用",
      }).toEqual([
        "Success",
        "preBindPreFlight P1",
        "preBindPreFlight P2",
        "preBindPreFlight P3",
        "preBind P2",
      ]);
      t.expect(await run("Success", "Error"), {
        en: "preBindPreFlight returned Error for P2, so no PreBind should run. The status, followed by the calls",
        zh: "P2 的 preBindPreFlight 返回 Error，不应执行任何 PreBind。状态及各次调用",
      }).toEqual(["Error of P2", "preBindPreFlight P1", "preBindPreFlight P2"]);
      t.expect((await run("Success")).at(-1), {
        en: "P1 skipped an earlier pod, but has work to do for this one, so its PreBind should run",
        zh: "P1 跳过了之前的 Pod，但对这个 Pod 没有返回 Skip，应执行它的 PreBind",
      }).toBe("preBind P1");
    },
  );
}
