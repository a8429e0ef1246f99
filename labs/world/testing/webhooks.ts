/** Sends a request for a new pod through admission webhooks, without an API server. */
import type { ManualClock } from "@/lib/sim/manual-clock";
import type {
  AdmissionAttributes,
  AdmissionResponse,
  HttpResponse,
  KubernetesObject,
  Namespace,
  Pod,
  RoundTripper,
  ValidatingWebhook,
} from "@reconcile/api";

export function newPod(): AdmissionAttributes {
  const object: Pod = {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: "web", namespace: "shop" },
    spec: { containers: [{ name: "app", image: "app:1" }] },
  };
  return {
    operation: "CREATE",
    kind: { group: "", version: "v1", kind: "Pod" },
    resource: { group: "", version: "v1", resource: "pods" },
    subresource: "",
    namespace: "shop",
    name: "web",
    object,
    oldObject: undefined,
    userInfo: { username: "alice" },
    dryRun: false,
    warnings: [],
  };
}

/** Returns the registration of a webhook for new pods. */
export function podWebhook(name: string): ValidatingWebhook {
  return {
    name: `${name}.example.com`,
    clientConfig: { url: `https://${name}/` },
    rules: [{ operations: ["CREATE"], apiGroups: [""], apiVersions: ["v1"], resources: ["pods"] }],
    sideEffects: "None",
    admissionReviewVersions: ["v1"],
  };
}

/** A cluster in which every namespace exists, and every resource has one version. */
export const lookups = {
  namespaces: {
    get: (name: string): Namespace => ({
      metadata: { name, labels: { "kubernetes.io/metadata.name": name } },
    }),
  },
  versions: {
    equivalentResourcesFor: () => [],
    kindFor: () => undefined,
    convert: (object: KubernetesObject) => object,
  },
};

/** @param serve returns the server of the webhook that {@link podWebhook} gave this name */
export function pluginConfig(clock: ManualClock, serve: (name: string) => RoundTripper) {
  let uid = 0;
  return {
    ...lookups,
    clock,
    log: { info() {}, warn() {}, state() {} },
    newUID: () => String(++uid),
    connect: ({ url = "" }: ValidatingWebhook["clientConfig"]) =>
      serve(url.slice("https://".length, -1)),
  };
}

export function reviewed(response: AdmissionResponse): HttpResponse {
  return {
    status: 200,
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ apiVersion: "admission.k8s.io/v1", kind: "AdmissionReview", response }),
  };
}

/** @param patch a JSON Patch in base64 */
export function patched(uid: string, patch: string): HttpResponse {
  return reviewed({ uid, allowed: true, patchType: "JSONPatch", patch });
}

/** Runs both passes. It returns the virtual ms that they took, and the error of a refused request. */
export async function runChain(
  chain: Record<"admit" | "validate", (attributes: AdmissionAttributes) => Promise<void>>,
  attributes: AdmissionAttributes,
  clock: ManualClock,
  settled: () => Promise<void>,
): Promise<{ took: number; error: string | undefined }> {
  let error: string | undefined;
  let took: number | undefined;
  void chain
    .admit(attributes)
    .then(() => chain.validate(attributes))
    .catch((thrown: unknown) => {
      error = thrown instanceof Error ? thrown.message : String(thrown);
    })
    .finally(() => {
      took = clock.now();
    });
  await settled();
  while (took === undefined && clock.next() < Infinity) {
    clock.advanceTo(clock.next());
    await settled();
  }
  return { took: took ?? clock.now(), error };
}
