import type { StatefulSetSpec } from "@reconcile/api";
import { Cluster } from "../play/cluster";
import { requestsOf, situation } from "./situation";
import type { Builder, Context } from "./student";

function expectStep(
  t: Context,
  spec: Partial<StatefulSetSpec>,
  given: string,
  ...expected: string[]
) {
  const { set, pods, isAvailable, text } = situation(spec, given);
  t.expect(requestsOf(t.student.scaling.scale(set, pods, isAvailable)), {
    en: `\`scale\` returned the wrong step. ${text.en}`,
    zh: `\`scale\` 返回的步骤不对。${text.zh}`,
  }).toEqual(expected.sort());
}

export const starts = (...pods: string[]) =>
  pods.flatMap((pod) => [`${pod} created`, `${pod} ready`]);
export const stops = (...pods: string[]) =>
  pods.flatMap((pod) => [`${pod} terminating`, `${pod} gone`]);

const one = { replicas: 1 };
const three = { replicas: 3 };
const parallel = (replicas: number) => ({ replicas, podManagementPolicy: "Parallel" as const });

export function scalingTests(lab: Builder): void {
  lab.test(
    "scaling.up",
    { en: "The lowest missing ordinal is created first", zh: "先创建缺失的最小序号" },
    (t) => {
      expectStep(t, three, "", "create db-0");
      expectStep(t, three, "db-0 Ready, db-1 Ready", "create db-2");
      expectStep(t, three, "db-0 Ready, db-2 Ready", "create db-1");
      expectStep(t, three, "db-1 NotReady", "create db-0");
      expectStep(t, three, "db-0 Ready, db-1 Ready, db-2 Ready");
      expectStep(t, { replicas: 0 }, "");
    },
  );

  lab.test(
    "scaling.waits",
    { en: "A pod waits for all lower ordinals", zh: "序号更小的 Pod 全部健康，才创建下一个" },
    (t) => {
      expectStep(t, three, "db-0 Ready, db-1 NotReady");
      expectStep(t, three, "db-0 NotReady, db-1 Ready");
      expectStep(t, three, "db-0 JustReady");
    },
  );

  lab.test(
    "scaling.terminating",
    { en: "A terminating pod keeps its ordinal", zh: "正在终止的 Pod 仍然占着序号" },
    (t) => {
      expectStep(t, one, "db-0 Terminating");
      expectStep(t, three, "db-0 Ready, db-1 Terminating");
    },
  );

  lab.test(
    "scaling.ended",
    {
      en: "A pod that has ended is deleted before it is replaced",
      zh: "已结束的 Pod 要先删除，再重建",
    },
    (t) => {
      expectStep(t, three, "db-0 Ready, db-1 Failed", "delete db-1");
      expectStep(t, three, "db-0 Succeeded, db-1 Failed", "delete db-0");
      expectStep(t, three, "db-0 NotReady, db-1 Failed");
      expectStep(t, one, "db-0 Failed+Terminating");
    },
  );

  lab.test(
    "scaling.down",
    { en: "The highest ordinal is deleted first", zh: "缩容时先删除最大的序号" },
    (t) => {
      expectStep(t, one, "db-0 Ready, db-1 Ready, db-2 Ready", "delete db-2");
      expectStep(t, one, "db-0 Ready, db-9 Ready, db-10 Ready, db-2 Ready", "delete db-10");
      expectStep(t, { replicas: 0 }, "db-0 Ready", "delete db-0");
      expectStep(t, one, "db-0 Ready, db-1 Ready, db-2 Terminating");
      expectStep(t, one, "db-0 NotReady, db-1 Ready");
      expectStep(t, one, "db-1 Ready", "create db-0");
    },
  );

  lab.test(
    "scaling.down-unhealthy",
    {
      en: "An unhealthy pod goes only if the others are healthy",
      zh: "其他 Pod 都健康，才删除不健康的 Pod",
    },
    (t) => {
      expectStep(t, one, "db-0 Ready, db-1 Ready, db-2 NotReady", "delete db-2");
      expectStep(t, one, "db-0 Ready, db-1 NotReady, db-2 Ready", "delete db-2");
      expectStep(t, one, "db-0 Ready, db-1 NotReady, db-2 NotReady");
      expectStep(t, one, "db-0 Ready, db-1 Terminating, db-2 Ready, db-3 JustReady");
    },
  );

  lab.test(
    "scaling.start",
    { en: "The ordinals need not start at 0", zh: "序号不一定从 0 开始" },
    (t) => {
      const spec = { replicas: 2, ordinals: { start: 5 } };
      expectStep(t, spec, "db-4 Ready", "create db-5");
      expectStep(t, spec, "db-3 Ready, db-4 Ready, db-5 Ready, db-6 Ready", "delete db-4");
      expectStep(t, spec, "db-5 Ready, db-6 Ready");
    },
  );

  lab.test(
    "scaling.parallel",
    {
      en: "Parallel drops the order, but not the single pod",
      zh: "Parallel 不讲顺序，但每个序号仍只有一个 Pod",
    },
    (t) => {
      expectStep(t, parallel(3), "db-0 NotReady", "create db-1", "create db-2");
      expectStep(t, parallel(3), "db-0 Terminating, db-1 Failed", "delete db-1", "create db-2");
      const extra = "db-1 NotReady, db-2 NotReady, db-3 Terminating, db-4 Ready";
      expectStep(t, parallel(1), extra, "create db-0", "delete db-1", "delete db-2", "delete db-4");
      const { set, pods, isAvailable } = situation(parallel(510), "db-0 Failed");
      t.expect(t.student.scaling.scale(set, pods, isAvailable).create.length, {
        en: "db-0 has failed, and 509 pods are missing. One step should create `maxBatchSize` of them.",
        zh: "db-0 已失败，另外缺少 509 个 Pod。一步应当创建其中的 `maxBatchSize` 个。",
      }).toBe(500);
    },
  );

  lab.test(
    "scaling.live",
    {
      en: "The order holds with a stale cache and a crash",
      zh: "缓存过期、控制器崩溃，顺序依然不乱",
    },
    async (t) => {
      const sim = t.sim();
      const cluster = new Cluster(sim, () => t.afresh(), {
        spec: three,
        upTo: "scaling",
        lag: 6_000,
      });
      sim.inject([{ kind: "crash", process: "controller", at: 12_000, for: 3_000 }]);
      await sim.advance(55_000);
      t.expect(cluster.takeJournal(), {
        en: "A StatefulSet with three replicas was created. Its pods should start one after another.",
        zh: "新建了一个三副本的 StatefulSet，它的 Pod 应当依次启动。",
      }).toEqual(starts("db-0", "db-1", "db-2"));
      cluster.store.edit(one);
      await sim.advance(40_000);
      t.expect(cluster.takeJournal(), {
        en: "It was scaled down to one replica. db-2 should be gone before db-1 is deleted.",
        zh: "随后缩容到一个副本。db-2 消失之后，才应当删除 db-1。",
      }).toEqual(stops("db-2", "db-1"));
      t.expect([...cluster.storage.volumes.keys()], {
        en: "Each pod should have written to its own claim.",
        zh: "每个 Pod 都应当写入自己的 PVC。",
      }).toEqual(["data-db-0", "data-db-1", "data-db-2"]);
    },
  );
}
