import { defineLab } from "@/lib/contract/lab";

const formerOrder = ["reference", "layers", "changes", "images", "policy", "bundle", "runtime"];

export default defineLab({
  id: "cri",
  title: { en: "Build a container runtime", zh: "实现一个容器运行时" },
  summary: {
    en: "Do containerd's job for the kubelet: parse image names, stack layers into a file system, prepare bundles for runc, and run pods through the CRI.",
    zh: "实现 containerd 为 kubelet 提供的功能：解析镜像名称，把镜像层叠成文件系统，为 runc 准备 bundle，并通过 CRI 运行 Pod。",
  },
  built: {
    en: "You have built the layer between the kubelet and runc. When a pod is stuck in ImagePullBackOff or CreateContainerError, you know which step failed.",
    zh: "你实现了 containerd 在 kubelet 和 runc 之间做的事。以后 Pod 卡在 ImagePullBackOff 或 CreateContainerError，你就知道是哪一步出了错。",
  },
  stages: {
    reference: 32,
    layers: 25,
    changes: 18,
    images: 42,
    policy: 10,
    bundle: 25,
    sandbox: 27,
    container: 22,
    stop: 21,
    runtime: 12,
  },
  splitFrom: { sandbox: "runtime", container: "runtime", stop: "runtime" },
  formerOrder,
  formerHints: formerOrder.map((stage) => [stage]),
  points: 30,
  files: [
    { path: "reference.ts", stage: "reference" },
    { path: "layers.ts", stage: "layers" },
    { path: "changes.ts", stage: "changes" },
    { path: "images.ts", stage: "images" },
    { path: "pull_policy.ts", stage: "policy" },
    { path: "bundle.ts", stage: "bundle" },
    { path: "runtime.ts", stage: "sandbox", lastStage: "runtime" },
    { path: "grammar.ts", readonly: true },
    { path: "files.ts", readonly: true, from: "world/runtime" },
  ],
  notNeededBy: {
    "reference.ts": ["layers", "changes", "bundle", "sandbox", "container", "stop", "runtime"],
    "layers.ts": ["bundle", "sandbox"],
    "changes.ts": ["images", "policy", "bundle", "sandbox", "container", "stop", "runtime"],
    "images.ts": ["policy", "bundle", "sandbox", "container", "stop", "runtime"],
    "pull_policy.ts": ["bundle", "sandbox", "container", "stop", "runtime"],
    "bundle.ts": ["sandbox"],
  },
  buildsOn: [],
  public: ["behaviours/", "file-lines.ts"],
  startsAt: "reference.parts",
  referenceFuel: 134,
  limits: { fuel: 4_690 },
});
