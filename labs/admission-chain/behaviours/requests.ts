import type {
  AdmissionAttributes,
  KubernetesObject,
  MutatingWebhook,
  Namespace,
  Pod,
} from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { encodeBase64 } from "../starter/base64";

/** A pod as a client sends it. */
export function pod(
  labels: Record<string, string> = {},
  spec: Pod["spec"] = { containers: [{ name: "app", image: "app:1" }] },
): Pod {
  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: "web", namespace: "shop", labels },
    ...(spec === undefined ? {} : { spec }),
  };
}

export type Request = { -readonly [K in keyof AdmissionAttributes]?: AdmissionAttributes[K] };

/** Alice creates the pod shop/web, unless said otherwise. */
export function request(more: Request = {}): AdmissionAttributes {
  const operation = more.operation ?? "CREATE";
  return {
    operation,
    kind: { group: "", version: "v1", kind: "Pod" },
    resource: { group: "", version: "v1", resource: "pods" },
    subresource: "",
    namespace: "shop",
    name: "web",
    object: operation === "DELETE" ? undefined : pod(),
    oldObject: operation === "CREATE" ? undefined : pod(),
    userInfo: { username: "alice", groups: ["system:authenticated"] },
    dryRun: false,
    warnings: [],
    ...more,
  };
}

/** A frozen copy of a request, for code that may only read it. The original can still collect warnings. */
export function readOnly(attributes: AdmissionAttributes): AdmissionAttributes {
  return frozen({ ...attributes, warnings: [] });
}

export const namespaces: Readonly<Record<string, Namespace>> = frozen({
  shop: {
    apiVersion: "v1",
    kind: "Namespace",
    metadata: { name: "shop", labels: { team: "shop" } },
  },
  kitchen: {
    apiVersion: "v1",
    kind: "Namespace",
    metadata: { name: "kitchen", labels: { team: "kitchen" } },
  },
});

/** A webhook for everything that happens to pods. It is called after its server, and has the domain that names must have. */
export function webhook(server: string, more: Partial<MutatingWebhook> = {}): MutatingWebhook {
  return frozen({
    name: `${server}.example.com`,
    clientConfig: { url: `https://${server}/admit` },
    admissionReviewVersions: ["v1"],
    sideEffects: "None",
    rules: [{ operations: ["*"], apiGroups: [""], apiVersions: ["v1"], resources: ["pods"] }],
    ...more,
  });
}

/** Webhooks return the same few patches many times, and encoding them is slow in the sandbox. */
const encoded = new Map<string, string>();

/** A response's patch: JSON Patch, in base64. */
export function patch(...operations: readonly unknown[]): {
  allowed: true;
  patchType: "JSONPatch";
  patch: string;
} {
  const json = JSON.stringify(operations);
  if (!encoded.has(json)) encoded.set(json, encodeBase64(json));
  return { allowed: true, patchType: "JSONPatch", patch: encoded.get(json) as string };
}

export function addLabel(label: string, value = "yes") {
  return patch({ op: "add", path: `/metadata/labels/${label}`, value });
}

export function labelsOf(object: KubernetesObject | undefined): string {
  return Object.keys(object?.metadata?.labels ?? {}).join(" ") || "none";
}
