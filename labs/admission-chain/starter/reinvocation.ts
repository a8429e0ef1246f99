import { deepCopy, deepEqual } from "@reconcile/api";
import type { KubernetesObject } from "@reconcile/api";

/**
 * Stage 9. The state that the mutating webhook plugin carries from the first round to the second.
 * Webhooks are identified by uid.
 */
export class WebhookReinvocation {
  /** The object as it was after the last webhook ran. */
  #lastOutput: KubernetesObject | undefined;

  /** Whether another plugin has changed the object since the webhooks ran. */
  isOutputChanged(object: KubernetesObject | undefined): boolean {
    return !deepEqual(this.#lastOutput, object);
  }

  setLastOutput(object: KubernetesObject | undefined): void {
    this.#lastOutput = deepCopy(object);
  }

  /** Records that a webhook with the reinvocation policy IfNeeded was called. */
  addPreviouslyInvoked(uid: string): void {
    throw new Error("not written yet: WebhookReinvocation.addPreviouslyInvoked");
  }

  /** Marks every webhook recorded so far for a second call. Use this when the object changes. */
  requireReinvoking(): void {
    throw new Error("not written yet: WebhookReinvocation.requireReinvoking");
  }

  shouldReinvoke(uid: string): boolean {
    throw new Error("not written yet: WebhookReinvocation.shouldReinvoke");
  }
}
