// Prow's merge queue, without batches.
import type { PullRequest, TestRun } from "./github";

export const requiredLabels = ["lgtm", "approved"];
export const blockingLabels = ["needs-rebase", "dco-signoff: no", "cncf-cla: no"];

/** GitHub refuses the merge if `head` is no longer the pull request's newest commit. */
export type Action = { kind: "merge" | "test"; number: number; head: string } | { kind: "wait" };

/**
 * Decides the merge queue's next action. `runs` are oldest first, and `base` is the target branch's
 * newest commit.
 */
export function nextAction(
  prs: readonly PullRequest[],
  runs: readonly TestRun[],
  base: string,
): Action {
  throw new Error("not written yet: nextAction");
}
