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
        en: 'Pod "a" (500m) was assumed on n1, and should count there at once. Usage by node',
        zh: "a（500m）被 assume 到 n1，应立即计入。各节点的用量",
      }).toEqual({ n1: "500m, 1 pods", n2: "0m, 0 pods" });
      t.expect(
        {
          a: cache.isAssumedPod(asking("a", "500m", "n1")),
          b: cache.isAssumedPod(asking("b", "1", "n1")),
        },
        {
          en: 'isAssumedPod should be true for the assumed pod "a", and false for the unknown pod "b"',
          zh: "isAssumedPod 对已 assume 的 a 应为 true，对未知的 b 应为 false",
        },
      ).toEqual({ a: true, b: false });
      t.expect(
        attempt(() => cache.assumePod(asking("a", "500m", "n2"))),
        { en: 'Assuming pod "a" a second time should throw', zh: "再次 assume a 应抛出异常" },
      ).toBe("an exception");
      cache.finishBinding(asking("a", "500m", "n1"));
      t.expect(
        { used: used(), assumed: cache.isAssumedPod(asking("a", "500m", "n1")) },
        {
          en: 'After a failed second assumePod and a call to finishBinding, pod "a" should still be assumed on n1. Only the informer can confirm it',
          zh: "第二次 assumePod 失败，随后调用了 finishBinding。a 应仍在 n1 上，并保持 assume 状态，因为只有 Informer 能确认它",
        },
      ).toEqual({ used: { n1: "500m, 1 pods", n2: "0m, 0 pods" }, assumed: true });
    },
  );

  lab.test(
    "cache.confirm",
    {
      en: "When the informer confirms an assumed pod, it is not counted twice",
      zh: "Informer 确认已 assume 的 Pod 时，不会重复计入",
    },
    (t) => {
      const { cache, used } = cacheOf(t, "n1", "n2");
      cache.assumePod(asking("a", "500m", "n1"));
      cache.finishBinding(asking("a", "500m", "n1"));
      cache.addPod(asking("a", "500m", "n1"));
      t.expect(
        { used: used(), assumed: cache.isAssumedPod(asking("a", "500m", "n1")) },
        {
          en: 'Pod "a" was assumed on n1, and the informer confirmed it. It should count once, and no longer be assumed',
          zh: "a 被 assume 到 n1，随后得到 Informer 的确认。它应只计入一次，并且不再是 assume 状态",
        },
      ).toEqual({ used: { n1: "500m, 1 pods", n2: "0m, 0 pods" }, assumed: false });
      cache.assumePod(asking("b", "250m", "n1"));
      cache.addPod(asking("b", "250m", "n2"));
      t.expect(
        attempt(() => cache.assumePod(asking("a", "500m", "n1"))),
        {
          en: "Assuming a pod that is already confirmed should throw",
          zh: "assume 一个已确认的 Pod 应抛出异常",
        },
      ).toBe("an exception");
      t.expect(used(), {
        en: 'Pod "b" was assumed on n1, but the informer reports it on n2, because another client bound it. It should count only on n2',
        zh: "b 被 assume 到 n1，但其他程序把它绑定到了 n2。收到 Informer 的通知后，它应只计入 n2",
      }).toEqual({ n1: "500m, 1 pods", n2: "250m, 1 pods" });
      cache.assumePod(asking("c", "100m", "n2"));
      cache.addPod(asking("c", "200m", "n2"));
      cache.addPod(asking("c", "200m", "n2"));
      t.expect(used()["n2"], {
        en: 'n2 has pod "b" (250m). Pod "c" was assumed there with 100m, and the informer then reported it twice with 200m. It should count once, with 200m. Usage on n2',
        zh: "n2 上已有 b（250m）。c 以 100m 被 assume 到 n2，随后 Informer 两次通知它请求 200m。它应按 200m 计入一次。n2 的用量",
      }).toBe("450m, 2 pods");
      cache.removePod(asking("b", "250m", "n2"));
      t.expect(used(), {
        en: 'Pod "b" was assumed on n1 and confirmed on n2. Removing it should free its resources on n2',
        zh: "b 曾被 assume 到 n1，后来在 n2 上得到确认。移除它应释放 n2 上的资源",
      }).toEqual({ n1: "500m, 1 pods", n2: "200m, 1 pods" });
    },
  );

  lab.test(
    "cache.forget",
    {
      en: "forgetPod frees a pod's resources once, and only if the pod is assumed",
      zh: "forgetPod 释放资源，且只能对 assume 的 Pod 调用",
    },
    (t) => {
      const { cache, used } = cacheOf(t, "n1");
      cache.assumePod(asking("a", "500m", "n1"));
      cache.forgetPod(asking("a", "500m", "n1"));
      t.expect(used(), {
        en: 'Pod "a" was assumed and then forgotten, so its resources should be free',
        zh: "先对 a 调用 assumePod，再调用 forgetPod，它的资源应已释放",
      }).toEqual({
        n1: "0m, 0 pods",
      });
      cache.assumePod(asking("a", "500m", "n1"));
      cache.addPod(asking("a", "500m", "n1"));
      t.expect(
        { forget: attempt(() => cache.forgetPod(asking("a", "500m", "n1"))), used: used() },
        {
          en: 'The informer has confirmed pod "a", so forgetPod should throw and leave it counted',
          zh: "Informer 已经确认了 a，所以 forgetPod 应抛出异常，并保留它占用的资源",
        },
      ).toEqual({ forget: "an exception", used: { n1: "500m, 1 pods" } });
      t.expect(
        attempt(() => cache.forgetPod(asking("stranger", "1", "n1"))),
        {
          en: "forgetPod should ignore an unknown pod, such as one that was deleted",
          zh: "forgetPod 应忽略未知的 Pod，比如已被删除的",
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
      t.expect(used(), {
        en: 'Pod "a" was resized from 500m to 300m. Only the new request should count',
        zh: "a 从 500m 缩到 300m，应只计入新的请求量",
      }).toEqual({ n1: "300m, 1 pods" });
      t.expect(cache.isAssumedPod(asking("a", "300m", "n1")), {
        en: "A confirmed pod should not become assumed after an update",
        zh: "已确认的 Pod 更新之后，不应变回 assume 状态",
      }).toBe(false);
      cache.removePod(asking("a", "100m", "n1"));
      t.expect(used(), {
        en: 'removePod was given a version of pod "a" that requests only 100m. It should subtract the amount that was counted',
        zh: "传给 removePod 的 a 只请求 100m，但应减去当初计入的量",
      }).toEqual({ n1: "0m, 0 pods" });
    },
  );

  lab.test(
    "cache.assumed-gone",
    {
      en: "A deleted pod frees its resources, even if it is only assumed",
      zh: "Pod 删除后就释放资源，即使它还处于 assume 状态",
    },
    (t) => {
      const { cache, used } = cacheOf(t, "n1");
      cache.assumePod(asking("a", "500m", "n1"));
      cache.removePod(asking("a", "500m", "n1"));
      t.expect(used(), {
        en: 'Pod "a" was assumed, and then deleted before the informer confirmed it. removePod should free its resources',
        zh: "a 已被 assume，Informer 还没确认，它就被删除了。removePod 应释放它的资源",
      }).toEqual({ n1: "0m, 0 pods" });
      t.expect(cache.isAssumedPod(asking("a", "500m", "n1")), {
        en: "isAssumedPod should be false after removePod",
        zh: "removePod 之后，isAssumedPod 应为 false",
      }).toBe(false);
      cache.assumePod(asking("b", "500m", "n1"));
      cache.removePod(asking("b", "500m"));
      t.expect(used(), {
        en: 'Pod "b" was assumed on n1 and deleted before it was bound. removePod should free its resources on n1, although the object has no nodeName',
        zh: "b 被 assume 到 n1，还没绑定就被删除了。即使传入的对象没有 nodeName，removePod 也应释放 n1 上的资源",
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
      const old = asking("a", "500m", "n1", "old");
      const recreated = asking("a", "200m", "n1", "new");
      cache.addPod(old);
      t.expect(
        attempt(() => cache.assumePod(recreated)),
        {
          en: 'The cache still has a deleted pod "a". Assuming a new pod with the same name but a different uid should succeed',
          zh: "缓存里还有已删除的 a。assume 一个同名但 uid 不同的新 Pod 应当成功",
        },
      ).toBe("accepted");
      t.expect(
        { old: cache.isAssumedPod(old), recreated: cache.isAssumedPod(recreated) },
        {
          en: "isAssumedPod should be true only for the recreated pod",
          zh: "isAssumedPod 应只对重建的 Pod 为 true",
        },
      ).toEqual({ old: false, recreated: true });
      cache.removePod(old);
      t.expect(used(), {
        en: "Removing the old pod (500m) should leave the new one (200m) counted",
        zh: "移除旧 Pod（500m）之后，新 Pod（200m）仍应计入",
      }).toEqual({ n1: "200m, 1 pods" });
    },
  );

  lab.test(
    "cache.node-later",
    {
      en: "If a pod's node is not known yet, the pod counts as soon as the node is added",
      zh: "Pod 先于节点加入缓存时，节点一加入就要计入它",
    },
    (t) => {
      const { cache, used } = cacheOf(t, "n1");
      cache.addPod(asking("a", "500m", "n2"));
      t.expect(used(), {
        en: 'Pod "a" is on n2, which the cache doesn\'t know yet. It should not count on any node',
        zh: "a 在 n2 上，而缓存里还没有 n2，所以它不应计入任何节点",
      }).toEqual({ n1: "0m, 0 pods" });
      cache.addNode(node("n2"));
      t.expect(used(), {
        en: "When n2 is added, the pod that was already reported on it should count",
        zh: "加入 n2 之后，先前已报告位于 n2 的 Pod 应当计入",
      }).toEqual({
        n1: "0m, 0 pods",
        n2: "500m, 1 pods",
      });
      cache.updateNode(node("n2"), node("n2", { cpu: "8" }));
      t.expect(used(), {
        en: "Updating n2 should not count its pod a second time",
        zh: "更新 n2 不应重复计入它的 Pod",
      }).toEqual({
        n1: "0m, 0 pods",
        n2: "500m, 1 pods",
      });
      cache.removeNode(node("n2"));
      cache.removePod(asking("a", "500m", "n2"));
      cache.addNode(node("n2"));
      t.expect(used(), {
        en: "n2 was removed, then its pod was removed, and then n2 was added again. It should be empty",
        zh: "先移除 n2，再移除它的 Pod，然后重新加入 n2。它应当是空的",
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
        en: "n1 was deleted and recreated, but its pod was never reported as deleted. The pod should still count",
        zh: "n1 被删除后又重建，其间没有收到它的 Pod 被删除的通知。这个 Pod 仍应计入",
      }).toEqual({ n1: "500m, 1 pods" });
    },
  );

  lab.test(
    "cache.node-pods",
    {
      en: "When a node is added, only the pods that are currently on it count",
      zh: "节点加入时，只计入当前位于它上面的 Pod",
    },
    (t) => {
      const { cache, used } = cacheOf(t, "n1", "n2");
      cache.addPod(asking("elsewhere", "1", "n2"));
      cache.addPod(asking("resized", "500m", "n1"));
      cache.assumePod(asking("assumed", "20m", "n1"));
      cache.assumePod(asking("forgotten", "2", "n1"));
      cache.removeNode(node("n1"));
      t.expect(used(), {
        en: "After n1 is removed, only n2 should be left",
        zh: "移除 n1 之后，应只剩下 n2",
      }).toEqual({ n2: "1000m, 1 pods" });
      cache.updatePod(asking("resized", "500m", "n1"), asking("resized", "300m", "n1"));
      cache.forgetPod(asking("forgotten", "2", "n1"));
      cache.addNode(node("n1"));
      t.expect(used(), {
        en: "While n1 was removed, one of its pods was resized to 300m and another was forgotten. A third (20m) is still assumed. When n1 is added again, only the two remaining pods should count",
        zh: "n1 被移除期间，它的一个 Pod 缩到了 300m，另一个被 forgetPod 移除，第三个（20m）仍是 assume 状态。重新加入 n1 后，应只计入剩下的两个",
      }).toEqual({ n1: "320m, 2 pods", n2: "1000m, 1 pods" });
      cache.updateNode(node("n1"), node("n1", { cpu: "8" }));
      t.expect(
        {
          used: used()["n1"],
          milliCPU: cache.updateSnapshot().nodeInfos().get("n1")?.allocatable.milliCPU,
        },
        {
          en: "n1 was updated from 4 to 8 CPUs. Its allocatable CPU should change, but its usage should not",
          zh: "n1 从 4 个 CPU 更新为 8 个。可分配的 CPU 应随之改变，用量应保持不变",
        },
      ).toEqual({ used: "320m, 2 pods", milliCPU: 8000 });
    },
  );
}
