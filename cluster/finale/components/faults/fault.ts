import type { Pod } from "@reconcile/api";
import { say } from "@/cluster/tools/why/words";
import { showRunning } from "../journey";
import type { Question } from "../../protocol";
import type { FinaleRun } from "../../run";

/** A chapter in which the student breaks the cluster. It leaves the cluster healthy again. */
export interface Fault {
  /** Returns the question for the cluster's current state. */
  ask(run: FinaleRun): Omit<Question, "places">;
  /** Calls `run.settle` as soon as the answer is known. @param victim the id of one of the question's victims */
  play(run: FinaleRun, victim: string): Promise<void>;
}

/** Returns a function that tells whether the pod has been replaced. */
export async function deletePod(run: FinaleRun): Promise<() => boolean> {
  const findName = () => run.tour.object<Pod>("Pod")?.metadata?.name;
  const old = findName();
  await run.type(`kubectl delete pod ${old}`);
  await run.expect(10, () => findName() !== old, say("The pod was not deleted", "Pod 没有删掉"));
  return () => (findName() ?? old) !== old;
}

export const showNewPod = (run: FinaleRun): Promise<void> =>
  showRunning(
    run,
    say("The cluster has recovered", "集群恢复了"),
    say(
      "A new pod went through admission, Raft and the scheduler, and the Service answers again.",
      "新的 Pod 又走了一遍准入链、Raft 和调度器，Service 重新有了响应。",
    ),
  );
