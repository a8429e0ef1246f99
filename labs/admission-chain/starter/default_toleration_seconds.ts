import type {
  AdmissionAttributes,
  AdmissionOperation,
  AdmissionPlugin,
  Pod,
  Toleration,
} from "@reconcile/api";

const notReady = "node.kubernetes.io/not-ready";
const unreachable = "node.kubernetes.io/unreachable";

/**
 * Stage 3. Adds tolerations that let a pod stay on a not-ready or unreachable node for 300 s,
 * unless the pod has its own.
 */
export class DefaultTolerationSeconds implements AdmissionPlugin {
  readonly name = "DefaultTolerationSeconds";

  handles(operation: AdmissionOperation): boolean {
    return operation === "CREATE" || operation === "UPDATE";
  }

  async admit(attributes: AdmissionAttributes): Promise<void> {
    throw new Error("not written yet: DefaultTolerationSeconds.admit");
  }
}
