import { deepCopy, type CustomResource, type CustomResourceDefinition } from "@reconcile/api";
import type { ConversionWebhook } from "./conversion_webhook";

/**
 * Converts objects to another version of their kind (apiextensions-apiserver,
 * pkg/apiserver/conversion). It calls the CRD's conversion webhook if there is one, and otherwise
 * changes only `apiVersion`.
 */
export class CRConverter {
  readonly #crd: CustomResourceDefinition;
  readonly #webhook: ConversionWebhook;

  constructor(crd: CustomResourceDefinition, webhook: ConversionWebhook) {
    this.#crd = crd;
    this.#webhook = webhook;
  }

  /** @param version the name of one of the CRD's versions, such as `v1` */
  async convert(
    objects: readonly CustomResource[],
    version: string,
  ): Promise<readonly CustomResource[]> {
    const apiVersion = `${this.#crd.spec.group}/${version}`;
    if (this.#crd.spec.conversion?.strategy !== "Webhook")
      return objects.map((object) => ({ ...object, apiVersion }));
    const others = objects.filter((object) => object.apiVersion !== apiVersion);
    if (others.length === 0) return objects;
    const converted = await this.#webhook.convert(deepCopy(others), apiVersion);
    if (converted.length !== others.length)
      throw failure(`returned ${converted.length} objects, expected ${others.length}`);
    const results = new Map(
      others.map((object, i) => [object, checked(object, converted[i], apiVersion)]),
    );
    return objects.map((object) => results.get(object) ?? object);
  }
}

/**
 * Validates the webhook's result, and restores the original metadata. A webhook may change only the
 * labels and annotations in it.
 */
function checked(
  original: CustomResource,
  converted: CustomResource | undefined,
  apiVersion: string,
): CustomResource {
  if (converted?.apiVersion !== apiVersion)
    throw failure(`returned ${converted?.apiVersion ?? "nothing"}, expected ${apiVersion}`);
  if (converted.kind !== original.kind) throw failure("must not change the kind");
  for (const field of ["name", "namespace", "uid"] as const)
    if (converted.metadata?.[field] !== original.metadata?.[field])
      throw failure(`must not change metadata.${field}`);
  const { labels: _labels, annotations: _annotations, ...metadata } = original.metadata ?? {};
  const { labels, annotations } = converted.metadata ?? {};
  return {
    ...converted,
    metadata: { ...metadata, ...(labels && { labels }), ...(annotations && { annotations }) },
  };
}

const failure = (what: string): Error => new Error(`conversion webhook failed: ${what}`);
