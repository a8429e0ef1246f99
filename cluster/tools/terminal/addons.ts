import { corednsManifest } from "@/cluster/kubernetes/dns/manifest";
import { ExplainedError } from "@/cluster/basics/explained-error";
import { Shell } from "./shell";
import type { Tool } from "../tool";
import type { Origin } from "@/cluster/live/causes/facts";
import type { LiveCluster } from "@/cluster/live/live-cluster";

/** The last step gives kube-proxy the time to write the Service's rules. */
const install = [
  "kubectl apply -f coredns.yaml",
  "kubectl rollout status deployment/coredns -n kube-system --timeout=60s",
  "sleep 2",
].join(" && ");

/**
 * Applies the add-on's objects, and waits until its pods answer. Returns an error if they don't.
 * @param origin the command that asked for it. Without one, it is part of the cluster's setup.
 */
export function enableCoreDNS(
  live: LiveCluster,
  write: (text: string) => void = () => {},
  origin?: Origin,
): Promise<string | undefined> {
  const files = new Map([["coredns.yaml", corednsManifest]]);
  return new Shell(live, "en", { files, actor: "mission", origin }).run(install, write);
}

export const addonTool: Tool = {
  help: {
    "enable coredns": {
      en: "Run cluster DNS as CoreDNS pods, or restore their objects",
      zh: "以 CoreDNS Pod 的形式运行集群 DNS，或恢复它的各个对象",
    },
  },
  complete: (before) => [["enable"], ["coredns"]][before.length] ?? [],
  async run(args, { live, write, origin, noteChange }) {
    if (args.join(" ") !== "enable coredns") {
      throw new ExplainedError({
        en: "usage: addon enable coredns",
        zh: "用法：addon enable coredns",
      });
    }
    noteChange();
    const error = await enableCoreDNS(live, write, origin);
    if (error) throw new Error(error);
  },
};
