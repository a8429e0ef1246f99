anyone-cancels:
  killed-by: review.lgtm
  mistake:
    en: Lets a user who may not review remove lgtm.
    zh: 没有评审资格的人也能撤销 lgtm。
  changes:
    - file: review.ts
      from: else if (!isAuthor && !mayReview(repo, pr, by)) pr.replies.push("notAllowed");
      to: else if (wanted && !mayReview(repo, pr, by)) pr.replies.push("notAllowed");

cancel-holds:
  killed-by: review.hold
  mistake:
    en: Reads /hold cancel as a hold with the reason "cancel".
    zh: 把 /hold cancel 当成了理由为 cancel 的 /hold。
  changes:
    - file: review.ts
      from: else if (/^\/hold(\s|$)/im.test(text)) pr.labels.add("do-not-merge/hold");
      to: if (/^\/hold(\s|$)/im.test(text)) pr.labels.add("do-not-merge/hold");

cancels-everyone:
  killed-by: signatures.votes
  mistake:
    en: Lets one user withdraw everyone's approval.
    zh: 一个人撤回批准时，撤回了所有人的批准。
  changes:
    - file: signatures.ts
      from: users = users.filter((user) => !isOneOf(user, [comment.by]));
      to: users = users.filter((user) => vote.approves && !isOneOf(user, [comment.by]));

covered-by-prefix:
  killed-by: owners.required
  mistake:
    en: Treats any path prefix as a parent folder whose owners apply, so api/ needs no approval of its own if a file in the root also changes.
    zh: 把路径前缀当成上级目录，只要同时改了根目录的文件，api/ 就不再需要批准。
  changes:
    - file: owners.ts
      from: ownersChain(owners, folder).some((above) => above !== folder && nearest.has(above));
      to: "[...nearest].some((above) => above !== folder && folder.startsWith(above));"

hold-word-boundary:
  killed-by: review.lines
  mistake:
    en: Ends the /hold pattern with a word boundary, so a longer command that continues with a dash also matches.
    zh: 用单词边界匹配 /hold 的结尾，后面接着连字符的其他命令也会被匹配。
  changes:
    - file: review.ts
      from: else if (/^\/hold(\s|$)/im.test(text)) pr.labels.add("do-not-merge/hold");
      to: else if (/^\/hold\b/im.test(text)) pr.labels.add("do-not-merge/hold");

lgtm-survives:
  killed-by: review.push
  mistake:
    en: Keeps lgtm after a push, so unreviewed code is merged.
    zh: 推送之后仍保留 lgtm，未经评审的代码会被合并。
  changes:
    - file: review.ts
      from: if (pr.tree !== pr.reviewedTree) pr.labels.delete("lgtm");
      to: if (pr.reviewedTree && pr.tree !== pr.reviewedTree) pr.labels.delete("lgtm");

nearest-only:
  killed-by: owners.unapproved
  mistake:
    en: Ignores approvers in parent folders.
    zh: 忽略了上级目录的批准人。
  changes:
    - file: owners.ts
      from: const chain = ownersChain(owners, folder);
      to: const chain = [folder];

old-base:
  killed-by: tide.stale
  mistake:
    en: Accepts a passing run on an old base, so two pull requests that each pass can break the branch together.
    zh: 认可了基于旧 base 的测试结果，两个各自通过的 PR 合在一起可能导致分支上的测试失败。
  changes:
    - file: tide.ts
      from: 'return [{ number, head, state: last?.base === base ? last.state : "untested" }];'
      to: 'return [{ number, head, state: last ? last.state : "untested" }];'

own-lgtm:
  killed-by: review.author
  mistake:
    en: Compares user names case-sensitively, so an author can review their own change.
    zh: 比较用户名时区分大小写，作者可以评审自己的改动。
  changes:
    - file: review.ts
      from: const isAuthor = isOneOf(by, [pr.author]);
      to: const isAuthor = by === pr.author;

quoted-command:
  killed-by: review.lines
  mistake:
    en: Runs a command that isn't at the start of a line, such as a quoted one.
    zh: 执行了不在行首的命令，比如被引用的命令。
  changes:
    - file: review.ts
      from: else if (/^\/hold(\s|$)/im.test(text)) pr.labels.add("do-not-merge/hold");
      to: else if (/\/hold(\s|$)/im.test(text)) pr.labels.add("do-not-merge/hold");

retries-forever:
  killed-by: tide.failure
  mistake:
    en: Tests a failing pull request again and again while the others wait.
    zh: 反复测试失败的 PR，其他 PR 只能一直等待。
  changes:
    - file: tide.ts
      from: |2
              if (last?.state === "failure") return [];
      to: ""

reverses-given-runs:
  killed-by: tide.stale
  mistake:
    en: Reverses the caller's list of runs in place to find the latest one.
    zh: 为了找最近一次运行，直接反转了调用方的列表。
  changes:
    - file: tide.ts
      from: runs.filter((run) => run.number === number && run.head === head).at(-1)
      to: (runs as TestRun[]).reverse().find((run) => run.number === number && run.head === head)

reviewers-approve:
  killed-by: owners.unapproved
  mistake:
    en: Accepts an approval from a user who is only a reviewer.
    zh: 只是 reviewer 的用户也能批准。
  changes:
    - file: owners.ts
      from: owners.get(owner)?.approvers ?? []
      to: "[...(owners.get(owner)?.approvers ?? []), ...(owners.get(owner)?.reviewers ?? [])]"

root-approves-api:
  killed-by: owners.no-parent
  mistake:
    en: Ignores noParentOwners, so a root approver can approve API changes.
    zh: 忽略了 noParentOwners，根目录的批准人可以批准 API 的改动。
  changes:
    - file: owners.ts
      from: 'const above = folder === "" || file?.noParentOwners ? [] : ownersChain(owners, parentOf(folder));'
      to: 'const above = folder === "" ? [] : ownersChain(owners, parentOf(folder));'

sign-off-anywhere:
  killed-by: signatures.dco
  mistake:
    en: Accepts Signed-off-by anywhere in a commit message, not only at the start of a line.
    zh: Signed-off-by 不在行首也被当成已签署。
  changes:
    - file: signatures.ts
      from: return commits.filter(({ message, merge }) => !merge && !/^signed-off-by:/im.test(message));
      to: return commits.filter(({ message, merge }) => !merge && !/signed-off-by:/im.test(message));
