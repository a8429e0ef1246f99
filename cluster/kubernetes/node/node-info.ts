import type { Node } from "@reconcile/api";
import { kubernetesVersion } from "@/cluster/basics/version";

/** Generated clients require all these fields, even the empty ones. */
const nodeInfo = {
  machineID: "",
  systemUUID: "",
  bootID: "",
  kernelVersion: "",
  kubeProxyVersion: "",
  osImage: "Simulated",
  containerRuntimeVersion: "",
  kubeletVersion: kubernetesVersion,
  operatingSystem: "linux",
  architecture: "amd64",
};

/** Adds what a kubelet reports about its machine and its own version. */
export const withNodeInfo = (node: Node): Node => ({
  ...node,
  status: { nodeInfo, ...node.status } as Node["status"],
});
