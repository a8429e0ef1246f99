const en = {
  notice: "Your fix will be reviewed",
  lasts:
    "It must last. When the goals are reached, the clock skips ahead: pods are replaced, and what failed is tried again.",
  harmless:
    "It must do no needless harm. Keep data, probes, resources, policies and running workloads, and grant no more access than needed.",
  tested: "Source that you deploy must pass its component’s tests.",
  title: "Review of your fix",
  waiting:
    "The goals are reached. The review begins when your command ends. Press Ctrl+C to stop it.",
  running: "Will it last? Skipping ahead to tomorrow.",
  objected: "Not a good fix yet",
  improve: "Improve it here. It is reviewed again after your next change.",
  startOver: "This can't be undone. Start over to try another fix.",
  recovery: "Time to recovery",
  failedRequests: "Failed requests until recovery",
  failedChecks: "Failed health checks until recovery",
  hints: "Hints",
  risky: "Risky commands",
  noRisk: "The review found no risky command.",
  undone: (harm: string) => `Until you undid it: ${harm}`,
  failedAfter: (count: number) =>
    `${count} ${count === 1 ? "request" : "requests"} failed after it.`,
  answered: "Objections that you resolved",
  yours: (count: number) => `Your changes (${count})`,
  model: (count: number) => `The model fix (${count})`,
  source: "# deploy the corrected source",
};

const zh: typeof en = {
  notice: "你的修复会接受评审",
  lasts: "修复必须持久。目标达成后，时间会快进：Pod 被替换，失败过的操作会再做一遍。",
  harmless:
    "不能造成不必要的损害。请保留数据、探针、资源配置、策略和正在运行的工作负载，也不要多给权限。",
  tested: "你部署的源码必须通过对应组件的测试。",
  title: "对你的修复的评审",
  waiting: "目标已经达成。当前命令结束后开始评审，也可以按 Ctrl+C 中断它。",
  running: "能持久吗？正在快进到明天。",
  objected: "这个修复还不够好",
  improve: "可以就地改进。再次修改集群后会重新评审。",
  startOver: "这一点无法挽回。请重新开始，换一种修复方法。",
  recovery: "恢复用时",
  failedRequests: "恢复前失败的请求",
  failedChecks: "恢复前失败的健康检查",
  hints: "提示",
  risky: "有风险的命令",
  noRisk: "评审没有发现有风险的命令。",
  undone: (harm) => `在你撤销之前：${harm}`,
  failedAfter: (count) => `此后有 ${count} 次请求失败。`,
  answered: "你已解决的评审意见",
  yours: (count) => `你的改动（${count}）`,
  model: (count) => `参考修复（${count}）`,
  source: "# 部署修正后的源码",
};

export const fixReviewWords = { en, zh };
