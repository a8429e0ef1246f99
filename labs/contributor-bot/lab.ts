import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "contributor-bot",
  title: { en: "Build the bot that merges your pull request", zh: "实现合并 PR 的机器人" },
  summary: {
    en: "Build the core of Prow, the bot that manages Kubernetes pull requests: review commands, OWNERS files, sign-offs, and a queue that merges only what it has tested.",
    zh: "实现 Kubernetes 的 PR 机器人 Prow 的核心：评审命令、OWNERS 文件、提交签署，以及只合并已测试代码的队列。",
  },
  built: {
    en: "You built the rules that every Kubernetes pull request goes through. When yours is stuck, you'll know what it's waiting for.",
    zh: "你实现了每个 Kubernetes PR 都要经过的规则。以后自己的 PR 卡住了，你就知道它在等什么。",
  },
  stages: { review: 12, owners: 15, signatures: 8, tide: 17 },
  points: 15,
  files: [
    { path: "review.ts", stage: "review" },
    { path: "owners.ts", stage: "owners" },
    { path: "signatures.ts", stage: "signatures" },
    { path: "tide.ts", stage: "tide" },
    { path: "github.ts", readonly: true },
    { path: "policy.ts", readonly: true, from: "contributor-bot/solution" },
    { path: "bot.ts", readonly: true, from: "contributor-bot/solution" },
    { path: "trigger.ts", readonly: true },
    { path: "labels.ts", readonly: true },
  ],
  buildsOn: [],
  public: ["behaviours/", "project.ts"],
  startsAt: "review.hold",
  referenceFuel: 31,
});
