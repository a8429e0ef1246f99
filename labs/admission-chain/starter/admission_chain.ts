import type {
  AdmissionAttributes,
  AdmissionOperation,
  AdmissionPlugin,
  MutationInterface,
  ValidationInterface,
} from "@reconcile/api";

/**
 * Stage 1. Combines the server's admission plugins into one. The server's storage layer (the
 * registry) calls it before storing an object.
 */
export class AdmissionChain implements MutationInterface, ValidationInterface {
  readonly #plugins: readonly AdmissionPlugin[];

  constructor(plugins: readonly AdmissionPlugin[]) {
    this.#plugins = plugins;
  }

  /** Whether any plugin handles this operation. */
  handles(operation: AdmissionOperation): boolean {
    throw new Error("not written yet: AdmissionChain.handles");
  }

  /** The mutating phase. Runs a second round if a plugin requests one. */
  async admit(attributes: AdmissionAttributes): Promise<void> {
    throw new Error("not written yet: AdmissionChain.admit");
  }

  /** The validating phase. Runs after `admit` and after the object's own validation. */
  async validate(attributes: Readonly<AdmissionAttributes>): Promise<void> {
    throw new Error("not written yet: AdmissionChain.validate");
  }
}
