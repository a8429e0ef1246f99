import type { StateData } from "@reconcile/api";

/**
 * Wraps a CycleState value that doesn't depend on the pods on the nodes. Such a value doesn't need
 * to be copied when the state is cloned.
 */
export class Fixed<T> implements StateData {
  readonly value: T;

  constructor(value: T) {
    this.value = value;
  }

  clone(): this {
    return this;
  }
}
