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
  const pool = prs
    .filter(isReady)
    .sort((a, b) => a.number - b.number)
    .flatMap(({ number, head }) => {
      const last = runs.filter((run) => run.number === number && run.head === head).at(-1);
      if (last?.state === "failure") return [];
      return [{ number, head, state: last?.base === base ? last.state : "untested" }];
    });
  const passed = pool.find(({ state }) => state === "success");
  if (passed) return { kind: "merge", number: passed.number, head: passed.head };
  const [oldest] = pool;
  if (!oldest || pool.some(({ state }) => state === "pending")) return { kind: "wait" };
  return { kind: "test", number: oldest.number, head: oldest.head };
}

function isReady({ state, labels }: PullRequest): boolean {
  const blocked = [...labels].some(
    (label) => label.startsWith("do-not-merge/") || blockingLabels.includes(label),
  );
  return state === "open" && !blocked && requiredLabels.every((label) => labels.has(label));
}
