import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "runtime-adapter",
  title: { en: "Build the runtime adapter", zh: "实现运行时适配器" },
  summary: {
    en: "Build the adapter that once let the kubelet run pods on Docker. Run the same pod with and without it, then take it out and repair what breaks.",
    zh: "实现当年让 kubelet 能在 Docker 上运行 Pod 的适配器。分别在有、无适配器的情况下运行同一个 Pod，最后移除适配器，修复因此失效的工具。",
  },
  built: {
    en: "You have rebuilt dockershim, the translator between the kubelet and Docker, and seen why Kubernetes could remove it. Today cri-dockerd does the same job outside Kubernetes.",
    zh: "你实现了 dockershim 的工作：在 kubelet 和 Docker 之间做翻译，也明白了它为什么可以移除。如今同样的工作由 Kubernetes 之外的 cri-dockerd 承担。",
  },
  stages: { sandbox: 13, containers: 25, endings: 21, paths: 13, removal: 12 },
  points: 20,
  files: [
    { path: "sandbox.ts", stage: "sandbox" },
    { path: "containers.ts", stage: "containers" },
    { path: "endings.ts", stage: "endings" },
    { path: "kubelet.ts", stage: "paths" },
    { path: "node_agent.ts", stage: "removal" },
    { path: "docker_shim.ts", readonly: true, from: "runtime-adapter/solution" },
    { path: "convert.ts", readonly: true },
    { path: "pod_config.ts", readonly: true },
    { path: "docker_images.ts", readonly: true },
  ],
  notNeededBy: { "endings.ts": ["removal"] },
  buildsOn: [],
  public: ["behaviours/"],
  startsAt: "sandbox.runs",
  referenceFuel: 89,
});
