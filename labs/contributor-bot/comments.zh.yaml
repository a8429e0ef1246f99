# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: Dispatches GitHub's events to the plugins, including yours.
  zh: 把 GitHub 的事件分发给各个插件，包括你写的那些。
- en: Returns the names of the jobs to start.
  zh: 返回要启动的任务名。
- en: The rules that depend on a repository's settings.
  zh: 随仓库配置而变的规则。
- en: Adds or removes `lgtm` for a user. Also assigns the pull request to that user, and records `reviewedTree`.
  zh: 以某个用户的身份添加或撤销 `lgtm`，同时把该用户指派为负责人，并记录 `reviewedTree`。
- en: True for `/approve`, false for `/approve cancel`.
  zh: "`/approve` 为 true，`/approve cancel` 为 false。"
- en: The votes in a comment, in order. Depending on the settings, `/lgtm` and GitHub reviews count too.
  zh: 一条评论里的全部表态，按顺序排列。视配置而定，`/lgtm` 和 GitHub 的 review 也算。
- en: The OWNERS files above this one don't apply here.
  zh: 上级目录的 OWNERS 文件在这里不生效。
- en: Subfolders without an OWNERS file of their own need no approval.
  zh: 自己没有 OWNERS 文件的子目录无须批准。
- en: OWNERS files by folder, such as `pkg/kubelet`. The root is `""`.
  zh: 各目录（如 `pkg/kubelet`）的 OWNERS 文件。根目录是 `""`。
- en: Only people in OWNERS files can use `/lgtm`.
  zh: 只有 OWNERS 文件里的人才能用 `/lgtm`。
- en: "`lgtm` survives a push that leaves the files the same."
  zh: 推送后文件内容不变时，保留 `lgtm`。
- en: Opening a pull request counts as the author's approval.
  zh: 作者提交 PR，就视为已经批准。
- en: The state of the review that the comment is part of, such as `APPROVED`.
  zh: 评论所属 review 的状态，例如 `APPROVED`。
- en: GitHub sends the same events for issues.
  zh: GitHub 对 issue 也会发送同样的事件。
- en: The ID of the newest commit.
  zh: 最新提交的 ID。
- en: A hash of the files at `head`. Squashing commits changes `head` but not `tree`.
  zh: "`head` 处全部文件的哈希。压缩提交会改变 `head`，但不改变 `tree`。"
- en: The value of `tree` when `lgtm` was added. Recorded only if the repository sets `storeTreeHash`.
  zh: 添加 `lgtm` 时的 `tree`。只有仓库开启了 `storeTreeHash` 才会记录。
- en: The bot's replies.
  zh: 机器人的回复。
- en: One test run. It tests a pull request's `head`, merged into the target branch at the commit `base`.
  zh: 一次测试：把 PR 的 `head` 合到目标分支的 `base` 提交上运行。
- en: Whether the user is in the list. GitHub ignores case in user names.
  zh: 用户是否在列表里。GitHub 的用户名不区分大小写。
- en: 'The folder that contains a path: `a/b` for `a/b/c.go`, and `""` for `a`.'
  zh: 路径所在的目录：`a/b/c.go` 得到 `a/b`，`a` 得到 `""`。
- en: "Prow's label plugin: `/kind bug`, `/remove-sig node`, `/label name`."
  zh: Prow 的 label 插件：`/kind bug`、`/remove-sig node`、`/label name`。
- en: The folders whose OWNERS files apply in `folder`, nearest first.
  zh: 哪些目录的 OWNERS 文件对 `folder` 生效，由近到远排列。
- en: The folders that need an approval for a change to these files, sorted.
  zh: 改动这些文件需要哪些目录批准，结果已排序。
- en: The required folders that none of these users can approve.
  zh: 需要批准、但这些用户都无权批准的目录。
- en: Prow's hold and lgtm plugins.
  zh: Prow 的 hold 和 lgtm 插件。
- en: Called after a push, when `head` and `tree` already have their new values.
  zh: 推送之后调用，此时 `head` 和 `tree` 已是新值。
- en: The users who currently approve, without duplicates and in any order. They don't have to be in an OWNERS file.
  zh: 目前表示批准的用户，不重复，顺序不限。他们不一定在 OWNERS 文件里。
- en: The commits that need a sign-off and don't have one.
  zh: 需要签署却没有签署的提交。
- en: Prow's merge queue, without batches.
  zh: Prow 的合并队列，不含批量合并。
- en: GitHub refuses the merge if `head` is no longer the pull request's newest commit.
  zh: 如果 PR 的最新提交已不是 `head`，GitHub 会拒绝合并。
- en: Decides the merge queue's next action. `runs` are oldest first, and `base` is the target branch's newest commit.
  zh: 决定下一步动作。`runs` 从旧到新排列，`base` 是目标分支的最新提交。
- en: "Prow's trigger plugin: `/ok-to-test`, `/test` and `/retest`."
  zh: Prow 的 trigger 插件：`/ok-to-test`、`/test` 和 `/retest`。
