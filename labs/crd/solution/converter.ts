import { deepCopy, type CustomResource, type CustomResourceDefinition } from "@reconcile/api";
import type { ConversionWebhook } from "./conversion_webhook";

/**
 * Brings objects from one version of their kind to another: as they are, or through the webhook that the definition names. After apiextensions-apiserver
 * pkg/apiserver/conversion.
 */
export class CRConverter {
  readonly #crd: CustomResourceDefinition;
  readonly #webhook: ConversionWebhook;

  constructor(crd: CustomResourceDefinition, webhook: ConversionWebhook) {
    this.#crd = crd;
    this.#webhook = webhook;
  }

  /** @param version one of the definition's, such as `v1` */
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

/** What a webhook has made of an object, with the object's own metadata: only labels and annotations are the webhook's to change. */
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
