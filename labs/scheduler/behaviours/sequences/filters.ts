import {
  findMatchingUntoleratedTaint,
  type FilterPlugin,
  type PluginStatus,
  type PreFilterPlugin,
  type PreScorePlugin,
  type ScorePlugin,
  type Toleration,
} from "@reconcile/api";
import { container, node, pod } from "@/labs/world/manifests";
import { sequences, type SequencePlan } from "@/labs/world/testing/sequences";
import { MapCycleState } from "../../framework/cycle_state";
import { IncrementalNodeInfo } from "../../framework/node_info";
import { ParsedPodInfo } from "../../framework/pod_info";
import { answerOf } from "../scene";
import type { Context } from "../student";

const rules = {
  taints: {
    en: "A node is rejected if, and only if, it has a NoSchedule or NoExecute taint that the pod doesn't tolerate.",
    zh: "当且仅当节点带有 Pod 不能容忍的 NoSchedule 或 NoExecute 污点时，才拒绝它。",
  },
  score: {
    en: "score counts the PreferNoSchedule taints that the pod doesn't tolerate.",
    zh: "score 统计 Pod 不能容忍的 PreferNoSchedule 污点的个数。",
  },
  reversed: {
    en: "normalizeScore scales the counts so that the highest is 100, rounds down, and subtracts each from 100.",
    zh: "normalizeScore 把计数按比例缩放到最高为 100，向下取整，再用 100 去减。",
  },
  reasons: {
    en: "The status lists the pod limit if it is reached, and every requested resource that exceeds the amount left, in the stated order.",
    zh: "状态里按规定的顺序列出所有问题：Pod 数已到上限，以及每种请求量超过剩余量的资源。",
  },
  code: {
    en: "The code is Unschedulable, unless some request exceeds the node's whole allocatable amount.",
    zh: "状态码是 Unschedulable，除非某项请求超过了节点的全部可分配量。",
  },
};

const keys = ["gpu", "gpu-2", "spot", "node.kubernetes.io/unschedulable", "a"];
const effects = ["NoSchedule", "NoExecute", "PreferNoSchedule"] as const;

/** Stages 1 and 3: one plugin judges a series of pods. Names repeat, with other taints each time. */
export function taintSequences(t: Context, plan: SequencePlan, scores: boolean): Promise<void> {
  return sequences(t, plan, (run) => {
    const plugin: FilterPlugin & PreScorePlugin & ScorePlugin =
      new t.student.taint_toleration.TaintToleration();
    while (run.next()) {
      const used = scores
        ? keys.slice(run.pick(0, 2, 3))
        : run.list(1, 2, () => run.random.pick(keys));
      const tolerations = run.list(0, 3, (): Toleration => {
        const effect = run.pick(undefined, ...effects);
        const key = run.chance(0.15) ? run.pick(undefined, "") : run.random.pick(used);
        const match: Toleration =
          key && run.chance(0.5)
            ? { operator: run.pick(undefined, "Equal"), value: run.pick(undefined, "", "1", "10") }
            : { operator: "Exists" };
        return {
          key,
          ...match,
          effect,
          tolerationSeconds: effect === "NoExecute" ? run.pick(undefined, 0, 300) : undefined,
        };
      });
      const web = pod("web", { tolerations });

      const nodes = run.list(1, 3, (i) => {
        const taints = run.list(0, scores ? 8 : 3, () => ({
          key: run.random.pick(used),
          value: run.pick(undefined, "1", "10"),
          effect: scores && run.chance(0.6) ? "PreferNoSchedule" : run.random.pick(effects),
        }));
        // A node has each pair of key and effect only once.
        const unique = [
          ...new Map(taints.map((taint) => [taint.key + taint.effect, taint])).values(),
        ];
        const untolerated = unique.filter((taint) =>
          findMatchingUntoleratedTaint([taint], tolerations),
        );
        const soft = untolerated.filter(({ effect }) => effect === "PreferNoSchedule").length;
        const info = new IncrementalNodeInfo({
          metadata: { name: `n${i}` },
          ...(unique.length > 0 && { spec: { taints: unique } }),
        });
        return { info, taints: unique, soft, isRejected: untolerated.length > soft };
      });
      run.noteValue("pod.spec.tolerations", tolerations);

      const state = new MapCycleState();
      if (!scores) {
        for (const { info, taints, isRejected } of nodes) {
          run.noteValue(`${info.name}.spec.taints`, taints);
          const call = `filter(state, pod, ${info.name})`;
          run.note(call);
          run.check(
            rules.taints,
            call,
            answerOf(plugin.filter(state, web, info)),
            isRejected ? "UnschedulableAndUnresolvable: node(s) had untolerated taint(s)" : "fits",
          );
        }
        continue;
      }

      // The framework does not score with a plugin whose preScore returns Skip.
      if (
        plugin.preScore(
          state,
          web,
          nodes.map(({ info }) => info),
        )?.code === "Skip" &&
        nodes.every(({ soft }) => soft === 0)
      )
        continue;
      for (const { info, taints, soft } of nodes) {
        run.noteValue(`${info.name}.spec.taints`, taints);
        const call = `score(state, pod, ${info.name})`;
        run.note(call);
        run.check(rules.score, call, plugin.score(state, web, info), soft);
      }

      const counts = nodes.map(({ soft }) => soft);
      const list = counts.map((score, i) => ({ name: `n${i}`, score }));
      plugin.normalizeScore?.(state, web, list);
      run.check(
        rules.reversed,
        ["normalizeScore", counts],
        list.map(({ score }) => score),
        counts.map((count) => 100 - Math.floor((100 * count) / Math.max(1, ...counts))),
      );
    }
  });
}

