import { boardOf, pullRequest, sampleRepo } from "./project";
import { handleComment, handlePush } from "./solution/bot";
import { unapprovedFolders } from "./solution/owners";
import { approvingUsers } from "./solution/signatures";
import { nextAction } from "./solution/tide";
import type { Comment, TestRun } from "./starter/github";

export type Move = Comment | "push" | "otherMerge" | "tide";

/** A newcomer's pull request after the reader's moves. Tests finish at once and always pass. */
export function play(moves: readonly Move[]) {
  const repo = sampleRepo();
  const pr = pullRequest({
    files: ["api/types.go", "pkg/kubelet/pod.go"],
    labels: new Set(["cncf-cla: yes", "needs-ok-to-test"]),
  });
  let runs: TestRun[] = [];
  let pushes = 1;
  let merges = 1;
  const base = () => `m${merges}`;
  const action = () => nextAction([pr], runs, base()).kind;
  const test = () => {
    runs = [{ number: pr.number, head: pr.head, base: base(), state: "success" }];
  };
  for (const move of moves) {
    if (pr.state === "merged") break;
    pr.replies.length = 0;
    if (move === "otherMerge") merges++;
    else if (move === "push") {
      pr.head = pr.tree = `c${++pushes}`;
      handlePush(repo, pr);
      if (pr.labels.has("ok-to-test")) test();
    } else if (move === "tide") {
      if (action() === "merge") pr.state = "merged";
      else if (action() === "test") test();
    } else if (handleComment(repo, pr, move).length > 0) test();
  }
  const marked = unapprovedFolders(repo.owners, pr.files, approvingUsers(repo, pr));
  return {
    board: boardOf({
      prs: [{ ...pr, comments: pr.comments.slice(-3) }],
      repo,
      marked,
      runs,
      base: base(),
    }),
    reply: pr.replies[0],
    next: pr.state === "merged" ? pr.state : action(),
    needsLgtm: !pr.labels.has("lgtm"),
    held: pr.labels.has("do-not-merge/hold"),
    unapproved: marked,
  };
}
