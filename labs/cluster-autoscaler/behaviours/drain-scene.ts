import type { Pod, PodDisruptionBudget, Volume } from "@reconcile/api";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import type { Text } from "@/lib/contract/text";
import { frozen } from "@/labs/world/testing/given";
import { nameOf, nodeWith, replica, type PodDetails } from "../fixtures";
import { annotations } from "../starter/config";
import { now, show } from "./scene";
import type { Context, Modules } from "./student";

/** A budget that covers every pod in its namespace. */
export function budget(namespace: string, disruptionsAllowed: number): PodDisruptionBudget {
  return {
    metadata: { namespace },
    spec: { selector: {} },
    status: {
      disruptionsAllowed,
      currentHealthy: 2,
      desiredHealthy: 2 - disruptionsAllowed,
      expectedPods: 2,
    },
  };
}

/** The drain plan's decision for each pod, by name. */
export function outcomes(
  modules: Modules,
  pods: Pod[],
  budgets: PodDisruptionBudget[] = [],
): Record<string, string> {
  const plan = modules.drain.planDrain(frozen(pods), frozen(budgets), now);
  const found: Record<string, string> = {};
  if (plan.blocking) found[nameOf(plan.blocking.pod)] = plan.blocking.reason;
  for (const list of ["move", "daemonSet", "onCompletion"] as const) {
    for (const pod of plan[list])
      found[nameOf(pod)] = nameOf(pod) in found ? `${found[nameOf(pod)]} and ${list}` : list;
  }
  return found;
}

export function expectOutcome(
  t: Context,
  what: Text,
  details: PodDetails,
  expected: string,
  ...budgets: PodDisruptionBudget[]
) {
  const pods = [replica("app", 1, details)];
  const outcome = outcomes(t.student, pods, budgets).app;
  show(t, [nodeWith("a", pods)], [], () => outcome);
  t.expect(outcome, {
    en: `${what.en}: planDrain returned the wrong result for this pod`,
    zh: `planDrain 对这个 Pod 的判断不对（${what.zh}）`,
  }).toBe(expected);
}

export const safeToEvict = (value: string) => ({
  annotations: { [annotations.safeToEvict]: value },
});
export const system = (minutes: number) => ({
  namespace: "kube-system",
  creationTimestamp: timestamp(now - minutes * 60_000),
});
export const mounting = (...volumes: Volume[]) => ({ spec: { volumes } });
export const scratch = (name: string) => ({ name, emptyDir: {} });
