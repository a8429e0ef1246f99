import type { Pod } from "@reconcile/api";
import { formatAnnotation } from "./agent";

/** Returns the `Accept` header for a list request. It must work for any resource. */
export function acceptHeader(metadataOnly: boolean): string {
  const as = metadataOnly ? ";as=PartialObjectMetadataList;g=meta.k8s.io;v=v1" : "";
  return `application/vnd.kubernetes.protobuf${as},application/json${as}`;
}

/** The informer's transform function. Returns the trimmed pod that the cache stores. */
export function trimPod({ metadata = {}, spec, status }: Pod): Pod {
  const { name, namespace, uid, resourceVersion, labels } = metadata;
  const format = metadata.annotations?.[formatAnnotation];
  const annotations = format === undefined ? undefined : { [formatAnnotation]: format };
  return {
    metadata: { name, namespace, uid, resourceVersion, labels, annotations },
    spec: spec && { containers: spec.containers.map(({ name }) => ({ name })) },
    status: { phase: status?.phase },
  };
}
