import type {
  AdmissionAttributes,
  AdmissionOperation,
  AdmissionPlugin,
  MutationInterface,
  ValidationInterface,
} from "@reconcile/api";

/**
 * Combines the server's admission plugins into one (chain.go and reinvocation.go in
 * k8s.io/apiserver/pkg/admission).
 */
export class AdmissionChain implements MutationInterface, ValidationInterface {
  readonly #plugins: readonly AdmissionPlugin[];

  constructor(plugins: readonly AdmissionPlugin[]) {
    this.#plugins = plugins;
  }

  handles(operation: AdmissionOperation): boolean {
    return this.#plugins.some((plugin) => plugin.handles(operation));
  }

  /**
   * Stage 4. Runs the mutating phase. If a plugin requests a second round, every plugin is called
   * again, so plugins must be idempotent.
   */
  async admit(attributes: AdmissionAttributes): Promise<void> {
    const reinvocation = {
      isReinvoke: false,
      shouldReinvoke: false,
      values: new Map<string, unknown>(),
    };
    attributes.reinvocation = reinvocation;
    // Stage 1: every request gets this first round.
    await this.#round(attributes);
    if (!reinvocation.shouldReinvoke) return;
    reinvocation.isReinvoke = true;
    await this.#round(attributes);
  }

  async validate(attributes: Readonly<AdmissionAttributes>): Promise<void> {
    for (const plugin of this.#plugins) {
      if (plugin.handles(attributes.operation)) await plugin.validate?.(attributes);
    }
  }

  /** Stage 1. Calls the mutating plugins in order, and stops at the first one that throws. */
  async #round(attributes: AdmissionAttributes): Promise<void> {
    for (const plugin of this.#plugins) {
      if (plugin.handles(attributes.operation)) await plugin.admit?.(attributes);
    }
  }
}
