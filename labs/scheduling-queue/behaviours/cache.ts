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
      cache.finishBinding(asking("a", "500m", "n1"));
      t.expect(
        { used: used(), assumed: cache.isAssumedPod(asking("a", "500m", "n1")) },
        {
          en: "After the rejected second assumePod and finishBinding, a must still be assumed on n1, because only the informer confirms it",
          zh: "第二次 assumePod 失败，随后调用了 finishBinding。a 应当仍是 assume 在 n1 上，因为只有 Informer 能确认它",
        },
      ).toEqual({ used: { n1: "500m, 1 pods", n2: "0m, 0 pods" }, assumed: true });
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
      cache.assumePod(asking("c", "100m", "n2"));
      cache.addPod(asking("c", "200m", "n2"));
      cache.addPod(asking("c", "200m", "n2"));
      t.expect(used()["n2"], {
        en: "n2 has b (250m). c is assumed there with 100m, and the informer reports it twice, with 200m. The resources in use on n2",
        zh: "n2 上已有 b（250m）。c 以 100m 被 assume 到 n2，随后 Informer 两次通知它请求 200m。n2 已用的资源",
      }).toBe("450m, 2 pods");
      cache.removePod(asking("b", "250m", "n2"));
      t.expect(used(), {
        en: "b, which was assumed on n1 and confirmed on n2, is removed",
        zh: "移除 b。它曾被 assume 到 n1，后来在 n2 上得到确认",
      }).toEqual({ n1: "500m, 1 pods", n2: "200m, 1 pods" });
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
      t.expect(cache.isAssumedPod(asking("a", "300m", "n1")), {
        en: "isAssumedPod for a confirmed pod after an update",
        zh: "已确认的 Pod 更新之后的 isAssumedPod",
      }).toBe(false);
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
      t.expect(cache.isAssumedPod(asking("a", "500m", "n1")), {
        en: "isAssumedPod after removePod",
        zh: "removePod 之后的 isAssumedPod",
      }).toBe(false);
      cache.assumePod(asking("b", "500m", "n1"));
      cache.removePod(asking("b", "500m"));
      t.expect(used(), {
        en: "b is assumed on n1 and deleted before it is bound, so the object passed to removePod has no nodeName",
        zh: "b 被 assume 到 n1，还没绑定就被删除了，所以传给 removePod 的对象没有 nodeName",
      }).toEqual({ n1: "0m, 0 pods" });
    },
  );

  lab.test(
    "cache.namesakes",
    {
      en: "Pods with the same name and different uids are counted separately",
      zh: "同名但 uid 不同的 Pod 分别计入",
    },
    (t) => {
      const { cache, used } = cacheOf(t, "n1");
      const [old, recreated] = [asking("a", "500m", "n1", "old"), asking("a", "200m", "n1", "new")];
      cache.addPod(old);
      t.expect(
        attempt(() => cache.assumePod(recreated)),
        {
          en: "The cache still has a deleted pod a. The result of assuming a new pod a, which has another uid",
          zh: "缓存里还有已删除的 Pod a。assume 一个 uid 不同的新 Pod a 的结果",
        },
      ).toBe("accepted");
      t.expect(
        { old: cache.isAssumedPod(old), recreated: cache.isAssumedPod(recreated) },
        { en: "isAssumedPod for both pods", zh: "对两个 Pod 调用 isAssumedPod" },
      ).toEqual({ old: false, recreated: true });
      cache.removePod(old);
      t.expect(used(), {
        en: "The old pod (500m) is removed, and the new one (200m) stays",
        zh: "移除旧 Pod（500m），新 Pod（200m）保留",
      }).toEqual({ n1: "200m, 1 pods" });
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

  lab.test(
    "cache.node-pods",
    {
      en: "A node that appears gets exactly its current pods",
      zh: "节点出现时，恰好计入它现有的那些 Pod",
    },
    (t) => {
      const { cache, used } = cacheOf(t, "n1", "n2");
      cache.addPod(asking("elsewhere", "1", "n2"));
      cache.addPod(asking("resized", "500m", "n1"));
      cache.assumePod(asking("assumed", "20m", "n1"));
      cache.assumePod(asking("forgotten", "2", "n1"));
      cache.removeNode(node("n1"));
      t.expect(used(), { en: "n1 is removed", zh: "n1 被移除" }).toEqual({ n2: "1000m, 1 pods" });
      cache.updatePod(asking("resized", "500m", "n1"), asking("resized", "300m", "n1"));
      cache.forgetPod(asking("forgotten", "2", "n1"));
      cache.addNode(node("n1"));
      t.expect(used(), {
        en: "While n1 was gone, one of its pods was resized to 300m, and one was forgotten. A third is still assumed, with 20m. Now n1 is added again",
        zh: "n1 不在的这段时间里，它的一个 Pod 缩到了 300m，另一个被 forget；第三个（20m）仍是 assume 的。现在 n1 重新加入",
      }).toEqual({ n1: "320m, 2 pods", n2: "1000m, 1 pods" });
      cache.updateNode(node("n1"), node("n1", { cpu: "8" }));
      t.expect(
        {
          used: used()["n1"],
          milliCPU: cache.updateSnapshot().nodeInfos().get("n1")?.allocatable.milliCPU,
        },
        {
          en: "n1 is updated from 4 to 8 CPUs. Its resources in use, and its allocatable CPU",
          zh: "n1 从 4 个 CPU 更新为 8 个。它已用的资源，以及可分配的 CPU",
        },
      ).toEqual({ used: "320m, 2 pods", milliCPU: 8000 });
    },
  );
}