const native = ["cpu", "memory", "ephemeral-storage"];
const scalars = [
  "hugepages-2Mi",
  "example.com/gpu-2",
  "example.com/gpu",
  "example.com/cpu",
  "attachable-volumes-x",
];

/** Stage 6: each step is a pod whose requests are within one unit of what two nodes have left. */
export function fitSequences(t: Context, plan: SequencePlan): Promise<void> {
  const idle = new ParsedPodInfo(pod("idle"));

  return sequences(t, plan, (run) => {
    const plugin: PreFilterPlugin & FilterPlugin = new t.student.fit.Fit();
    while (run.next()) {
      const names = [
        ...native.filter(() => run.chance(0.5)),
        ...new Set(run.list(0, 2, () => run.random.pick(scalars))),
      ];
      const wanted = names.map((name) =>
        name === "cpu" || name.includes("/")
          ? run.pick(0, 1, 9, 1_001)
          : run.pick(0, 1, 2 ** 32 + 1, 5e12),
      );
      const listOf = (amounts: readonly (number | undefined)[]) =>
        Object.fromEntries(
          names.flatMap((name, i) =>
            amounts[i] === undefined ? [] : [[name, `${amounts[i]}${name === "cpu" ? "m" : ""}`]],
          ),
        );

      const requests = listOf(wanted);
      const where = run.pick("containers", "containers", "initContainers", "overhead");
      const spec =
        where === "overhead" ? { overhead: requests } : { [where]: [container("app", requests)] };
      const web = pod("web", { spec });
      run.noteValue("pod", { [where]: requests });

      const state = new MapCycleState();
      const isSkipped = plugin.preFilter(state, web, [])?.status?.code === "Skip";

      for (const name of ["n1", "n2"]) {
        const used = names.map(() => run.pick(0, 0, 1, 2));
        const total = wanted.map((amount, i) =>
          run.chance(0.1)
            ? undefined
            : Math.max(0, amount + used[i]! + run.pick(-1, -1, 0, 0, 0, 1)),
        );

        const count = run.pick(1, 1, 9);
        const limit = run.pick(1, 2, 10, 10);
        const running = pod("running", { more: listOf(used) });
        // A pod that is being deleted still takes its room.
        if (run.chance(0.3)) running.metadata!.deletionTimestamp = "2026-01-01T00:00:00Z";
        const allocatable = { pods: `${limit}`, ...listOf(total) };
        const info = new IncrementalNodeInfo(
          { ...node(name), status: { ...node(name).status, allocatable } },
          [new ParsedPodInfo(running), ...Array<ParsedPodInfo>(count - 1).fill(idle)],
        );

        const lacking = names.filter(
          (_, i) => wanted[i]! > 0 && wanted[i]! > (total[i] ?? 0) - used[i]!,
        );
        const reasons = [
          ...(count >= limit ? ["Too many pods"] : []),
          ...lacking.map((one) => `Insufficient ${one}`),
        ];
        run.noteValue(name, {
          allocatable,
          requested: listOf(used),
          pods: count,
          terminating: running.metadata!.deletionTimestamp && 1,
        });

        const what = `filter(state, pod, ${name})`;
        if (!isSkipped) run.note(what);
        const status: PluginStatus | undefined = isSkipped
          ? undefined
          : plugin.filter(state, web, info);
        run.check(rules.reasons, what, answerOf(status) === "fits" ? [] : status?.reasons, reasons);

        const isHopeless = wanted.some((amount, i) => amount > (total[i] ?? 0));
        if (reasons.length > 0) {
          run.check(
            rules.code,
            what,
            status?.code,
            isHopeless ? "UnschedulableAndUnresolvable" : "Unschedulable",
          );
        }
      }
    }
  });
}
