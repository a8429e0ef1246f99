import { deepEqual, type Deployment, type DeploymentSpec, type ReplicaSet } from "@reconcile/api";
import { expectEach } from "@/labs/world/testing/expect-each";
import { brokenImage, imageOf, Rollout } from "../play/rollout";
import { annotatedNumber, desiredReplicasAnnotation, sizeOf } from "../starter/objects";
import { recreate, set, sizes, template, unchanged, web } from "./scene";
import type { Builder, Context } from "./student";

/** Runs v1, then releases `image`. */
function release(
  t: Context,
  { spec }: { spec: DeploymentSpec },
  image: string,
  change: Partial<DeploymentSpec> = {},
): Rollout {
  const rollout = new Rollout(t.sim(), {
    sync: t.student.controller.syncDeployment,
    spec,
    warmUp: 4_000,
  });
  rollout.edit({ template: template(image), ...change });
  rollout.advance(40_000);
  return rollout;
}

/** The controller reuses its list of old ReplicaSets, so a rollout stalls if `nextStep` changes it. */
function expectListUnchanged(t: Context): void {
  const oldSets = [set(1, 4)];
  t.student.sync.nextStep(web(4, 1, 1), set(2, 0), oldSets, 4);
  t.expect(oldSets.map(imageOf), {
    en: "nextStep, or a function that it calls, changed the list oldSets. The controller uses that list again, so build a new one. The list after the call",
    zh: "nextStep 或它调用的函数改动了 oldSets 列表。控制器之后还要用这个列表，请另建一个。调用之后的列表",
  }).toEqual(["v1"]);
}

/** Calls `nextStep` once. `expected` is "create", or the action and the sizes after it, such as "roll v1=0 v2=3". */
export function expectStep(
  t: Context,
  deployment: Deployment,
  oldSets: ReplicaSet[],
  newSet: ReplicaSet | undefined,
  oldPods: number,
  expected: string,
): void {
  const sets = newSet ? [...oldSets, newSet] : oldSets;
  const step = unchanged(t, [deployment, sets], () =>
    t.student.sync.nextStep(deployment, newSet, [...oldSets], oldPods),
  );
  const after = step.action === "create" ? {} : sizes([...sets, ...step.replicaSets]);
  const { replicas, paused, strategy } = deployment.spec ?? {};
  const spec = JSON.stringify({ replicas, paused, strategy });
  const listed = (some: readonly ReplicaSet[]) =>
    some
      .map((each) => {
        const desired = annotatedNumber(each, desiredReplicasAnnotation);
        return `${imageOf(each)}=${sizeOf(each)}${desired === undefined ? "" : ` (desired-replicas ${desired})`}`;
      })
      .join(", ") || "-";
  const old = listed(oldSets);
  const current = listed(sets.slice(oldSets.length));
  t.expect([step.action, ...Object.entries(after).map((entry) => entry.join("="))].join(" "), {
    en: `nextStep returned the wrong action or sizes. Spec: ${spec}. Old ReplicaSets: ${old}. New ReplicaSet: ${current}. oldPods: ${oldPods}`,
    zh: `nextStep 返回的 action 或副本数不对。spec 为 ${spec}，旧 ReplicaSet：${old}，新 ReplicaSet：${current}，oldPods：${oldPods}`,
  }).toBe(expected);
}

