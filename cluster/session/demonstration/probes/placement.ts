/** The probes of the lab that filters and scores nodes. */
import type { NodeInfo, PluginStatus, Pod } from "@reconcile/api";
import * as TaintToleration from "@/labs/scheduler/solution/taint_toleration";
import * as Fit from "@/labs/scheduler/solution/fit";
import { podResource } from "@/labs/scheduler/solution/resources";
import type * as RunScore from "@/labs/scheduler/solution/run_score";
import type * as SelectHost from "@/labs/scheduler/solution/select_host";
import type * as FitError from "@/labs/scheduler/solution/fit_error";
import type * as Scorers from "@/labs/scheduler/solution/scorers";
import type * as TopologySpread from "@/labs/scheduler/solution/topology_spread";
import type * as AffinityRules from "@/labs/scheduler/solution/affinity_rules";
import type * as FeasibleNodes from "@/labs/scheduler/solution/feasible_nodes";
import { at } from "@/cluster/basics/printers/columns";
import type { Text } from "@/lib/contract/text";
import { listNodes, pods, taintedNodes } from "../objects";
import type { Mark } from "../picture";
import { code, codeList, highlight, nameWorkload, type Finding, type Probes } from "../probe";
import {
  countAvoidedTaints,
  isAccepted,
  judgeChoice,
  judgeFilter,
  judgeTaintScore,
  TotalJudge,
} from "../rules/scheduler";
import { watchCalls, watchInstances, watchResults } from "../watch";

const withTaints = { objects: [pods, taintedNodes], picture: "cluster" } as const;
const withCpus = {
  objects: [pods, listNodes(at("CPU", ".status.allocatable.cpu"))],
  picture: "cluster",
} as const;

const accepted: Text = { en: "accepted", zh: "通过" };
const rejected: Text = { en: "rejected", zh: "被排除" };
const pointsOf = (score: number): Text => ({ en: `score ${score}`, zh: `${score} 分` });

function markScores(scores: readonly SelectHost.TotalScore[]): Record<string, Mark> {
  return Object.fromEntries(
    scores.map(({ name, totalScore }) => [name, { note: pointsOf(totalScore) }]),
  );
}

function describeFilter(status: PluginStatus | undefined, pod: Pod, node: NodeInfo): Finding {
  const isYes = isAccepted(status);
  const name = nameWorkload(pod);
  const reasons = codeList(status?.reasons ?? []);
  return {
    call: "filter",
    subject: `${name} ${node.name}`,
    isYes,
    en: isYes
      ? `Accepted ${code(node.name)} for the pod ${name}.`
      : `Rejected ${code(node.name)} for the pod ${name}: ${reasons}.`,
    zh: isYes
      ? `Pod ${name} 可以放到 ${code(node.name)}。`
      : `Pod ${name} 不能放到 ${code(node.name)}：${reasons}。`,
    marks: {
      places: {
        ...highlight("scheduler"),
        ...highlight(node.name, isYes ? accepted : rejected, isYes),
      },
    },
  };
}

