import type {
  AdmissionAttributes,
  AdmissionOperation,
  AdmissionPlugin,
  MutationInterface,
  ValidationInterface,
} from "@reconcile/api";

/**
 * Combines the server's admission plugins into one. The server's storage layer (the
 * registry) calls it before storing an object.
 */
export class AdmissionChain implements MutationInterface, ValidationInterface {
  readonly #plugins: readonly AdmissionPlugin[];

  constructor(plugins: readonly AdmissionPlugin[]) {
    this.#plugins = plugins;
  }

  /** Stage 2. Whether any plugin handles this operation. */
  handles(operation: AdmissionOperation): boolean {
    throw new Error("not written yet: AdmissionChain.handles");
  }

  /**
   * Stage 1. The mutating phase: each plugin may change the object, or reject the request.
   *
   * Stage 4. A second round follows if a plugin requests one.
   */
  async admit(attributes: AdmissionAttributes): Promise<void> {
    throw new Error("not written yet: AdmissionChain.admit");
  }

  /** Stage 2. The validating phase. Runs after `admit` and after the object's own validation. */
  async validate(attributes: Readonly<AdmissionAttributes>): Promise<void> {
    throw new Error("not written yet: AdmissionChain.validate");
  }
}
