import type { NodeInfo, PluginsRunner, Random } from "@reconcile/api";
import { ScheduleAlgorithm } from "@/labs/scheduling-framework/solution/schedule_one";
import type { NodeVerdict, Probe, SchedulingAttempt } from "@/cluster/basics/client/probe";
import type { Algorithm } from "./gang-scheduling";

/** How many rejected nodes, and how many scored ones, are reported for a pod. */
const reportedNodes = 10;

/** The scheduling algorithm, which tells the probe what the plugins said about each node. */
export function reportedAlgorithm(
  framework: PluginsRunner,
  random: Random,
  probe: Probe,
): Algorithm {
  let verdicts: NodeVerdict[] = [];
  let rejected = 0;
  let refusal: SchedulingAttempt["refusal"];

  const isRejection = (status: { readonly code: string } | undefined) =>
    status !== undefined && status.code !== "Success" && status.code !== "Skip";
  const listeners: Partial<PluginsRunner> = {
    runPreFilterPlugins(...args) {
      const outcome = framework.runPreFilterPlugins(...args);
      if (isRejection(outcome.status)) refusal = outcome.status;
      return outcome;
    },
    runFilterPluginsWithNominatedPods(state, pod, info: NodeInfo) {
      const status = framework.runFilterPluginsWithNominatedPods(state, pod, info);
      if (isRejection(status) && ++rejected <= reportedNodes) {
        const { resourceVersion } = info.node.metadata ?? {};
        const { plugin, reasons = [] } = status ?? {};
        verdicts.push({ node: info.name, resourceVersion, plugin, reasons });
      }
      return status;
    },
    runScorePlugins(...args) {
      const scores = framework.runScorePlugins(...args);
      const best = [...scores].sort((a, b) => b.totalScore - a.totalScore).slice(0, reportedNodes);
      verdicts.push(...best.map(({ name, totalScore }) => ({ node: name, score: totalScore })));
      return scores;
    },
  };

  const listened = new Proxy(framework, {
    get(target, name: keyof PluginsRunner) {
      const member: unknown = listeners[name] ?? target[name];
      return typeof member === "function" ? member.bind(target) : member;
    },
  });
  const algorithm = new ScheduleAlgorithm(listened, { random });

  return {
    schedulePod(state, pod, snapshot) {
      [verdicts, rejected, refusal] = [[], 0, undefined];
      let chosen: string | undefined;
      try {
        const result = algorithm.schedulePod(state, pod, snapshot);
        chosen = result.suggestedHost;
        return result;
      } finally {
        probe.scheduled({ pod, verdicts, rejected, chosen, refusal });
      }
    },
  };
}
