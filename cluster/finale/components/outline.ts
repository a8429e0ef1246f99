/** The five components of the first track. A page can import this file without the cluster. */
import { finaleFiles } from "@/lib/contract/finale";
import type { PlaceId } from "@/cluster/tours/apply/setting";

export type PartId = keyof typeof finaleFiles;

export interface Part {
  readonly id: PartId;
  /** By lab, the files whose decisions the finale shows. */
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
    files: finaleFiles.admission,
    places: ["api"],
    upstream: upstream("kubernetes/apiserver", "v0.34.3", "pkg/admission/chain.go"),
  },
  {
    id: "raft",
    files: finaleFiles.raft,
    places: ["etcd"],
    upstream: upstream("etcd-io/raft", "v3.6.0", "raft.go"),
  },
  {
    id: "informer",
    files: finaleFiles.informer,
    places: ["deployments", "replicasets"],
    upstream: upstream("kubernetes/client-go", "v0.34.3", "tools/cache/reflector.go"),
  },
  {
    id: "workqueue",
    files: finaleFiles.workqueue,
    places: ["deployments", "replicasets"],
    upstream: upstream("kubernetes/client-go", "v0.34.3", "util/workqueue/queue.go"),
  },
  {
    id: "scheduler",
    files: finaleFiles.scheduler,
    places: ["scheduler"],
    upstream: upstream("kubernetes/kubernetes", "v1.34.3", "pkg/scheduler/schedule_one.go"),
  },
];

export const labsOf = ({ files }: Part): string[] => Object.keys(files);

export const partOf = (lab: string): Part | undefined => parts.find(({ files }) => lab in files);
