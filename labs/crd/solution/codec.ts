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
 * What happens to an object between a client and etcd. Each schema applies to objects of its own version, so the order matters. After apiextensions-apiserver
 * pkg/apiserver/customresource_handler.go.
 */
export class CustomResourceCodec {
  readonly #crd: CustomResourceDefinition;
  readonly #converter: Pick<CRConverter, "convert">;

  constructor(crd: CustomResourceDefinition, converter: Pick<CRConverter, "convert">) {
    this.#crd = crd;
    this.#converter = converter;
  }

  /** Tidies up what a client has sent, in place. Returns the paths of fields that no schema knows. */
  decode(object: CustomResource): string[] {
    const unknown = this.#tidy(object);
    applyDefaults(object, this.#schemaFor(object));
    return unknown;
  }

  /** The object as it goes to etcd: in the storage version. */
  async encode(object: CustomResource): Promise<CustomResource> {
    const storage = this.#crd.spec.versions.find((version) => version.storage);
    const [stored] = await this.#to(storage?.name ?? "", [object]);
    return stored as CustomResource;
  }

  /** Objects from etcd, as clients of a version see them. Defaults are those of the version in which an object was stored. */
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

  /** Takes away what may not be there. */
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
