/**
 * The finales: the runs on the cluster with which a track can end. Each has a title, the path of its
 * page without the language, and its parts. A part lists its labs, and in each the files whose
 * decisions the run shows. The stages of the finale's track finish all of these files.
 */
export const finales = {
  components: {
    title: { en: "Five parts, one cluster", zh: "五个组件，一个集群" },
    path: "/labs/cluster/finale",
    parts: {
      admission: { "admission-chain": ["admission_chain.ts", "default_toleration_seconds.ts"] },
      raft: {
        "raft-election": ["raft.ts", "handlers.ts"],
        "raft-log": ["leader.ts", "follower.ts", "commit.ts"],
      },
      informer: { informer: ["reflector.ts", "backoff.ts", "delta_fifo.ts", "process_deltas.ts"] },
      workqueue: { workqueue: ["queue.ts", "rate_limiters.ts"] },
      scheduler: { scheduler: ["taint_toleration.ts", "fit.ts", "run_score.ts", "select_host.ts"] },
    },
  },
  operator: {
    title: { en: "Your operator on the cluster", zh: "在集群里运行你的 Operator" },
    path: "/labs/cluster/finale/operator",
    parts: {
      informer: { informer: ["reflector.ts", "delta_fifo.ts", "process_deltas.ts"] },
      workqueue: { workqueue: ["queue.ts", "delaying.ts"] },
      operator: { operator: ["owned.ts", "status.ts", "operator.ts", "members.ts"] },
    },
  },
  node: {
    title: { en: "One pod on your node", zh: "在你的节点上运行一个 Pod" },
    path: "/labs/cluster/finale/node",
    parts: {
      kubelet: { kubelet: ["restarts.ts", "actions.ts", "sync_pod.ts", "pleg.ts", "kubelet.ts"] },
      cri: { cri: ["layers.ts", "bundle.ts", "runtime.ts"] },
      cni: { cni: ["ranges.ts", "host_local.ts", "bridge.ts", "node_routes.ts"] },
      "kube-proxy": { "kube-proxy": ["endpoints.ts", "policies.ts", "addresses.ts", "proxier.ts"] },
      csi: { csi: ["volumes.ts", "attach.ts", "staging.ts", "publishing.ts", "volume_manager.ts"] },
    },
  },
} as const;

export type FinaleId = keyof typeof finales;

export const finaleIds = Object.keys(finales) as readonly FinaleId[];

/** Returns the labs whose code runs in a finale. */
export function listFinaleLabs(finale: FinaleId): string[] {
  return Object.values(finales[finale].parts).flatMap(Object.keys);
}

/** The labs of the five components' finale. */
export const finaleLabs: readonly string[] = listFinaleLabs("components");
