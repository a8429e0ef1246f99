import type { Text } from "@/lib/contract/text";
import { expectPods } from "./counts";
import { Scene } from "./scene";
import type { Builder, Context } from "./student";

/** A deleted pod stays in the list for 30 s. */
const runsPods = { nodes: ["n1"], pace: { ends: 30_000 } };

/** Stage 6: the status says what is there, and is written when that has changed. */
export function statusTests(lab: Builder): void {
  lab.test(
    "status.reports",
    {
      en: "status.replicas reports the number of pods",
      zh: "status.replicas 反映现有的 Pod 个数",
    },
    async (t) => {
      const scene = await Scene.of(t, { pods: 1 });
      await scene.scale(4);
      await scene.rest();
      const reported = scene.replicaSet?.status?.replicas;
      t.expect(reported, {
        en: `Someone scaled the ReplicaSet "web" to 4 pods. Its status.replicas should now be 4, but it is ${reported ?? "not set"}.`,
        zh: `web 已扩容到 4 个 Pod，status.replicas 应当是 4，实际却${reported === undefined ? "没有写入" : `是 ${reported}`}。`,
      }).toBe(4);
      await expectCounts(t);
    },
  );

  lab.test(
    "status.quiet",
    { en: "An unchanged status is not written again", zh: "status 没有变化时不写入" },
    async (t) => {
      const scene = await Scene.of(t);
      await scene.labelPod("web-a");
      await scene.rest();
      const before = scene.writes.length;
      await scene.labelPod("web-b");
      await scene.restWhile("no needless writes", () => scene.writes[before]);
      t.expect(scene.writes.slice(before), {
        en: "3 pods are wanted, 3 exist, and the status already says so. Your controller should have written nothing, but it sent a write to the API server.",
        zh: "想要 3 个 Pod，现有 3 个，status 也已经是 3。控制器不该再写入，它却向 API Server 发出了写请求。",
      }).toEqual([]);
      const ending = await Scene.of(t, { replicas: 1, pods: 2, watches: false, runsPods });
      await ending.deletePod("web-a");
      await ending.pass();
      const written = ending.writes.length;
      await ending.pass();
      t.expect(ending.writes.slice(written), {
        en: "Not counting web-a, which is shutting down, there is 1 pod, and the status already says so. Your controller should have written nothing, but it sent a write to the API server.",
        zh: "不算正在终止的 web-a，现有 1 个 Pod，status 也已经是 1。控制器不该再写入，它却向 API Server 发出了写请求。",
      }).toEqual([]);
    },
  );

  lab.test(
    "status.conflict",
    {
      en: "After a conflict or another error, the next pass tries again",
      zh: "遇到冲突或其他错误，下一轮再试",
    },
    async (t) => {
      const scene = await Scene.of(t);
      scene.world.faults.next({ verb: "update", resource: "replicasets/status" }, "outrun");
      await scene.scale(4);
      await scene.rest();
      const reported = scene.replicaSet?.status?.replicas;
      t.expect(reported, {
        en: `Someone scaled the ReplicaSet "web" to 4 pods. In this test, the first write of the status is refused with a conflict. After another pass, status.replicas should be 4, but it is ${reported ?? "not set"}.`,
        zh: `web 已扩容到 4 个 Pod。在这个测试里，第一次写入 status 会因冲突被拒绝。再运行一轮后，status.replicas 应当是 4，实际却${reported === undefined ? "没有写入" : `是 ${reported}`}。`,
      }).toBe(4);
      const updates = scene.writes.filter((line) => line.startsWith("update"));
      t.expect(updates.length, {
        en: `Your controller tried to write the status ${updates.length} times, but should need at most 10. A stale object is rejected every time, so read the ReplicaSet again before you retry.`,
        zh: `你的控制器尝试写入 status 共 ${updates.length} 次，不应超过 10 次。被拒绝过的对象再发多少次都会被拒绝，请先重新读取 ReplicaSet。`,
      }).toBeLessThanOrEqual(10);
      await expectStatusRetry(t);
    },
  );
}

