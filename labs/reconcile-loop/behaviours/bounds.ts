import { Scene } from "./scene";
import type { Builder } from "./student";

/** Stage 6: the status says what is there, and is written when that has changed. */
export function statusTests(lab: Builder): void {
  lab.test(
    "status.reports",
    {
      en: "kubectl get replicaset shows how many pods there are",
      zh: "kubectl get replicaset 显示现有的 Pod 个数",
    },
    async (t) => {
      const scene = await Scene.of(t, { pods: 1 });
      await scene.scale(4);
      await scene.rest();
      t.expect(scene.replicaSet?.status?.replicas, {
        en: "status.replicas after scaling to 4",
        zh: "扩容到 4 个之后的 status.replicas",
      }).toBe(4);
    },
  );

  lab.test(
    "status.quiet",
    { en: "When nothing differs, nothing is written", zh: "没有差异时，什么也不写入" },
    async (t) => {
      const scene = await Scene.of(t);
      await scene.labelPod("web-a");
      await scene.rest();
      const before = scene.writes.length;
      await scene.labelPod("web-b");
      await scene.restWhile("no needless writes", () => scene.writes[before]);
      t.expect(scene.writes.slice(before), {
        en: "What the controller writes when 3 pods are wanted, 3 are there, and the status says so",
        zh: "想要 3 个 Pod，现有 3 个，status 也是 3，此时控制器写入的内容",
      }).toEqual([]);
    },
  );

  lab.test(
    "status.conflict",
    { en: "A conflict is settled by looking again", zh: "遇到冲突，就重新读取" },
    async (t) => {
      const scene = await Scene.of(t);
      scene.world.faults.next({ verb: "update", resource: "replicasets/status" }, "outrun");
      await scene.scale(4);
      await scene.rest();
      t.expect(scene.replicaSet?.status?.replicas, {
        en: "status.replicas in the end, when someone else changed the ReplicaSet between reading and writing",
        zh: "读取之后、写入之前，ReplicaSet 被别人修改过，最后的 status.replicas",
      }).toBe(4);
      const updates = scene.writes.filter((line) => line.startsWith("update"));
      t.expect(updates.length, {
        en: "Attempts to write the status. Sending the refused object again is no use: it will always be refused",
        zh: "写入 status 的次数：同一个对象被拒绝过一次，以后每次都会被拒绝",
      }).toBeLessThanOrEqual(10);
    },
  );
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
      t.expect(largest(scene, "create"), {
        en: "The largest number of pods created in one pass, after scaling from 3 to 15",
        zh: "从 3 个扩容到 15 个，一轮中新建的最多个数",
      }).toBeLessThanOrEqual(10);
      t.expect(scene.pods.length, {
        en: "Pods in the end, after scaling from 3 to 15",
        zh: "从 3 个扩容到 15 个，最后的 Pod 个数",
      }).toBe(15);
    },
  );

  lab.test(
    "bounded.deletes",
    { en: "One pass deletes at most 10 pods", zh: "一轮最多删除 10 个 Pod" },
    async (t) => {
      const scene = await Scene.of(t);
      await scene.scale(15);
      await scene.rest();
      await scene.scale(0);
      await scene.rest();
      t.expect(largest(scene, "delete"), {
        en: "The largest number of pods deleted in one pass, after scaling from 15 to 0",
        zh: "从 15 个缩容到 0 个，一轮中删除的最多个数",
      }).toBeLessThanOrEqual(10);
      t.expect(scene.pods.length, {
        en: "Pods in the end, after scaling from 15 to 0",
        zh: "从 15 个缩容到 0 个，最后的 Pod 个数",
      }).toBe(0);
    },
  );
}
