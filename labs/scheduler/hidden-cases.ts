import type { NodeScore, PreScorePlugin, ScorePlugin } from "@reconcile/api";
import { node, pod, selects } from "@/labs/world/manifests";
import { comparedCases, hiddenCase } from "@/labs/world/testing/hidden-case";
import { Scene } from "./behaviours/scene";
import { evenly } from "./behaviours/spread-scene";
import type { Builder, Context, Modules } from "./behaviours/student";
import { MapCycleState } from "./framework/cycle_state";
import { IncrementalNodeInfo } from "./framework/node_info";
import * as reference from "./solution";

/** The visible rules of each stage, with other names and numbers. hidden.ts covers the other stages. */
export function hiddenCases(lab: Builder): void {
  const compared = comparedCases(lab, reference);

  compared(
    "filter",
    { en: "Other taints rule out the right nodes", zh: "换用其他污点，排除的节点同样正确" },
    ({ taint_toleration }, t) =>
      new Scene(t, taintedNodes()).filter(new taint_toleration.TaintToleration(), tolerantPod()),
  );

  compared(
    "taint-count",
    { en: "Other taints are counted correctly", zh: "换用其他污点，计数同样正确" },
    ({ taint_toleration }) => {
      const plugin: PreScorePlugin & ScorePlugin = new taint_toleration.TaintToleration();
      const state = new MapCycleState();
      const nodes = taintedNodes().map((one) => new IncrementalNodeInfo(one));
      plugin.preScore(state, tolerantPod(), nodes);
      return nodes.map((info) => plugin.score(state, tolerantPod(), info));
    },
  );

  compared(
    "requests",
    {
      en: "Other CPU and memory requests rule out the right nodes",
      zh: "换用其他 CPU 和内存请求，排除的节点同样正确",
    },
    ({ fit }, t) => {
      const scene = new Scene(
        t,
        [
          node("k1", { cpu: "9", memory: "19Gi" }),
          node("k2", { cpu: "9", memory: "18Gi" }),
          node("k3", { cpu: "8", memory: "18Gi" }),
          node("k4", { cpu: "5", memory: "19Gi" }),
        ],
        ["k1", "k2", "k3"].map((on) => pod(`on-${on}`, { on, cpu: "3400m", memory: "12Gi" })),
      );
      return scene.filter(new fit.Fit(), pod("render", { cpu: "5600m", memory: "7Gi" }));
    },
  );

  compared(
    "pod-limit",
    {
      en: "Other pod limits rule out the right nodes",
      zh: "换用其他 Pod 数量上限，排除的节点同样正确",
    },
    ({ fit }, t) => {
      const scene = new Scene(
        t,
        [node("k1", { pods: "4" }), node("k2", { pods: "3" }), node("k3", { pods: "3", cpu: "2" })],
        ["k1", "k2", "k3"].flatMap((on) =>
          [1, 2, 3].map((i) => pod(`${on}-${i}`, { on, cpu: "500m" })),
        ),
      );
      return scene.filter(new fit.Fit(), pod("render", { cpu: "700m" }));
    },
  );

  compared(
    "fit",
    { en: "Other requests rule out the right nodes", zh: "换用其他资源请求，排除的节点同样正确" },
    ({ fit }, t) => {
      const fpgas = (count: string) => ({ "example.com/fpga": count });
      const scene = new Scene(
        t,
        [
          node("k1", { cpu: "11", memory: "23Gi", more: fpgas("5") }),
          node("k2", { cpu: "11", memory: "23Gi", more: fpgas("4"), pods: "1" }),
          node("k3", { cpu: "6", memory: "23Gi", more: fpgas("5") }),
          node("k4", { cpu: "10", memory: "22Gi", more: fpgas("5") }),
        ],
        ["k1", "k2", "k4"].map((on) =>
          pod(`on-${on}`, { on, cpu: "4300m", memory: "14Gi", more: fpgas("2") }),
        ),
      );
      return scene.filter(
        new fit.Fit(),
        pod("render", { cpu: "6700m", memory: "9Gi", more: fpgas("3") }),
      );
    },
  );

  compared(
    "weights",
    { en: "Other scores are multiplied by other weights", zh: "其他分数同样能乘以各自的权重" },
    ({ run_score }) =>
      run_score
        .runScorePlugins(
          [13, 21].map((factor) => ({
            plugin: {
              name: `Times${factor}`,
              score: (_state, _pod, info) => factor * info.name.length,
            },
            weight: factor - 9,
          })),
          new MapCycleState(),
          pod("render"),
          ["k1", "edge", "big"].map((name) => new IncrementalNodeInfo(node(name))),
        )
        .map(({ name, totalScore }) => [name, totalScore]),
  );

  compared(
    "total",
    { en: "Other plugins' scores are weighted and added up", zh: "其他插件的分数同样能加权求和" },
    ({ run_score }) => {
      const plugin = (name: string, factor: number): ScorePlugin => ({
        name,
        score: (_state, _pod, info) => factor * info.name.length,
        normalizeScore(_state, _pod, scores) {
          for (const one of scores) one.score %= 97;
          return undefined;
        },
      });

      const state = new MapCycleState();
      state.skipScorePlugins = new Set(["Noise"]);

      return run_score
        .runScorePlugins(
          [
            { plugin: plugin("Cost", 43), weight: 7 },
            { plugin: plugin("Noise", 5), weight: 2 },
            { plugin: plugin("Heat", 11), weight: 4 },
          ],
          state,
          pod("render"),
          ["k1", "edge", "big"].map((name) => new IncrementalNodeInfo(node(name))),
        )
        .map(({ name, rawScores, scores, totalScore }) => [
          name,
          rawScores.map(formatScore),
          scores.map(formatScore),
          totalScore,
        ]);
    },
  );

  compared(
    "neighbours",
    { en: "Pods are spread over other domains", zh: "Pod 同样能分散到其他拓扑域" },
    ({ topology_spread }, t) => {
      const labels = { app: "mail" };
      const scene = new Scene(
        t,
        [...["x", "x", "y", "z"].map((row, i) => node(`k${i}`, { labels: { row } })), node("edge")],
        ["k0", "k0", "k1", "k1", "k2", "k2", "k2", "k3"].map((on, i) =>
          pod(`mail-${i}`, { on, labels }),
        ),
      );
      return [{ maxSkew: 3 }, { maxSkew: 3, minDomains: 5 }].map((settings) => {
        const topologySpreadConstraints = [evenly("row", { ...settings, ...selects("app=mail") })];
        return scene.filter(
          new topology_spread.PodTopologySpread(),
          pod("render", { labels, spec: { topologySpreadConstraints } }),
        );
      });
    },
  );

  hiddenCase(
    lab,
    "select",
    { en: "The best of other nodes is chosen", zh: "同样能从其他节点中选出最好的一个" },
    (t, same) => {
      const scores = [412, 655, 38, 654, 120].map((totalScore, i) => ({
        name: `k${i}`,
        totalScore,
      }));
      same(t.student.select_host.selectHost(scores, t.sim().random), "k1");
    },
  );

  hiddenCase(
    lab,
    "choose",
    {
      en: "Other cluster sizes need the right number of nodes",
      zh: "换用其他集群规模，所需的节点数同样正确",
    },
    (t, same) => {
      const { numFeasibleNodesToFind } = t.student.feasible_nodes;
      same([numFeasibleNodesToFind(0, 2_345), numFeasibleNodesToFind(17, 2_345)], [750, 398]);
    },
  );
}

export function otherTaintScores(t: Context): void {
  const scores = ({ taint_toleration }: Modules) =>
    new Scene(t, taintedNodes()).scores(new taint_toleration.TaintToleration(), tolerantPod());
  const expected = scores(reference);
  t.expect(scores(t.student)).toEqual(expected);
}

const formatScore = ({ name, score }: NodeScore): string => `${name}: ${score}`;

const taintedNodes = () => [
  node("k1", { taints: ["team=ml:NoSchedule", "spot:PreferNoSchedule"] }),
  node("k2", { taints: ["team=ops:NoSchedule", "hot:PreferNoSchedule"] }),
  node("k3", {
    taints: ["hot:PreferNoSchedule", "slow:PreferNoSchedule", "noisy:PreferNoSchedule"],
  }),
  node("k4", { taints: ["team=ml:NoSchedule", "reboot:NoExecute"] }),
];

const tolerantPod = () =>
  pod("render", {
    tolerations: [
      { key: "team", operator: "Equal", value: "ml" },
      { key: "spot", operator: "Exists" },
    ],
  });
