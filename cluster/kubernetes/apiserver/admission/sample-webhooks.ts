/** Two admission webhooks that the live cluster answers by itself, because a simulated container has no webhook's code. */
import type { AdmissionResponse, AdmissionReview, Container, Pod } from "@reconcile/api";
import { encodeBase64 } from "@/cluster/basics/serializer/base64";
import { objectResponse } from "@/labs/world/apiserver/responses";
import type { Connect } from "./webhook-services";

type Verdict = Omit<AdmissionResponse, "uid">;

function injectSidecar(containers: readonly Container[]): Verdict {
  const sidecar = { name: "proxy", image: "proxy:1" };
  if (containers.length === 0 || containers.some(({ name }) => name === sidecar.name))
    return { allowed: true };
  const patch = JSON.stringify([{ op: "add", path: "/spec/containers/-", value: sidecar }]);
  return { allowed: true, patchType: "JSONPatch", patch: encodeBase64(patch) };
}

function denyLatest(containers: readonly Container[]): Verdict {
  const found = containers.find(({ image }) => image?.endsWith(":latest"));
  if (!found) return { allowed: true };
  return { allowed: false, status: { code: 403, message: "the tag latest is not allowed" } };
}

const webhooks = new Map([
  ["https://samples.example.com/sidecar", injectSidecar],
  ["https://samples.example.com/no-latest", denyLatest],
]);

export const isSampleWebhook = (url: string): boolean => webhooks.has(url);

/** Answers the calls to the samples' URLs. All other calls go to `connect`. */
export function withSampleWebhooks(connect: Connect): Connect {
  return (config) => {
    const decide = webhooks.get(config.url ?? "");
    if (!decide) return connect(config);
    return async ({ body = "" }) => {
      const { request, ...review } = JSON.parse(body) as AdmissionReview;
      const containers = (request?.object as Pod | undefined)?.spec?.containers ?? [];
      const response = { uid: request?.uid, ...decide(containers) };
      return objectResponse(200, { ...review, response } as AdmissionReview);
    };
  };
}
