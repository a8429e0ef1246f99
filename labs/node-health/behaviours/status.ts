import { deepCopy, newServiceUnavailable, type Node, type NodeStatus } from "@reconcile/api";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import { expectEach, nameCases } from "@/labs/world/testing/expect-each";
import { frozen, requireThis } from "@/labs/world/testing/given";
import type { MeasuredCondition, Measurement } from "../starter/nodes";
import { outcomeOf, Server } from "./fixtures";
import type { Builder, Context } from "./student";

const ready: MeasuredCondition = { type: "Ready", status: "True", reason: "KubeletReady" };
const memory: MeasuredCondition = { type: "MemoryPressure", status: "False", reason: "Enough" };
const healthy: Measurement = { conditions: [memory, ready], allocatable: { cpu: "4" } };

const stamped = (condition: MeasuredCondition, heartbeat: number, transition: number) => ({
  ...condition,
  lastHeartbeatTime: timestamp(1000 * heartbeat),
  lastTransitionTime: timestamp(1000 * transition),
});
const storedAtStart = (): NodeStatus => ({
  allocatable: { cpu: "4" },
  conditions: [stamped(memory, 0, 0), stamped(ready, 0, 0)],
});
export const conditionOf = (status: NodeStatus | undefined, type: string) =>
  deepCopy(status?.conditions?.find((one) => one.type === type));

/** A registered node whose stored status is correct, after the kubelet's first check at 0 s. */
export async function statusScene(t: Context) {
  const sim = t.sim();
  const server = new Server<Node>(sim, "nodes");
  server.table.put({ metadata: { name: "n1" }, status: storedAtStart() });
  const machine = { measured: healthy };
  const reporter = new t.student.status.StatusReporter(
    requireThis(t, server.client),
    "n1",
    sim.clock,
    () => deepCopy(machine.measured),
  );
  const sync = () => sim.drive(() => reporter.sync());
  await sync();
  server.requests.length = 0;
  return {
    server,
    machine,
    stored: () => server.table.read("n1").status,
    /** Lets another component write to the status. */
    edit(fields: NodeStatus): void {
      const node = server.table.read("n1");
      server.table.put({ ...node, status: { ...node.status, ...fields } });
    },
    /** Calls `sync` at each of these times, in seconds. */
    async syncAt(...times: number[]): Promise<void> {
      for (const seconds of times) {
        await sim.advance(1000 * seconds - sim.now);
        await sync();
      }
    },
    posts: () =>
      server.requests.flatMap(({ verb, time }) => (verb === "updateStatus" ? time / 1000 : [])),
  };
}

