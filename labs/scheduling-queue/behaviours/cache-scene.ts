import { node } from "@/labs/world/manifests";
import { Snapshot } from "@/labs/scheduler/framework/snapshot";
import type { Pod } from "@reconcile/api";
import { given, pod } from "./scene";
import type { Context } from "./student";

/** A pod that wants so many mCPU, on a node if one is named. */
export function asking(name: string, cpu: string, nodeName?: string, uid = name): Pod {
  return pod(name, 0, {
    uid,
    spec: {
      containers: [{ name: "c", resources: { requests: { cpu } } }],
      ...(nodeName === undefined ? {} : { nodeName }),
    },
  });
}

export function cacheOf(t: Context, ...nodes: readonly string[]) {
  const table = new Snapshot();
  const cache = new t.student.scheduler_cache.Cache(table, given.newPodInfo);
  for (const name of nodes) cache.addNode(node(name));
  const used = () =>
    Object.fromEntries(
      cache
        .updateSnapshot()
        .nodeInfos()
        .list()
        .map(({ name, requested, pods }) => [name, `${requested.milliCPU}m, ${pods.length} pods`]),
    );
  return { cache, used };
}

export const attempt = (action: () => void): string => {
  try {
    action();
    return "accepted";
  } catch {
    return "an exception";
  }
};
