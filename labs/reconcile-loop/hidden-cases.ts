import { hiddenCase } from "@/labs/world/testing/hidden-case";
import { Scene, type SceneOptions } from "./behaviours/scene";
import type { Builder, Context } from "./behaviours/student";

/**
 * The visible rules of each stage, with other names and numbers. Most cases take a single pass, to
 * keep the first grade fast. Stage 7 allows a limit below 10, so no pass has to do more than in the
 * visible tests: create three pods, or delete two.
 */
export function hiddenCases(lab: Builder): void {
  hiddenCase(
    lab,
    "missing",
    { en: "The plan is right for other numbers and names", zh: "换一组个数和名字，计划仍然正确" },
    (t, same) => {
      const names = ["shop-x7", "shop-k2", "shop-m9", "shop-d4", "shop-q1", "shop-h6"];
      for (const [desired, count] of [
        [5, 2],
        [7, 5],
        [4, 6],
        [4, 5],
        [5, 5],
        [0, 2],
      ] as const) {
        const actual = names.slice(0, count);
        const plan = t.student.reconcile.reconcile(desired, [...actual]);
        const surplus = Math.max(count - desired, 0);
        same(plan.create, Math.max(desired - count, 0));
        same(plan.delete.length, surplus);
        same(actual.filter((name) => plan.delete.includes(name)).length, surplus);
      }
    },
  );

  hiddenCase(
    lab,
    "drift",
    { en: "One pass reaches other numbers of pods", zh: "换成其他副本数，一轮循环也能达到" },
    async (t, same) => {
      const scene = await sceneWith(t, 3, { replicas: 6, watches: false });
      await scene.pass();
      same(scene.pods.length, 6);
      await scene.scale(4);
      await scene.pass();
      same(scene.pods.length, 4);
    },
  );

  hiddenCase(
    lab,
    "events",
    {
      en: "One event makes up for several that were lost",
      zh: "丢失多个事件后，一个事件就能让个数恢复正确",
    },
    async (t, same) => {
      const scene = await sceneWith(t, 4, { replicas: 4 });
      await afterOneEvent(scene, async () => {
        await scene.labelPod("web-p0");
        for (const name of ["web-p1", "web-p3"]) await scene.deletePod(name);
      });
      same(scene.pods.length, 4);
    },
  );

  hiddenCase(
    lab,
    "scaling",
    {
      en: "Scaling down keeps the ready pods, wherever they are in the list",
      zh: "缩容时保留已就绪的 Pod，无论它们排在列表的什么位置",
    },
    async (t, same) => {
      const scene = await sceneWith(t, 5, { replicas: 5 });
      const ready = ["web-p1", "web-p2", "web-p4"];
      await afterOneEvent(scene, async () => {
        for (const name of ready) await scene.getReady(name);
        await scene.scale(3);
      });
      same(scene.names, ready);
    },
  );

  hiddenCase(
    lab,
    "deletion",
    {
      en: "Several pods that are shutting down are all replaced",
      zh: "多个 Pod 同时终止时，每一个都会补上",
    },
    async (t, same) => {
      const runsPods = { nodes: ["n1"], pace: { ends: 30_000 } };
      const scene = await sceneWith(t, 2, { replicas: 2, runsPods });
      await afterOneEvent(scene, async () => {
        for (const name of scene.names) await scene.deletePod(name);
      });
      same(scene.pods.length, 2);
    },
  );

  hiddenCase(
    lab,
    "status",
    {
      en: "Another number of pods is reported, and only once",
      zh: "其他 Pod 个数也能正确上报，而且只写入一次",
    },
    async (t, same) => {
      const scene = await sceneWith(t, 6, { replicas: 6, watches: false });
      await scene.pass();
      same(scene.replicaSet?.status?.replicas, 6);
      const written = scene.writes.length;
      await scene.pass();
      same(scene.writes.length, written);
    },
  );

  hiddenCase(
    lab,
    "bounded",
    {
      en: "The limit on one pass holds for other numbers of pods",
      zh: "换成其他副本数，每轮的操作数仍不超过上限",
    },
    async (t, same) => {
      const scene = await sceneWith(t, 11, { replicas: 11 });
      for (const replicas of [0, 40]) {
        const before = scene.pods.length;
        await afterOneEvent(scene, () => scene.scale(replicas));
        const change = (scene.pods.length - before) * Math.sign(replicas - before);
        same(change >= 1 && change <= 10, true);
      }
    },
  );
}

/** A scene with the pods web-p0, web-p1 and so on. The controller gets no events about them. */
async function sceneWith(t: Context, pods: number, options: SceneOptions): Promise<Scene> {
  const scene = await Scene.of(t, { ...options, pods: 0 });
  scene.controller.held = true;
  for (let i = 0; i < pods; i++) await scene.addPod(`web-p${i}`);
  await scene.rest(100);
  scene.controller.post = () => [];
  scene.controller.release();
  return scene;
}

/** Makes a change, and then delivers only the last event about it. */
async function afterOneEvent(scene: Scene, change: () => Promise<void>): Promise<void> {
  const { controller } = scene;
  controller.held = true;
  await change();
  await scene.rest(100);
  controller.post = (events) => events.slice(-1);
  controller.release();
  controller.post = () => [];
  await scene.rest();
}
