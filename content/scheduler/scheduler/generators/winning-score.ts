import { decide } from "@/labs/scheduler/public/generators";
import { node, pod } from "@/labs/world/manifests";
import { generator, offerOutcomes, shuffled } from "@/lib/contract/generator";

const labels = ["ssd", "gpu", "arm"];

interface Machine {
  readonly name: string;
  readonly labels: readonly string[];
  readonly effect: string | undefined;
  /** The weighted scores of all plugins except the two that the question is about. */
  readonly rest: number;
}

interface Total {
  readonly name: string;
  readonly total: number;
}

type ReadScore = (score: Record<"raw" | "normalized" | "weighted", number>) => number;

/** Returns the totals of the nodes that the reference finds feasible, the highest first. */
function rank(
  machines: readonly Machine[],
  weights: readonly number[],
  readAffinity: ReadScore = ({ weighted }) => weighted,
  readTaints: ReadScore = ({ weighted }) => weighted,
): Total[] {
  const nodes = machines.map((machine) =>
    node(machine.name, {
      labels: Object.fromEntries(machine.labels.map((label) => [label, "true"])),
      taints: machine.effect ? [`old:${machine.effect}`] : [],
    }),
  );
  const terms = labels.map((key, index) => ({
    weight: weights[index]!,
    preference: { matchExpressions: [{ key, operator: "Exists" as const }] },
  }));
  const affinity = { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: terms } };
  const { rows } = decide(nodes, [], pod("web", { spec: { affinity } }));

  const totals = machines.flatMap(({ name, rest }) => {
    const scores = rows.find((row) => row.node === name)?.scores ?? [];
    const preferred = scores.find(({ plugin }) => plugin === "NodeAffinity");
    const taints = scores.find(({ plugin }) => plugin === "TaintToleration");
    return preferred && taints
      ? { name, total: readAffinity(preferred) + readTaints(taints) + rest }
      : [];
  });
  return totals.sort((a, b) => b.total - a.total);
}

export default generator({
  title: { en: "The winning node and its total score", zh: "胜出的节点及其总分" },
  section: "total",
  draw(random) {
    const unit = random.pick([2, 4, 5, 8]);
    const weights = shuffled(
      random,
      random.pick([
        [1, 4, 4],
        [2, 3, 2],
        [1, 3, 1],
        [1, 1, 4],
      ]),
    ).map((weight) => weight * unit);
    const effects = shuffled(random, [undefined, undefined, "PreferNoSchedule", "NoSchedule"]);
    // All totals move together, so that no total is right much more often than the others.
    const common = 5 * random.int(0, 60);
    const machines = effects.map((effect, index): Machine => ({
      name: `n${index + 1}`,
      labels: shuffled(random, labels).slice(0, random.int(1, effect === "NoSchedule" ? 3 : 2)),
      effect,
      rest: common + 10 * random.int(3, 19),
    }));
    const totals = rank(machines, weights);
    // A student should need neither a rule for rounding nor a rule for ties.
    if (
      totals.some(({ total }) => (total - common) % 10 !== 0) ||
      totals[0]?.total === totals[1]?.total
    )
      return undefined;

    const replacing = (from: string, to: string | undefined) =>
      rank(
        machines.map((each) => (each.effect === from ? { ...each, effect: to } : each)),
        weights,
      );
    const unfiltered = replacing("NoSchedule", undefined);
    const unweighted: ReadScore = ({ normalized }) => normalized;
    const results = totals.map(({ name, total }) => `${name} ${total}`);

    const choices = offerOutcomes(
      random,
      ([best]) => ({
        en: `${best?.name}, with ${best?.total}`,
        zh: `${best?.name}，${best?.total} 分`,
      }),
      [
        totals,
        {
          en: `Of the three feasible nodes, the best match gets 100 from NodeAffinity, and the others get their share of that. With the weights, the totals are ${results.join(", ")}.`,
          zh: `三个可行节点中，最符合偏好的从 NodeAffinity 得到 100 分，其余按比例得分。加权后的总分是 ${results.join("、")}。`,
        },
      ],
      [
        [
          rank(machines, weights, ({ raw }) => 2 * raw),
          {
            en: "That uses the sums of the preferences as scores. They are first scaled so that the best node gets 100.",
            zh: "这是直接把偏好的权重之和当作得分。它们要先按比例缩放，让最好的节点得 100 分。",
          },
        ],
        [
          rank(machines, weights, unweighted, unweighted),
          {
            en: "That adds the scores without multiplying them by their plugins' weights.",
            zh: "这是把得分直接相加，没有乘以插件的权重。",
          },
        ],
        [
          unfiltered,
          {
            en: "That scores the node with the `NoSchedule` taint too. It can neither win nor affect the others' scores.",
            zh: "这是给带 `NoSchedule` 污点的节点也打了分。它既不能胜出，也不影响其他节点的得分。",
          },
        ],
        [
          replacing("PreferNoSchedule", "NoSchedule"),
          {
            en: "That rules out the node with `PreferNoSchedule`. It is feasible, so it counts when the scores are normalized.",
            zh: "这是排除了带 `PreferNoSchedule` 的节点。它仍是可行节点，缩放得分时也要算上。",
          },
        ],
        [
          replacing("PreferNoSchedule", undefined),
          {
            en: "That overlooks the points that a `PreferNoSchedule` taint costs.",
            zh: "这漏算了 `PreferNoSchedule` 污点造成的失分。",
          },
        ],
      ],
    );
    if (!choices) return undefined;

    const wishes = labels.map((label, index) => `\`${label}\` (${weights[index]})`);

    return {
      given: [
        {
          en: `A pod has no tolerations. Its node affinity has one preferred term for each of three labels, with these weights: ${wishes.join(", ")}.`,
          zh: `一个 Pod 没有任何容忍。它的节点亲和性有三条偏好，各对应一个标签，括号里是权重：${wishes.join("、")}。`,
        },
        {
          en: "The plugin NodeAffinity has the weight 2. TaintToleration has the weight 3, and here scores 0 for a node with a `PreferNoSchedule` taint and 100 for one without.",
          zh: "插件 NodeAffinity 的权重是 2。TaintToleration 的权重是 3，在这里，它给带 `PreferNoSchedule` 污点的节点打 0 分，不带的打 100 分。",
        },
        {
          caption: { en: "All nodes have room for the pod", zh: "每个节点都放得下这个 Pod" },
          columns: [
            { en: "Node", zh: "节点" },
            { en: "Labels", zh: "标签" },
            { en: "Taint", zh: "污点" },
            { en: "Other plugins, weighted", zh: "其他插件的加权分" },
          ],
          rows: machines.map((each) => [
            each.name,
            each.labels.join(", "),
            each.effect ?? { en: "none", zh: "无" },
            `${each.rest}`,
          ]),
        },
      ],
      prompt: {
        en: "Which node wins, and with which total score?",
        zh: "哪个节点胜出，总分是多少？",
      },
      ...choices,
    };
  },
});