/** Single passes, so that a later one cannot correct a wrong number. */
async function expectCounts(t: Context): Promise<void> {
  const scene = await Scene.of(t, { replicas: 2, pods: 1, watches: false, runsPods });
  const expectStatus = async (wanted: number, story: Text): Promise<void> => {
    await scene.pass();
    const reported = scene.replicaSet?.status?.replicas ?? 0;
    t.expect(reported, {
      en: `${story.en} After that pass, status.replicas should be ${wanted}, but it is ${reported}.`,
      zh: `${story.zh}这一轮之后，status.replicas 应当是 ${wanted}，实际却是 ${reported}。`,
    }).toBe(wanted);
  };
  await expectStatus(1, {
    en: "2 pods are wanted, and your sync found 1. The status should report the number that sync found.",
    zh: "想要 2 个 Pod，sync 看到的是 1 个。status 应上报实际看到的个数。",
  });
  await scene.deletePod("web-a");
  await expectStatus(1, {
    en: "Your sync found 2 pods, but web-a is shutting down and does not count.",
    zh: "sync 看到 2 个 Pod，但 web-a 正在终止，不应计入。",
  });
  await scene.scale(0);
  await scene.pass();
  await expectStatus(0, {
    en: "Someone scaled the ReplicaSet to 0, and every pod that your sync found is shutting down.",
    zh: "有人缩容到 0 个，sync 看到的 Pod 都在终止。",
  });
}

/** No event follows a refused request, so only an error from `onEvent` leads to another pass. */
async function expectStatusRetry(t: Context): Promise<void> {
  const scene = await Scene.of(t, { replicas: 2, pods: 2 });
  // The first write of the status causes an event, which would hide a swallowed error.
  await scene.labelPod("web-a");
  await scene.rest();
  scene.refuseNext({ verb: "update", resource: "replicasets/status" });
  await scene.scale(1);
  await scene.rest();
  const reported = scene.replicaSet?.status?.replicas;
  t.expect(reported, {
    en: `Someone scaled the ReplicaSet to 1, and updateStatus failed once with a 503. Await it and let the error propagate, so that onEvent is called again. status.replicas should now be 1, but it is ${reported}.`,
    zh: `有人缩容到 1 个，而 updateStatus 有一次返回了 503。要 await 它，并让错误继续抛出，onEvent 才会被再次调用。此时 status.replicas 应当是 1，实际却是 ${reported}。`,
  }).toBe(1);
}

/** Stage 7: one pass does not take for ever, however much there is to do. */
export function boundedTests(lab: Builder): void {
  const largest = (scene: Scene, verb: string) =>
    Math.max(
      ...scene.controller.passes.map(
        ({ writes }) => writes.filter((line) => line.startsWith(`${verb} pods`)).length,
      ),
    );

  lab.test(
    "bounded.creates",
    { en: "One pass creates at most 10 pods", zh: "一轮最多新建 10 个 Pod" },
    async (t) => {
      const scene = await Scene.of(t);
      await scene.scale(15);
      await scene.rest();
      const most = largest(scene, "create");
      t.expect(most, {
        en: `Someone scaled from 3 pods to 15. One pass should create 10 pods at most, but one of yours created ${most}.`,
        zh: `从 3 个 Pod 扩容到 15 个时，一轮最多只能新建 10 个，你的控制器却在一轮里新建了 ${most} 个。`,
      }).toBeLessThanOrEqual(10);
      expectPods(t, scene, 15, {
        en: "Someone scaled from 3 pods to 15, and your controller has finished its passes.",
        zh: "有人把 Pod 从 3 个扩容到 15 个，控制器已处理完所有事件。",
      });
    },
  );

  lab.test(
    "bounded.deletes",
    { en: "One pass deletes at most 10 pods", zh: "一轮最多删除 10 个 Pod" },
    async (t) => {
      const scene = await Scene.of(t);
      await scene.scale(15);
      await scene.rest();
      await scene.getReady("web-b");
      await scene.scale(0);
      await scene.rest();
      const most = largest(scene, "delete");
      t.expect(most, {
        en: `Someone scaled from 15 pods to 0. One pass should delete 10 pods at most, but one of yours deleted ${most}.`,
        zh: `从 15 个 Pod 缩容到 0 个时，一轮最多只能删除 10 个，你的控制器却在一轮里删除了 ${most} 个。`,
      }).toBeLessThanOrEqual(10);
      expectPods(t, scene, 0, {
        en: "Someone scaled from 15 pods to 0, and your controller has finished its passes.",
        zh: "有人把 Pod 从 15 个缩容到 0 个，控制器已处理完所有事件。",
      });
      const [first = []] = scene.controller.passes
        .map(({ writes }) => writes.filter((line) => line.startsWith("delete pods")))
        .filter((deletions) => deletions.length > 0);
      t.expect(
        first.filter((line) => line.endsWith("/web-b")),
        {
          en: "Of 15 pods, only web-b was ready. Pods that are not ready should be deleted first, even across several passes, but your first pass deleted web-b.",
          zh: "15 个 Pod 中只有 web-b 已就绪。即使要分几轮删除，也应当先删未就绪的，你的控制器却在第一轮就删除了 web-b。",
        },
      ).toEqual([]);
    },
  );
}
