import type { Entry, Json, KeyValueCommand, StateMachine } from "@reconcile/api";

/**
 * Stage 13. The state machine: a key-value store. An entry's command is a `KeyValueCommand`, or
 * null for a no-op. Stage 14 makes it execute each operation once, even if the client retries it.
 */
export class KeyValue implements StateMachine {
  /** Returns the value of the key for a `get`, and otherwise an empty string. */
  apply(entry: Entry): string {
    throw new Error("not written yet: KeyValue.apply");
  }

  /** Stage 15. Returns a copy of the complete state as JSON. */
  snapshot(): Json {
    throw new Error("not written yet: KeyValue.snapshot");
  }

  /** Stage 15. Replaces the complete state with one that `snapshot` has returned. */
  restore(data: Json): void {
    throw new Error("not written yet: KeyValue.restore");
  }
}
