/** The five components of the first track. A page can import this file without the cluster. */
import type { PlaceId } from "@/cluster/tours/apply/setting";

export type PartId = "admission" | "raft" | "informer" | "workqueue" | "scheduler";

export interface Part {
  readonly id: PartId;
  /** By lab, the files whose decisions the finale shows. The track's stages finish all of them. */
  readonly files: Readonly<Record<string, readonly string[]>>;
  /** Where the picture draws it. */
  readonly places: readonly PlaceId[];
  /** The same component in Go, at the version that the lessons cite. */
  readonly upstream: { readonly name: string; readonly url: string };
}

const upstream = (repository: string, version: string, path: string): Part["upstream"] => ({
  name: `${repository} · ${path.split("/").at(-1)}`,
  url: `https://github.com/${repository}/blob/${version}/${path}`,
});

/** In the order in which a request meets them. */
export const parts: readonly Part[] = [
  {
    id: "admission",
    files: { "admission-chain": ["admission_chain.ts", "default_toleration_seconds.ts"] },
    places: ["api"],
    upstream: upstream("kubernetes/apiserver", "v0.34.3", "pkg/admission/chain.go"),
  },
  {
    id: "raft",
    files: {
      "raft-election": ["raft.ts", "handlers.ts"],
      "raft-log": ["leader.ts", "follower.ts", "commit.ts"],
    },
    places: ["etcd"],
    upstream: upstream("etcd-io/raft", "v3.6.0", "raft.go"),
  },
  {
    id: "informer",
    files: { informer: ["reflector.ts", "backoff.ts", "delta_fifo.ts", "process_deltas.ts"] },
    places: ["deployments", "replicasets"],
    upstream: upstream("kubernetes/client-go", "v0.34.3", "tools/cache/reflector.go"),
  },
  {
    id: "workqueue",
    files: { workqueue: ["queue.ts", "rate_limiters.ts"] },
    places: ["deployments", "replicasets"],
    upstream: upstream("kubernetes/client-go", "v0.34.3", "util/workqueue/queue.go"),
  },
  {
    id: "scheduler",
    files: { scheduler: ["taint_toleration.ts", "fit.ts", "run_score.ts", "select_host.ts"] },
    places: ["scheduler"],
    upstream: upstream("kubernetes/kubernetes", "v1.34.3", "pkg/scheduler/schedule_one.go"),
  },
];

export const labsOf = ({ files }: Part): string[] => Object.keys(files);

export const partOf = (lab: string): Part | undefined => parts.find(({ files }) => lab in files);

export const partLabs: readonly string[] = parts.flatMap(labsOf);
