import type { NodeSelectorTerm } from "@reconcile/api";
import { node, pod } from "@/labs/world/manifests";
import { scene, type Item } from "@/lib/contract/scene";
import { decide } from "./shared/cluster";

const wantsSsd: NodeSelectorTerm = {
  matchExpressions: [{ key: "disk", operator: "In", values: ["ssd"] }],
};

const plugins = [
  "NodeResourcesFit",
  "NodeResourcesBalancedAllocation",
  "NodeAffinity",
  "TaintToleration",
];

export default scene({
  layout: ["totals"],
  places: { totals: { kind: "chart", label: { en: "Total so far", zh: "累计得分" } } },
  controls: {
    weight: { label: { en: "Preference's weight", zh: "偏好的 weight" }, options: [1, 100] },
    taint: {
      label: { en: "Taint on ssd", zh: "ssd 上的污点" },
      options: [
        { value: false, label: { en: "none", zh: "无" } },
        { value: true, label: "PreferNoSchedule" },
      ],
    },
  },
  run({ show }, { weight, taint }) {
    const { rows, chosen } = decide(
      [
        node("ssd", { labels: { disk: "ssd" }, taints: taint ? ["old:PreferNoSchedule"] : [] }),
        node("empty"),
      ],
      [pod("db", { on: "ssd", cpu: "3", memory: "12Gi" })],
      pod("web", {
        cpu: "500m",
        memory: "2Gi",
        spec: {
          affinity: {
            nodeAffinity: {
              preferredDuringSchedulingIgnoredDuringExecution: [{ weight, preference: wantsSsd }],
            },
          },
        },
      }),
    );
    const totals = new Map(rows.map((row) => [row.node, 0]));
    const bars = (winner?: string): Item[] =>
      [...totals].map(([id, value]) => ({
        id,
        label: `${id} ${value}`,
        value,
        tone: id === winner ? "ok" : undefined,
      }));

    show(
      {
        en: "The pod prefers the node `ssd`, which is three quarters full. `empty` has no pods.",
        zh: "Pod 偏好节点 `ssd`，但它已经占了四分之三。`empty` 上没有 Pod。",
      },
      { totals: bars() },
    );

    for (const plugin of plugins) {
      const given = rows.map(({ node: name, scores }) => {
        const { normalized = 0, weighted = 0 } = scores.find((one) => one.plugin === plugin) ?? {};
        totals.set(name, (totals.get(name) ?? 0) + weighted);
        const times = weighted === normalized ? "" : ` × ${weighted / normalized}`;
        return `\`${name}\` ${normalized}${times}`;
      });
      show(
        {
          en: `${plugin} gives ${given.join(", and ")}.`,
          zh: `${plugin} 的打分：${given.join("，")}。`,
        },
        { totals: bars() },
      );
    }

    show(
      { en: `\`${chosen}\` has the highest total.`, zh: `\`${chosen}\` 总分最高。` },
      { totals: bars(chosen) },
    );
    return { chosen, totals: rows.map(({ node: name, total }) => ({ name, total })) };
  },
});
