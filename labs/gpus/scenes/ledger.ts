import { scene } from "@/lib/contract/scene";
import { Ledger, takenDevices } from "../solution/ledger";
import { nameOf } from "../solution/objects";
import type { ResourceClaim } from "../solution/resources";
import { pending, start } from "./shared/cluster";

class TrustsCache extends Ledger {
  override current(cached: readonly ResourceClaim[]): ResourceClaim[] {
    return [...cached];
  }
}

const lag = 3_000;

export default scene({
  layout: ["pending pending", "cache n1"],
  places: {
    pending,
    cache: {
      kind: "store",
      label: { en: "Claims in the scheduler's cache", zh: "调度器缓存里的 claim" },
    },
    n1: { kind: "node", label: "n1" },
  },
  controls: {
    source: {
      label: { en: "The scheduler trusts", zh: "调度器依据" },
      options: [
        { value: "cache", label: { en: "Its cache", zh: "缓存" } },
        { value: "ledger", label: { en: "Its own decisions too", zh: "缓存加上自己的决定" } },
      ],
    },
  },
  run({ show }, { source }) {
    const jobs = [
      { name: "a", runs: 60_000 },
      { name: "b", at: 1_100, runs: 60_000 },
    ];
    const replaced = source === "cache" ? { ledger: { Ledger: TrustsCache, takenDevices } } : {};
    const { store, at } = start({ gpus: [2], jobs, lag }, replaced);

    const draw = (time: number) => ({
      ...at(time),
      cache: store.snapshotAt(time - lag).claims.map((claim) => ({
        id: `claim ${nameOf(claim)}`,
        label: `${nameOf(claim)}: ${claim.status?.allocation?.devices.results?.[0]?.device ?? "–"}`,
      })),
    });

    show(
      {
        en: "Two pods each want a GPU. The scheduler's cache is late.",
        zh: "两个 Pod 各要一块 GPU。调度器的缓存有延迟。",
      },
      draw(3_200),
    );

    show(
      {
        en: "a gets the first GPU. The cache doesn't show that yet.",
        zh: "a 得到第一块 GPU，但缓存里还看不到。",
      },
      draw(4_200),
    );

    show(
      source === "cache"
        ? {
            en: "In the cache, the first GPU is free, so b gets it too. The API server accepts both writes.",
            zh: "在缓存看来第一块 GPU 还空着，于是 b 也拿到了它。两次写入 API Server 都接受了。",
          }
        : {
            en: "The scheduler remembers its decision for a, so b gets the second GPU.",
            zh: "调度器记得自己为 a 做的决定，所以 b 得到第二块 GPU。",
          },
      draw(5_000),
    );

    show(
      source === "cache"
        ? {
            en: "The cache catches up too late: a and b have the same GPU.",
            zh: "缓存追上来时已经晚了：a 和 b 拿到的是同一块 GPU。",
          }
        : {
            en: "The cache catches up, and confirms that a and b have different GPUs.",
            zh: "缓存追上来了，证实 a 和 b 各有一块 GPU。",
          },
      draw(8_000),
    );
  },
});
