import type { Pod } from "@reconcile/api";

/**
 * Static pods come from manifests in a directory on the node or at a URL, so they run without the
 * API server. This is how the control plane itself is started (pkg/kubelet/config/common.go,
 * pkg/kubelet/pod/mirror_client.go). Given.
 */

/** A source of pods for the kubelet to run. */
export type PodSource = "api" | "file" | "http";

const sourceAnnotation = "kubernetes.io/config.source";
const hashAnnotation = "kubernetes.io/config.hash";
const mirrorAnnotation = "kubernetes.io/config.mirror";

/** Whether the pod came from a file or a URL instead of the API server. */
export function isStaticPod({ metadata }: Pod): boolean {
  const source = metadata?.annotations?.[sourceAnnotation];
  return source !== undefined && source !== "api" && !isMirrorPod({ metadata });
}

/**
 * Whether this is a mirror pod: an API object that only makes a static pod visible. The kubelet
 * must not run it.
 */
export function isMirrorPod({ metadata }: Pick<Pod, "metadata">): boolean {
  return metadata?.annotations?.[mirrorAnnotation] !== undefined;
}

/**
 * Turns a manifest from a file or URL into a static pod. The pod's name gets the node name as a
 * suffix, so that every node can run its own copy. The uid is a hash of the manifest, so any change
 * produces a new pod.
 */
export function asStaticPod(manifest: Pod, source: PodSource, nodeName: string): Pod {
  const hash = hashOf([source, nodeName, manifest]);
  const { name = "", namespace = "default", uid = hash, ...rest } = manifest.metadata ?? {};
  return {
    ...manifest,
    metadata: {
      ...rest,
      name: `${name}-${nodeName}`,
      namespace,
      uid,
      annotations: { ...rest.annotations, [sourceAnnotation]: source, [hashAnnotation]: hash },
    },
    spec: { containers: [], ...manifest.spec, nodeName },
  };
}

/** Returns the mirror pod that the kubelet creates in the API for a static pod. */
export function mirrorOf({ metadata = {}, spec }: Pod): Pod {
  const { uid: _, annotations = {}, ...rest } = metadata;
  const hash = annotations[hashAnnotation] ?? "";
  return {
    metadata: { ...rest, annotations: { ...annotations, [mirrorAnnotation]: hash } },
    ...(spec && { spec }),
  };
}

/** Whether `mirror` matches the current version of this static pod. */
export function isMirrorOf(mirror: Pod, pod: Pod): boolean {
  const [shown, current] = [mirror, pod].map(({ metadata }) => metadata?.annotations);
  return shown?.[mirrorAnnotation] === current?.[hashAnnotation];
}

/** Hashes a value to 32 hex digits. */
function hashOf(value: unknown): string {
  const text = JSON.stringify(value);
  return [1, 2, 3, 4]
    .map((seed) => {
      let hash = Math.imul(seed, 0x9e3779b1);
      for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
      return (hash >>> 0).toString(16).padStart(8, "0");
    })
    .join("");
}
