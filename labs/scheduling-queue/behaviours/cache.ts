import { node } from "@/labs/world/manifests";
import { asking, attempt, cacheOf } from "./cache-scene";
import type { Builder } from "./student";

export function cacheTests(lab: Builder): void {
  lab.test(
    "cache.assume",
    { en: "An assumed pod counts before it is bound", zh: "assume 的 Pod 在绑定之前就计入节点" },
    (t) => {
      const { cache, used } = cacheOf(t, "n1", "n2");
      cache.assumePod(asking("a", "500m", "n1"));
      t.expect(used(), {
        en: "a (500m) is assumed on n1. The resources in use",
        zh: "把 a（500m）assume 到 n1。各节点已用的资源",
      }).toEqual({ n1: "500m, 1 pods", n2: "0m, 0 pods" });
      t.expect(
        {
          a: cache.isAssumedPod(asking("a", "500m", "n1")),
          b: cache.isAssumedPod(asking("b", "1", "n1")),
        },
        {
          en: "isAssumedPod for a, and for a pod that was never assumed",
          zh: "isAssumedPod：对 a，以及对没有 assume 过的 Pod",
        },
      ).toEqual({ a: true, b: false });
      t.expect(
        attempt(() => cache.assumePod(asking("a", "500m", "n2"))),
        { en: "The result of assuming a again, on n2", zh: "把 a 再次 assume 到 n2 的结果" },
      ).toBe("an exception");
    },
  );

  lab.test(
    "cache.confirm",
    {
      en: "When the informer confirms an assumed pod, it is not counted twice",
      zh: "Informer 的通知用来确认 assume，不会重复计入",
    },
    (t) => {
      const { cache, used } = cacheOf(t, "n1", "n2");
      cache.assumePod(asking("a", "500m", "n1"));
      cache.finishBinding(asking("a", "500m", "n1"));
      cache.addPod(asking("a", "500m", "n1"));
      t.expect(
        { used: used(), assumed: cache.isAssumedPod(asking("a", "500m", "n1")) },
        {
          en: "a is assumed on n1, and the informer confirms it",
          zh: "把 a assume 到 n1，随后 Informer 通知它在 n1",
        },
      ).toEqual({ used: { n1: "500m, 1 pods", n2: "0m, 0 pods" }, assumed: false });
      cache.assumePod(asking("b", "250m", "n1"));
      cache.addPod(asking("b", "250m", "n2"));
      t.expect(
        attempt(() => cache.assumePod(asking("a", "500m", "n1"))),
        {
          en: "The result of assuming a, which is already confirmed",
          zh: "a 已确认，这时再次 assume 它的结果",
        },
      ).toBe("an exception");
      t.expect(used(), {
        en: "b is assumed on n1, but the informer reports it on n2, because someone else has bound it",
        zh: "把 b assume 到 n1，但 Informer 通知它在 n2：被别的程序绑定了",
      }).toEqual({ n1: "500m, 1 pods", n2: "250m, 1 pods" });
    },
  );

  lab.test(
    "cache.forget",
    {
      en: "forgetPod frees the space of a pod once, and only if the pod is assumed",
      zh: "forgetPod 释放资源，且只能对 assume 的 Pod 调用",
    },
    (t) => {
      const { cache, used } = cacheOf(t, "n1");
      cache.assumePod(asking("a", "500m", "n1"));
      cache.forgetPod(asking("a", "500m", "n1"));
      t.expect(used(), { en: "a is assumed, then forgotten", zh: "assume a，然后 forget" }).toEqual(
        {
          n1: "0m, 0 pods",
        },
      );
      cache.assumePod(asking("a", "500m", "n1"));
      cache.addPod(asking("a", "500m", "n1"));
      t.expect(
        { forget: attempt(() => cache.forgetPod(asking("a", "500m", "n1"))), used: used() },
        {
          en: "a is assumed again and confirmed by the informer, so it is really running. The result of forgetPod, and the resources in use",
          zh: "再次 assume a，并被 Informer 确认：它真的在运行。forgetPod 的结果与已用量",
        },
      ).toEqual({ forget: "an exception", used: { n1: "500m, 1 pods" } });
      t.expect(
        attempt(() => cache.forgetPod(asking("stranger", "1", "n1"))),
        {
          en: "forgetPod for a pod that the cache does not know, for example because it was deleted",
          zh: "对缓存不认识的 Pod 调用 forgetPod（其间已被删除）",
        },
      ).toBe("accepted");
    },
  );

  lab.test(
    "cache.changes",
    {
      en: "Updates and deletions subtract what was counted, not what the new object requests",
      zh: "更新与删除时，要减去当初计入的量，而不是对象现在的请求",
    },
    (t) => {
      const { cache, used } = cacheOf(t, "n1");
      cache.addPod(asking("a", "500m", "n1"));
      cache.updatePod(asking("a", "500m", "n1"), asking("a", "300m", "n1"));
      t.expect(used(), { en: "a is resized from 500m to 300m", zh: "a 从 500m 缩到 300m" }).toEqual(
        { n1: "300m, 1 pods" },
      );
      cache.removePod(asking("a", "100m", "n1"));
      t.expect(used(), {
        en: "a is removed, with an object that requests 100m",
        zh: "移除 a，而传给 removePod 的对象只请求 100m",
      }).toEqual({ n1: "0m, 0 pods" });
    },
  );

  lab.test(
    "cache.assumed-gone",
    {
      en: "A pod that is deleted frees its space, even if it is only assumed",
      zh: "Pod 删除就释放资源，即使它只是 assume 的",
    },
    (t) => {
      const { cache, used } = cacheOf(t, "n1");
      cache.assumePod(asking("a", "500m", "n1"));
      cache.removePod(asking("a", "500m", "n1"));
      t.expect(used(), {
        en: "Pod a is assumed and bound. Before the informer has confirmed it, it reports that pod a was deleted (removePod)",
        zh: "a 已 assume 并绑定；Informer 还没有通知绑定，就通知 a 已删除：removePod",
      }).toEqual({ n1: "0m, 0 pods" });
    },
  );

  lab.test(
    "cache.node-later",
    {
      en: "If a pod's node is not known yet, the pod counts as soon as the node is added",
      zh: "Pod 先到、节点后到，也要计入",
    },
    (t) => {
      const { cache, used } = cacheOf(t, "n1");
      cache.addPod(asking("a", "500m", "n2"));
      t.expect(used(), {
        en: "a is on n2, which is not known yet",
        zh: "a 在 n2 上，而缓存里还没有 n2",
      }).toEqual({ n1: "0m, 0 pods" });
      cache.addNode(node("n2"));
      t.expect(used(), { en: "n2 is added", zh: "n2 到了" }).toEqual({
        n1: "0m, 0 pods",
        n2: "500m, 1 pods",
      });
      cache.updateNode(node("n2"), node("n2", { cpu: "8" }));
      t.expect(used(), { en: "n2 is updated", zh: "n2 被更新" }).toEqual({
        n1: "0m, 0 pods",
        n2: "500m, 1 pods",
      });
      cache.removeNode(node("n2"));
      cache.removePod(asking("a", "500m", "n2"));
      cache.addNode(node("n2"));
      t.expect(used(), {
        en: "n2 is removed, then a is removed, then n2 is added again",
        zh: "n2 离开，a 离开，n2 又回来",
      }).toEqual({ n1: "0m, 0 pods", n2: "0m, 0 pods" });
    },
  );

  lab.test(
    "cache.node-back",
    { en: "A node that is added again still has its pods", zh: "节点重新出现，它的 Pod 仍要计入" },
    (t) => {
      const { cache, used } = cacheOf(t, "n1");
      cache.addPod(asking("a", "500m", "n1"));
      cache.removeNode(node("n1"));
      cache.addNode(node("n1"));
      t.expect(used(), {
        en: "a is on n1. The node n1 is deleted and created again, but a was not reported as deleted",
        zh: "a 在 n1 上。节点 n1 被删除，又重新创建；其间没有收到 a 已删除的通知",
      }).toEqual({ n1: "500m, 1 pods" });
    },
  );
}
