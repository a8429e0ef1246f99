import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "cri-exec",
  title: { en: "Run commands in containers", zh: "在容器里执行命令" },
  summary: {
    en: "Build the two halves of an exec probe. The runtime runs a command in a container and kills it if it takes too long, and the kubelet interprets the exit code.",
    zh: "实现 exec 探针的两个部分：运行时在容器里执行命令，超时就强制结束；kubelet 再根据退出码判断探针的结果。",
  },
  built: {
    en: "You have built the call behind exec probes and preStop hooks. When a probe fails, you can tell an unhealthy program from a check that never ran.",
    zh: "你实现了 exec 探针和 preStop 钩子背后的调用。以后探针出了问题，你就能分清是程序不健康，还是检查根本没有执行。",
  },
  stages: { exec: 19 },
  points: 10,
  files: [
    { path: "exec.ts", stage: "exec" },
    { path: "service.ts", readonly: true, from: "cri-exec/solution" },
    { path: "runtime.ts", readonly: true, from: "cri/solution" },
    { path: "bundle.ts", readonly: true, from: "cri/solution" },
    { path: "images.ts", readonly: true, from: "cri/solution" },
    { path: "layers.ts", readonly: true, from: "cri/solution" },
    { path: "reference.ts", readonly: true, from: "cri/solution" },
    { path: "grammar.ts", readonly: true, from: "cri/starter" },
    { path: "files.ts", readonly: true, from: "world/runtime" },
  ],
  buildsOn: ["cri"],
  public: ["behaviours/"],
  startsAt: "exec.answer",
  referenceFuel: 8,
});
