import type { Json, JsonData } from "./capabilities";
import { copyJson } from "./core/json";
import type { ProcessHandle } from "./process-handle";

/** Follows the state of one process, through the `observe` of its spawn. */
export class StateObserver<C> {
  readonly #handle: ProcessHandle<C>;
  readonly #look: (component: C) => JsonData;
  /** The last recorded state, as JSON. */
  #last: string | undefined;

  constructor(handle: ProcessHandle<C>, look: (component: C) => JsonData) {
    this.#handle = handle;
    this.#look = look;
  }

  /** Records the state if it has changed. */
  readonly record = (): void => {
    const state = this.#sample();
    const text = state === undefined ? undefined : JSON.stringify(state);
    if (text !== this.#last && state !== undefined) this.#handle.state(state);
    this.#last = text;
  };

  /**
   * Returns the state if it has changed, without recording it.
   * @param isLastLost whether the trace may have been full when the last state was recorded
   */
  findChange(isLastLost: boolean): Json | undefined {
    try {
      const state = this.#sample();
      if (state === undefined) return undefined;
      return isLastLost || JSON.stringify(state) !== this.#last ? copyJson(state) : undefined;
    } catch {
      // The component is broken. The last state is no longer true, so it is replaced with none.
      return null;
    }
  }

  #sample(): JsonData | undefined {
    const { component } = this.#handle;
    return component === undefined ? undefined : this.#look(component);
  }
}
