import type { AdmissionAttributes, AdmissionResponse, AdmissionReview } from "@reconcile/api";
import type { ResourceVersions } from "./config";
import type { WebhookInvocation } from "./matcher";

/** Stage 8. Builds the AdmissionReview to send to a webhook. */
export function createAdmissionReview(
  uid: string,
  attributes: Readonly<AdmissionAttributes>,
  invocation: WebhookInvocation,
  versions: ResourceVersions,
): AdmissionReview {
  throw new Error("not written yet: createAdmissionReview");
}

/**
 * Stage 8. Returns the response from the AdmissionReview that a webhook sent back. Throws an Error
 * if it is invalid.
 */
export function verifyAdmissionResponse(
  uid: string,
  mutating: boolean,
  review: AdmissionReview,
): AdmissionResponse {
  throw new Error("not written yet: verifyAdmissionResponse");
}
