// Dispatches GitHub's events to the plugins, including yours.
import {
  botName,
  isOneOf,
  parentOf,
  type Comment,
  type PullRequest,
  type Repo,
  type TestState,
} from "./github";
import { onLabel } from "./labels";
import { ownersChain, requiredFolders, unapprovedFolders } from "./owners";
import { votesIn } from "./policy";
import { onHold, onLgtm, onPush } from "./review";
import { approvingUsers, unsignedCommits } from "./signatures";
import { onTestCommand } from "./trigger";

/** Returns the names of the jobs to start. */
export function handleComment(repo: Repo, pr: PullRequest, comment: Comment): string[] {
  if (comment.edited || comment.by === botName) return [];
  pr.comments.push(comment);
  onLabel(repo, pr, comment);
  if (pr.isIssue || pr.state !== "open") return [];
  onHold(pr, comment);
  onLgtm(repo, pr, comment);
  if (votesIn(repo, comment).length > 0) syncApproval(repo, pr);
  return onTestCommand(repo, pr, comment);
}

export function handlePush(repo: Repo, pr: PullRequest): void {
  pr.statuses.clear();
  onPush(pr);
  syncApproval(repo, pr);
  if (repo.dco) checkDco(repo, pr);
}

export function handleStatus(
  pr: PullRequest,
  context: string,
  commit: string,
  state: TestState,
): void {
  if (commit !== pr.head) return;
  pr.statuses.set(context, state);
  if (context === "EasyCLA" && state !== "pending") setYesOrNo(pr, "cncf-cla", state === "success");
}

function syncApproval(repo: Repo, pr: PullRequest): void {
  const { owners } = repo;
  const files = pr.files.filter((file) => {
    const [nearest = ""] = ownersChain(owners, parentOf(file));
    return nearest === parentOf(file) || !owners.get(nearest)?.autoApproveUnownedSubfolders;
  });
  const users = approvingUsers(repo, pr);
  const isApprover = (user: string) =>
    unapprovedFolders(owners, files, [user]).length < requiredFolders(owners, files).length;
  const waivesIssue = (user: string) =>
    pr.comments
      .filter(({ by }) => isOneOf(by, [user]))
      .flatMap((comment) => votesIn(repo, comment))
      .reduce((waived, { approves, noIssue = false }) => approves && (waived || noIssue), false);
  const hasIssue =
    !repo.needsIssue ||
    /(\/issues\/|#)[1-9]/.test(pr.description) ||
    users.filter(isApprover).some(waivesIssue);
  const covered = pr.files.length > 0 && unapprovedFolders(owners, files, users).length === 0;
  if (covered && hasIssue) pr.labels.add("approved");
  else if (!pr.approvedByHand) pr.labels.delete("approved");
}

function checkDco({ dco = {}, members, collaborators = [] }: Repo, pr: PullRequest): void {
  const { skipMembers, skipCollaborators, trustedApps = [] } = dco;
  const exempt = [...trustedApps, ...(skipCollaborators ? collaborators : [])];
  if (skipMembers || skipCollaborators || trustedApps.length > 0) exempt.push(...members);
  const signed = unsignedCommits(pr.commits).every(({ by = "" }) =>
    isOneOf(by.replace(/\[bot\]$/, ""), exempt),
  );
  setYesOrNo(pr, "dco-signoff", signed);
  pr.statuses.set("dco", signed ? "success" : "failure");
  if (!signed) pr.replies.push("unsigned");
}

function setYesOrNo({ labels }: PullRequest, name: string, yes: boolean): void {
  labels.delete(`${name}: ${yes ? "no" : "yes"}`);
  labels.add(`${name}: ${yes ? "yes" : "no"}`);
}
