import { newInternalError } from "@reconcile/api";
import type { Log, ValidatingWebhook } from "@reconcile/api";
import { CallingWebhookError } from "./webhook_errors";

/** Stage 6. Runs a call to a webhook, under that webhook's failurePolicy. */
export async function underFailurePolicy<T>(
  webhook: ValidatingWebhook,
  log: Log,
  call: () => Promise<T>,
): Promise<T | undefined> {
  throw new Error("not written yet: underFailurePolicy");
}