export function statusTests(lab: Builder): void {
  mergeTests(lab);

  lab.test(
    "status.posts",
    { en: "A changed measurement is posted at once", zh: "测量结果一变就立即上报" },
    async (t) => {
      const only = (condition: MeasuredCondition) => ({
        ...healthy,
        conditions: [condition, ready],
      });
      const changes: [string, Measurement][] = [
        ["status", only({ ...memory, status: "True" })],
        ["reason", only({ ...memory, reason: "Plenty" })],
        ["message", only({ ...memory, message: "2Gi are available" })],
        ["type", only({ ...memory, type: "DiskPressure" })],
        ["allocatable", { ...healthy, allocatable: { cpu: "3" } }],
        ["allocatable (+memory)", { ...healthy, allocatable: { cpu: "4", memory: "8Gi" } }],
        ["allocatable (-cpu)", { ...healthy, allocatable: {} }],
      ];
      for (const [field, measured] of changes) {
        const { machine, syncAt, posts, stored } = await statusScene(t);
        machine.measured = measured;
        await syncAt(10, 20);
        t.expect(posts(), {
          en: `The measured ${field} changed, and sync ran at 10 and 20 s. The times of the writes`,
          zh: `测得的 ${field} 变了，第 10、20 秒各执行了一次 sync。写入的时刻`,
        }).toEqual([10]);
        t.expect(conditionOf(stored(), "Ready")?.lastHeartbeatTime, {
          en: "The stored lastHeartbeatTime of Ready, after a write at 10 s",
          zh: "第 10 秒写入之后，存储的 Ready 的 lastHeartbeatTime",
        }).toBe(timestamp(10_000));
      }
    },
  );

  lab.test(
    "status.quiet",
    { en: "An unchanged status is posted every five minutes", zh: "状态不变时，每五分钟上报一次" },
    async (t) => {
      const { syncAt, posts, edit, stored } = await statusScene(t);
      const network = stamped({ type: "NetworkUnavailable", status: "False" }, 5, 5);
      edit({
        conditions: [network, ...stored()!.conditions!.toReversed()],
        volumesInUse: ["disk"],
      });
      await syncAt(10, 299, 300, 310, 599, 600);
      t.expect(posts(), {
        en: "The measurement never changed, although others wrote their own parts of the status. sync ran at 10, 299, 300, 310, 599 and 600 s. The times of the writes",
        zh: "测量结果一直没变，只是别的组件写了 status 中属于它们的部分。sync 在第 10、299、300、310、599、600 秒执行。写入的时刻",
      }).toEqual([300, 600]);
    },
  );

  lab.test(
    "status.period",
    { en: "The five minutes count from the last write", zh: "五分钟从上一次写入算起" },
    async (t) => {
      const { machine, syncAt, posts } = await statusScene(t);
      machine.measured = { ...healthy, allocatable: { cpu: "2" } };
      await syncAt(100, 300, 400);
      t.expect(posts(), {
        en: "A change was posted at 100 s, and sync ran again at 300 and 400 s. The times of the writes",
        zh: "第 100 秒上报了一次变化，第 300、400 秒又执行了 sync。写入的时刻",
      }).toEqual([100, 400]);
    },
  );

  lab.test(
    "status.repairs",
    {
      en: "A node that was marked Unknown reports that it is ready",
      zh: "被标记为 Unknown 的节点重新上报就绪",
    },
    async (t) => {
      const { syncAt, edit, stored } = await statusScene(t);
      await syncAt(10);
      edit({
        conditions: [stamped(memory, 0, 0), stamped({ ...ready, status: "Unknown" }, 0, 65)],
      });
      await syncAt(70);
      t.expect(conditionOf(stored(), "Ready"), {
        en: "The controller set Ready to Unknown at 65 s, although the machine was fine. The condition after a sync at 70 s",
        zh: "机器一直正常，控制器却在第 65 秒把 Ready 改成了 Unknown。第 70 秒 sync 之后的 Ready",
      }).toEqual(stamped(ready, 70, 70));
    },
  );

  lab.test(
    "status.race",
    { en: "A write never undoes another component's write", zh: "写入不能覆盖其他组件刚写的内容" },
    async (t) => {
      const { server, machine, syncAt, edit, stored } = await statusScene(t);
      machine.measured = { ...healthy, allocatable: { cpu: "2" } };
      server.intercept = (verb) => {
        if (verb !== "updateStatus") return;
        server.intercept = () => {};
        edit({ volumesInUse: ["disk"] });
      };
      await outcomeOf(syncAt(10));
      await syncAt(20);
      expectEach(
        t,
        [stored()?.volumesInUse, stored()?.allocatable],
        {
          en: "Another component set volumesInUse between your read and your write",
          zh: "在你读取之后、写入之前，另一个组件设置了 volumesInUse",
        },
        nameCases(["volumesInUse", "allocatable"], {
          en: "# after one more sync",
          zh: "再执行一次 sync 之后的 #",
        }),
      ).toEqual([["disk"], { cpu: "2" }]);
    },
  );

  lab.test(
    "status.failure",
    { en: "A report that failed is still due", zh: "上报失败后，下一次仍要上报" },
    async (t) => {
      const { server, syncAt, stored } = await statusScene(t);
      server.intercept = (verb) => {
        if (verb === "updateStatus") throw newServiceUnavailable("try again");
      };
      t.expect(await outcomeOf(syncAt(300)), {
        en: "The write at 300 s fails. The outcome of sync()",
        zh: "第 300 秒的写入失败了。sync() 的结果",
      }).toBe("rejected");
      server.intercept = () => {};
      await syncAt(310);
      t.expect(conditionOf(stored(), "Ready")?.lastHeartbeatTime, {
        en: "The write at 300 s failed. lastHeartbeatTime after a sync at 310 s",
        zh: "第 300 秒的写入失败了。第 310 秒 sync 之后的 lastHeartbeatTime",
      }).toBe(timestamp(310_000));
    },
  );
}

