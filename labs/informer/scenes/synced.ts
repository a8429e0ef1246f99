import { scene } from "@/lib/contract/scene";
import { observeInformer } from "@/labs/world/pod-watch/observe";
import type { Pod } from "@reconcile/api";
import { Informer } from "../solution/informer";
import { nameOf, serve, served, stored } from "./shared/server";

const pods = ["a", "b", "c", "d", "e", "f"];
/** The informer pops one key in this many ms, so that the queue can be seen. */
const popTime = 100;

export default scene({
  layout: ["server queue", "worker store"],
  places: {
    server: { kind: "process", label: { en: "API server", zh: "API Server" } },
    queue: { kind: "queue", label: "DeltaFIFO" },
    store: { kind: "store", label: { en: "Store", zh: "本地缓存" } },
    worker: { kind: "process", label: "worker" },
  },
  links: ["server > queue", "queue > store", "store > worker"],
  controls: {
    start: {
      label: { en: "The worker starts", zh: "worker 何时启动" },
      options: [
        { value: "early", label: { en: "at once", zh: "立即" } },
        { value: "synced", label: { en: "after hasSynced", zh: "hasSynced 之后" } },
      ],
    },
  },
  async run({ show }, { start }) {
    const world = serve(
      pods,
      (options) => new Informer<Pod>({ ...options, beforePop: () => options.clock.sleep(popTime) }),
    );
    const { sim, storage } = world;
    const state = () => ({
      server: served(world).map((label) => ({
        label,
        tone: pods.includes(label) ? undefined : ("warn" as const),
      })),
      queue: (observeInformer(world.subject).queue ?? []).map(({ key }) => nameOf(key)),
      store: { items: stored(world.subject), note: `hasSynced: ${world.subject.hasSynced()}` },
    });
    const wanted = pods.length;

    await sim.advance(1);
    show(
      {
        en: `Your controller restarts. It wants ${wanted} pods, and the cluster has ${wanted}.`,
        zh: `你的控制器重启了。它期望 ${wanted} 个 Pod，集群里正好有 ${wanted} 个。`,
      },
      { ...state(), worker: { note: { en: `wants ${wanted}`, zh: `期望 ${wanted} 个` } } },
    );

    await sim.advance(popTime / 2);
    show(
      {
        en: "The first list arrives. Its pods are in the queue, and not yet in the store.",
        zh: "第一份列表到了。这些 Pod 还在队列里，没有进入本地缓存。",
      },
      state(),
    );

    if (start === "synced") {
      await sim.advance(3 * popTime);
      show(
        {
          en: "The store fills, one key at a time. The worker waits.",
          zh: "各个 key 逐一写入本地缓存，worker 在等待。",
        },
        state(),
      );
      await sim.run({ until: () => world.subject.hasSynced() });
      show(
        {
          en: "The last key of the list is in the store, so `hasSynced` becomes true.",
          zh: "列表的最后一个 key 进入本地缓存，`hasSynced` 变为 true。",
        },
        state(),
      );
    }

    const seen = stored(world.subject).length;
    const missing = wanted - seen;
    show(
      missing > 0
        ? {
            en: `The worker looks into the store, and counts ${seen} pods.`,
            zh: `worker 查看本地缓存，数到 ${seen} 个 Pod。`,
          }
        : {
            en: `The store has synced. The worker counts ${seen} pods, and has nothing to do.`,
            zh: `本地缓存已同步。worker 数到 ${seen} 个 Pod，什么都不用做。`,
          },
      {
        worker: {
          note: { en: `sees ${seen} of ${wanted}`, zh: `看到 ${seen}/${wanted}` },
          tone: missing > 0 ? "fail" : "ok",
        },
      },
      { send: [{ from: "store", to: "worker", label: { en: `${seen} pods`, zh: `${seen} 个` } }] },
    );

    for (const name of [..."ghijkl"].slice(0, missing)) storage.create(name);
    if (missing > 0) {
      show(
        {
          en: `The worker saw an empty store, so it creates ${missing} more pods. The cluster now has ${served(world).length}.`,
          zh: `worker 看到本地缓存是空的，又创建了 ${missing} 个 Pod，集群里现在有 ${served(world).length} 个。`,
        },
        state(),
        { send: [{ from: "worker", to: "server", label: `create ×${missing}` }] },
      );
    }
    return { pods: served(world).length };
  },
});
