import { shortenId } from "@/cluster/session/demonstration/probe";
import { say } from "@/cluster/tools/why/words";
import { podNode } from "../manifest";
import { patience, type NodeRun } from "../run";

/** A container that was killed. */
export interface Crash {
  readonly time: number;
  /** How many seconds the kubelet may take to replace it. */
  readonly seconds: number;
  readonly isReplaced: () => boolean;
}

/** The kubelet's back-off starts at 10 seconds, and doubles up to 300. */
const longestBackOff = (restarts: number): number => Math.min(300, 10 * 2 ** restarts);

/** Kills the pod's container without the kubelet's knowledge. */
export async function killContainer(run: NodeRun): Promise<Crash> {
  const { node } = run;
  const { id } = node.container!;
  await run.type(`ssh ${podNode} crictl stop ${shortenId(id)}`);
  run.check(
    node.container!.id !== id || !node.isRunning,
    say("The container did not stop", "容器没有停止"),
  );
  return {
    time: run.now,
    seconds: longestBackOff(node.restarts) + patience,
    isReplaced: () => node.isRunning && node.container!.id !== id,
  };
}

export const stayedDown = say("The container did not come back", "容器没有恢复");
