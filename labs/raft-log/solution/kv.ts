import type { Entry, Json, KeyValueCommand, StateMachine } from "@reconcile/api";

/**
 * A key-value store that executes each client operation once, even if the client retries it. For
 * each client, it keeps a session with the last operation's sequence number and result (section 8
 * of the Raft paper, and section 6.3 of Ongaro's thesis).
 */
export class KeyValue implements StateMachine {
  #values = new Map<string, string>();
  /** Stage 14. Each client's last operation. */
  #sessions = new Map<string, { readonly sequence: number; readonly value: string }>();

  apply({ command }: Entry): string {
    if (command === null) return "";
    const { client, sequence, operation } = command as KeyValueCommand;
    // Stage 14: the client's session shows whether this operation is a retry.
    const session = this.#sessions.get(client);
    // Stage 14: a retry gets the saved result. Saving only the last result is enough, because a
    // client sends a new operation only after it has received the previous result.
    if (session !== undefined && sequence <= session.sequence) return session.value;
    const before = this.#values.get(operation.key) ?? "";
    if (operation.op === "put") this.#values.set(operation.key, operation.value);
    if (operation.op === "append") this.#values.set(operation.key, before + operation.value);
    const value = operation.op === "get" ? before : "";
    // Stage 14: a retry of this operation will get the same result.
    this.#sessions.set(client, { sequence, value });
    return value;
  }

  snapshot(): Json {
    return { values: [...this.#values], sessions: [...this.#sessions] };
  }

  restore(data: Json): void {
    const { values, sessions } = data as unknown as {
      values: [string, string][];
      sessions: [string, { sequence: number; value: string }][];
    };
    this.#values = new Map(values);
    this.#sessions = new Map(sessions);
  }
}
