import type { CustomResource } from "@reconcile/api";

/** Given. A client for the webhook of a CRD with `conversion.strategy: Webhook`. */
export interface ConversionWebhook {
  /**
   * Converts objects and returns them in the same order. The webhook may have bugs, so check its
   * results.
   *
   * @param apiVersion the target version, including the group, such as `example.com/v2`
   */
  convert(
    objects: readonly CustomResource[],
    apiVersion: string,
  ): Promise<readonly CustomResource[]>;
}
