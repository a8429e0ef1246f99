import type { Pod } from "@reconcile/api";
import { pod as newPod, type PodFields } from "@/labs/world/pod-watch/pods";
import { frozen } from "@/labs/world/testing/given";

/** A pod that the student's code cannot change, because the store and all handlers share it. */
export function pod(name: string, version: number, fields?: PodFields): Pod {
  return frozen(newPod(name, version, fields));
}
