import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "pod-doctor",
  title: { en: "Find out why a pod isn't running", zh: "查出 Pod 为什么跑不起来" },
  summary: {
    en: "Write rules that find a pod's root cause in its status, events and logs, and quote the evidence. Then reduce a cluster full of broken pods to a short list of things to fix.",
    zh: "编写诊断规则，从状态、事件和日志中找出 Pod 的根因并给出证据；再实现集群巡检，把一大批异常 Pod 归纳成几个待修复的问题。",
  },
  built: {
    en: "You have built a diagnostic tool that works on real kubectl output. This course's doctor command applies the same rules.",
    zh: "你实现了一个能分析真实 kubectl 输出的诊断工具。本课程附带的 doctor 命令用的就是这套规则。",
  },
  stages: { waiting: 16, exit: 40, scheduling: 16, setup: 10, pod: 51, inspect: 49 },
  points: 25,
  files: [
    { path: "waiting.ts", stage: "waiting" },
    { path: "exit.ts", stage: "exit" },
    { path: "scheduling.ts", stage: "scheduling" },
    { path: "setup.ts", stage: "setup" },
    { path: "diagnose.ts", stage: "pod" },
    { path: "inspect.ts", stage: "inspect" },
    { path: "diagnosis.ts", readonly: true },
    { path: "patterns.ts", readonly: true },
    { path: "events.ts", readonly: true },
  ],
  notNeededBy: {
    "waiting.ts": ["exit", "scheduling", "setup"],
    "exit.ts": ["scheduling", "setup"],
    "scheduling.ts": ["setup"],
  },
  buildsOn: [],
  public: ["behaviours/", "samples.ts"],
  startsAt: "waiting.config",
  referenceFuel: 41,
});
