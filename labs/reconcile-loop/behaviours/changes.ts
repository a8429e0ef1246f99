import type { Pod } from "@reconcile/api";
import { expectPods, podCount } from "./counts";
import { Scene } from "./scene";
import type { Builder, Context } from "./student";

/** Stage 4: people want more, fewer, or none at all. */
export function scalingTests(lab: Builder): void {
  lab.test(
    "scaling.up",
    { en: "Scaling up from 3 pods to 5", zh: "从 3 个 Pod 扩容到 5 个" },
    async (t) => {
      const scene = await Scene.of(t);
      await scene.scale(5);
      await scene.rest();
      expectPods(t, scene, 5, {
        en: "Someone ran kubectl scale --replicas=5.",
        zh: "有人执行了 kubectl scale --replicas=5。",
      });
    },
  );

  lab.test(
    "scaling.zero",
    { en: "Scaling down from 3 pods to 0", zh: "从 3 个 Pod 缩容到 0 个" },
    async (t) => {
      const scene = await Scene.of(t);
      await scene.scale(0);
      await scene.rest();
      expectPods(t, scene, 0, {
        en: "Someone ran kubectl scale --replicas=0.",
        zh: "有人执行了 kubectl scale --replicas=0。",
      });
    },
  );

  lab.test(
    "scaling.broken-first",
    { en: "Pods that are not ready are deleted first", zh: "先删除未就绪的 Pod" },
    async (t) => {
      const scene = await Scene.of(t, { pods: 4, replicas: 4, showsReadiness: true });
      const ready = ["web-a", "web-c", "web-d"];
      for (const name of ready) await scene.getReady(name);
      await scene.failProbe("web-b");
      await scene.rest();
      await scene.scale(3);
      await scene.restWhile("pods that are not ready go first", () => {
        const gone = ready.find((name) => !scene.names.includes(name));
        return gone && `DELETE ${gone}`;
      });
      // If a ready pod is gone, the broken rule names it.
      const isUntouched = [...ready, "web-b"].every((name) => scene.names.includes(name));
      t.expect(scene.names, {
        en: `Someone scaled from 4 pods to 3. Only web-b was not ready, so your controller should have deleted it. ${isUntouched ? "It deleted nothing. " : ""}These are the pods that are left:`,
        zh: `从 4 个 Pod 缩容到 3 个时，只有 web-b 未就绪，应当只删除它。${isUntouched ? "你的控制器却一个也没删。" : ""}留下的 Pod 如下：`,
      }).toEqual(ready);

      const mixed = await Scene.of(t, { pods: 4, replicas: 4, showsReadiness: true });
      for (const name of ["web-b", "web-d"]) await mixed.getReady(name);
      await mixed.scale(2);
      await mixed.rest();
      t.expect(mixed.names, {
        en: "Someone scaled from 4 pods to 2. web-a and web-c were not ready, so your controller should have deleted those two. These are the pods that are left:",
        zh: "从 4 个 Pod 缩容到 2 个时，web-a 和 web-c 未就绪，应当删除这两个。留下的 Pod 如下：",
      }).toEqual(["web-b", "web-d"]);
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
        en: `web-b was deleted and takes 30 s to shut down (it has a deletionTimestamp). Your controller should replace it right away. Not counting pods that are shutting down, the ReplicaSet should now have 3, but it has ${scene.pods.length}.`,
        zh: `web-b 已被删除，但要 30 秒才能退出（它带有 deletionTimestamp），控制器应当立即补上新的。不算正在终止的 Pod，此时应当有 3 个，实际却有 ${scene.pods.length} 个。`,
      }).toBe(3);

      await scene.scale(1);
      await scene.rest();
      expectPods(t, scene, 1, {
        en: "Someone scaled the ReplicaSet to 1 while web-b was still shutting down. Pods that are shutting down do not count.",
        zh: "web-b 还在终止时，有人缩容到 1 个。正在终止的 Pod 不计入个数。",
      });
    },
  );

  lab.test(
    "deletion.replica-set",
    {
      en: "A deleted ReplicaSet needs no work, but other errors are retried",
      zh: "ReplicaSet 被删除后不再操作，其他错误则要重试",
    },
    async (t) => {
      const scene = await Scene.of(t, { collectsGarbage: true });
      const before = scene.writes.length;
      await scene.deleteReplicaSet();
      await scene.rest();
      t.expect(
        scene.controller.passes.flatMap(({ error = [] }) => error),
        {
          en: "Someone deleted the ReplicaSet. Your onEvent should then do nothing, but it threw an error.",
          zh: "有人删除了 ReplicaSet。这时 onEvent 应当什么也不做，它却抛出了错误。",
        },
      ).toEqual([]);
      const left = scene.world.objects<Pod>("pods").length;
      t.expect(left, {
        en: `The ReplicaSet was deleted, and the garbage collector removed its pods. No pod should be left, but the cluster still has ${podCount(left)}.`,
        zh: `ReplicaSet 已删除，垃圾回收器也清理了它的 Pod。集群里不该再有 Pod，实际却还有 ${left} 个。`,
      }).toBe(0);
      t.expect(scene.writes.slice(before), {
        en: "The ReplicaSet was deleted. Your controller should leave the pods to the garbage collector, but it sent a write to the API server.",
        zh: "ReplicaSet 已删除。控制器应当把 Pod 留给垃圾回收器处理，它却向 API Server 发出了写请求。",
      }).toEqual([]);

      await expectRetries(t);
    },
  );
}

/** No event follows a refused request, so only an error from `onEvent` leads to another pass. */
async function expectRetries(t: Context): Promise<void> {
  const scene = await Scene.of(t, { replicas: 1, pods: 1 });
  // A finished controller's first write of the status causes an event, which would hide a swallowed error.
  await scene.labelPod("web-a");
  await scene.rest();

  scene.refuseNext({ verb: "get", resource: "replicasets" });
  await scene.scale(2);
  await scene.rest();
  expectPods(t, scene, 2, {
    en: "Someone scaled the ReplicaSet to 2, and replicaSets.get failed once with a 503. Only isNotFound(error) means that the ReplicaSet is gone. Let other errors propagate, so that onEvent is called again.",
    zh: "有人扩容到 2 个，而 replicaSets.get 有一次返回了 503。只有 isNotFound(error) 才表示 ReplicaSet 已被删除；其他错误要继续抛出，onEvent 才会被再次调用。",
  });

  for (const [call, target, replicas] of [
    ["pods.create", { verb: "create", resource: "pods" }, 3],
    ["pods.delete", { verb: "delete", resource: "pods" }, 2],
    ["pods.list", { verb: "list", resource: "pods" }, 1],
  ] as const) {
    scene.refuseNext(target);
    await scene.scale(replicas);
    await scene.rest();
    expectPods(t, scene, replicas, {
      en: `Someone scaled the ReplicaSet to ${replicas}, and ${call} failed once with a 503. Await each request and let its error propagate, so that onEvent is called again.`,
      zh: `有人把副本数改为 ${replicas}，而 ${call} 有一次返回了 503。每个请求都要 await，并让错误继续抛出，onEvent 才会被再次调用。`,
    });
  }
}
