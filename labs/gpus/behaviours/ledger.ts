import { frozen } from "@/labs/world/testing/given";
import { driver, newClaim, versioned } from "../play/fixtures";
import { nameOf, versionOf } from "../starter/objects";
import type { ResourceClaim } from "../starter/resources";
import { expectAllFinish, start, survivesTrouble } from "./runs";
import type { Builder } from "./student";

const a = newClaim("a");
const b = newClaim("b");

/** Describes each claim, as in `a v5: gpu-0`. */
export const described = (claims: readonly ResourceClaim[]): string[] =>
  claims
    .map((claim) => {
      const devices = claim.status?.allocation?.devices.results?.map(({ device }) => device);
      return `${nameOf(claim)} v${versionOf(claim)}: ${devices?.join(", ") ?? "unallocated"}`;
    })
    .sort();

export function ledgerTests(lab: Builder): void {
  lab.test(
    "ledger.taken",
    { en: "An allocation holds its devices", zh: "分配结果占着它的设备" },
    (t) => {
      const terminating = { ...versioned(b, 3, "gpu-2") };
      terminating.metadata = { ...terminating.metadata, deletionTimestamp: "2026-01-01T00:00:00Z" };
      const empty = { ...newClaim("d"), status: { allocation: { devices: {} } } };
      const claims = frozen([versioned(a, 2, "gpu-0", "gpu-1"), newClaim("c"), terminating, empty]);
      t.expect([...t.student.ledger.takenDevices(claims)].sort(), {
        en: "The claim a has two GPUs, and no pod has reserved it yet. b has one GPU, and is being deleted. c and d have none. All three GPUs should count as taken.",
        zh: "claim a 有两块 GPU，还没有 Pod 预留它。b 有一块，正在被删除。c 和 d 没有设备。三块 GPU 都应算作已占用。",
      }).toEqual([0, 1, 2].map((i) => `${driver}/n1/gpu-${i}`));
    },
  );

  lab.test(
    "ledger.burst",
    { en: "Two pods that arrive together get two GPUs", zh: "同时到来的两个 Pod 各得一块 GPU" },
    (t) => {
      const { sim, store } = start(t, { gpus: [2], jobs: [{ name: "a" }, { name: "b" }] });
      expectAllFinish(t, sim, store, {
        en: "The scheduler chose a GPU for a, and went on to b before that choice was written.",
        zh: "调度器为 a 选好 GPU 之后，没等写入完成就接着处理 b。",
      });
    },
  );

  lab.test(
    "ledger.forget",
    { en: "A forgotten allocation frees its devices", zh: "撤销的分配会释放设备" },
    (t) => {
      const ledger = new t.student.ledger.Ledger();
      const cached = frozen([versioned(a, 4), versioned(b, 5)]);
      ledger.assume(versioned(a, 4, "gpu-0"));
      ledger.assume(versioned(b, 5, "gpu-1"));
      ledger.current(cached);
      ledger.forget(versioned(a, 4, "gpu-0"));
      t.expect(described(ledger.current(cached)), {
        en: "Allocations for a and b were assumed, and the one for a was forgotten. Only b should have a GPU.",
        zh: "先 assume 了 a 和 b 的分配，又 forget 了 a 的。只有 b 应当持有 GPU。",
      }).toEqual(["a v4: unallocated", "b v5: gpu-1"]);
      ledger.assume(versioned(a, 4, "gpu-2"));
      t.expect(described(ledger.current(cached)), {
        en: "Then another allocation was assumed for a.",
        zh: "随后又为 a assume 了另一个分配。",
      }).toEqual(["a v4: gpu-2", "b v5: gpu-1"]);
    },
  );

  lab.test(
    "ledger.stale",
    {
      en: "A written allocation counts before the cache shows it",
      zh: "已写入的分配，缓存没看到也算数",
    },
    (t) => {
      const jobs = [{ name: "a" }, { name: "b", at: 1_100 }];
      const { sim, store } = start(t, { gpus: [2], jobs, lag: 3_000 });
      expectAllFinish(t, sim, store, {
        en: "The allocation for a was written. When the scheduler came to b, its cache was three seconds behind.",
        zh: "a 的分配已经写入。轮到 b 时，调度器的缓存落后了三秒。",
      });
    },
  );

  lab.test(
    "ledger.other-writes",
    {
      en: "Other writes to the claim don't end an allocation",
      zh: "对 claim 的其他写入不会让分配失效",
    },
    (t) => {
      const ledger = new t.student.ledger.Ledger();
      ledger.assume(versioned(a, 8, "gpu-0"));
      t.expect(described(ledger.current([versioned(a, 9)])), {
        en: "An allocation was assumed at version 8. The cache now shows version 9, which only adds the finalizer. The assumed claim should still count.",
        zh: "在版本 8 上 assume 了一个分配。缓存现在是版本 9，它只是加上了 finalizer。assume 的 claim 应当仍然算数。",
      }).toEqual(["a v8: gpu-0"]);
      ledger.confirm(versioned(a, 10, "gpu-0"));
      for (let i = 0; i < 2; i++) {
        t.expect(described(ledger.current([versioned(a, 9)])), {
          en: "The allocation was written as version 10, and the cache still shows version 9. Every call should return the written claim.",
          zh: "分配已写入为版本 10，缓存仍是版本 9。每次调用都应返回写入后的 claim。",
        }).toEqual(["a v10: gpu-0"]);
      }
    },
  );

  lab.test(
    "ledger.release",
    { en: "A cache that has caught up is right", zh: "缓存追上之后，以缓存为准" },
    (t) => {
      const ledger = new t.student.ledger.Ledger();
      ledger.assume(versioned(a, 4, "gpu-0"));
      ledger.confirm(versioned(a, 6, "gpu-0"));
      t.expect(described(ledger.current([versioned(a, 12)])), {
        en: "The allocation was written as version 6. The pod finished quickly, so the next version that you see is 12, in which the claim is released.",
        zh: "分配已写入为版本 6。Pod 很快就结束了，所以你下一次看到的已是版本 12，此时 claim 已被释放。",
      }).toEqual(["a v12: unallocated"]);
      ledger.assume(versioned(a, 12, "gpu-1"));
      t.expect(described(ledger.current([versioned(a, 12)])), {
        en: "Another pod uses the released claim, and a new allocation was assumed for it.",
        zh: "另一个 Pod 要用这个已释放的 claim，于是又为它 assume 了一个新的分配。",
      }).toEqual(["a v12: gpu-1"]);
    },
  );

  lab.test(
    "ledger.deleted",
    { en: "A deleted claim holds nothing", zh: "已删除的 claim 不占设备" },
    (t) => {
      const ledger = new t.student.ledger.Ledger();
      for (const claim of [versioned(a, 4, "gpu-0"), versioned(b, 5, "gpu-1")])
        ledger.assume(claim);
      ledger.confirm(versioned(b, 7, "gpu-1"));
      const namesake = versioned({ ...a, metadata: { ...a.metadata, uid: "another" } }, 9);
      t.expect(described(ledger.current([namesake])), {
        en: "The ledger has allocations for a and b. Both claims were deleted, and a new claim with another UID took the name a. Only that one should be returned, unallocated.",
        zh: "账本里记着 a 和 b 的分配。两个 claim 都被删除了，另一个 UID 不同的新 claim 用了 a 这个名字。应当只返回这个尚未分配的新 claim。",
      }).toEqual(["a v9: unallocated"]);
      ledger.assume(versioned(namesake, 9, "gpu-2"));
      ledger.forget(versioned(a, 4, "gpu-0"));
      t.expect(described(ledger.current([namesake])), {
        en: "An allocation was assumed for the new claim a. Only then did the write for the deleted a fail, and the scheduler called `forget` with that one. The new claim should keep its GPU.",
        zh: "调度器为新的 claim a assume 了一个分配。这之后，对已删除的那个 a 的写入才失败，调度器用它调用了 `forget`。新的 claim 应当仍然持有自己的 GPU。",
      }).toEqual(["a v9: gpu-2"]);
    },
  );

  lab.test(
    "ledger.trouble",
    {
      en: "No GPU has two claims, whatever fails",
      zh: "无论出什么故障，一块 GPU 都不会分给两个 claim",
    },
    (t) => t.seeds(3, (seed) => survivesTrouble(t, seed, false)),
  );
}
