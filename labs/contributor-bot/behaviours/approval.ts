import { frozen } from "@/labs/world/testing/given";
import { pullRequest, sampleRepo } from "../project";
import type { Commit, OwnersFile, Repo } from "../starter/github";
import { check } from "./check";
import { conversation } from "./review";
import type { Builder, Context } from "./student";

function folders(t: Context, repo = sampleRepo()) {
  const { owners } = t.student;
  const compare = (name: string, args: unknown[], marked: string[], expected: string[]) => {
    const call = `${name}(owners, ${args.map((arg) => JSON.stringify(arg)).join(", ")})`;
    check(t, { en: call, zh: call }, { repo, marked }, marked, expected);
  };
  return {
    chain: (folder: string, expected: string[]) =>
      compare("ownersChain", [folder], owners.ownersChain(repo.owners, folder), expected),
    required: (files: string[], expected: string[]) =>
      compare(
        "requiredFolders",
        [files],
        owners.requiredFolders(repo.owners, frozen(files)),
        expected,
      ),
    unapproved: (files: string[], users: string[], expected: string[]) =>
      compare(
        "unapprovedFolders",
        [files, users],
        owners.unapprovedFolders(repo.owners, frozen(files), frozen(users)),
        expected,
      ),
  };
}

const kubelet = "pkg/kubelet/pod.go";
const api = "api/types.go";

/** A repository without an OWNERS file at the root, and with `noParentOwners` halfway down. */
function nestedRepo(): Repo {
  const owners = new Map<string, OwnersFile>([
    ["pkg", { approvers: ["priya", "Lee"] }],
    ["pkg/api", { approvers: ["amir"], noParentOwners: true }],
    ["pkg/api/v1", { approvers: ["ken"], noParentOwners: false }],
    ["pkg/apis", { approvers: [], reviewers: ["mei"] }],
  ]);
  return sampleRepo({ owners });
}

export function ownersTests(lab: Builder): void {
  lab.test(
    "owners.chain",
    { en: "An OWNERS file applies to everything below it", zh: "OWNERS 文件对其下的所有内容生效" },
    (t) => {
      const { chain } = folders(t);
      chain("pkg/kubelet/images", ["pkg/kubelet", "pkg", ""]);
      chain("pkg/kubeletconfig", ["pkg", ""]);
      chain("pkg", ["pkg", ""]);
      chain("", [""]);
      const nested = folders(t, nestedRepo());
      nested.chain("pkg/apis/core/v1", ["pkg/apis", "pkg"]);
      nested.chain("docs", []);
    },
  );
  lab.test(
    "owners.no-parent",
    {
      en: "With noParentOwners, OWNERS files in parent folders don't apply",
      zh: "设置了 noParentOwners，上级目录的 OWNERS 就不再生效",
    },
    (t) => {
      folders(t).chain("api/v1", ["api"]);
      folders(t).chain("api", ["api"]);
      folders(t, nestedRepo()).chain("pkg/api/v1", ["pkg/api/v1", "pkg/api"]);
    },
  );
  lab.test(
    "owners.required",
    {
      en: "Each file needs its nearest OWNERS folder, unless a required parent folder covers it",
      zh: "每个文件需要最近的 OWNERS 目录批准，除非已被上级目录的批准覆盖",
    },
    (t) => {
      const { required } = folders(t);
      required([kubelet, "pkg/kubelet/images/pull.go", api], ["api", "pkg/kubelet"]);
      required([kubelet, "pkg/util.go"], ["pkg"]);
      required([kubelet, api, "go.mod"], ["", "api"]);
      folders(t, sampleRepo({ owners: new Map() })).required([api], [""]);
      required(["pkg/util.go", kubelet], ["pkg"]);
      required([], []);
      const nested = folders(t, nestedRepo());
      nested.required(["pkg/apis/a.go", "pkg/api/a.go"], ["pkg/api", "pkg/apis"]);
      nested.required(["pkg/api/v1/a.go", "pkg/a.go"], ["pkg", "pkg/api/v1"]);
      nested.required(["pkg/a.go", "go.mod", "docs/a.md"], ["", "pkg"]);
      const siblings = new Map(
        ["pkg/api", "pkg/apis"].map((folder) => [folder, { approvers: [] }]),
      );
      folders(t, sampleRepo({ owners: siblings })).required(
        ["pkg/api/a.go", "pkg/apis/a.go"],
        ["pkg/api", "pkg/apis"],
      );
    },
  );
  lab.test(
    "owners.unapproved",
    {
      en: "An approval covers subfolders, but not parent folders",
      zh: "批准对本目录和下级目录有效，对上级目录无效",
    },
    (t) => {
      const { unapproved } = folders(t);
      unapproved([kubelet, api], ["mei"], ["api", "pkg/kubelet"]);
      unapproved([kubelet, api], ["KEN", "amir"], []);
      unapproved([kubelet, api], ["rosa"], ["api"]);
      unapproved([kubelet, "pkg/util.go"], ["ken"], ["pkg"]);
      unapproved([kubelet, api], [], ["api", "pkg/kubelet"]);
      unapproved([kubelet, api], ["mei", "priya"], ["api"]);
      const nested = folders(t, nestedRepo());
      nested.unapproved(["pkg/apis/a.go", "pkg/api/v1/a.go"], ["lee"], ["pkg/api/v1"]);
      nested.unapproved(["pkg/apis/a.go", "pkg/api/v1/a.go"], ["amir", "mei"], ["pkg/apis"]);
      nested.unapproved(["go.mod"], ["priya"], [""]);
    },
  );

  lab.test(
    "owners.reviewers",
    {
      en: "With ownersOnly, the OWNERS files decide who can use /lgtm",
      zh: "开启 ownersOnly 后，由 OWNERS 文件决定谁能用 /lgtm",
    },
    (t) => {
      const say = conversation(
        t,
        "lgtm",
        pullRequest(),
        sampleRepo({ ownersOnly: true, members: ["amir"] }),
      );
      say("amir", "/lgtm", [], "notAllowed");
      say("mei", "/lgtm", ["lgtm"]);
    },
  );
}

