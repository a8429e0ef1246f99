import { deepCopy, type CustomResource, type CustomResourceDefinition } from "@reconcile/api";
import type { ConversionWebhook } from "./conversion_webhook";

/** Stage 5. Converts objects between the versions of their kind. */
export class CRConverter {
  constructor(crd: CustomResourceDefinition, webhook: ConversionWebhook) {}

  /**
   * Returns the objects in the target version, in the same order. Does not modify its input.
   * Rejects if the webhook's response is invalid.
   *
   * @param version the target version, without the group, such as `v2`
   */
  async convert(
    objects: readonly CustomResource[],
    version: string,
  ): Promise<readonly CustomResource[]> {
    throw new Error("not written yet: CRConverter.convert");
  }
}
