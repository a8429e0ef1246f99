import { labelSelectorAsSelector, newNotFound } from "@reconcile/api";
import type {
  AdmissionAttributes,
  GroupVersionKind,
  GroupVersionResource,
  ValidatingWebhook,
} from "@reconcile/api";
import type { WebhookPluginConfig } from "./config";
import { matchesRule } from "./rules";

/** The resource and kind to use when sending the request to a webhook. */
export interface WebhookInvocation {
  readonly resource: GroupVersionResource;
  readonly kind: GroupVersionKind;
}

/**
 * Stage 7. Returns the version in which the webhook should receive the request, or undefined if it
 * should not be called. Also works for mutating webhooks, which have the same fields.
 */
export function shouldCallHook(
  webhook: ValidatingWebhook,
  attributes: Readonly<AdmissionAttributes>,
  config: Pick<WebhookPluginConfig<unknown>, "namespaces" | "versions">,
): WebhookInvocation | undefined {
  throw new Error("not written yet: shouldCallHook");
}
