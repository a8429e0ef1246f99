import {
  deepCopy,
  type CustomResource,
  type CustomResourceDefinition,
  type JSONSchemaProps,
} from "@reconcile/api";
import type { CRConverter } from "./converter";
import { applyDefaults, dropNulls } from "./defaulting";
import { prune } from "./pruning";

/**
 * Converts objects on their way between a client and etcd (apiextensions-apiserver,
 * pkg/apiserver/customresource_handler.go). A schema applies only to objects of its own version, so
 * the order of conversion, pruning and defaulting matters.
 */
export class CustomResourceCodec {
  readonly #crd: CustomResourceDefinition;
  readonly #converter: Pick<CRConverter, "convert">;

  constructor(crd: CustomResourceDefinition, converter: Pick<CRConverter, "convert">) {
    this.#crd = crd;
    this.#converter = converter;
  }

  /**
   * Prunes a client's object and applies its defaults, in place. Returns the paths of the unknown
   * fields that it removed.
   */
  decode(object: CustomResource): string[] {
    const unknown = this.#tidy(object);
    applyDefaults(object, this.#schemaFor(object));
    return unknown;
  }

  /** Returns the object in the storage version, ready to be written to etcd. */
  async encode(object: CustomResource): Promise<CustomResource> {
    const storage = this.#crd.spec.versions.find((version) => version.storage);
    const [stored] = await this.#to(storage?.name ?? "", [object]);
    return stored as CustomResource;
  }

  /**
   * Converts objects from etcd to the version that a client requested. Defaults come from the
   * version in which each object was stored.
   */
  async read(stored: readonly CustomResource[], version: string): Promise<CustomResource[]> {
    const objects = deepCopy(stored);
    for (const object of objects) this.decode(object);
    return this.#to(version, objects);
  }

  async #to(version: string, objects: readonly CustomResource[]): Promise<CustomResource[]> {
    const converted = deepCopy(await this.#converter.convert(objects, version));
    for (const object of converted) this.#tidy(object);
    return [...converted];
  }

  /** Removes unknown fields and invalid nulls. Returns the paths of the unknown fields. */
  #tidy(object: CustomResource): string[] {
    const schema = this.#schemaFor(object);
    const unknown = prune(object, schema, true);
    dropNulls(object, schema);
    return unknown;
  }

  #schemaFor({ apiVersion = "" }: CustomResource): JSONSchemaProps | undefined {
    const { group, versions } = this.#crd.spec;
    return versions.find(({ name }) => `${group}/${name}` === apiVersion)?.schema?.openAPIV3Schema;
  }
}
