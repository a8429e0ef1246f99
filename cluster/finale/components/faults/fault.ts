import type { Pod } from "@reconcile/api";
import { say } from "@/cluster/tools/why/words";
import type { ChapterScript } from "../../script";
import { showRunning } from "../journey";
import type { ComponentsRun } from "../run";

/** A chapter in which the student breaks the cluster. It leaves the cluster healthy again. */
export type Fault = ChapterScript<ComponentsRun>;

/** Returns a function that tells whether the pod has been replaced. */
export async function deletePod(run: ComponentsRun): Promise<() => boolean> {
  const findName = () => run.tour.object<Pod>("Pod")?.metadata?.name;
  const old = findName();
  await run.type(`kubectl delete pod ${old}`);
  await run.expect(10, () => findName() !== old, say("The pod was not deleted", "Pod 没有删掉"));
  return () => (findName() ?? old) !== old;
}

export const showNewPod = (run: ComponentsRun): Promise<void> =>
  showRunning(
    run,
    say("The cluster has recovered", "集群恢复了"),
    say(
      "A new pod went through admission, Raft and the scheduler, and the Service answers again.",
      "新的 Pod 又走了一遍准入链、Raft 和调度器，Service 重新有了响应。",
    ),
  );
