import type { Pod } from "@reconcile/api";
import { Scene } from "./scene";
import type { Builder } from "./student";

/** Stage 4: people want more, fewer, or none at all. */
export function scalingTests(lab: Builder): void {
  lab.test("scaling.up", { en: "From 3 pods to 5", zh: "从 3 个 Pod 扩容到 5 个" }, async (t) => {
    const scene = await Scene.of(t);
    await scene.scale(5);
    await scene.rest();
    t.expect(scene.pods.length, {
      en: "Pods after kubectl scale --replicas=5",
      zh: "执行 kubectl scale --replicas=5 之后的 Pod 个数",
    }).toBe(5);
  });

  lab.test(
    "scaling.zero",
    { en: "From 3 pods to none", zh: "从 3 个 Pod 缩容到 0 个" },
    async (t) => {
      const scene = await Scene.of(t);
      await scene.scale(0);
      await scene.rest();
      t.expect(scene.pods.length, {
        en: "Pods after kubectl scale --replicas=0",
        zh: "执行 kubectl scale --replicas=0 之后的 Pod 个数",
      }).toBe(0);
    },
  );

  lab.test(
    "scaling.broken-first",
    { en: "Pods that are not ready go first", zh: "先删除未就绪的 Pod" },
    async (t) => {
      const scene = await Scene.of(t, { pods: 4, replicas: 4, showsReadiness: true });
      const ready = ["web-a", "web-c", "web-d"];
      for (const name of ready) await scene.getReady(name);
      await scene.rest();
      await scene.scale(3);
      await scene.restWhile("ready pods stay", () => {
        const gone = ready.find((name) => !scene.names.includes(name));
        return gone && `DELETE ${gone}`;
      });
      t.expect(scene.names, {
        en: "Pods that are left after scaling from 4 to 3, when all but web-b were ready",
        zh: "4 个 Pod 中只有 web-b 未就绪。缩容到 3 个后，留下的 Pod",
      }).toEqual(ready);
    },
  );
}

/** Stage 5: what is being deleted is still listed, and what is deleted brings one last event. */
export function deletionTests(lab: Builder): void {
  lab.test(
    "deletion.pod",
    { en: "A pod that is shutting down is replaced at once", zh: "Pod 刚开始终止，就立即补上新的" },
    async (t) => {
      const scene = await Scene.of(t, { runsPods: { nodes: ["n1"], pace: { ends: 30_000 } } });
      await scene.deletePod("web-b");
      await scene.rest();
      t.expect(scene.pods.length, {
        en: "Pods that will stay, soon after kubectl delete pod web-b (web-b takes 30 s to shut down, and has a deletionTimestamp)",
        zh: "执行 kubectl delete pod web-b 之后不久，会留下来的 Pod 个数（web-b 需要 30 s 才能终止，它带有 deletionTimestamp）",
      }).toBe(3);
    },
  );

  lab.test(
    "deletion.replica-set",
    {
      en: "When the ReplicaSet is deleted, there is nothing left to do",
      zh: "ReplicaSet 被删除后，无事可做",
    },
    async (t) => {
      const scene = await Scene.of(t, { collectsGarbage: true });
      await scene.deleteReplicaSet();
      await scene.rest();
      t.expect(
        scene.controller.passes.flatMap(({ error = [] }) => error),
        {
          en: "Errors thrown by onEvent after kubectl delete replicaset web",
          zh: "执行 kubectl delete replicaset web 之后，onEvent 抛出的错误",
        },
      ).toEqual([]);
      t.expect(scene.world.objects<Pod>("pods").length, {
        en: "Pods after the ReplicaSet was deleted, and the garbage collector has removed its pods",
        zh: "ReplicaSet 已删除，垃圾回收器也清理了它的 Pod。最终的 Pod 个数",
      }).toBe(0);
    },
  );
}