function approving(
  t: Context,
  selfApprove: boolean,
  said: [string, string][],
  expected: string[],
  author = "nora",
): void {
  const pr = frozen(pullRequest({ author, comments: said.map(([by, text]) => ({ by, text })) }));
  const users = t.student.signatures.approvingUsers(frozen(sampleRepo({ selfApprove })), pr);
  check(
    t,
    {
      en: `approvingUsers returned the wrong users after the comments ${JSON.stringify(said)}, with selfApprove set to ${selfApprove}`,
      zh: `selfApprove 为 ${selfApprove}，评论依次为 ${JSON.stringify(said)}，approvingUsers 返回的用户不对`,
    },
    { prs: [pr] },
    users.map((user) => user.toLowerCase()).sort(),
    expected,
  );
  t.expect(
    pr.comments.map(({ by, text }) => [by, text]),
    {
      en: "approvingUsers() should not change pr.comments",
      zh: "approvingUsers() 不应修改 pr.comments",
    },
  ).toEqual(said);
}

export function signaturesTests(lab: Builder): void {
  lab.test(
    "signatures.votes",
    { en: "Each user's latest vote counts", zh: "以每个人最后一次表态为准" },
    (t) => {
      approving(
        t,
        false,
        [
          ["ken", "/approve"],
          ["Ken", "/approve"],
          ["ken", "Thanks!"],
        ],
        ["ken"],
      );
      approving(
        t,
        false,
        [
          ["ken", "/approve"],
          ["amir", "/approve"],
          ["KEN", "/approve cancel"],
        ],
        ["amir"],
      );

      approving(t, false, [["ken", "/approve cancel\n/approve"]], ["ken"]);
      approving(t, false, [["ken", "/approve\n/approve cancel"]], []);

      approving(
        t,
        false,
        [
          ["Ken", "/approve"],
          ["ken", "/remove-approve"],
        ],
        [],
      );

      approving(
        t,
        false,
        [
          ["ken", "/approve"],
          ["ken", "/approve"],
          ["ken", "/approve cancel"],
        ],
        [],
      );
      approving(
        t,
        false,
        [
          ["ken", "/approve"],
          ["ken", "/approve cancel"],
          ["ken", "/approve"],
        ],
        ["ken"],
      );

      approving(
        t,
        false,
        [
          ["kenny", "/approve"],
          ["ken", "/approve cancel"],
        ],
        ["kenny"],
      );
      approving(
        t,
        false,
        [
          ["nora", "/approve"],
          ["mei", "/lgtm"],
          ["lee", "/approve no-issue"],
        ],
        ["lee", "nora"],
      );

      const comments = [
        { by: "ken", text: "", review: "APPROVED" },
        { by: "mei", text: "/lgtm" },
      ];
      const repo = frozen(sampleRepo({ reviewActsAsApprove: true, lgtmActsAsApprove: true }));
      const users = t.student.signatures.approvingUsers(repo, frozen(pullRequest({ comments })));
      t.expect(users.map((user) => user.toLowerCase()).sort(), {
        en: "In this repository, approving reviews and /lgtm both count as approvals. The user ken approved in a review, and mei commented /lgtm, so both should be returned. votesIn handles these settings",
        zh: "这个仓库里，评审通过和 /lgtm 都算批准。ken 评审通过，mei 评论了 /lgtm，应返回这两个人。votesIn 会处理这些设置",
      }).toEqual(["ken", "mei"]);
    },
  );
  lab.test(
    "signatures.self",
    { en: "The author's automatic approval can be withdrawn", zh: "作者的自动批准可以撤回" },
    (t) => {
      approving(t, true, [], ["nora"]);
      approving(t, true, [["nora", "/approve cancel"]], []);
      approving(t, true, [["nora", "/approve cancel"]], [], "Nora");
      approving(t, true, [["NORA", "/approve"]], ["nora"], "Nora");
      approving(
        t,
        true,
        [
          ["nora", "/approve cancel"],
          ["nora", "/approve"],
        ],
        ["nora"],
      );
      approving(
        t,
        true,
        [
          ["nora", "Ready."],
          ["mei", "/approve cancel"],
          ["ken", "/approve"],
        ],
        ["ken", "nora"],
      );
    },
  );
  lab.test(
    "signatures.dco",
    { en: "Every commit except a merge needs a sign-off", zh: "除合并提交外，每个提交都要签署" },
    (t) => {
      const unsigned = [
        { message: "Fix a typo" },
        { message: "Explain the Signed-off-by: line" },
        { message: "Signed-off-by lines are checked now" },
        { message: "Quote\n\n  Signed-off-by: Nora" },
        { message: "Merge two loops", merge: false },
      ];
      const commits: Commit[] = frozen([
        { message: "Add a test\n\nSigned-off-by: Nora <nora@example.com>" },
        ...unsigned,
        { message: "Merge master", merge: true },
        { message: "Rename\n\nsigned-off-by: Nora" },
        { message: "SIGNED-OFF-BY: Nora" },
        { message: "Move\r\n\r\nSigned-off-by: Nora\r\nCo-authored-by: Ken" },
      ]);
      check(
        t,
        { en: "unsignedCommits returned the wrong commits", zh: "unsignedCommits 返回的提交不对" },
        { prs: [pullRequest({ commits })] },
        t.student.signatures.unsignedCommits(commits),
        unsigned,
      );
    },
  );
}
