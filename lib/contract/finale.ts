/**
 * The finales: the runs on the cluster with which a track can end. Each has a title, the path of its
 * page without the language, and its parts. A part lists its labs, and in each the files whose
 * decisions the run shows. A track's stages in a lab finish all of that lab's files here.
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

/** The chapters that can end a track by themselves. Each has its finale, and the parts that it shows. */
export const endingChapters = {
  etcd: {
    title: { en: "Break etcd, with your Raft inside", zh: "让 etcd 宕机，考验你的 Raft" },
    finale: "components",
    parts: { raft: finales.components.parts.raft },
  },
} as const;

export type EndingChapterId = keyof typeof endingChapters;

export const endingChapterIds = Object.keys(endingChapters) as readonly EndingChapterId[];

/** Returns the labs whose code a finale shows, or one chapter of it. */
export function listFinaleLabs(finale: FinaleId, chapter?: EndingChapterId): string[] {
  const { parts } = chapter ? endingChapters[chapter] : finales[finale];
  return Object.values(parts).flatMap(Object.keys);
}
