import { pullRequest } from "@/labs/contributor-bot/project";
import { handleComment, handlePush, handleStatus } from "@/labs/contributor-bot/solution/bot";
import type { Comment, Owners, PullRequest, Repo } from "@/labs/contributor-bot/solution/github";
import { requiredFolders, unapprovedFolders } from "@/labs/contributor-bot/solution/owners";
import { Fields } from "../fields";
import type { Adapter } from "../types";

const list = (fields: Fields, name: string) => fields.optional<string[]>(name, []);
const settings = (fields: Fields, ...names: string[]) =>
  Object.fromEntries(names.map((name) => [name, fields.optional(name, undefined)]));
const repoWith = (rest: Partial<Repo>): Repo => ({ owners: new Map(), members: [], ...rest });
const labelIfSet = (fields: Fields, label: string) =>
  new Set(fields.boolean("hasLabel") ? [label] : []);

function commentOf(fields: Fields): Comment {
  return {
    by: fields.optional("by", "someone"),
    text: fields.string("comment"),
    edited: !fields.optional("created", true),
  };
}

function ownersOf(fields: Fields): Owners {
  const automatic = list(fields, "autoApproveUnownedSubfolders");
  return new Map(
    Object.entries(fields.json<Record<string, string[] | null>>("owners")).map(
      ([folder, approvers]) => [
        folder,
        { approvers: approvers ?? [], autoApproveUnownedSubfolders: automatic.includes(folder) },
      ],
    ),
  );
}

function changes(before: string[], { labels }: PullRequest) {
  return {
    added: [...labels].filter((label) => !before.includes(label)).sort(),
    removed: before.filter((label) => !labels.has(label)).sort(),
  };
}

function isApproved(fields: Fields, repo: Partial<Repo>, rest: Partial<PullRequest>): boolean {
  const pr = pullRequest({
    files: list(fields, "files"),
    author: fields.optional("author", "author"),
    ...rest,
  });
  handlePush(repoWith({ owners: ownersOf(fields), ...repo }), pr);
  return pr.labels.has("approved");
}

/** The people in these cases are fixed; the file's description names them. */
const ops: Record<string, (fields: Fields) => unknown> = {
  lgtm(fields) {
    const owners = new Map([
      ["", { approvers: ["cjwagner", "jessica"], reviewers: ["alice", "bob", "mark", "sam"] }],
    ]);
    const repo = repoWith({
      owners,
      collaborators: ["collab1", "collab2"],
      storeTreeHash: true,
      ...settings(fields, "ownersOnly"),
    });
    const pr = pullRequest({
      author: "author",
      assignees: ["collab1", "assignee1"],
      labels: labelIfSet(fields, "lgtm"),
    });
    handleComment(repo, pr, commentOf(fields));
    return {
      hasLabel: pr.labels.has("lgtm"),
      reply: pr.replies.length > 0,
      assigned: pr.assignees.length > 2,
      reviewRequestedAgain: pr.reviewRequested ?? false,
    };
  },
  hold(fields) {
    const pr = pullRequest({
      isIssue: !fields.boolean("isPullRequest"),
      labels: labelIfSet(fields, "do-not-merge/hold"),
    });
    handleComment(repoWith({}), pr, commentOf(fields));
    return { hasLabel: pr.labels.has("do-not-merge/hold") };
  },
  label(fields) {
    const before = list(fields, "issueLabels");
    const comment = commentOf(fields);
    const repo = repoWith({
      members: ["member", "member2"],
      labels: list(fields, "repoLabels"),
      teams: Object.fromEntries(
        list(fields, "teamsOfCommenter").map((team) => [team, [comment.by]]),
      ),
      ...settings(fields, "allowedLabels", "restrictedLabels"),
    });
    const issue = pullRequest({ isIssue: true, labels: new Set(before) });
    handleComment(repo, issue, comment);
    return { ...changes(before, issue), reply: issue.replies.length > 0 };
  },
  ownersFolders: (fields) => requiredFolders(ownersOf(fields), list(fields, "files")),
  unapproved: (fields) =>
    unapprovedFolders(ownersOf(fields), list(fields, "files"), list(fields, "approvedBy")),
  approved: (fields) =>
    isApproved(
      fields,
      {},
      { comments: list(fields, "approvedBy").map((by) => ({ by, text: "/approve" })) },
    ),
  approvedWithIssue(fields) {
    const approvals = fields.optional<{ by: string; noIssue: boolean }[]>("approvedBy", []);
    const comments = approvals.map(({ by, noIssue }) => ({
      by,
      text: noIssue ? "/approve no-issue" : "/approve",
    }));
    return isApproved(
      fields,
      { selfApprove: true, needsIssue: true },
      { comments, description: `#${fields.number("associatedIssue")}` },
    );
  },
  approveDiscussion(fields) {
    const repo = settings(
      fields,
      "selfApprove",
      "needsIssue",
      "lgtmActsAsApprove",
      "reviewActsAsApprove",
    );
    const pr = {
      description: fields.string("description"),
      comments: fields.optional("events", []),
      labels: labelIfSet(fields, "approved"),
      approvedByHand: fields.boolean("labelSetByHuman"),
    };
    return { hasLabel: isApproved(fields, repo, pr) };
  },
  test(fields) {
    const before = list(fields, "labels");
    const pr = pullRequest({
      ...settings(fields, "author", "state", "branch"),
      isIssue: !fields.boolean("isPullRequest"),
      labels: new Set(before),
      files: list(fields, "changedFiles"),
      statuses: new Map(Object.entries(fields.optional("jobStates", {}))),
    });
    const repo = repoWith({
      members: ["trusted-member"],
      ...settings(fields, "jobs", "ignoreOkToTest"),
    });
    const jobs = handleComment(repo, pr, commentOf(fields)).sort();
    const { added, removed } = changes(before, pr);
    return { addedLabels: added, removedLabels: removed, jobs };
  },
  dco(fields) {
    const pr = pullRequest({ commits: fields.optional("commits", []) });
    const dco = settings(fields, "skipMembers", "skipCollaborators", "trustedApps");
    handlePush(repoWith({ members: ["test"], collaborators: ["test-collaborator"], dco }), pr);
    return {
      label: [...pr.labels].join(),
      status: pr.statuses.get("dco"),
      reply: pr.replies.length > 0,
    };
  },
  cla(fields) {
    const before = list(fields, "labels");
    const pr = pullRequest({ head: fields.optional("head", ""), labels: new Set(before) });
    handleStatus(pr, fields.string("context"), fields.optional("commit", ""), fields.json("state"));
    return changes(before, pr);
  },
};

export const communityBot: Adapter = async (testCase) => {
  const fields = new Fields(testCase, "case");
  fields.optional("from", "");
  const run = ops[fields.string("op")] ?? fields.unknown("op");
  fields.equal(run(fields), fields.value("expected"), "the result");
  fields.finish();
};
