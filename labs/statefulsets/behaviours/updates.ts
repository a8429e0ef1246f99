import type { StatefulSetSpec } from "@reconcile/api";
import { checkReturnType, optionalObjectType } from "@/labs/world/testing/return-type";
import { Cluster } from "../play/cluster";
import { nameOf } from "../starter/objects";
import { starts, stops } from "./scaling";
import { situation } from "./situation";
import type { Builder, Context } from "./student";

export const revisions = Object.freeze({ current: "v1", update: "v2" });

function expectVictim(
  t: Context,
  spec: Partial<StatefulSetSpec>,
  given: string,
  expected = "nothing",
) {
  const { set, pods, isAvailable, text } = situation({ replicas: 3, ...spec }, given);
  const pod = t.student.updates.podToUpdate(set, pods, revisions, isAvailable);
  checkReturnType(t, "podToUpdate", optionalObjectType, pod);
  t.expect(pod ? nameOf(pod) : "nothing", {
    en: `\`podToUpdate\` made the wrong choice during an update from v1 to v2. ${text.en}`,
    zh: `从 v1 更新到 v2 时，\`podToUpdate\` 选错了。${text.zh}`,
  }).toBe(expected);
}

export const partitioned = (partition: number) => ({
  updateStrategy: { rollingUpdate: { partition } },
});
const parallel = { podManagementPolicy: "Parallel" } as const;
const onDelete = { updateStrategy: { type: "OnDelete" } } as const;
const allOld = "db-0 Ready v1, db-1 Ready v1, db-2 Ready v1";
const replaced = (pod: string) => [...stops(pod), ...starts(pod)];

export function updatesTests(lab: Builder): void {
  lab.test(
    "updates.revision",
    {
      en: "Below the partition, a new pod gets the old revision",
      zh: "partition 以下的 Pod 重建后仍是旧版本",
    },
    (t) => {
      const cases: [Partial<StatefulSetSpec>, number, string][] = [
        [{}, 0, "v2"],
        [partitioned(2), 1, "v1"],
        [partitioned(2), 2, "v2"],
        [{ ...partitioned(2), ordinals: { start: 5 } }, 6, "v1"],
        [{ ...partitioned(2), ordinals: { start: 5 } }, 7, "v2"],
        [onDelete, 0, "v2"],
      ];
      for (const [spec, ordinal, expected] of cases) {
        const { set, text } = situation({ replicas: 3, ...spec }, "");
        t.expect(t.student.updates.revisionFor(set, ordinal, revisions), {
          en: `\`revisionFor\` is wrong for ordinal ${ordinal} during an update from v1 to v2. ${text.en}`,
          zh: `从 v1 更新到 v2 时，\`revisionFor\` 对序号 ${ordinal} 的结果不对。${text.zh}`,
        }).toBe(expected);
      }
    },
  );

  lab.test(
    "updates.highest",
    { en: "The highest outdated pod is replaced first", zh: "先替换序号最大的过时 Pod" },
    (t) => {
      expectVictim(t, {}, allOld, "db-2");
      expectVictim(t, {}, "db-0 Ready v1, db-1 Ready v1, db-2 Ready v2", "db-1");
      expectVictim(t, {}, "db-0 Ready v1, db-1 Ready v2, db-2 Ready v2", "db-0");
      expectVictim(t, {}, "db-0 Ready v2, db-1 Ready v2, db-2 Ready v2");
      expectVictim(t, {}, "db-0 Ready v1, db-1 Ready v1, db-2 Ready v7", "db-2");
      expectVictim(
        t,
        { ordinals: { start: 8 } },
        "db-8 Ready v1, db-9 Ready v1, db-10 Ready v1",
        "db-10",
      );
    },
  );

  lab.test(
    "updates.partition",
    {
      en: "The partition and OnDelete hold pods back",
      zh: "partition 和 OnDelete 让 Pod 暂不更新",
    },
    (t) => {
      expectVictim(t, partitioned(2), allOld, "db-2");
      expectVictim(t, partitioned(2), "db-0 Ready v1, db-1 Ready v1, db-2 Ready v2");
      expectVictim(t, partitioned(9), allOld);
      const shifted = { ...partitioned(2), ordinals: { start: 1 } };
      expectVictim(t, shifted, "db-1 Ready v1, db-2 Ready v1, db-3 Ready v2");
      expectVictim(t, onDelete, allOld);
    },
  );

  lab.test(
    "updates.waits",
    { en: "An ordered update waits until all is well", zh: "有序更新要等一切正常才继续" },
    (t) => {
      expectVictim(t, {}, "db-0 Ready v1, db-1 Ready v1, db-2 JustReady v2");
      expectVictim(t, {}, "db-0 NotReady v1, db-1 Ready v1, db-2 Ready v1");
      expectVictim(t, partitioned(2), "db-0 Terminating v1, db-1 Ready v1, db-2 Ready v1");
      expectVictim(t, {}, "db-1 Ready v1, db-2 Ready v1");
      expectVictim(t, {}, `${allOld}, db-3 Ready v1`);
      expectVictim(t, {}, "db-1 Ready v1, db-2 Ready v1, db-3 Ready v1");
      expectVictim(t, { ordinals: { start: 1 } }, "db-0 Ready v1, db-2 Ready v1, db-3 Ready v1");
      expectVictim(t, {}, "db-0 Ready v1, db-1 Ready v1, db-2 NotReady v1");
    },
  );

  lab.test(
    "updates.parallel",
    {
      en: "A parallel update waits only for higher ordinals",
      zh: "Parallel 更新只等待序号更大的 Pod",
    },
    (t) => {
      expectVictim(t, parallel, "db-0 NotReady v1, db-2 Ready v1, db-3 Ready v1", "db-2");
      expectVictim(t, parallel, "db-0 Ready v1, db-1 Ready v1, db-2 NotReady v1", "db-2");
      for (const top of [
        "db-2 JustReady v2",
        "db-2 Terminating v2",
        "db-2 Terminating v1",
        "db-2 Failed v1",
        "",
      ])
        expectVictim(t, parallel, `db-0 Ready v1, db-1 Ready v1${top && ", "}${top}`);
    },
  );

  lab.test(
    "updates.live",
    {
      en: "A canary, then the rest, with a stale cache",
      zh: "缓存过期时，先更新金丝雀，再更新其余 Pod",
    },
    async (t) => {
      const sim = t.sim();
      const spec = { replicas: 3, ...parallel, ...partitioned(2) };
      const cluster = new Cluster(sim, () => t.afresh(), { spec, upTo: "updates", lag: 6_000 });
      await sim.advance(15_000);
      cluster.store.release("v2");
      cluster.store.deletePod("db-0");
      await sim.advance(50_000);
      t.expect(cluster.pods, {
        en: "v2 was released with a partition of 2, and somebody deleted db-0. Only db-2 should run v2.",
        zh: "以 partition 为 2 发布了 v2，期间有人删除了 db-0。只有 db-2 应当运行 v2。",
      }).toEqual(["db-0 v1 Ready", "db-1 v1 Ready", "db-2 v2 Ready"]);
      cluster.takeJournal();
      cluster.store.edit(partitioned(0));
      await sim.advance(75_000);
      t.expect(cluster.takeJournal(), {
        en: "The partition was lowered to 0. The other pods should be replaced one at a time.",
        zh: "partition 降到了 0，其余 Pod 应当逐个替换。",
      }).toEqual([...replaced("db-1"), ...replaced("db-0")]);
    },
  );
}
