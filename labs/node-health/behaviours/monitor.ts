import type { Lease, Node, NodeCondition } from "@reconcile/api";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import { ManualClock } from "@/lib/sim/manual-clock";
import { expectEach, nameCases, numberCases } from "@/labs/world/testing/expect-each";
import { frozen } from "@/labs/world/testing/given";
import { Fleet } from "../play/fleet";
import { notReadyTaint, unreachableTaint } from "../starter/nodes";
import { leaseTime, nodeWith } from "./fixtures";
import type { Builder, Context } from "./student";

/** A Lease that was renewed at this time on the node's clock, in seconds. */
export const leaseAt = (seconds: number): Lease => ({
  metadata: { name: "n1", resourceVersion: `${seconds}` },
  spec: { holderIdentity: "n1", leaseDurationSeconds: 40, renewTime: leaseTime(seconds) },
});

/** A node whose status was posted at this time on its own clock, in seconds. */
export function postedAt(seconds: number, status: NodeCondition["status"] = "True"): Node {
  const conditions = [{ type: "Ready", status, lastHeartbeatTime: timestamp(1000 * seconds) }];
  return {
    metadata: { name: "n1", resourceVersion: `${seconds}${status}` },
    status: { conditions },
  };
}

/** Creates a detector at `start`, and returns a function that asks it at a later time, in seconds. */
export function detectorAt(t: Context, start: number) {
  const clock = new ManualClock();
  clock.advanceTo(1000 * start);
  const detector = new t.student.monitor.SilenceDetector(clock);
  return (seconds: number, lease: Lease | undefined, node = postedAt(0)): boolean => {
    clock.advanceTo(1000 * seconds);
    return detector.isSilent(frozen(node), frozen(lease));
  };
}

