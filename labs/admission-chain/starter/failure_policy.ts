import { newInternalError } from "@reconcile/api";
import type { Log, ValidatingWebhook } from "@reconcile/api";
import { CallingWebhookError } from "./webhook_errors";

/** Stage 6. Applies the webhook's failurePolicy to a call. If the call fails and the policy is Ignore, returns undefined and logs a warning. */
export async function underFailurePolicy<T>(
  webhook: ValidatingWebhook,
  log: Log,
  call: () => Promise<T>,
): Promise<T | undefined> {
  throw new Error("not written yet: underFailurePolicy");
}
