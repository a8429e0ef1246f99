import {
  evaluate,
  gpuClass,
  island,
  newClaim,
  newNode,
  newSlice,
} from "@/labs/gpus/public/generators";
import { allocate } from "@/labs/gpus/solution/allocator";
import { generator, numberOutcome, type Reasoned } from "@/lib/contract/generator";

const sum = (counts: readonly number[]): number => counts.reduce((a, b) => a + b, 0);

export default generator({
  title: { en: "The largest GPU claim that fits", zh: "最多能申领多少 GPU" },
  section: "fragments",
  variants: ["island", "node"],
  draw(random, variant) {
    const islandSize = random.int(2, 8);
    const nodes = ["n1", "n2", "n3"].map((name) => ({
      name,
      free: [random.int(0, islandSize), random.int(0, islandSize)],
    }));
    const slices = nodes.map(({ name, free }) => {
      const gpus = free.flatMap((count, group) =>
        Array.from({ length: count }, (_, i) => `gpu-${group}-${i} large ${group}`),
      );
      return newSlice(name, gpus.join(", "));
    });
    const inventory = { slices, classes: [gpuClass], taken: new Set<string>(), evaluate };
    const constraints = variant === "island" ? [{ matchAttribute: island }] : [];
    const fits = (count: number) =>
      nodes.some(({ name }) =>
        allocate([newClaim("train", count, constraints)], newNode(name), inventory),
      );
    let largest = 0;
    while (fits(largest + 1)) largest++;

    const total = sum(nodes.flatMap(({ free }) => free));
    const perNode = Math.max(...nodes.map(({ free }) => sum(free)));
    const perIsland = Math.max(...nodes.flatMap(({ free }) => free));
    const perColumn = Math.max(
      ...[0, 1].map((group) => sum(nodes.map(({ free }) => free[group]!))),
    );
    if (new Set([total, perNode, perIsland, perColumn]).size < 4) return undefined;
    const rule =
      variant === "island"
        ? {
            en: "The claim needs its GPUs on one island of one node.",
            zh: "这个 claim 的 GPU 必须在同一个节点的同一个 island 上。",
          }
        : {
            en: "The claim needs its GPUs on one node, on any islands.",
            zh: "这个 claim 的 GPU 必须在同一个节点上，island 不限。",
          };
    const explain = (value: number, en: string, zh: string): Reasoned<number> => [
      value,
      { en: `${en} ${rule.en}`, zh: `${zh}${rule.zh}` },
    ];
    const outcomes = [
      explain(perIsland, "That is the most on one island.", "这是单个 island 上最多的空闲数。"),
      explain(perNode, "That is the most on one node.", "这是单个节点上最多的空闲数。"),
      explain(
        perColumn,
        "That adds up islands of different nodes.",
        "这是把不同节点的 island 加在了一起。",
      ),
      explain(total, "That is the total for the cluster.", "这是整个集群的总数。"),
      explain(
        Math.min(...nodes.map(({ free }) => sum(free))),
        "That many are free on every node, but one node is enough.",
        "这是每个节点都有的空闲数，其实有一个节点够用就行。",
      ),
      explain(
        Math.min(...nodes.map(({ free }) => Math.max(...free))),
        "That many fit on an island of every node, but one node is enough.",
        "这是每个节点都能在一个 island 上凑出的数量，其实有一个节点够用就行。",
      ),
    ];
    const right = outcomes.find(([value]) => value === largest)!;
    // A claim's `count` is at least 1.
    const validCounts = outcomes.filter(([value]) => value > 0);
    const outcome = numberOutcome(right, validCounts);
    if (!outcome) return undefined;

    return {
      given: [
        {
          caption: { en: "Free GPUs", zh: "空闲的 GPU" },
          columns: [{ en: "Node", zh: "节点" }, "island 0", "island 1"],
          rows: nodes.map(({ name, free }) => [name, ...free.map(String)]),
        },
        variant === "island"
          ? {
              en: "A pod's claim has a `matchAttribute` constraint on the island.",
              zh: "一个 Pod 的 claim 带有针对 island 的 `matchAttribute` 约束。",
            }
          : { en: "A pod's claim has no constraints.", zh: "一个 Pod 的 claim 没有任何约束。" },
      ],
      prompt: {
        en: "What is the largest `count` for which the pod can start now?",
        zh: "`count` 最大是多少时，这个 Pod 现在就能启动？",
      },
      ...outcome,
    };
  },
});
