import { pullRequest, sampleRepo } from "@/labs/contributor-bot/public/generators";
import { handleComment, handlePush } from "@/labs/contributor-bot/solution/bot";
import { unapprovedFolders } from "@/labs/contributor-bot/solution/owners";
import { approvingUsers } from "@/labs/contributor-bot/solution/signatures";
import { generator, listed, sentences, shuffled } from "@/lib/contract/generator";
import type { Text } from "@/lib/contract/text";

const folders = ["api", "pkg", "pkg/kubelet"];
const approvers = ["rosa", "amir", "priya", "ken"];
const author = "nora";

type Move = { readonly by: string; readonly text: string } | { readonly push: string };

const code = (text: string): string => `\`${text}\``;

export default generator({
  title: { en: "A pull request's labels", zh: "PR 的标签" },
  section: "commands",
  variants: ["", "lgtm", "approved", "lgtm,approved"],
  draw(random, variant) {
    const repo = sampleRepo({ members: [...approvers, "mei", author] });
    const changed = random.pick(folders);
    const pr = pullRequest({ author, files: [`${changed}/a.go`] });
    const moves = shuffled<Move>(random, [
      { by: random.pick(["mei", "mei", "mei", author]), text: "/lgtm" },
      ...shuffled(random, approvers)
        .slice(0, random.int(1, 2))
        .map((by) => ({ by, text: "/approve" })),
      { push: random.pick(folders) },
    ]);
    for (const move of moves) {
      if ("push" in move) {
        pr.files.push(`${move.push}/b.go`);
        pr.head = pr.tree = "pushed";
        handlePush(repo, pr);
      } else handleComment(repo, pr, move);
    }
    const labels = ["lgtm", "approved"].filter((label) => pr.labels.has(label));
    if (String(labels) !== variant) return undefined;

    const pushed = moves.findIndex((move) => "push" in move) + 1;
    const aboutLgtm: Text = pr.labels.has("lgtm")
      ? {
          en: "A member other than the author wrote `/lgtm` after the last push.",
          zh: "最后一次推送之后，有作者以外的成员写了 `/lgtm`。",
        }
      : pr.replies.includes("ownPullRequest")
        ? {
            en: "An author cannot add `lgtm` to their own pull request.",
            zh: "作者不能给自己的 PR 加 `lgtm`。",
          }
        : {
            en: `The push at step ${pushed} removed \`lgtm\`.`,
            zh: `第 ${pushed} 步的推送去掉了 \`lgtm\`。`,
          };

    const users = approvingUsers(repo, pr);
    const [missing] = unapprovedFolders(repo.owners, pr.files, users);
    const names = listed(users);

    const aboutApproval: Text =
      missing === undefined
        ? {
            en: `Every changed file has an owner who has approved. A push does not undo \`/approve\`.`,
            zh: `改动的每个文件都有负责人批准过，推送不会撤销 \`/approve\`。`,
          }
        : sentences(
            {
              en: `Only ${names.en} wrote \`/approve\`, which does not cover ${code(missing)}.`,
              zh: `写了 \`/approve\` 的只有 ${names.zh}，管不到 ${code(missing)}。`,
            },
            users.includes("rosa") && {
              en: "`no_parent_owners` excludes the root's approvers there.",
              zh: "那里设置了 `no_parent_owners`，根目录的 approver 不算数。",
            },
          );

    const option = (given: readonly string[], text: Text) => {
      const wrong = (label: string) => given.includes(label) !== labels.includes(label);
      const isRight = String(given) === String(labels);
      const reason = sentences(
        (isRight || wrong("lgtm")) && aboutLgtm,
        (isRight || wrong("approved")) && aboutApproval,
      );
      return { value: String(given), text, reason };
    };

    return {
      given: [
        {
          caption: { en: "The OWNERS files", zh: "OWNERS 文件" },
          columns: [{ en: "Folder", zh: "目录" }, "approvers"],
          rows: [...repo.owners].map(([folder, file]) => [
            folder ? code(folder) : { en: "The root", zh: "根目录" },
            file.noParentOwners
              ? {
                  en: `${file.approvers.join(", ")} (\`no_parent_owners\`)`,
                  zh: `${file.approvers.join("、")}（\`no_parent_owners\`）`,
                }
              : file.approvers.join(", "),
          ]),
        },
        {
          en: `${author} opens a pull request that changes a file in ${code(changed)}. Everyone here is a member of the organization.`,
          zh: `${author} 提交了一个 PR，改动了 ${code(changed)} 下的一个文件。这里出现的人都是组织成员。`,
        },
        {
          caption: { en: "The pull request's history", zh: "PR 的经过" },
          columns: [
            { en: "Step", zh: "顺序" },
            { en: "What happens", zh: "发生了什么" },
          ],
          rows: moves.map((move, index) => [
            `${index + 1}`,
            "push" in move
              ? {
                  en: `${author} pushes a change to a file in ${code(move.push)}`,
                  zh: `${author} 推送新提交，改了 ${code(move.push)} 下的文件`,
                }
              : {
                  en: `${move.by} writes ${code(move.text)}`,
                  zh: `${move.by} 评论 ${code(move.text)}`,
                },
          ]),
        },
      ],
      prompt: {
        en: "Which of `lgtm` and `approved` does the pull request have now?",
        zh: "`lgtm` 和 `approved` 这两个标签，PR 现在有哪些？",
      },
      answer: String(labels),
      keepOrder: true,
      options: [
        option(["lgtm", "approved"], { en: "Both", zh: "两个都有" }),
        option(["lgtm"], { en: "Only `lgtm`", zh: "只有 `lgtm`" }),
        option(["approved"], { en: "Only `approved`", zh: "只有 `approved`" }),
        option([], { en: "Neither", zh: "两个都没有" }),
      ],
    };
  },
});
