import { isOneOf, type Commit, type PullRequest, type Repo } from "./github";
import { votesIn } from "./policy";

/**
 * The users who currently approve, without duplicates and in any order. They don't have to be in an
 * OWNERS file.
 */
export function approvingUsers(repo: Repo, pr: PullRequest): string[] {
  let users = repo.selfApprove ? [pr.author] : [];
  for (const comment of pr.comments) {
    for (const vote of votesIn(repo, comment)) {
      users = users.filter((user) => !isOneOf(user, [comment.by]));
      if (vote.approves) users.push(comment.by);
    }
  }
  return users;
}

/** The commits that need a sign-off and don't have one. */
export function unsignedCommits(commits: readonly Commit[]): Commit[] {
  return commits.filter(({ message, merge }) => !merge && !/^signed-off-by:/im.test(message));
}
