import { isOneOf, type Commit, type PullRequest, type Repo } from "./github";
import { votesIn } from "./policy";

/**
 * The users who currently approve, without duplicates and in any order. They don't have to be in an
 * OWNERS file.
 */
export function approvingUsers(repo: Repo, pr: PullRequest): string[] {
  throw new Error("not written yet: approvingUsers");
}

/** The commits that need a sign-off and don't have one. */
export function unsignedCommits(commits: readonly Commit[]): Commit[] {
  throw new Error("not written yet: unsignedCommits");
}