function mergeTests(lab: Builder): void {
  lab.test(
    "status.first",
    { en: "The first measurement gets both timestamps", zh: "首次测量的结果带上两个时间戳" },
    (t) => {
      const status = t.student.status.mergeStatus({}, frozen(healthy), 7_000);
      for (const condition of healthy.conditions) {
        t.expect(conditionOf(status, condition.type), {
          en: `The condition ${condition.type}, merged into an empty status at 7 s`,
          zh: `第 7 秒合并进空的 status 之后的 ${condition.type}`,
        }).toEqual(stamped(condition, 7, 7));
      }
      t.expect(status.allocatable, {
        en: "The merged allocatable",
        zh: "合并后的 allocatable",
      }).toEqual({
        cpu: "4",
      });
    },
  );

  lab.test(
    "status.transition",
    {
      en: "lastTransitionTime moves only when a condition's status changes",
      zh: "只有 condition 的 status 变了，lastTransitionTime 才更新",
    },
    (t) => {
      const pressure: MeasuredCondition = { type: "MemoryPressure", status: "True" };
      const reworded = { ...ready, reason: "StillReady" };
      const measured = { ...healthy, conditions: [pressure, reworded] };
      const status = t.student.status.mergeStatus(storedAtStart(), frozen(measured), 60_000);
      t.expect(conditionOf(status, "MemoryPressure"), {
        en: "MemoryPressure, which became True at 60 s and has no reason now",
        zh: "MemoryPressure 在第 60 秒变为 True，且不再带 reason。合并后的结果",
      }).toEqual(stamped(pressure, 60, 60));
      t.expect(conditionOf(status, "Ready"), {
        en: "Ready, which has been True since 0 s and got another reason at 60 s",
        zh: "Ready 从第 0 秒起一直是 True，第 60 秒只换了 reason。合并后的结果",
      }).toEqual(stamped(reworded, 60, 0));
      t.expect(status.conditions?.length, {
        en: "The number of conditions",
        zh: "condition 的个数",
      }).toBe(2);
    },
  );

  lab.test(
    "status.others",
    {
      en: "The parts of the status that others write are kept",
      zh: "保留 status 中由其他组件写入的部分",
    },
    (t) => {
      const network = stamped({ type: "NetworkUnavailable", status: "False" }, 3, 3);
      const stored = (): NodeStatus => ({
        volumesInUse: ["disk"],
        allocatable: { cpu: "8", "example.com/gpu": "1" },
        conditions: [stamped(ready, 0, 0), { ...network }],
      });
      const input = stored();
      const status = t.student.status.mergeStatus(input, frozen(healthy), 60_000);
      t.expect(conditionOf(status, "NetworkUnavailable"), {
        en: "NetworkUnavailable, which the kubelet doesn't measure",
        zh: "kubelet 不测量的 NetworkUnavailable",
      }).toEqual(network);
      t.expect(status.volumesInUse, {
        en: "volumesInUse after the merge",
        zh: "合并后的 volumesInUse",
      }).toEqual(["disk"]);
      t.expect(status.allocatable, {
        en: "allocatable should be replaced as a whole",
        zh: "allocatable 应当整体替换",
      }).toEqual({ cpu: "4" });
      t.expect(input, {
        en: "mergeStatus must not modify its argument",
        zh: "mergeStatus 不能修改传入的参数",
      }).toEqual(stored());
    },
  );
}
