import { deepCopy, type CustomResource, type CustomResourceDefinition } from "@reconcile/api";
import type { CRConverter } from "./converter";
import { applyDefaults, dropNulls } from "./defaulting";
import { prune } from "./pruning";

/** Stage 7. Processes objects on their way between clients and etcd. */
export class CustomResourceCodec {
  constructor(crd: CustomResourceDefinition, converter: Pick<CRConverter, "convert">) {}

  /**
   * Prunes and defaults an object from a client, in place. Returns the paths of the unknown fields
   * that were removed.
   */
  decode(object: CustomResource): string[] {
    throw new Error("not written yet: CustomResourceCodec.decode");
  }

  /** Returns the object in the form in which it is stored in etcd. */
  async encode(object: CustomResource): Promise<CustomResource> {
    throw new Error("not written yet: CustomResourceCodec.encode");
  }

  /** Returns stored objects as a client of `version` should see them. Does not modify its input. */
  async read(stored: readonly CustomResource[], version: string): Promise<CustomResource[]> {
    throw new Error("not written yet: CustomResourceCodec.read");
  }
}