export const placement: Probes = {
  "scheduler/taint_toleration.ts": {
    ...withTaints,
    attach(file: typeof TaintToleration, { report }) {
      watchInstances(file, "TaintToleration", (plugin) => {
        const reference = new TaintToleration.TaintToleration();
        watchResults(plugin, "filter", (status, [state, pod, node]) => {
          const reasons = reference.filter(state, pod, node)?.reasons ?? [];
          const violation = judgeFilter(isAccepted(status), reasons);
          report({ ...describeFilter(status, pod, node), violation });
        });
        const taints = new Map<string, number>();
        watchCalls(plugin, "score", ([, pod, node]) => {
          taints.set(node.name, countAvoidedTaints(node, pod));
        });
        watchResults(plugin, "normalizeScore", (_, [, pod, scores]) => {
          for (const { name, score } of scores) {
            report({
              call: "normalizeScore",
              violation: judgeTaintScore({ name, score }, scores, taints),
              en: `Gave ${code(name)} a taint score of ${score} out of 100 for ${nameWorkload(pod)}.`,
              zh: `调度 ${nameWorkload(pod)} 时，按污点给 ${code(name)} 打了 ${score} 分（满分 100）。`,
              marks: { places: { ...highlight("scheduler"), ...highlight(name, pointsOf(score)) } },
            });
          }
        });
      });
    },
  },
  "scheduler/fit.ts": {
    ...withCpus,
    attach(file: typeof Fit, { report }) {
      watchInstances(file, "Fit", (plugin, [args]) =>
        watchResults(plugin, "filter", (status, [, pod, node]) => {
          const reasons = Fit.fitsRequest(podResource(pod), node, args).map(({ reason }) => reason);
          const violation = judgeFilter(isAccepted(status), reasons);
          report({ ...describeFilter(status, pod, node), violation });
        }),
      );
    },
  },
  "scheduler/run_score.ts": {
    ...withTaints,
    attach(file: typeof RunScore, { report }) {
      const judge = new TotalJudge();
      watchCalls(file, "runScorePlugins", ([plugins]) => judge.beginPod(plugins));
      watchResults(file, "runScorePlugins", (results, [plugins, { skipScorePlugins }, pod]) => {
        const active = plugins.filter(({ plugin }) => !skipScorePlugins.has(plugin.name));
        for (const [index, { name, scores, totalScore }] of results.entries()) {
          const terms = scores.map((one) => `${code(one.name)} ${one.score}`).join(" + ");
          const scored = markScores(results.slice(0, index));
          report({
            call: "runScorePlugins",
            violation: judge.judgeTotal({ name, totalScore }, active),
            en: `Gave ${code(name)} a weighted total of ${totalScore} for ${nameWorkload(pod)}: ${terms}.`,
            zh: `为 ${nameWorkload(pod)} 算出 ${code(name)} 的加权总分是 ${totalScore}：${terms}。`,
            marks: {
              places: {
                ...scored,
                ...highlight("scheduler"),
                ...highlight(name, pointsOf(totalScore)),
              },
            },
          });
        }
      });
    },
  },
  "scheduler/select_host.ts": {
    ...withTaints,
    attach(file: typeof SelectHost, { report }) {
      watchResults(file, "selectHost", (chosen, [scores]) => {
        const totals = codeList(scores.map(({ name, totalScore }) => `${name}: ${totalScore}`));
        const places = markScores(scores);
        report({
          call: "selectHost",
          violation: judgeChoice(chosen, scores),
          en: `Chose ${code(chosen)} from the totals ${totals}.`,
          zh: `各节点的总分是 ${totals}，选中了 ${code(chosen)}。`,
          marks: {
            places: {
              ...places,
              ...highlight("scheduler"),
              ...highlight(chosen, places[chosen]?.note, true),
            },
            send: [{ from: "scheduler", to: "api", label: chosen }],
          },
        });
      });
    },
  },
  "scheduler/fit_error.ts": {
    ...withTaints,
    attach(file: typeof FitError, { report }) {
      watchInstances(file, "FitError", ({ message }, [, { nodeToStatus, postFilterMsg }]) => {
        // The scheduler repeats the error once it has tried preemption.
        if (postFilterMsg !== "") return;
        const nodes = [...nodeToStatus.keys()].map((name) => highlight(name, rejected, false));
        report({
          call: "FitError",
          isYes: false,
          en: `Explained why a pod has to wait: ${code(message)}`,
          zh: `说明了 Pod 为什么只能等待：${code(message)}`,
          marks: { places: Object.assign(highlight("scheduler"), ...nodes) },
        });
      });
    },
  },
  "scheduler/scorers.ts": {
    ...withCpus,
    attach(file: typeof Scorers, { report }) {
      watchResults(file, "leastAllocated", (score, [[requested], [allocatable]]) =>
        report({
          call: "leastAllocated",
          en: `Gave ${score} out of 100 to a node on which ${requested}m of ${allocatable}m CPU would be requested.`,
          zh: `节点共有 ${allocatable}m CPU，放上这个 Pod 后请求量是 ${requested}m，打了 ${score} 分（满分 100）。`,
          marks: { places: highlight("scheduler", pointsOf(score)) },
        }),
      );
    },
  },
  "scheduler/topology_spread.ts": {
    ...withTaints,
    attach(file: typeof TopologySpread, { report }) {
      watchInstances(file, "PodTopologySpread", (plugin) =>
        watchResults(plugin, "filter", (status, [, pod, node]) =>
          report(describeFilter(status, pod, node)),
        ),
      );
    },
  },
  "scheduler/affinity_rules.ts": {
    ...withTaints,
    attach(file: typeof AffinityRules, { report }) {
      watchResults(file, "affinityStatus", (status, [{ podInfo }, node]) =>
        report({ ...describeFilter(status, podInfo.pod, node), call: "affinityStatus" }),
      );
    },
  },
  "scheduler/feasible_nodes.ts": {
    objects: [pods],
    picture: "cluster",
    attach(file: typeof FeasibleNodes, { report }) {
      watchInstances(file, "NodeSearch", (search) =>
        watchCalls(search, "findNodesThatPassFilters", (args) => {
          const checked: string[] = [];
          watchCalls(args, 1, ([{ name }]) => void checked.push(name));
          return ({ feasible }) => {
            const share = `${checked.length}/${args[0].length}`;
            report({
              call: "findNodesThatPassFilters",
              en: `Checked ${checked.length} of ${args[0].length} nodes, starting at ${code(checked[0])}, and found ${feasible.length} feasible.`,
              zh: `从 ${code(checked[0])} 开始，检查了 ${args[0].length} 个节点中的 ${checked.length} 个，找到 ${feasible.length} 个可行节点。`,
              marks: {
                places: highlight("scheduler", { en: `${share} nodes`, zh: `${share} 个节点` }),
              },
            });
          };
        }),
      );
    },
  },
};