export function syncTests(lab: Builder): void {
  lab.test(
    "sync.rolls",
    {
      en: "A rollout finishes as fast as its limits allow",
      zh: "发布在上下限允许的范围内尽快完成",
    },
    (t) => {
      const { replicaSets, worst } = release(t, web(4, 1, 1), "v2");
      if (!deepEqual(sizes(replicaSets), { v1: 0, v2: 4 })) expectListUnchanged(t);
      t.expect(sizes(replicaSets), {
        en: "The rollout of v2 should have finished within 40 s. ReplicaSet sizes",
        zh: "v2 的发布应在 40 s 内完成。各 ReplicaSet 的副本数",
      }).toEqual({ v1: 0, v2: 4 });
      expectEach(
        t,
        [worst.available, worst.pods],
        {
          en: "With 4 replicas and both limits set to 1, the rollout should go down to 3 available pods, and up to 5 pods in total",
          zh: "有 4 个副本，maxSurge 和 maxUnavailable 都是 1。发布期间，可用 Pod 数的最低值应为 3，Pod 总数的最高值应为 5",
        },
        [
          { en: "The fewest available pods", zh: "可用 Pod 数的最低值" },
          { en: "The most pods in total", zh: "Pod 总数的最高值" },
        ],
      ).toEqual([3, 5]);
    },
  );
  lab.test(
    "sync.stuck",
    {
      en: "A broken release stalls, times out and can be undone",
      zh: "有问题的发布会卡住、超时，并且可以回滚",
    },
    (t) => {
      const rollout = release(t, web(2), brokenImage, { progressDeadlineSeconds: 30 });
      t.expect(rollout.progress, {
        en: 'After the deadline, the Progressing reason should be ProgressDeadlineExceeded. Return "roll" even if a sync can\'t change anything',
        zh: '期限过后，Progressing 的 reason 应为 ProgressDeadlineExceeded。即使一次同步无法推进，也要返回 "roll"',
      }).toBe("ProgressDeadlineExceeded");
      rollout.edit({
        ...t.student.revisions.rollback(rollout.deployment, rollout.replicaSets, 0).spec,
      });
      rollout.advance(10_000);
      t.expect(sizes(rollout.replicaSets), {
        en: "After the rollback, all pods should run v1 again",
        zh: "回滚之后，所有 Pod 都应恢复为 v1",
      }).toEqual({ v1: 2, broken: 0 });
    },
  );
  lab.test(
    "sync.scaled",
    { en: "Scaling during a rollout is proportional", zh: "发布途中的扩容按比例分配" },
    (t) => {
      const rollout = release(t, web(3), brokenImage);
      rollout.edit({ replicas: 7 });
      rollout.advance(10_000);
      t.expect(sizes(rollout.replicaSets), {
        en: "A stuck rollout with 3 old pods and 1 new pod was scaled to 7. Both ReplicaSets should grow in proportion",
        zh: "卡住的发布（旧 3 个、新 1 个）被扩到 7 个，两个 ReplicaSet 应按比例扩容",
      }).toEqual({ v1: 6, broken: 2 });
    },
  );
  lab.test(
    "sync.history",
    {
      en: "An empty ReplicaSet's stale annotation doesn't trigger scaling",
      zh: "空 ReplicaSet 上过时的注解不触发扩缩容",
    },
    (t) => {
      const rollout = release(t, web(1, "100%"), "v2");
      rollout.edit({ replicas: 2, template: template("v3") });
      rollout.advance(20_000);
      t.expect(sizes(rollout.replicaSets), {
        en: "The test released v2, and then v3 with 2 replicas. The rollout of v3 should finish. ReplicaSet sizes",
        zh: "测试先发布 v2，再发布 v3 并扩到 2 个副本。v3 的发布应当完成。各 ReplicaSet 的副本数",
      }).toEqual({ v1: 0, v2: 0, v3: 2 });
    },
  );
  lab.test(
    "sync.paused",
    {
      en: "A paused Deployment scales but doesn't roll",
      zh: "暂停的 Deployment 可以扩缩容，但不发布",
    },
    (t) => {
      const rollout = release(t, web(1, "100%"), "v2", { paused: true, replicas: 2 });
      t.expect(sizes(rollout.replicaSets), {
        en: "The paused Deployment got a new template and was scaled to 2. Only the old ReplicaSet should grow",
        zh: "暂停期间修改了模板并扩到 2 个，只应给旧 ReplicaSet 扩容",
      }).toEqual({ v1: 2 });
      rollout.edit({ paused: false });
      rollout.advance(20_000);
      t.expect(sizes(rollout.replicaSets), {
        en: "After the Deployment is resumed, the rollout should finish",
        zh: "恢复之后，发布应当完成",
      }).toEqual({ v1: 0, v2: 2 });
    },
  );
  lab.test(
    "sync.recreate",
    { en: "Recreate waits until the old pods are gone", zh: "Recreate 要等旧 Pod 全部退出" },
    (t) => {
      const { replicaSets, worst } = release(t, web(2, 0, 0, recreate), "v2");
      t.expect(sizes(replicaSets), {
        en: "The rollout of v2 should have finished within 40 s. ReplicaSet sizes",
        zh: "v2 的发布应在 40 s 内完成。各 ReplicaSet 的副本数",
      }).toEqual({ v1: 0, v2: 2 });
      t.expect(worst.versions, {
        en: "With Recreate, only one version should run at a time, counting terminating pods",
        zh: "策略为 Recreate 时，算上正在终止的 Pod，同一时刻也只应有一个版本在运行",
      }).toBe(1);
    },
  );

  lab.test(
    "sync.scale-rule",
    { en: "Pausing and scaling come before every other rule", zh: "暂停和扩缩容优先于其他规则" },
    (t) => {
      const [one, four] = [{ scaledFor: [1, 2] }, { scaledFor: [4, 5] }] as const;
      expectStep(t, web(4), [set(1, 0)], set(2, 1, one), 0, "scale v1=0 v2=4");
      expectStep(t, web(4), [set(1, 1, one)], undefined, 1, "scale v1=4");
      expectStep(t, web(2), [set(1, 4, four)], set(2, 0), 4, "scale v1=2 v2=0");
      expectStep(
        t,
        web(4),
        [set(1, 3, four)],
        set(2, 1, { scaledFor: [2, 3] }),
        3,
        "scale v1=3 v2=2",
      );
      expectStep(
        t,
        web(4),
        [set(1, 3, four), set(2, 1, { scaledFor: [2, 3] })],
        undefined,
        4,
        "scale v1=3 v2=2",
      );
      expectStep(t, web(4), [set(1, 0)], set(2, 2, { scaledFor: [0, 0] }), 0, "scale v1=0 v2=4");
      expectStep(t, web(4, 0, 0, recreate), [set(1, 1, one)], undefined, 1, "scale v1=4");
      expectStep(
        t,
        web(4, 0, 0, { ...recreate, paused: true }),
        [set(1, 4, four)],
        undefined,
        4,
        "scale v1=4",
      );
      expectStep(
        t,
        web(4, 1, 0, { paused: true }),
        [set(1, 4, four)],
        set(2, 0),
        4,
        "scale v1=4 v2=0",
      );
      expectStep(t, web(4), [set(1, 4)], undefined, 4, "create");
      expectStep(t, web(4), [set(1, 4, four)], set(2, 0, one), 4, "roll v1=4 v2=1");
    },
  );

  lab.test(
    "sync.recreate-rule",
    {
      en: "Recreate waits until the old ReplicaSets are at 0 and their pods have exited",
      zh: "Recreate 既要等旧副本数归零，也要等旧 Pod 退出",
    },
    (t) => {
      const deployment = web(1, 0, 0, recreate);
      expectStep(
        t,
        deployment,
        [set(1, 0), set(2, 1, { available: 0 })],
        undefined,
        0,
        "roll v1=0 v2=0",
      );
      expectStep(t, deployment, [set(1, 1), set(2, 1)], set(3, 0), 2, "roll v1=0 v2=0 v3=0");
      expectStep(t, deployment, [set(1, 0)], undefined, 1, "roll v1=0");
      expectStep(t, deployment, [set(1, 0)], set(2, 0), 1, "roll v1=0 v2=0");
      expectStep(t, deployment, [set(1, 0)], undefined, 0, "create");
      expectStep(t, deployment, [set(1, 0)], set(2, 0), 0, "roll v1=0 v2=1");
    },
  );

  lab.test(
    "sync.one-step",
    {
      en: "One sync resizes the new ReplicaSet or the old ones, not both",
      zh: "一次同步只调整新 ReplicaSet 或旧 ReplicaSet 中的一方",
    },
    (t) => {
      const deployment = web(4, 1, 1);
      expectStep(t, deployment, [], undefined, 0, "create");
      expectStep(t, deployment, [set(1, 4)], set(2, 0), 4, "roll v1=4 v2=1");
      expectStep(t, deployment, [set(1, 1)], set(2, 5), 1, "roll v1=1 v2=4");
      expectStep(t, deployment, [set(1, 4)], set(2, 1), 4, "roll v1=2 v2=1");
      expectStep(t, deployment, [set(1, 0)], set(2, 4), 0, "roll v1=0 v2=4");
    },
  );
}