export function monitorTests(lab: Builder): void {
  lab.test(
    "monitor.grace",
    {
      en: "A node is silent after more than 50 seconds without a heartbeat",
      zh: "超过 50 秒没有心跳才算失联",
    },
    (t) => {
      const ask = detectorAt(t, 0);
      expectEach(
        t,
        [0, 50, 50.5, 90].map((time) => ask(time, leaseAt(0))),
        {
          en: "The Lease never changes",
          zh: "Lease 一直没有变化",
        },
        nameCases([0, 50, 50.5, 90], { en: "isSilent at # s", zh: "第 # 秒的 isSilent" }),
      ).toEqual([false, false, true, true]);
    },
  );

  lab.test(
    "monitor.renewals",
    { en: "Each renewal restarts the grace period", zh: "每次续约都让宽限期重新计时" },
    (t) => {
      const ask = detectorAt(t, 0);
      ask(0, leaseAt(0));
      expectEach(
        t,
        [40, 90, 91].map((time) => ask(time, leaseAt(40))),
        {
          en: "The Lease is renewed at 40 s",
          zh: "Lease 在第 40 秒续约",
        },
        nameCases([40, 90, 91], { en: "isSilent at # s", zh: "第 # 秒的 isSilent" }),
      ).toEqual([false, false, true]);
      t.expect(ask(200, leaseAt(200)), {
        en: "The silent node renews its Lease at 200 s. isSilent then",
        zh: "失联的节点在第 200 秒再次续约。此时的 isSilent",
      }).toBe(false);
    },
  );

  lab.test(
    "monitor.skew",
    { en: "The node's clock doesn't matter", zh: "节点的时钟准不准都没有影响" },
    (t) => {
      for (const skew of [-3600, 3600]) {
        const ask = detectorAt(t, 7200);
        const node = postedAt(7200 + skew);
        const answers = [0, 40, 80].map((time) =>
          ask(7200 + time, leaseAt(7200 + time + skew), node),
        );
        answers.push(ask(7200 + 140, leaseAt(7200 + 80 + skew), node));
        expectEach(
          t,
          answers,
          {
            en: `The node's clock is off by ${skew} s`,
            zh: `节点的时钟偏差 ${skew} 秒`,
          },
          [
            ...numberCases(3, { en: "isSilent at renewal #", zh: "第 # 次续约时的 isSilent" }),
            {
              en: "isSilent a minute after the last renewal",
              zh: "最后一次续约一分钟后的 isSilent",
            },
          ],
        ).toEqual([false, false, false, true]);
      }
    },
  );

  lab.test(
    "monitor.new-controller",
    {
      en: "A controller that has just started waits a whole grace period",
      zh: "刚启动的控制器要等满一个宽限期",
    },
    (t) => {
      const cases = [
        ["an old Lease", "Lease 很旧", leaseAt(0), postedAt(0)],
        [
          "no Lease and no timestamps",
          "没有 Lease，也没有时间戳",
          undefined,
          nodeWith("n1", "True"),
        ],
      ] as const;
      for (const [en, zh, lease, node] of cases) {
        const ask = detectorAt(t, 1000);
        expectEach(
          t,
          [1000, 1050, 1051].map((time) => ask(time, lease, node)),
          {
            en: `The detector is created at 1000 s, for a node with ${en}`,
            zh: `检测器在第 1000 秒创建，节点${zh}`,
          },
          nameCases([1000, 1050, 1051], { en: "isSilent at # s", zh: "第 # 秒的 isSilent" }),
        ).toEqual([false, false, true]);
      }
    },
  );

  lab.test(
    "monitor.status",
    { en: "A status report is a heartbeat too", zh: "状态上报也算心跳" },
    (t) => {
      const ask = detectorAt(t, 0);
      ask(0, leaseAt(0));
      expectEach(
        t,
        [45, 95, 96].map((time) => ask(time, leaseAt(0), postedAt(45, "False"))),
        {
          en: "The Lease never changes, but the kubelet posts Ready=False at 45 s",
          zh: "Lease 一直没变，但 kubelet 在第 45 秒上报了 Ready=False",
        },
        nameCases([45, 95, 96], { en: "isSilent at # s", zh: "第 # 秒的 isSilent" }),
      ).toEqual([false, false, true]);
    },
  );

  lab.test(
    "monitor.other-writes",
    { en: "Other people's writes are not heartbeats", zh: "别人的写入不算心跳" },
    (t) => {
      const ask = detectorAt(t, 0);
      const edited = { ...leaseAt(0), metadata: { name: "n1", resourceVersion: "99" } };
      ask(0, leaseAt(0));
      t.expect(ask(55, edited), {
        en: "Someone edited the metadata of a dead node's Lease. isSilent at 55 s",
        zh: "有人修改了宕机节点的 Lease 的 metadata。第 55 秒的 isSilent",
      }).toBe(true);
      t.expect(ask(60, edited, postedAt(0, "Unknown")), {
        en: "The controller has set Ready to Unknown. isSilent at 60 s",
        zh: "控制器已把 Ready 改为 Unknown。第 60 秒的 isSilent",
      }).toBe(true);
      t.expect(ask(65, undefined, postedAt(0, "Unknown")), {
        en: "Someone has deleted the Lease. isSilent at 65 s",
        zh: "有人删除了 Lease。第 65 秒的 isSilent",
      }).toBe(true);
      const node = postedAt(0, "Unknown");
      const conditions: NodeCondition[] = [
        { type: "NetworkUnavailable", status: "False", lastHeartbeatTime: timestamp(70_000) },
        ...(node.status?.conditions ?? []),
      ];
      t.expect(ask(70, undefined, { ...node, status: { conditions } }), {
        en: "Another component has posted the condition NetworkUnavailable. isSilent at 70 s",
        zh: "另一个组件上报了 NetworkUnavailable 这个 condition。第 70 秒的 isSilent",
      }).toBe(true);
    },
  );

  lab.test(
    "monitor.startup",
    { en: "A node that has never reported gets 60 seconds", zh: "从未上报过的节点有 60 秒宽限期" },
    (t) => {
      const ask = detectorAt(t, 0);
      expectEach(
        t,
        [0, 60, 61].map((time) => ask(time, undefined, { metadata: { name: "n1" } })),
        {
          en: "The node has no status and no Lease",
          zh: "节点既没有 status，也没有 Lease",
        },
        nameCases([0, 60, 61], { en: "isSilent at # s", zh: "第 # 秒的 isSilent" }),
      ).toEqual([false, false, true]);
      const askAgain = detectorAt(t, 0);
      askAgain(0, undefined, { metadata: { name: "n1" } });
      expectEach(
        t,
        [20, 70, 71].map((time) => askAgain(time, undefined, postedAt(20))),
        {
          en: "A node without a status posts its Ready condition at 20 s, and then nothing more",
          zh: "节点起初没有 status，第 20 秒上报了 Ready，此后再无消息",
        },
        nameCases([20, 70, 71], { en: "isSilent at # s", zh: "第 # 秒的 isSilent" }),
      ).toEqual([false, false, true]);
    },
  );

  lab.test(
    "monitor.taints",
    { en: "Each bad condition keeps new pods away", zh: "每种异常的 condition 都会挡住新的 Pod" },
    (t) => {
      const cases: [string, string[]][] = [
        ["Ready=True", []],
        ["Ready=False", [notReadyTaint]],
        ["Ready=Unknown MemoryPressure=Unknown", [unreachableTaint]],
        ["DiskPressure=False KernelDeadlock=True Ready=True", []],
        [
          "PIDPressure=True Ready=True DiskPressure=True",
          ["node.kubernetes.io/disk-pressure", "node.kubernetes.io/pid-pressure"],
        ],
        ["Ready=False MemoryPressure=True", ["node.kubernetes.io/memory-pressure", notReadyTaint]],
      ];
      for (const [text, keys] of cases) {
        t.expect(keysFor(t, text), {
          en: `noScheduleKeys for ${text}, sorted`,
          zh: `${text} 对应的 noScheduleKeys（已排序）`,
        }).toEqual(keys);
      }
      t.expect(t.student.monitor.noScheduleKeys({}), {
        en: "noScheduleKeys for a node without a status",
        zh: "没有 status 的节点的 noScheduleKeys",
      }).toEqual([]);
    },
  );

  lab.test(
    "monitor.partition",
    {
      en: "Your kubelets and your controller agree on who is alive",
      zh: "你的 kubelet 和控制器对节点的死活判断一致",
    },
    async (t) => {
      const sim = t.sim();
      const fleet = new Fleet(sim, {
        code: t.student,
        zones: { a: ["n1", "n2", "n3"] },
        toleration: Infinity,
        planner: () => ({ plan: () => new Set() }),
        skew: { n1: -600_000, n2: 600_000 },
      });
      const view = (name: string) =>
        `${fleet.states.get(name)!.ready}, ${fleet.states.get(name)!.taint}`;
      await sim.advance(15_000);
      fleet.set("cut", ["n2", "n3"]);
      await sim.advance(25_000);
      fleet.set("up", ["n3"]);
      await sim.advance(36_000);
      t.expect(view("n2"), {
        en: "n2 has been cut off for 61 s. Its Ready condition and its taint",
        zh: "n2 已被隔离 61 秒。它的 Ready 和污点",
      }).toBe("Unknown, NoSchedule");
      fleet.restartController();
      fleet.set("up", ["n2"]);
      await sim.advance(20_000);
      t.expect(view("n2"), {
        en: "n2 has been back for 20 s. Its Ready condition and its taint",
        zh: "n2 已恢复 20 秒。它的 Ready 和污点",
      }).toBe("True, none");
      const suspected = fleet.changes.filter(
        ({ node, after }) => node !== "n2" && after.ready !== "True",
      );
      t.expect(
        suspected.map(({ node }) => node),
        {
          en: "n1's clock is ten minutes slow, and n3 was cut off for only 25 s. Neither should have been marked Unknown",
          zh: "n1 的时钟慢了十分钟，n3 只被隔离了 25 秒。两者都不应被标记为 Unknown",
        },
      ).toEqual([]);
    },
  );
}

/** @param text conditions such as `Ready=True DiskPressure=False` */
export function keysFor(t: Context, text: string): string[] {
  const conditions = text.split(" ").map((pair) => {
    const [type, status] = pair.split("=");
    return { type, status } as NodeCondition;
  });
  return t.student.monitor.noScheduleKeys(frozen({ status: { conditions } })).toSorted();
}
