import type { KubernetesObject, Listers, ObjectLister, SchedulerClient } from "@reconcile/api";

/** A lister of objects that never change. */
export function listerOf<T extends KubernetesObject>(objects: readonly T[]): ObjectLister<T> {
  return {
    get: (namespace, name) =>
      objects.find(
        ({ metadata }) => (metadata?.namespace ?? "") === namespace && metadata?.name === name,
      ),
    list: () => objects,
  };
}

const empty = listerOf<never>([]);

/** No objects besides nodes and pods. */
export const noListers: Listers = {
  namespaces: empty,
  persistentVolumes: empty,
  persistentVolumeClaims: empty,
  storageClasses: empty,
  csiNodes: empty,
  podDisruptionBudgets: empty,
  defaultSelector: () => undefined,
};

/** An API server that agrees to everything, and keeps nothing. */
export const noClient: SchedulerClient = {
  bind: async () => {},
  deletePod: async () => {},
  patchPodStatus: async () => {},
};
