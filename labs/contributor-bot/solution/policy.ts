// The rules that depend on a repository's settings.
import {
  botName,
  isCollaborator,
  isOneOf,
  parentOf,
  type Comment,
  type PullRequest,
  type Repo,
} from "./github";
import { ownersChain } from "./owners";

export function mayReview(repo: Repo, pr: PullRequest, user: string): boolean {
  if (!repo.ownersOnly) return isCollaborator(repo, user);
  return pr.files
    .flatMap((file) => ownersChain(repo.owners, parentOf(file)))
    .map((folder) => repo.owners.get(folder))
    .some((file) => isOneOf(user, file?.approvers) || isOneOf(user, file?.reviewers));
}

/**
 * Adds or removes `lgtm` for a user. Also assigns the pull request to that user, and records
 * `reviewedTree`.
 */
export function setLgtm(repo: Repo, pr: PullRequest, user: string, wanted: boolean): void {
  if (!repo.ownersOnly && !isOneOf(user, [pr.author, ...pr.assignees])) pr.assignees.push(user);
  if (pr.labels.has("lgtm") === wanted) return;
  if (wanted) pr.labels.add("lgtm");
  else pr.labels.delete("lgtm");
  if (!repo.storeTreeHash) return;
  pr.reviewedTree = wanted ? pr.tree : undefined;
  pr.reviewRequested = !wanted;
  if (wanted) pr.replies.push("treeHash");
}

export interface Vote {
  /** True for `/approve`, false for `/approve cancel`. */
  readonly approves: boolean;
  readonly noIssue?: boolean;
}

/**
 * The votes in a comment, in order. Depending on the settings, `/lgtm` and GitHub reviews count
 * too.
 */
export function votesIn(repo: Repo, { by, text, review = "" }: Comment): Vote[] {
  if (by === botName) return [];
  const votes: Vote[] = [];
  if (repo.reviewActsAsApprove && /^(APPROVED|CHANGES_REQUESTED)$/i.test(review))
    votes.push({ approves: review.toUpperCase() === "APPROVED" });
  for (const [, name, args = ""] of text.toLowerCase().matchAll(/^\/(\S+)(.*)/gm)) {
    if (name === "remove-approve") votes.push({ approves: false });
    else if (name === "approve" || (name === "lgtm" && repo.lgtmActsAsApprove))
      votes.push({ approves: !args.includes("cancel"), noIssue: args.trim() === "no-issue" });
  }
  return votes;
}
