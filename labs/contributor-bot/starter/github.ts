export interface OwnersFile {
  readonly approvers: readonly string[];
  readonly reviewers?: readonly string[];
  /** The OWNERS files above this one don't apply here. */
  readonly noParentOwners?: boolean;
  /** Subfolders without an OWNERS file of their own need no approval. */
  readonly autoApproveUnownedSubfolders?: boolean;
}

/** OWNERS files by folder, such as `pkg/kubelet`. The root is `""`. */
export type Owners = ReadonlyMap<string, OwnersFile>;

export interface Job {
  readonly name: string;
  readonly alwaysRun?: boolean;
  readonly optional?: boolean;
  readonly runIfChanged?: string;
  readonly skipIfOnlyChanged?: string;
  readonly branches?: readonly string[];
}

export interface Repo {
  readonly owners: Owners;
  readonly members: readonly string[];
  readonly collaborators?: readonly string[];
  readonly teams?: Readonly<Record<string, readonly string[]>>;
  /** Only people in OWNERS files can use `/lgtm`. */
  readonly ownersOnly?: boolean;
  /** `lgtm` survives a push that leaves the files the same. */
  readonly storeTreeHash?: boolean;
  /** Opening a pull request counts as the author's approval. */
  readonly selfApprove?: boolean;
  readonly needsIssue?: boolean;
  readonly lgtmActsAsApprove?: boolean;
  readonly reviewActsAsApprove?: boolean;
  readonly labels?: readonly string[];
  readonly allowedLabels?: readonly string[];
  readonly restrictedLabels?: readonly {
    label: string;
    allowedTeams?: readonly string[];
    allowedUsers?: readonly string[];
  }[];
  readonly jobs?: readonly Job[];
  readonly ignoreOkToTest?: boolean;
  readonly dco?: {
    skipMembers?: boolean;
    skipCollaborators?: boolean;
    trustedApps?: readonly string[];
  };
}

export interface Comment {
  readonly by: string;
  readonly text: string;
  /** The state of the review that the comment is part of, such as `APPROVED`. */
  readonly review?: string;
  readonly edited?: boolean;
}

export interface Commit {
  readonly message: string;
  readonly by?: string;
  readonly merge?: boolean;
}

export type TestState = "pending" | "success" | "failure" | "error";

export type Reply =
  "ownPullRequest" | "notAllowed" | "treeHash" | "needsOkToTest" | "badLabel" | "unsigned";

export interface PullRequest {
  readonly number: number;
  readonly author: string;
  readonly description: string;
  readonly branch: string;
  /** GitHub sends the same events for issues. */
  readonly isIssue?: boolean;
  readonly approvedByHand?: boolean;
  state: "open" | "closed" | "merged";
  /** The ID of the newest commit. */
  head: string;
  /** A hash of the files at `head`. Squashing commits changes `head` but not `tree`. */
  tree: string;
  /**
   * The value of `tree` when `lgtm` was added. Recorded only if the repository sets
   * `storeTreeHash`.
   */
  reviewedTree?: string;
  reviewRequested?: boolean;
  files: string[];
  commits: Commit[];
  readonly labels: Set<string>;
  readonly assignees: string[];
  readonly comments: Comment[];
  /** The bot's replies. */
  readonly replies: Reply[];
  readonly statuses: Map<string, TestState>;
}

/**
 * One test run. It tests a pull request's `head`, merged into the target branch at the commit
 * `base`.
 */
export interface TestRun {
  readonly number: number;
  readonly head: string;
  readonly base: string;
  readonly state: "pending" | "success" | "failure";
}

export const botName = "k8s-ci-robot";

/** Whether the user is in the list. GitHub ignores case in user names. */
export function isOneOf(user: string, users: readonly string[] = []): boolean {
  return users.some((other) => other.toLowerCase() === user.toLowerCase());
}

export function isCollaborator({ members, collaborators }: Repo, user: string): boolean {
  return isOneOf(user, members) || isOneOf(user, collaborators);
}

/** The folder that contains a path: `a/b` for `a/b/c.go`, and `""` for `a`. */
export function parentOf(path: string): string {
  return path.slice(0, Math.max(0, path.lastIndexOf("/")));
}
