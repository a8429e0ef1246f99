import type { Node } from "@reconcile/api";
import { EvictionPlanner } from "@/labs/node-health/solution/eviction";
import { generator } from "@/lib/contract/generator";
import type { Text } from "@/lib/contract/text";
import { ManualClock } from "@/lib/sim/manual-clock";

interface Zone {
  readonly name: string;
  readonly size: number;
  readonly down: number;
}

type EvictionRate = "all" | "normal" | "slow" | "none";

/** Runs the lab's planner for two minutes, and classifies the number of taints that it plans for zone a. */
function outcomeOf(zones: readonly Zone[]): EvictionRate {
  const nodes = zones.flatMap(({ name, size, down }) =>
    Array.from({ length: size }, (_, i): Node => ({
      metadata: { name: `${name}${i}`, labels: { "topology.kubernetes.io/zone": name } },
      status: { conditions: [{ type: "Ready", status: i < down ? "Unknown" : "True" }] },
    })),
  );
  const clock = new ManualClock();
  const planner = new EvictionPlanner(clock);
  // No taint is written here, so each round's plan holds only the new ones.
  let taints = 0;
  for (; clock.now() < 120_000; clock.advanceTo(clock.now() + 5_000))
    if ([...planner.plan(nodes)].some((name) => name.startsWith("a"))) taints++;
  return taints === 0 ? "none" : taints <= 2 ? "slow" : "normal";
}

const reasons = {
  few: {
    en: "A partial disruption takes at least three nodes that are down, and at least 55% of the zone. Zone a doesn't meet both, so it has the normal rate.",
    zh: "部分中断要求故障节点至少三个，且占比不低于 55%。可用区 a 没有同时满足这两条，所以按正常速率处理。",
  },
  small: {
    en: "Zone a is partially disrupted, and has at most 50 nodes, so it gets no new taints.",
    zh: "可用区 a 处于部分中断，且节点不超过 50 个，所以不再新增污点。",
  },
  large: {
    en: "Zone a is partially disrupted, and has more than 50 nodes, so it has the reduced rate.",
    zh: "可用区 a 处于部分中断，且节点多于 50 个，所以降速处理。",
  },
  zone: {
    en: "All of zone a is down, but zone b has a ready node. So zone a counts as lost, and is emptied at the normal rate.",
    zh: "可用区 a 全部故障，但 b 还有就绪的节点。因此 a 被认为整个不可用，按正常速率清空。",
  },
  all: {
    en: "No node in any zone is ready. The controller suspects its own connection, and evicts nothing.",
    zh: "所有可用区都没有就绪的节点。控制器怀疑是自己这边的连接出了问题，不做任何驱逐。",
  },
} satisfies Record<string, Text>;

export default generator({
  title: { en: "The eviction rate in a failing zone", zh: "故障可用区的驱逐速率" },
  section: "zones",
  // Two variants lead to each rate.
  variants: ["few", "zone", "large", "large", "small", "all"],
  draw(random, variant) {
    const isLarge = variant === "large" || (variant !== "small" && random.int(0, 2) === 0);
    const size = isLarge ? random.int(51, 120) : random.int(5, 50);
    const share = { few: random.pick([0.4, 0.5]), small: 0.7, large: 0.7, zone: 1, all: 1 };
    const a = { name: "a", size, down: Math.floor(size * share[variant]) };
    const b = { name: "b", size, down: variant === "all" ? size : random.pick([0, 1, size - 1]) };
    const option = (value: EvictionRate, text: Text) => ({ value, text, reason: reasons[variant] });
    return {
      given: [
        {
          caption: { en: "A cluster with default settings", zh: "使用默认设置的集群" },
          columns: [
            { en: "Zone", zh: "可用区" },
            { en: "Nodes", zh: "节点数" },
            { en: "Just became Unknown", zh: "刚变为 Unknown" },
          ],
          rows: [a, b].map(({ name, down }) => [name, `${size}`, `${down}`]),
        },
      ],
      prompt: {
        en: "How fast do the silent nodes of zone a get NoExecute taints?",
        zh: "可用区 a 的失联节点以什么速率被打上 NoExecute 污点？",
      },
      answer: outcomeOf([a, b]),
      keepOrder: true,
      options: [
        option("all", { en: "All at once", zh: "一次全部打上" }),
        option("normal", { en: "One every 10 seconds", zh: "每 10 秒一个" }),
        option("slow", { en: "One every 100 seconds", zh: "每 100 秒一个" }),
        option("none", { en: "They get none", zh: "一个也不打" }),
      ],
    };
  },
});
