import type { Entry, Json, StateMachine } from "@reconcile/api";

/**
 * Stage 4. The state machine: a key-value store that executes each client operation once, even if
 * it is retried. An entry's command is a `KeyValueCommand`, or null for a no-op.
 */
export class KeyValue implements StateMachine {
  /** Returns the value of the key for a `get`, and otherwise an empty string. */
  apply(entry: Entry): string {
    throw new Error("not written yet: KeyValue.apply");
  }

  /** Stage 5. Returns a copy of the complete state as JSON. */
  snapshot(): Json {
    throw new Error("not written yet: KeyValue.snapshot");
  }

  /** Stage 5. Replaces the complete state with one that `snapshot` has returned. */
  restore(data: Json): void {
    throw new Error("not written yet: KeyValue.restore");
  }
}
